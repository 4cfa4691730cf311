#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The part of the setup survey about the read-only login. It follows survey-common.sh.
holds monitor-account id binome-monitor
# The fields are the last password change, the maximum age and the end of the account.
getent shadow binome-monitor 2>/dev/null |
  awk -F: '$3 == "0" || ($5 != "" && $5 >= 0 && $5 < 99999) || $8 != "" { print "monitor-expires yes" }'
# sudo-rs refuses a whole file for a setting that it lacks.
sudoAccepts() { echo "Defaults $1" | visudo -c -q -f /dev/stdin >/dev/null 2>&1; }
if command -v visudo >/dev/null; then
  for setting in log_allowed pam_session; do
    sudoAccepts "!$setting" || fact sudo-lacks $setting
  done
fi
