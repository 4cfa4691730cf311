// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/drbdsteps.h"

#include "core/parse/drbdadmstate.h"
#include "core/setup/setupsteps.h"

#include <QRandomGenerator>
#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Without a terminal, drbdmeta answers no to all its prompts.
constexpr auto createMetadataScript = R"(drbdadm create-md "$1" </dev/null)";
constexpr auto hasMetadataScript = R"(blkid -p -o value -s TYPE "$1" | grep -x drbd)";
constexpr auto drbdConnectedScript
    = R"(drbdadm cstate "$1" | grep -E '^(Connected|Sync|PausedSync)')";

// The peer's state is known only while the nodes are connected.
constexpr auto firstSyncScript = R"sh(state=$(drbdadm dstate "$1")
[ "$state" = Inconsistent/Inconsistent ] || { echo "$1 is $state" >&2; exit 1; }
drbdadm -- --overwrite-data-of-peer primary "$1")sh";

// DRBD 8 reports the progress in /proc/drbd, DRBD 9 in its status.
constexpr auto syncProgressScript = R"sh(drbdadm cstate "$1"; drbdadm dstate "$1"
minor=$(drbdadm sh-minor "$1")
sed -n "/^ *$minor: /,/sync'ed/s/.*sync'ed: *\([0-9.]*\).*/done:\1/p" /proc/drbd | head -n 1
drbdadm status "$1" 2>/dev/null | grep -o 'done:[0-9.]*' || true)sh";

QByteArray randomSecret()
{
    std::array<quint32, 4> words{};
    QRandomGenerator::system()->fillRange(words.data(), words.size());
    return QByteArray(reinterpret_cast<const char *>(words.data()), sizeof(words)).toHex();
}

Expected<void> writeSecretFile(Shell &shell, const NodeName &node, const QString &path,
                               const QByteArray &content)
{
    return runExpectingSuccess(shell, node, writeCommand({node, path, content, u"600"_s}));
}

// drbdadm prints the secret, so its output is dropped.
Expected<void> validateDrbdResourceFile(Shell &shell, const NodeName &node, const QString &path)
{
    return runExpectingSuccess(
        shell, node, visibleScript(R"(test -s "$1" && drbdadm dump all >/dev/null)", {path}));
}

Expected<void> followSync(Shell &shell, const NodeName &node, const QString &resource)
{
    const Command query = visibleScript(syncProgressScript, {resource});
    for (std::chrono::seconds pause = 1s;; pause = std::min(pause * 2, 60s)) {
        if (const Expected<CommandOutput> output = shell.run(node, query)) {
            const QStringList lines = QString::fromUtf8(output->out).split(u'\n');
            const DrbdadmState state = parseDrbdadmStates(lines.mid(0, 2).join(u' ')).constFirst();
            if (state.hasDisks(DiskState::UpToDate, DiskState::UpToDate))
                return {};
            if (state.connection == DrbdConnection::StandAlone || state.isMissingDisk())
                return conditionNotMetError(
                    Message::tr("The resync of %1 has stopped: %2, %3.",
                                {resource, lines.value(0), lines.value(1)}));
            const double percent = lines.value(2).section(u':', 1).toDouble();
            shell.reportProgress(
                {Message::tr("%1 % synchronized", {qint64(percent)}), percent / 100});
            if (percent > 50)
                pause = std::min(pause, 10s);
        }
        if (!shell.sleepFor(pause))
            return conditionNotMetError(Message::tr("%1 is not in sync yet.", {resource}));
    }
}
} // namespace

Step writeDrbdResourceStep(const DrbdResourceFile &file, const QList<NodeName> &nodes)
{
    QStringList preview;
    for (const NodeName &node : nodes)
        preview << previewOn(node, writeCommand({node, file.path, {}, u"600"_s}));
    preview << fileDiff(file.path, {}, file.text);
    const auto write = [=](Shell &shell) {
        const QByteArray content
            = QByteArray(file.text).replace(drbdSecretPlaceholder, randomSecret());
        Expected<void> done;
        for (const NodeName &node : nodes)
            done = done.and_then([&] { return writeSecretFile(shell, node, file.path, content); });
        return done;
    };
    const auto verify = [=](Shell &shell) {
        Expected<void> done;
        for (const NodeName &node : nodes)
            done = done.and_then([&] { return validateDrbdResourceFile(shell, node, file.path); });
        return done;
    };
    return {{.title = Message::tr("Write %1", {file.path}),
             .copies = CopyEffects::none(),
             .preview = preview.join(u'\n'),
             .timeout = 2min},
            write,
            verify};
}

