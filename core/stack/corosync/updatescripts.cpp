// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/updatescripts.h"

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr auto updatePaths = R"sh(R=$BINOME_ROOT
state=$R/var/lib/binome/update run=$R/run/binome log=$R/var/lib/binome/update/log
upgrading() { [ -e "$run/update.lock" ] && ! flock -n -s "$run/update.lock" true; }
)sh";

// GRUB boots the newest kernel unless Proxmox VE has pinned one. With another GRUB_DEFAULT, any
// installed kernel may boot.
constexpr auto kernelSurvey = R"sh(echo "running $(uname -r)"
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
)sh";

constexpr auto aptSurvey
    = R"sh([ ! -e "$state/record" ] || echo "record $(head -c 100000 "$state/record" | tr -d '\n')"
for path in /usr /var /boot; do
  df -Pk "$R$path" 2>/dev/null | awk -v path="$path" 'NR == 2 { print "free", path, $4 }'
done
for manager in apt-get dnf zypper ''; do command -v "$manager" >/dev/null && break; done
echo "manager $manager"
if upgrading; then
  echo upgrading
elif [ "$manager" = apt-get ]; then
  refreshed=$(stat -c %Y "$R/var/lib/apt/lists" "$R/var/lib/apt/lists/partial" 2>/dev/null | sort -n | tail -n 1)
  [ -z "$refreshed" ] || echo "lists-age $(($(date +%s) - refreshed))"
  dpkg-query -W -f '${db:Status-Abbrev}${binary:Package}\n' | sed -nE 's/^.([HUFWt].|.R)/unconfigured /p'
  if changes=$(apt-get --simulate --fix-broken dist-upgrade 2>&1); then
    printf '%s\n' "$changes" | grep -E '^(Inst|Remv) '
  else
    echo "apt-error $(printf '%s\n' "$changes" | tail -n 1)"
  fi
fi
echo end
)sh";

// debconf takes its defaults. dpkg gets no input, so it fails at a question about a configuration
// file. The lock is not passed on, because a daemon that a package starts would keep it.
// Any account that can open the lock can hold it, so its folder is private. /var/log only gets a
// link to the log, because the syslog group can write there on Ubuntu.
constexpr auto upgradeStart = R"sh(mkdir -p "$state" "$run" || exit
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
)sh";

// An upgrade that an older release started has its log in /var/log.
constexpr auto upgradeFollow = R"sh(printed=0 running=yes
[ -e "$log" ] || log=$R/var/log/binome-update.log
while [ -n "$running" ]; do
  upgrading && sleep 0.5 || running=
  lines=$(wc -l <"$log") || exit 75
  [ "$lines" -le "$printed" ] || sed -n "$((printed + 1)),${lines}p" "$log" || exit
  printed=$lines
done
read -r status <"$state/status" || status=75
exit "$status"
)sh";

constexpr auto recordWrite = R"sh(mkdir -p "$state" && cat >"$state/record.new" &&
sync "$state/record.new" && mv "$state/record.new" "$state/record" && sync "$state")sh";

Command updateScript(const QByteArray &script, const QString &shownAs,
                     std::chrono::milliseconds timeout = 30s)
{
    Command command = scriptCommand(QString::fromLatin1(updatePaths + script));
    command.shownAs = shownAs;
    command.timeout = timeout;
    command.outputCap = 8LL * 1024 * 1024;
    return command;
}
} // namespace

Command packageSurveyCommand()
{
    return updateScript(QByteArray(kernelSurvey) + aptSurvey, u"apt-get --simulate dist-upgrade"_s,
                        50s);
}

Command refreshListsCommand()
{
    return {.program = u"apt-get"_s,
            .arguments = {u"-o"_s, u"APT::Update::Error-Mode=any"_s, u"update"_s},
            .timeout = 10min};
}

Command downloadPackagesCommand()
{
    return {.program = u"apt-get"_s,
            .arguments = {u"--yes"_s, u"--download-only"_s, u"dist-upgrade"_s},
            .timeout = 1h};
}

Command startUpgradeCommand()
{
    return updateScript(upgradeStart, u"apt-get --yes --fix-broken dist-upgrade"_s);
}

Command followUpgradeCommand()
{
    return updateScript(upgradeFollow, u"tail -f "_s + QLatin1StringView(upgradeLogPath),
                        upgradeTakes);
}

Command requestRebootCommand()
{
    return updateScript(R"(mkdir -p "$run" && : >"$run/update.reboot")",
                        u"touch /run/binome/update.reboot"_s);
}

Command rebootPendingCommand()
{
    return updateScript(R"(test -e "$run/update.reboot")", u"test -e /run/binome/update.reboot"_s);
}

Command writeUpdateRecordCommand(const QByteArray &record)
{
    Command command = updateScript(recordWrite, u"cat >/var/lib/binome/update/record"_s);
    command.input = record;
    return command;
}

Command removeUpdateRecordCommand()
{
    return updateScript(R"(rm -f "$state/record")", u"rm -f /var/lib/binome/update/record"_s);
}
} // namespace Core
