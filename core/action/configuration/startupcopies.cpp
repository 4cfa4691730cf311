// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/configuration/startupcopies.h"

#include "core/action/steps/steps.h"
#include "core/action/steps/testedstep.h"
#include "core/base/nodescript.h"
#include "core/clusterconf/secretmask.h"
#include "core/model/facts/firstof.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QString startupCopyName(const ClusterDaemon &daemon)
{
    return u"binome-startup-"_s + daemon.name;
}

QStringList startupCopyAndPidPaths(const ClusterDaemon &daemon, const QString &root)
{
    return {root + u"/var/run/"_s + startupCopyName(daemon), root + daemon.pidFile};
}

QByteArray withoutSecrets(const QByteArray &text)
{
    return masked(QString::fromUtf8(text)).toUtf8();
}
} // namespace

QByteArray startupSection(QByteArrayView output, const QString &name)
{
    const QByteArray heading = "\n==> " + name.toUtf8() + '\n';
    const qsizetype start = output.indexOf(heading);
    if (start < 0)
        return {};
    const QByteArray rest = output.sliced(start + heading.size()).toByteArray();
    const qsizetype end = rest.indexOf("\n==> ");
    return withoutSecrets(end < 0 ? rest : rest.first(end));
}

std::vector<Step> saveStartupCopySteps(const ActivationRequest &request,
                                       const QList<NodeName> &nodes, const ClusterDaemons &daemons)
{
    const QList<ConfChange> changes
        = changesBetween(request.running, request.text).value_or(QList<ConfChange>());
    std::vector<Step> steps;
    for (const ClusterDaemon &daemon : daemons) {
        if (!firstWith(changes, &ConfChange::effect, daemon.effect))
            continue;
        QList<MachineCommand> commands;
        for (const NodeName &node : nodes) {
            const QStringList files
                = startupCopyAndPidPaths(daemon, request.rootPrefixes.value(node));
            Command save
                = scriptCommand(nodeScript(u"startup-copies.sh"_s), QStringList{u"save"_s} + files);
            save.input = withoutSecrets(request.running);
            save.shownAs = u"cat >"_s + files.first();
            commands.append({node, save});
        }
        if (!commands.isEmpty())
            steps.push_back(requireReply(stepWithStateTests(
                {.title = Message::tr("Record the settings that %1 keeps until it restarts",
                                      {daemon.name}),
                 .copies = CopyEffects::none()},
                commands, {})));
    }
    return steps;
}

Probe startupProbe(const MachineContext &context, const ClusterDaemons &daemons,
                   const QString &configurationFile)
{
    QStringList files{configurationFile};
    for (const ClusterDaemon &daemon : daemons)
        files << startupCopyAndPidPaths(daemon, {});
    Probe probe;
    probe.source = u"/var/run/binome-startup-*"_s;
    probe.script = "set -- print";
    for (const QString &file : std::as_const(files))
        probe.script += ' ' + quotedRootPath(context, file);
    probe.script += '\n' + nodeScript(u"startup-copies.sh"_s).toUtf8();
    probe.period = 10s;
    probe.channel = ProbeChannel::Slow;
    probe.traces = fileTraces(context, files, 5min);
    return probe;
}

Expected<QList<StartupSettings>> parseStartupCopies(QByteArrayView output,
                                                    const ClusterDaemons &daemons)
{
    QList<StartupSettings> all;
    for (const ClusterDaemon &daemon : daemons) {
        const QByteArray copy = startupSection(output, startupCopyName(daemon));
        if (copy.isEmpty())
            continue;
        const Expected<QList<ConfChange>> changes
            = changesBetween(copy, startupSection(output, u"current"_s));
        if (!changes)
            return tl::unexpected(changes.error());
        StartupSettings settings{.role = daemon.role, .daemon = daemon.name};
        if (daemon.read) {
            if (const Expected<ClusterConfig> config = daemon.read(copy))
                settings.config = *config;
        }
        for (const ConfChange &change : *changes) {
            if (change.effect != daemon.effect)
                continue;
            settings.changes << change.text;
            settings.needsClusterStop = settings.needsClusterStop || change.needsClusterStop;
        }
        all << settings;
    }
    return all;
}

void checkRestartIsPending(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QList<StartupSettings> daemons = pendingRestartsOn(node, snapshot);
    if (daemons.isEmpty())
        block(plan, "restart.needless",
              Message::tr("No change is known to wait for a restart on %1", {node.text()}));
    for (const StartupSettings &daemon : daemons) {
        if (daemon.needsClusterStop)
            block(plan, "restart.whole",
                  Message::tr("The nodes cannot restart one at a time after this change: %1. Stop "
                              "the whole cluster, then start it again",
                              {daemon.changes}));
        else
            note(plan, "restart.changes",
                 Message::tr("This takes effect on %1: %2", {node.text(), daemon.changes}));
    }
}
} // namespace Core
