// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/corosyncchange.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/lintfacts.h"
#include "core/setup/pmxcfsfile.h"
#include "core/setup/surveyscript.h"
#include "core/stack/corosync/corosyncactivation.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
const QByteArray &firstNodeCorosyncConf(const SetupState &state)
{
    return state.of(state.spec.nodes[0].name).corosyncConf;
}

constexpr QStringView confTemplate = uR"(totem {
    version: 2
    cluster_name: %1
    config_version: 1
    crypto_cipher: aes256
    crypto_hash: sha256
}

nodelist {
%2}

quorum {
    provider: corosync_votequorum
    two_node: 1
}

logging {
    to_syslog: yes
}
)";

// pmxcfs reloads a second after the write. Until then, corosync does not know the new settings.
Step awaitReloadStep(const SetupSpec &spec, const QByteArray &conf)
{
    const quint32 version = corosyncVersion(CorosyncText(QString::fromUtf8(conf))).value_or(0);
    const Command loaded = visibleScript(
        R"(corosync-cmapctl -g totem.config_version | grep " = $1\$")", {QString::number(version)});
    QList<StateTest> tests;
    for (const NodeName &node : spec.nodeNames())
        tests.append({node, loaded,
                      Message::tr("corosync on %1 did not load the new file. Check “journalctl -u "
                                  "corosync -u pve-cluster” there.",
                                  {node.text()})});
    return watchStep({.title = Message::tr("Wait until both nodes have loaded the file"),
                      .copies = CopyEffects::none(),
                      .preview = previewOf(loaded)},
                     [tests](Shell &shell) { return awaitTests(shell, tests); });
}
} // namespace

CorosyncHome corosyncHomeOf(const SetupState &state)
{
    const bool hasPmxcfs = state.of(state.spec.nodes[0].name).has("pmxcfs");
    return hasPmxcfs ? CorosyncHome::Pmxcfs : CorosyncHome::EachNode;
}

QString corosyncConfPathIn(CorosyncHome home)
{
    return home == CorosyncHome::Pmxcfs ? u"/etc/pve/corosync.conf"_s : corosyncConfPath.toString();
}

QList<MachineCommand> replaceCorosyncConfCommands(const SetupSpec &spec, const QByteArray &conf,
                                                  CorosyncHome home)
{
    const QString path = corosyncConfPathIn(home);
    if (home == CorosyncHome::Pmxcfs)
        return {{spec.nodes[0].name, pmxcfsWriteCommand(path, conf)}};
    QList<MachineCommand> commands;
    for (const NodeName &node : spec.nodeNames())
        commands.append({node, writeCommand({node, path, conf})});
    commands.append({spec.nodes[0].name, visibleScript("corosync-cfgtool -R")});
    return commands;
}

LintContext runningLintContext(const StageRequest &request)
{
    LintContext context = lintFacts(request.snapshot);
    context.byProxmoxVe = corosyncHomeOf(request.state) == CorosyncHome::Pmxcfs;
    context.byPacemaker = !context.byProxmoxVe;
    context.runningCorosync = firstNodeCorosyncConf(request.state);
    return context;
}

void addCorosyncChange(const StageRequest &request, const Expected<Recipe> &recipe,
                       ActionPlan &plan, std::vector<Step> afterReload)
{
    if (!recipe)
        return block(plan, "setup.corosync", recipe.error().what);
    const QByteArray &running = firstNodeCorosyncConf(request.state);
    ActionPlan activation = planCorosyncActivation(
        {.text = recipe->text, .openedSha256 = sha256Of(running), .running = running},
        request.snapshot);
    // The activation's warnings describe an intermediate state between two steps of this plan.
    for (const Finding &finding : std::as_const(activation.findings)) {
        if (finding.severity >= Severity::Error)
            addFinding(plan, finding);
    }
    if (activation.blocked())
        return;
    const CorosyncHome home = corosyncHomeOf(request.state);
    if (home == CorosyncHome::Pmxcfs && !afterReload.empty())
        afterReload.insert(afterReload.begin(), awaitReloadStep(request.state.spec, recipe->text));
    std::vector<Step> &steps = activation.steps;
    const auto commits = [](const Step &step) { return step.info.pointOfNoReturn; };
    std::ranges::find_if(steps, commits)->info.preview
        += u'\n' + fileDiff(corosyncConfPathIn(home), running, recipe->text);
    const auto behindReload = std::find_if(steps.rbegin(), steps.rend(), commits).base();
    steps.insert(behindReload, afterReload.begin(), afterReload.end());
    append(plan.steps, std::move(steps));
}

Expected<Recipe> withVersionAbove(const QByteArray &conf, const QByteArray &newest)
{
    const CorosyncText text(QString::fromUtf8(conf));
    const quint32 version = corosyncVersion(CorosyncText(QString::fromUtf8(newest))).value_or(0);
    return corosyncVersionRaiseEdit(text, version).map([&text](const TextEdit &edit) {
        return Recipe{applied(text.text(), {edit}).toUtf8(), {}};
    });
}

QByteArray initialCorosyncConf(const SetupSpec &spec)
{
    QString nodelist;
    int id = 0;
    for (const SetupNode &node : spec.nodes) {
        nodelist
            += u"    node {\n        name: %1\n        nodeid: %2\n        ring0_addr: %3\n"_s.arg(
                node.name.text(), QString::number(++id), node.clusterAddress);
        if (spec.hasReplicationLink())
            nodelist += u"        ring1_addr: %1\n"_s.arg(node.replicationAddress);
        nodelist += u"    }\n"_s;
    }
    return confTemplate.arg(spec.clusterName, nodelist).toUtf8();
}
} // namespace Core