Step copyDrbdResourceStep(const QString &path, const NodeName &from, const NodeName &to)
{
    const auto copy = [=](Shell &shell) {
        return readSecretFile(shell, from, path).and_then([&](const QByteArray &content) {
            return writeSecretFile(shell, to, path, content);
        });
    };
    return {{.title = Message::tr("Copy %1 to %2", {path, to.text()}),
             .copies = CopyEffects::none(),
             .preview = previewOn(from, commandLine({u"cat"_s, path})) + u'\n'
                 + previewOn(to, writeCommand({to, path, {}, u"600"_s})),
             .timeout = 2min},
            copy,
            [=](Shell &shell) { return validateDrbdResourceFile(shell, to, path); }};
}

Step createDrbdMetadataStep(const NodeName &node, const QString &resource, const QString &backing)
{
    return stepWithStateTests(
        {.title = Message::tr("Create the metadata of %1 on %2", {resource, node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 5min},
        {{node, visibleScript(createMetadataScript, {resource})}},
        {{node, visibleScript(hasMetadataScript, {backing}),
          Message::tr("%1 on %2 has no DRBD metadata.", {backing, node.text()})}});
}

Step connectDrbdStep(const QList<NodeName> &nodes, const QString &resource)
{
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : nodes) {
        commands.append(
            {node, visibleScript(R"(modprobe drbd && drbdadm adjust "$1")", {resource})});
        tests.append({node, visibleScript(drbdConnectedScript, {resource}),
                      Message::tr("%1 does not connect. Check the replication link and the "
                                  "firewalls.",
                                  {resource})});
    }
    return stepWithStateTests({.title = Message::tr("Connect %1", {resource}),
                               .copies = CopyEffects::none(),
                               .timeout = 90s},
                              commands, tests);
}

Step startFirstSyncStep(const NodeName &source, const QString &resource)
{
    return stepWithStateTests(
        {.title = Message::tr("Start the first sync of %1 from %2", {resource, source.text()}),
         .copies = CopyEffects::none(),
         .timeout = 1min,
         .pointOfNoReturn = true},
        {{source, visibleScript(firstSyncScript, {resource})}},
        {{source, visibleScript(R"(drbdadm dstate "$1" | grep ^UpToDate/)", {resource}),
          Message::tr("%1 is not UpToDate on %2.", {resource, source.text()})}});
}

Step awaitDrbdSyncStep(const NodeName &node, const QString &resource)
{
    return watchStep(
        {.title = Message::tr("Wait until %1 is in sync", {resource}),
         .copies = CopyEffects::none(),
         .preview = previewOn(node, commandLine({u"drbdadm"_s, u"dstate"_s, resource})),
         .timeout = 72h,
         .mayStopWatching = true},
        [=](Shell &shell) { return followSync(shell, node, resource); });
}

QByteArray withLvmFilter(const QByteArray &conf, const QStringList &patterns, const QString &key)
{
    QString text = QString::fromUtf8(conf);
    const QString list = u'"' + patterns.join(u"\", \"") + u'"';
    const auto find = [&text](const QString &pattern) {
        return QRegularExpression(pattern, QRegularExpression::MultilineOption).match(text);
    };
    if (const auto filter = find(uR"(^[ \t]*%1\s*=\s*\[(?=(\s*\])?))"_s.arg(key));
        filter.hasMatch()) {
        const bool isEmpty = filter.capturedLength(1) > 0;
        return text.insert(filter.capturedEnd(), u' ' + list + (isEmpty ? u""_s : u","_s)).toUtf8();
    }
    // A single pattern may be written without brackets.
    if (const auto single = find(uR"(^[ \t]*%1\s*=\s*("[^"]*"))"_s.arg(key)); single.hasMatch())
        return text
            .replace(single.capturedStart(1), single.capturedLength(1),
                     u"[ %1, %2 ]"_s.arg(list, single.captured(1)))
            .toUtf8();
    const auto section = find(uR"(^[ \t]*devices\s*\{)"_s);
    if (!section.hasMatch())
        return {};
    return text.insert(section.capturedEnd(), u"\n\t%1 = [ %2 ]"_s.arg(key, list)).toUtf8();
}

std::optional<Message> lvmConfFault(const NodeName &node, const MachineSurvey &survey,
                                    const char *fact)
{
    if (survey.has("lvm-conf-unread"))
        return Message::tr(
            "/etc/lvm/lvm.conf on %1 is missing, empty or unreadable. Restore the file.",
            {node.text()});
    if (survey.has(fact) && withLvmFilter(survey.decoded(fact), {}).isEmpty())
        return Message::tr("lvm.conf on %1 has no devices section. Add one.", {node.text()});
    return std::nullopt;
}
} // namespace Core
