// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/leasescript.h"

#include <QList>
#include <QStringList>

namespace Core
{
namespace
{
// $1 path, $2 seconds, $3 key, $4 owner, $5 request. The lease file has four lines: key (k), end in
// seconds of uptime (e), start in seconds since the epoch (s) and owner (o). An end further away
// than any lease lasts dates from before a reboot. The copy in "$f.last" outlives the lease, which
// distinguishes "another console acted and finished" from "a reboot erased the folder".
const QString leaseScript = QStringLiteral(R"(f=$1
mkdir -p "${f%/*}" && exec 9>>"$f.mutex" && flock 9 || exit 3
read u r </proc/uptime; u=${u%.*}
k= e= s= o=
load() { { IFS= read -r k; IFS= read -r e; IFS= read -r s; IFS= read -r o; } <"$1"; }
[ -e "$f" ] && load "$f"
case $e in ''|*[!0-9]*) e=0;; esac
if [ "$5" = take ]; then
 if [ "${k%-*}" != "${3%-*}" ] && [ "$e" -gt "$u" ] && [ $((e-u)) -le 600 ]; then
  printf 'held\n%s\n%s\n' "$s" "$o"; exit 0; fi
elif [ "$k" != "$3" ]; then
 if [ -e "$f" ] || [ -e "$f.last" ]; then
  [ -e "$f" ] || load "$f.last"
  [ "$k" = "$3" ] && s= o=
  printf 'lost\n%s\n%s\n' "$s" "$o"; exit 0; fi
 [ "$5" = restore ] || { echo erased; exit 0; }
fi
[ "$k" = "$3" ] || s=$(date +%s)
end=$((u+$2)) key=$3 owner=$4
save() { printf '%s\n%s\n%s\n%s\n' "$key" "$end" "$s" "$owner" >"$1"; }
save "$f.new" && mv -f "$f.new" "$f" || exit 3
if [ "$k" != "$3" ]; then
 [ -e "$f.last" ] && mv -f "$f.last" "$f.previous"
 save "$f.last"
fi
echo taken)");

// $1 path, $2 key, $3 "used" or "unused".
const QString releaseScript = QStringLiteral(R"(f=$1
exec 9>>"$f.mutex" && flock 9 || exit 3
IFS= read -r k <"$f" && [ "$k" = "$2" ] || exit 0
if [ "$3" = unused ]; then
 if [ -e "$f.previous" ]; then mv -f "$f.previous" "$f.last"; else rm -f "$f.last"; fi
fi
rm -f "$f"; exit 0)");

// $1 path.
const QString leaseHeldScript = QStringLiteral(R"([ -e "$1" ] || exit 1
{ IFS= read -r k; IFS= read -r e; } <"$1"
read u r </proc/uptime; u=${u%.*}
case $e in ''|*[!0-9]*) exit 1;; esac
[ "$e" -gt "$u" ] && [ $((e-u)) -le 600 ])");

Command leaseScriptCommand(const QString &script, const QStringList &arguments)
{
    Command command = scriptCommand(script, arguments);
    command.timeout = leaseCommandTimeout;
    command.claim = Claim::Acting;
    return command;
}

QString scriptArgument(LeaseRequest request)
{
    switch (request) {
    case LeaseRequest::Take:
        return QStringLiteral("take");
    case LeaseRequest::Renew:
        return QStringLiteral("renew");
    case LeaseRequest::RenewOrRestore:
        return QStringLiteral("restore");
    }
    return {};
}
} // namespace

Command leaseCommand(const QString &path, const LeaseHolder &holder, LeaseRequest request)
{
    return leaseScriptCommand(leaseScript,
                              {path, QString::number(leaseDuration.count()), holder.key,
                               holder.owner, scriptArgument(request)});
}

Command releaseCommand(const QString &path, const LeaseHolder &holder, LeaseRelease release)
{
    const bool used = release == LeaseRelease::Used;
    return leaseScriptCommand(
        releaseScript,
        {path, holder.key, used ? QStringLiteral("used") : QStringLiteral("unused")});
}

Command leaseHeldCommand(const QString &path)
{
    Command command = scriptCommand(leaseHeldScript, {path});
    command.timeout = leaseCommandTimeout;
    return command;
}

LeaseReply parseLeaseReply(const QByteArray &output)
{
    const QList<QByteArray> lines = output.split('\n');
    const QByteArray word = lines.value(0);
    if (word == "taken")
        return {.kind = LeaseReply::Kind::Granted};
    if (word == "erased")
        return {.kind = LeaseReply::Kind::Erased};
    if (word != "held" && word != "lost")
        return {};
    return {.kind = word == "held" ? LeaseReply::Kind::Held : LeaseReply::Kind::Lost,
            .owner = QString::fromUtf8(lines.value(2)),
            .since = QDateTime::fromSecsSinceEpoch(lines.value(1).toLongLong(), Qt::UTC)};
}
} // namespace Core
