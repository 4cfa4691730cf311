// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/updatescripts.h"

#include "core/base/nodescript.h"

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

// A read-only login must be able to read the record.
constexpr auto recordWrite = R"sh(umask 022; mkdir -p "$state" && cat >"$state/record.new" &&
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
    return updateScript(nodeScript(u"update-kernels.sh"_s).toUtf8()
                            + nodeScript(u"update-packages.sh"_s).toUtf8(),
                        u"apt-get --simulate dist-upgrade"_s, 50s);
}

// apt leaves no trace of a refresh that finds nothing new, or of a source that failed.
Command refreshListsCommand()
{
    const QByteArray refresh = "apt-get -o APT::Update::Error-Mode=any update";
    const QByteArray script
        = R"(mkdir -p "$state" || exit; )" + refresh + R"( 2>"$state/refresh-errors"
status=$?
cat "$state/refresh-errors" >&2
[ $status = 0 ] || exit $status
touch "$state/refreshed")";
    return updateScript(script, QString::fromLatin1(refresh), 10min);
}

Command downloadPackagesCommand()
{
    return {.program = u"apt-get"_s,
            .arguments = {u"--yes"_s, u"--download-only"_s, u"dist-upgrade"_s},
            .timeout = 1h};
}

Command startUpgradeCommand()
{
    return updateScript(nodeScript(u"update-start.sh"_s).toUtf8(),
                        u"apt-get --yes --fix-broken dist-upgrade"_s);
}

Command followUpgradeCommand()
{
    return updateScript(nodeScript(u"update-follow.sh"_s).toUtf8(),
                        u"tail -f "_s + QLatin1StringView(upgradeLogPath), upgradeTimeout);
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
