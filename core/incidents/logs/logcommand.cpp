// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/logcommand.h"

#include "core/base/nodescript.h"
#include "core/parse/logrules.h"
#include "core/parse/statedfaults.h"
#include "core/parse/symptoms.h"

#include <QRegularExpression>

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// Filters the output of `grep -n -B`. For lines of other programs, only the timestamps before a
// boot are kept. A run of retries is cut to its first 30 lines and its last, or a long outage would
// displace its own beginning. For each kind of fault, 10 lines a minute and the newest 200 are
// kept. GNU awk 5.2 dies if a subscript is an array element that was never set.
constexpr auto thinningProgram = R"(
function flush() { if (held != "") print "+" held; held = "" }
/^--$/ { n = 0; next }
{ context = /^[0-9]+-/ || $0 !~ " (" programs ")[ :[]"; sub(/^[0-9]+./, ""); $0 = substr($0, 1, 400) }
context || $0 ~ faults { before[n++ % 12] = $1 " " (/^[0-9]/ ? "" : $2 " " $3) }
context { next }
match($0, faults) {
    kind = substr($0, RSTART, RLENGTH)
    if (!match($0, /[0-9][0-9]:[0-9][0-9]:/) || ++often[kind, substr($0, 1, RSTART + 4)] > 10) next
    slot = kind SUBSEP (count[kind]++ % 200)
    if (slot in ring) delete kept[ring[slot]]
    ring[slot] = ++total; kept[total] = $0
    next
}
/Linux version / { for (i = 0; i < n && i < 12; i++) print "~" before[i] }
{ n = 0 }
$0 ~ repeated && match($0, /[0-9][0-9]:[0-9][0-9]:[0-9][0-9]/) {
    split(substr($0, RSTART, 8), t, ":"); now = t[1] * 3600 + t[2] * 60 + t[3]
    if ((now - last + 86400) % 86400 > 60) { flush(); run = 0 }
    last = now
    if (++run > 30) held = $0; else print
    next
}
{ flush(); run = 0; print }
END { flush(); for (i = 1; i <= total; i++) if (i in kept) print kept[i] }
)";

// An extended regular expression without backslashes, which `awk -v` would interpret.
QString faultLinePattern()
{
    static const QRegularExpression special(uR"([^\w :=,-])"_s);
    QStringList fragments = statedFaultFragments();
    for (QString &fragment : fragments)
        fragment.replace(special, u"."_s);
    return fragments.join(u'|');
}

QStringList journalMatchesFor(QStringList programs)
{
    for (QString &program : programs)
        program.prepend(u"SYSLOG_IDENTIFIER="_s);
    return programs;
}

// systemd logs many lines, so only those about the cluster's services are read.
QString journalMatchesForFaults()
{
    const QStringList known = loggingPrograms() << u"systemd"_s;
    QStringList programs = statedFaultPrograms();
    programs.removeIf([&known](const QString &program) { return known.contains(program); });
    return journalMatchesFor(programs).join(u' ')
        + u" + UNIT=corosync.service UNIT=pacemaker.service UNIT=pve-cluster.service "
          "UNIT=watchdog-mux.service"_s;
}

QString journalMatchesForSymptoms()
{
    return journalMatchesFor(symptomPrograms()).join(u' ')
        + u" + PRIORITY=0 PRIORITY=1 PRIORITY=2 PRIORITY=3 PRIORITY=4"_s;
}
} // namespace

Command clusterLogCommand(std::chrono::minutes period, const QString &rootPrefix)
{
    const QStringList programs = loggingPrograms() + statedFaultPrograms();
    const QStringList arguments{rootPrefix,
                                QString::number(period.count()),
                                logFragments().join(u'\n'),
                                retryLogLinePattern(),
                                QString::fromLatin1(thinningProgram),
                                programs.join(u'|'),
                                faultLinePattern(),
                                journalMatchesForFaults(),
                                symptomLinePatterns().join(u'\n'),
                                routineLinePatterns().join(u'\n'),
                                journalMatchesForSymptoms()};
    Command command = scriptCommand(nodeScript(QStringLiteral("log-files.sh")) + u'\n'
                                        + nodeScript(QStringLiteral("incident-logs.sh")),
                                    arguments + journalMatchesFor(loggingPrograms()));
    command.timeout = 120s;
    command.outputCap = 48 * 1024 * 1024; // 10,000 lines of 400 bytes from each source
    return command;
}
} // namespace Core
