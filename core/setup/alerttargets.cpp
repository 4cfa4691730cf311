// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/alerttargets.h"

#include "core/action/steps/steps.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QJsonObject withAlertTargets(QJsonObject configuration, const QList<AlertTarget> &targets)
{
    QJsonArray entries;
    configuration.remove(u"heartbeat");
    for (const AlertTarget &target : targets) {
        if (target.isHeartbeat)
            configuration[u"heartbeat"] = target.settings;
        else
            entries << target.settings;
    }
    configuration[u"targets"] = entries;
    return configuration;
}

// A new file never replaces one that is in use, because another target may share it.
void moveSecretsToFiles(AlertTarget &target, const WatcherState &watcher, WatcherFiles &files)
{
    for (auto secret = target.newSecrets.cbegin(); secret != target.newSecrets.cend(); ++secret) {
        const QString inlineKey = secret.key().chopped(u"File"_s.size());
        QString file;
        for (int number = 1; file.isEmpty() || watcher.configurationText.contains(file.toUtf8());
             ++number)
            file = watcherFileName(target.name(), u"%1%2.secret"_s.arg(inlineKey).arg(number));
        target.settings.remove(inlineKey);
        target.settings[secret.key()] = file;
        files.others.insert(file, secret->toUtf8() + '\n');
    }
}

void deleteUnusedSecrets(const AlertTarget &before, WatcherFiles &files)
{
    const QByteArray configuration = QJsonDocument(files.configuration).toJson();
    static const QRegularExpression ownFile(uR"(\A\w*-[0-9a-f]{6}\.\w+\.secret\z)"_s);
    for (const QJsonValue value : before.settings) {
        if (const QString file = value.toString();
            ownFile.match(file).hasMatch() && !configuration.contains(file.toUtf8()))
            files.others.insert(file, {});
    }
}

// A file that was written by hand can hold a secret in a URL, a header or a command, so only the
// values of known keys are shown.
Message redactedTargetValue(const QString &key, const QJsonValue &value)
{
    static const QStringList publicKeys
        = u"type name server port security from to user minimumSeverity intervalSeconds "
          "timeoutSeconds oauthClientId oauthScope"_s.split(u' ');
    const QVariant content = value.toVariant();
    if (key.endsWith(u"File"))
        return Message::tr("Stored in the file %1", {content.toString()});
    if (!publicKeys.contains(key))
        return Message::tr("Not shown (may be secret)");
    return message("%1",
                   {value.isArray() ? content.toStringList().join(u", ") : content.toString()});
}

PlanTable targetTable(const Message &title, const AlertTarget &target)
{
    PlanTable table{.id = u"alerts.target"_s,
                    .title = title,
                    .columns = {Message::tr("Setting"), Message::tr("Value")},
                    .rows = {}};
    for (const QString &key : target.settings.keys())
        table.rows.append(
            QList<Message>{message("%1", {key}), redactedTargetValue(key, target.settings[key])});
    return table;
}

// Shows the entry as it is written, with the names of its new secret files.
PlanTable changedTargetTable(const TargetChange &change, const WatcherFiles &files)
{
    if (!change.after)
        return targetTable(Message::tr("Entry to remove from watch.json"),
                           change.before.value_or(AlertTarget()));
    AlertTarget written;
    for (const AlertTarget &target : alertTargetsOf({.configuration = files.configuration})) {
        if (target.name() == change.after->name())
            written = target;
    }
    return targetTable(Message::tr("Entry to write to watch.json"), written);
}

using WatcherPlanFiller
    = std::function<void(const WatcherState &, const WatcherFiles &, ActionPlan &)>;

