#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The DRBD fence-peer handler that setup installs on Proxmox VE 3. Setup replaces the placeholder with
# the name of the other node.
PATH=/usr/local/sbin:/usr/sbin:/sbin:/usr/bin:/bin
called=$(date +%s)
umask 077
exec 9>/var/run/binome-fence-peer.lock && flock 9 || exit 1
[ "$(cat /var/run/binome-fence-peer.done 2>/dev/null || echo 0)" -lt "$called" ] || exit 7
fence_node PEER || exit 1
date +%s >/var/run/binome-fence-peer.done
exit 7
