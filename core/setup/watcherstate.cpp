// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/watcherstate.h"

#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"
#include "core/config/jsonfile.h"
#include "core/setup/survey.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QString sha256HexDigest(const QByteArray &content)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex());
}

// The survey prints a fact in encoded form, whereas the status prints it as plain text.
QByteArray watcherFact(const MachineSurvey &survey, const char *name)
{
    const QByteArray asText = QByteArray(name) + "-text";
    return survey.has(asText.constData()) ? survey.value(asText.constData()).toUtf8()
                                          : survey.decoded(name);
}

Expected<void> checkWatcherActive(const WatcherState &state, const QString &cluster,
                                  const QList<NodeName> &nodes)
{
    const QString lastLine = state.log.trimmed().section(u'\n', -1);
    if (!state.isRunning)
        return conditionNotMetError(
            Message::tr("The watcher is not running. Its last log line: %1", {lastLine}));
    const std::optional<QStringList> unreachable = state.unreachableMachinesOf(cluster);
    for (const NodeName &node : nodes) {
        if (!unreachable || unreachable->contains(node.text()))
            return conditionNotMetError(Message::tr(
                "The watcher has not reported a connection to %1. Its last log line: %2",
                {node.text(), lastLine}));
    }
    return {};
}
} // namespace

qsizetype WatcherState::indexOfCluster(const QString &name) const
{
    const QJsonArray clusters = configuration[u"clusters"].toArray();
    for (qsizetype index = 0; index < clusters.size(); ++index) {
        if (clusterOfProfile.value(clusters[index][u"profile"].toString().section(u'/', -1))
            == name)
            return index;
    }
    return -1;
}

bool WatcherState::watches(const QString &cluster) const
{
    return isRunning
        && (isStatusCurrent ? unreachableMachinesOf(cluster).has_value()
                            : indexOfCluster(cluster) >= 0);
}

std::optional<QStringList> WatcherState::unreachableMachinesOf(const QString &cluster) const
{
    const QJsonValue names = status[u"unreachable"][cluster];
    if (!isStatusCurrent || !names.isArray())
        return std::nullopt;
    return names.toVariant().toStringList();
}

Command watcherCommand(const QStringList &arguments)
{
    Command command = scriptCommand(nodeScript(u"watcher.sh"_s), arguments);
    command.shownAs = u"watcher.sh "_s + arguments.first();
    command.timeout = 10min;
    return command;
}

Command watcherSurveyCommand()
{
    Command command = watcherCommand({u"survey"_s});
    command.timeout = 2min;
    command.outputCap = 4LL << 20;
    return command;
}

Expected<WatcherState> parseWatcherState(const CommandOutput &output)
{
    const MachineSurvey survey{.facts = parseSurveyFacts(output.out)};
    if (!survey.has("end"))
        return failure(ErrorKind::CommandFailed,
                       Message::tr("exit status %1 (%2)",
                                   {qint64(output.exitCode),
                                    QString::fromUtf8(output.err).trimmed().left(300)}));
    const qint64 pid = survey.value("pid").toLongLong();
    WatcherState state{.systemdVersion = survey.value("systemd").toInt(),
                       .hasApt = !survey.has("no-apt"),
                       .isInstalled = survey.has("installed"),
                       .isEnabled = survey.has("enabled"),
                       .isRunning = pid > 0,
                       .configurationText = survey.decoded("configuration"),
                       .status = QJsonDocument::fromJson(watcherFact(survey, "status")).object(),
                       .log = QString::fromUtf8(watcherFact(survey, "log"))};
    state.isStatusCurrent = state.isRunning && state.status.value(u"pid").toInteger() == pid;
    state.needsUpgrade = state.isInstalled && survey.has("outdated") && !state.isStatusCurrent;
    if (!state.configurationText.isEmpty()) {
        const Expected<JsonFile> file = JsonFile::parse(state.configurationText);
        if (!file)
            return failure(
                ErrorKind::ParseFailed,
                Message::tr("%1: %2",
                            {u"/etc/binome/watch/watch.json"_s, MessageList{file.error().what}}));
        state.configuration = file->root();
    }
    for (const QString &line : survey.values("profile")) {
        const QByteArray text = QByteArray::fromBase64(line.section(u' ', 0, 0).toLatin1());
        const QJsonObject profile = JsonFile::parse(text).value_or(JsonFile()).root();
        state.clusterOfProfile.insert(line.section(u' ', 1), profile[u"name"].toString());
    }
    return state;
}

// watch.json is written after the files that it refers to, and before any file is deleted.
Command watcherFilesCommand(const QString &action, const WatcherState &before,
                            const WatcherFiles &files)
{
    Command command = watcherCommand({action, sha256HexDigest(before.configurationText)});
    command.input = "watch.json " + QJsonDocument(files.configuration).toJson().toBase64() + '\n';
    for (auto file = files.others.cbegin(); file != files.others.cend(); ++file) {
        const QByteArray line = file.key().toUtf8() + ' ' + file->toBase64() + '\n';
        command.input.insert(file->isEmpty() ? command.input.size() : 0, line);
    }
    command.input += "end\n";
    return command;
}

QString watcherFileName(const QString &owner, const QString &suffix)
{
    static const QRegularExpression unsafe(u"[^A-Za-z0-9]"_s);
    return u"%1-%2.%3"_s.arg(owner.left(40).replace(unsafe, u"_"_s),
                             sha256HexDigest(owner.toUtf8()).first(6), suffix);
}

// The query omits the configuration, which would otherwise reach the audit log.
Expected<void> awaitWatcher(Shell &shell, const NodeName &machine, const QString &cluster,
                            const QList<NodeName> &nodes)
{
    const QDeadlineTimer patience(2min);
    Expected<void> seen = conditionNotMetError(Message::tr("Not checked"));
    while (!seen && !patience.hasExpired() && shell.sleepFor(3s))
        seen = shell.run(machine, watcherCommand({u"status"_s}))
                   .and_then(parseWatcherState)
                   .and_then([&](const WatcherState &state) {
                       return checkWatcherActive(state, cluster, nodes);
                   });
    return seen;
}
} // namespace Core
