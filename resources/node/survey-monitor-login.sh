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
# SUSE keeps the default of a file in /usr/etc, until /etc has one.
effectiveFile() { if [ -e "/etc/$1" ]; then echo "/etc/$1"; else echo "/usr/etc/$1"; fi; }
if command -v sudo >/dev/null; then
  sudoers=$(effectiveFile sudoers)
  grep -Eqs '^[[:blank:]]*[#@]includedir[[:blank:]]+"?/etc/sudoers\.d/?"?[[:blank:]]*$' "$sudoers" ||
    fact sudo-lacks-include "$sudoers"
  holds sudo-requires-tty grep -Eqrs '^[[:blank:]]*Defaults[[:blank:]]([^#]*[,[:blank:]])?requiretty' "$sudoers" /etc/sudoers.d
fi
# Distributions backport options, so the version of sshd does not decide.
sshdIsTooOld() {
  ! command -v sshd >/dev/null ||
    printf 'Include /dev/null\nMatch User root\nSetEnv A=b\nDisableForwarding yes\n' |
    sshd -t -f /dev/stdin 2>&1 | grep -Eq 'Bad configuration option|not allowed within a Match'
}
# An Include inside a Match block applies only to that block.
sshdIncludesLogin() {
  tr '="' '  ' <"$1" | awk '{ sub(/#.*/, ""); key = tolower($1) }
    key == "match" { inBlock = tolower($2) != "all" }
    key == "include" && !inBlock { for (i = 2; i <= NF; i++) print ($i ~ /^\// ? "" : "/etc/ssh/") $i }' | {
    while read -r pattern; do
      # shellcheck disable=SC2194,SC2254 # the fixed name is matched against sshd's pattern
      case /etc/ssh/sshd_config.d/binome-monitor.conf in $pattern) exit 0 ;; esac
    done
    exit 1
  }
}
sshdHasUnit() {
  for unit in ssh sshd ssh.socket sshd.socket; do
    if systemctl is-active --quiet $unit; then return 0; fi
  done
  return 1
}
sshdConfig=$(effectiveFile ssh/sshd_config)
holds sshd-too-old sshdIsTooOld
sshdIncludesLogin "$sshdConfig" || fact sshd-lacks-include "$sshdConfig"
sshdHasUnit || fact sshd-lacks-unit yes
