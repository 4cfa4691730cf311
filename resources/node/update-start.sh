#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Starts a detached upgrade.
#
# debconf takes its defaults. dpkg gets no input, so it fails at a question about a configuration
# file. The lock is not passed on, because a daemon that a package starts would keep it.
# Any account that can open the lock can hold it, so its folder is private. /var/log only gets a
# link to the log, because the syslog group can write there on Ubuntu.
#
# shellcheck disable=SC2016 # the detached shell expands its own script
# Inputs: state run log R
mkdir -p "$state" "$run" || exit
! upgrading || exit 0
chmod 700 "$run" || exit
exec 9>"$run/update.lock"
flock -w 10 9 || exit
rm -f "$state/status"
[ ! -e "$log" ] || mv "$log" "$log.1"
: >"$log" || exit
ln -sfT --backup=simple --suffix=.1 "$log" "$R/var/log/binome-update.log"
export DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none
setsid sh -c '{
  [ -z "$(dpkg --audit)" ] || dpkg --configure -a
  apt-get --yes --fix-broken -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=300 dist-upgrade
} 9>&-
echo $? >"$1"' sh "$state/status" </dev/null >>"$log" 2>&1 &