Planner watcherPlanner(const NodeName &machine, const Message &title, UserRole role,
                       const TargetChange &change, const WatcherPlanFiller &fill)
{
    const ActionPlan empty{
        .title = title, .confirmation = {.kind = ConfirmationKind::OneClick}, .needs = role};
    ActionPlan provisional = empty;
    provisional.query = PlanQuery{machine, watcherSurveyCommand(),
                                  [empty, change, fill](const Expected<CommandOutput> &output) {
                                      ActionPlan plan = empty;
                                      const Expected<WatcherState> watcher
                                          = output.and_then(parseWatcherState);
                                      const Expected<WatcherFiles> files
                                          = watcher.and_then([&change](const WatcherState &state) {
                                                return filesAfterTargetChange(change, state);
                                            });
                                      if (files)
                                          fill(*watcher, *files, plan);
                                      else
                                          block(plan, "alerts.watcher", files.error().what);
                                      return plan;
                                  }};
    return [provisional](const ClusterSnapshot &) { return provisional; };
}
} // namespace

QString AlertTarget::type() const
{
    return isHeartbeat ? u"heartbeat"_s : settings[u"type"].toString();
}

QString AlertTarget::name() const
{
    return settings[u"name"].toString(type());
}

QList<AlertTarget> alertTargetsOf(const WatcherState &watcher)
{
    QList<AlertTarget> targets;
    for (const QJsonValue entry : watcher.configuration[u"targets"].toArray())
        targets << AlertTarget{entry.toObject()};
    if (const QJsonValue heartbeat = watcher.configuration[u"heartbeat"]; heartbeat.isObject())
        targets << AlertTarget{.settings = heartbeat.toObject(), .isHeartbeat = true};
    return targets;
}

Expected<WatcherFiles> filesAfterTargetChange(const TargetChange &change,
                                              const WatcherState &watcher)
{
    QList<AlertTarget> targets = alertTargetsOf(watcher);
    qsizetype place = targets.size();
    if (change.before) {
        place = std::ranges::find(std::as_const(targets), change.before->settings,
                                  &AlertTarget::settings)
            - targets.cbegin();
        if (place == targets.size())
            return refused(
                Message::tr("Someone else has changed or removed %1", {change.before->name()}));
        targets.removeAt(place);
    }
    WatcherFiles files;
    if (change.after) {
        if (std::ranges::count(targets, change.after->name(), &AlertTarget::name) > 0)
            return refused(Message::tr("The name %1 is already in use.", {change.after->name()}));
        targets.insert(place, *change.after);
        moveSecretsToFiles(targets[place], watcher, files);
    }
    files.configuration = withAlertTargets(watcher.configuration, targets);
    if (change.before)
        deleteUnusedSecrets(*change.before, files);
    return files;
}

Planner targetChangePlanner(const NodeName &machine, const TargetChange &change)
{
    const Message title = change.after
        ? Message::tr("Save the alert target %1", {change.after->name()})
        : Message::tr("Remove the alert target %1", {change.before.value_or(AlertTarget()).name()});
    const auto fill
        = [=](const WatcherState &watcher, const WatcherFiles &files, ActionPlan &plan) {
              Step step = commandStep(
                  {.title = Message::tr("Validate and write watch.json, then restart the watcher"),
                   .copies = CopyEffects::none(),
                   .timeout = 3min},
                  machine, watcherFilesCommand(u"apply"_s, watcher, files));
              step.verify = [machine](Shell &shell) { return awaitWatcher(shell, machine); };
              plan.steps = {requireReply(step)};
              plan.tables << changedTargetTable(change, files);
          };
    return watcherPlanner(machine, title, UserRole::Administrator, change, fill);
}

Planner targetTestPlanner(const NodeName &machine, const AlertTarget &target)
{
    const Message title = Message::tr("Send a test to %1", {target.name()});
    const auto fill = [=](const WatcherState &watcher, const WatcherFiles &files,
                          ActionPlan &plan) {
        const Command test = watcherFilesCommand(u"test"_s, watcher,
                                                 {withAlertTargets(files.configuration, {target})});
        plan.steps = {requireReply(commandStep(
            {.title = title, .copies = CopyEffects::none(), .timeout = 6min}, machine, test))};
    };
    return watcherPlanner(machine, title, UserRole::Operator, {target, target}, fill);
}
} // namespace Core
