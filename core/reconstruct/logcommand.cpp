// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/reconstruct/logcommand.h"

#include "core/parse/logrules.h"

using namespace std::chrono_literals;

namespace Core
{
namespace
{
// Input from `grep -n -B`. Of other programs' lines, only the times before a boot are kept.
// A run of retries is cut to its first 30 lines and its last, or a long outage would displace its
// own beginning.
constexpr auto thinningProgram = R"(
function flush() { if (held != "") print "+" held; held = "" }
/^--$/ { n = 0; next }
{ context = /^[0-9]+-/ || $0 !~ " (" programs ")[ :[]"; sub(/^[0-9]+./, ""); $0 = substr($0, 1, 400) }
context { before[n++ % 12] = $1 " " (/^[0-9]/ ? "" : $2 " " $3); next }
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
END { flush() }
)";

// The journal is read backwards so that the limit drops the oldest entries. It is skipped under a
// root prefix, where it would be the workstation's.
constexpr auto readingScript
    = R"sh(root=$1 minutes=$2 fragments=$3 repeated=$4 thinning=$5 programs=$6
shift 6
export LC_ALL=C
echo "now $(date '+%s %z') $(readlink "$root/etc/localtime")"
renice -n 19 -p $$ >/dev/null 2>&1
relevant() {
    echo ==
    grep -a -n -B 12 -F -e "$fragments" \
        | awk -v "repeated=$repeated" -v "programs=$programs" "$thinning" | tail -n 10000
}
rotated() {
    ls -dtr "$1" "$1".[0-9]* "$1"-[0-9]* 2>/dev/null | tail -n 10 | while read -r file; do
        [ -n "$(find -L "$file" -type f -mmin "-$minutes")" ] || continue
        case $file in
        *.gz) gzip -dc "$file" | tail -c 16777216 ;;
        *.xz) xz -dc "$file" | tail -c 16777216 ;;
        *) tail -c 16777216 "$file" ;;
        esac
        echo
    done
}
if [ -z "$root" ] && command -v journalctl >/dev/null; then
    format=short-iso-precise
    journalctl -q -n 0 -o $format >/dev/null 2>&1 || format=short-iso
    journalctl -q -r -o $format "--since=-${minutes}min" "$@" | head -n 200000 | tac | relevant
    for boot in 1 2 3 4 5 6 7 8; do
        line=$(journalctl -q -o $format -b -$boot -n 1 2>/dev/null) || break
        echo "~${line%% *} "
    done
fi
cd "$root/var/log" || exit 0
for log in syslog messages kern.log cluster/*.log corosync/corosync.log pacemaker/pacemaker.log; do
    if [ -r "$log" ]; then rotated "$log" | relevant; fi
done
)sh";
} // namespace

Command clusterLogCommand(std::chrono::minutes period, const QString &rootPrefix)
{
    QStringList arguments{
        rootPrefix,         QString::number(period.count()),      logFragments().join(u'\n'),
        repeatedLogLines(), QString::fromLatin1(thinningProgram), loggingPrograms().join(u'|')};
    for (const QString &program : loggingPrograms())
        arguments << QStringLiteral("SYSLOG_IDENTIFIER=") + program;
    Command command = scriptCommand(QString::fromLatin1(readingScript), arguments);
    command.timeout = 120s;
    command.outputCap = 48 * 1024 * 1024; // 10,000 lines of 400 bytes from each source
    return command;
}
} // namespace Core
