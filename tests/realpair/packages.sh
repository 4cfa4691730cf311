#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A local package repository for the nodes of machines.sh, with real apt, dpkg and kmod. To be sourced after clusters.sh.
#
# The nodes share this computer's kernel, so a "kernel" is a file in /boot with a folder of modules. A node boots the
# newest one, and its uname reports that.
# shellcheck disable=SC2154
repository=$world/repository

package_sets+=(update_tools)
fetch_update_tools() { apt_download kmod "$(apt-cache pkgnames libkmod | grep -xE 'libkmod[0-9]+')"; }

# new_package NAME VERSION [DEPENDENCY]: prints the folder in which to add its files
new_package()
{
    local folder=$world/packages/$1_$2
    mkdir -p "$folder/DEBIAN"
    printf '%s\n' "Package: $1" "Version: $2" "Architecture: all" "Maintainer: root" "Description: a test package" \
        ${3:+"Depends: $3"} >"$folder/DEBIAN/control"
    say "$folder"
}

# add_script FOLDER NAME: reads the script from standard input
add_script() { { say '#!/bin/sh -e' && cat; } | install -m 755 /dev/stdin "$1/DEBIAN/$2"; }

# add_module ROOT KERNEL VERSION: modinfo reads only this section of a module
add_module()
{
    mkdir -p "$1/usr/lib/modules/$2/extra"
    say "const char info[] __attribute__((section(\".modinfo\"))) = \"version=$3\";" \
        | cc -x c -c -o "$1/usr/lib/modules/$2/extra/drbd.ko" -
}

# new_kernel RELEASE DRBD_VERSION: also builds a new version of the package that depends on the latest kernel
new_kernel()
{
    local folder
    folder=$(new_package "linux-image-$1" 1)
    install -D /dev/null "$folder/boot/vmlinuz-$1"
    add_module "$folder" "$1" "$2"
    add_script "$folder" postinst <<<"depmod $1 2>/dev/null"
    new_package linux-image-generic "$1" "linux-image-$1" >/dev/null
}

# Makes the packages built so far available to both nodes.
publish_packages()
{
    local folder name
    mkdir -p "$repository"
    for folder in "$world"/packages/*; do dpkg-deb -Znone --build "$folder" "$repository" >/dev/null; done
    (cd "$repository" && dpkg-scanpackages . >Packages 2>/dev/null)
    for name in n1 n2; do tar -c -C "$repository" . | on "$name" tar -x -C /srv/repository; done
}

# Each node gets an empty package database and a single source. Call this before the first boot.
prepare_for_updates()
{
    local root=$world/$1/root
    rm -rf "$root"/etc/apt/{sources.list.d,apt.conf.d,preferences.d}/* "${root:?}/boot" "$root/etc/default/grub"*
    rm -f "$root"/etc/dpkg/dpkg.cfg{,.d/*} "$root/etc/apt/apt.conf" # these settings may suppress prompts
    mkdir -p "$root"/{boot,srv/repository,sys/module/drbd,var/lib/empty-dpkg/{info,updates}} "$root/var/lib/apt/lists"
    mv "$root/var/lib/dpkg" "$root/var/lib/unused-dpkg"
    mv "$root/var/lib/empty-dpkg" "$root/var/lib/dpkg"
    touch "$root/var/lib/dpkg/status"
    say "deb [trusted=yes] copy:/srv/repository ./" >"$root/etc/apt/sources.list"
    say 9.2.0 >"$root/sys/module/drbd/version"
    install -m 755 /dev/stdin "$root/etc/before-services" <<'END'
#!/bin/sh
ls /boot | sed 's/^vmlinuz-//' | sort -V | tail -n 1 >/run/kernel
END
    install -m 755 /dev/stdin "$root/usr/local/bin/uname" <<'END'
#!/bin/sh
if [ "$*" = -r ]; then cat /run/kernel; else exec /bin/uname "$@"; fi
END
}

# install_packages NAME...: on both nodes
install_packages()
{
    local name
    publish_packages
    for name in n1 n2; do
        on "$name" sh -c "apt-get update && apt-get install --yes $* && /etc/before-services" >"$world/last-output" 2>&1
    done
}
