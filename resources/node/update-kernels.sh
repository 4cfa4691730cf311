#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the running kernel, the kernels that may boot next, and their DRBD and ZFS modules.
# GRUB boots the newest kernel unless Proxmox VE has pinned one. With another GRUB_DEFAULT, any
# installed kernel may boot.
#
# shellcheck disable=SC2012 # kernel releases have no spaces
# Inputs: R run
echo "running $(uname -r)"
kernels=$(ls "$R/boot" 2>/dev/null | sed -n 's/^vmlinuz-//p' | sort -rV)
pinned=$(cat "$R/etc/kernel/next-boot-pin" "$R/etc/kernel/proxmox-boot-pin" 2>/dev/null | head -n 1)
default=$(sed -n 's/^GRUB_DEFAULT=//p' "$R/etc/default/grub" "$R"/etc/default/grub.d/*.cfg 2>/dev/null |
  tail -n 1 | tr -d "\"'")
if [ -n "$pinned" ]; then kernels=$pinned
elif [ "${default:-0}" = 0 ]; then kernels=$(echo "$kernels" | head -n 1); fi
for kernel in $kernels; do
  echo "boot $kernel"
  for module in drbd zfs; do
    version=$(modinfo -k "$kernel" -F version "$module" 2>/dev/null) && echo "module $module $version"
  done
done
for module in drbd zfs; do
  [ ! -d "$R/sys/module/$module" ] || echo "loaded $module $(cat "$R/sys/module/$module/version" 2>/dev/null)"
done
if [ -e "$R/run/reboot-required" ] || [ -e "$run/update.reboot" ]; then echo reboot-requested; fi
