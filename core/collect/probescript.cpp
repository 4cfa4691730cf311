// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/probescript.h"

#include "core/base/nodescript.h"
#include "core/collect/nodereader.h"

#include <QRandomGenerator>

namespace Core
{
namespace
{
// POSIX syntax only, tested on dash, bash and busybox. No here-documents: bash writes them to /tmp,
// and the probes must work on a full disk. A training node sets BINOME_FIXED_PATH, because the
// system folders are those of the workstation.
constexpr auto prologue = R"(LC_ALL=C; export LC_ALL; unset LANGUAGE
[ "$BINOME_FIXED_PATH" ] || PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin; export PATH
n='
'
)";

// busybox needed -t before the seconds until 1.30, and supports -k since; coreutils since 8.5.
constexpr auto findTimeout = R"(
if timeout -k 1 9 true; then T='timeout -k 1'
elif timeout 9 true; then T=timeout
elif timeout -t 9 true; then T='timeout -t'
else T=; fi 2>/dev/null
)";

// After `exec` there is no way back, so the reader first runs without input, which makes it say
// hello and exit. The trial must end before ProbeStream gives up on the hello.
constexpr auto startPerlReader
    = R"sh(case $(${T:+$T 8} perl -e "$P" $N $m $B "$@" </dev/null 2>&1) in
*"$N 1 ok"*) exec perl -e "$P" $N $m $B "$@";;
esac
exec 2>/dev/null
)sh";

// A read-only login lists in $BINOME_PROBES the probes that are installed to run as root.
constexpr auto installedProbes = R"(V='case ,$BINOME_PROBES, in *,$probe,*)
exec sudo -n /usr/local/lib/binome/binome-query binome probe $probe;; esac
'
)";

QString scriptOf(const Probe &probe)
{
    return QString::fromUtf8(probe.file.isEmpty() ? probe.script
                                                  : "exec cat " + quoted(probe.file));
}

// The probe in the form that the scripts expect. Its own script is the shell's argument `position`.
QByteArray probeScriptArguments(const Probe &probe, qsizetype position)
{
    const qint64 seconds = std::max<qint64>(1, (probe.timeout.count() + 999) / 1000);
    return ' ' + QByteArray::number(seconds) + ' ' + QByteArray::number(probe.outputCap) + ' '
        + plainId(probe.id) + ' ' + quoted(probe.file)
        + " \"${BINOME_PROBES:+probe=" + plainId(probe.id) + ";$V}${" + QByteArray::number(position)
        + "}\" " + QByteArray::number(qint64(probe.traces.cacheLifetime.count())) + ' '
        + quoted(probe.traces.files.join(u'\n')) + ' ' + quoted(probe.traces.uncacheablePattern)
        + ' ' + quoted(probe.traces.whole) + ' '
        + QByteArray::number(probe.traces.completeLogFactor);
}

// The part of each line of `text` after its last "NONCE ".
QList<QByteArray> markedLines(const QByteArray &text, const QByteArray &marker)
{
    QList<QByteArray> marked;
    for (const QByteArray &line : text.split('\n')) {
        if (const qsizetype at = line.indexOf(marker); at >= 0)
            marked << line.mid(at + marker.size()).trimmed();
    }
    return marked;
}
} // namespace

bool mayBufferResults(ProbeChannel kind)
{
    return kind != ProbeChannel::Heavy;
}

// The reader and the probes are arguments: quoted inside the script, each of their apostrophes
// would take three times as much of the limited command line.
Command channelCommand(const ChannelScript &channel, bool sudo)
{
    QByteArray script = QByteArray(prologue) + installedProbes + "N=" + channel.nonce + " m="
        + channel.marker + " B=" + (mayBufferResults(channel.kind) ? '1' : '0') + " P=$1\nset --";
    QStringList programs{nodeReaderProgram()};
    for (const Probe &probe : channel.probes) {
        programs << scriptOf(probe);
        script += probeScriptArguments(probe, programs.size());
    }
    script += QByteArray(findTimeout) + startPerlReader
        + nodeScript(QStringLiteral("reader.sh")).toUtf8();
    Command command = shellCommand(script, sudo);
    command.arguments << QStringLiteral("sh") << programs;
    return command;
}

Command shellCommand(const QByteArray &script, bool sudo)
{
    Command command;
    command.program = sudo ? QStringLiteral("sudo") : QStringLiteral("sh");
    if (sudo)
        command.arguments << QStringLiteral("-n") << QStringLiteral("sh");
    command.arguments << QStringLiteral("-c") << QString::fromUtf8(script);
    command.timeout = std::chrono::milliseconds(0);
    command.claim = Claim::Standing;
    return command;
}

QByteArray discoveryScript(const QStringList &commands, const QStringList &paths,
                           const QString &rootPrefix, const QByteArray &nonce)
{
    QByteArray text
        = QByteArray(prologue) + "N=" + nonce + " R=" + quoted(rootPrefix) + "\nfor c in";
    for (const QString &command : commands)
        text += ' ' + quoted(command);
    text += "; do command -v \"$c\" >/dev/null 2>&1 && printf '%s c %s\\n' $N \"$c\"; done\nfor p "
            "in";
    for (const QString &path : paths)
        text += ' ' + quoted(path);
    return text
        + "; do [ -e \"$R$p\" ] && printf '%s p %s\\n' $N \"$p\"; done\n"
          "printf '%s u %s\\n%s end\\n' $N \"$(id -u)\" $N\n";
}

Expected<MachineFacts> parseDiscovery(const QByteArray &output, const QByteArray &nonce)
{
    MachineFacts facts;
    bool complete = false;
    for (const QByteArray &line : markedLines(output, nonce + ' ')) {
        const QString rest = QString::fromUtf8(line.mid(2));
        if (line.startsWith("c "))
            facts.commands << rest;
        else if (line.startsWith("p "))
            facts.paths << rest;
        else if (line.startsWith("u "))
            facts.uid = rest.toInt();
        complete = line == "end";
    }
    if (!complete)
        return failure(ErrorKind::ParseFailed,
                       Message::tr("The output of the discovery probe is truncated"),
                       QString::fromUtf8(output.right(200)));
    return facts;
}

QByteArray liveProbesScript(const QByteArray &marker)
{
    // Finds probes by their environment, which a command keeps after its guard is killed. The
    // brackets around one letter keep this pipeline from matching itself.
    const QByteArray pattern = '[' + marker.left(1) + ']' + marker.mid(1);
    return "cat /proc/[0-9]*/environ 2>/dev/null | tr '\\0' '\\n' | grep '^BINOME=" + pattern
        + "' | sort -u";
}

QStringList parseLiveProbes(const QByteArray &output, const QByteArray &marker)
{
    QStringList ids;
    for (const QByteArray &id : markedLines(output, marker))
        ids << QString::fromLatin1(id);
    return ids;
}

QByteArray clockScript()
{
    return "exec date +%s.%N";
}

std::optional<std::chrono::milliseconds>
clockOffset(const QByteArray &answer, const QDateTime &arrived, std::chrono::microseconds roundTrip)
{
    const QList<QByteArray> parts = answer.trimmed().split('.');
    bool ok = false;
    const qint64 seconds = parts.first().toLongLong(&ok);
    if (!ok || seconds <= 0)
        return std::nullopt;
    // busybox prints "%N" literally. The middle of the second is then the best guess.
    bool fractions = false;
    const QByteArray digits = parts.value(1);
    const qint64 nanoseconds
        = digits.isEmpty() ? 0 : digits.leftJustified(9, '0').left(9).toLongLong(&fractions);
    const qint64 there = seconds * 1000 + (fractions ? nanoseconds / 1'000'000 : 500);
    const qint64 here = arrived.toMSecsSinceEpoch() - roundTrip.count() / 2000;
    return std::chrono::milliseconds(there - here);
}

QByteArray plainId(const ProbeId &id)
{
    QByteArray bytes = id.text().toLatin1();
    for (char &c : bytes) {
        if (!(std::isalnum(static_cast<unsigned char>(c)) || c == '.' || c == '-' || c == '_'))
            c = '_';
    }
    return bytes;
}

QByteArray randomNonce()
{
    const quint64 number = QRandomGenerator::global()->generate64();
    return QByteArray::number(number, 16).rightJustified(16, '0');
}
} // namespace Core
