// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/confchange.h"

#include "core/action/configuration/activationrequest.h"
#include "core/action/configuration/nodeconffile.h"
#include "core/clusterconf/lint.h"
#include "core/clusterconf/reader.h"
#include "core/clusterconf/secretmask.h"
#include "core/setup/setupsteps.h"
#include "core/stack/pve3/activatesteps.h"

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

namespace
{
constexpr auto pvecmConf = uR"(<?xml version="1.0"?>
<cluster name="%1" config_version="2">
  <cman keyfile="/var/lib/pve-cluster/corosync.authkey">
  </cman>
  <clusternodes>
    <clusternode name="%2" votes="1" nodeid="1"/>
    <clusternode name="%3" votes="1" nodeid="2"/>
  </clusternodes>
</cluster>
)";

QByteArray maskedConf(const QByteArray &conf)
{
    return masked(QString::fromUtf8(conf)).toUtf8();
}

SetupState withClusterConf(SetupState state, const QByteArray &conf)
{
    for (const NodeName &node : state.spec.nodeNames())
        state.surveys[node].facts[u"cluster-conf"_s]
            = QStringList{QString::fromLatin1(conf.toBase64())};
    return state;
}
} // namespace

std::vector<Step> confChangeSteps(const SetupState &state, const ConfEdit &edit, ActionPlan &plan)
{
    const NodeName &node = state.spec.nodes[0].name;
    const QByteArray before = state.of(node).decoded("cluster-conf");
    const Expected<Recipe> recipe = Document::fromBytes(before).and_then(edit);
    if (!recipe) {
        block(plan, "setup.conf", recipe.error().what);
        return {};
    }
    // Warnings about an unfinished cluster are dropped, because the later stages resolve them.
    LintResult checked = lint(recipe->text);
    checked.findings.removeIf(
        [](const Finding &finding) { return finding.severity == Severity::Warning; });
    addLintFindings(plan, checked);
    const ActivationRequest request{.text = recipe->text, .openedSha256 = sha256Of(before)};
    const quint32 version
        = readClusterConfig(recipe->text).value_or(ClusterConfig()).version.value_or(0);
    std::vector<Step> steps = activationSteps({request, node, state.spec.nodeNames(), version});
    Step &write = steps[1];
    write.info.preview
        = fileDiff(u"/etc/pve/cluster.conf.new"_s, maskedConf(before), maskedConf(recipe->text));
    return steps;
}

SetupState stateAfterConfEdit(const SetupState &state, const ConfEdit &edit)
{
    const Expected<Recipe> recipe
        = Document::fromBytes(state.of(state.spec.nodes[0].name).decoded("cluster-conf"))
              .and_then(edit);
    return recipe ? withClusterConf(state, recipe->text) : state;
}

SetupState newClusterState(const SetupSpec &spec)
{
    const QByteArray conf
        = QStringView(pvecmConf)
              .arg(spec.clusterName, spec.nodes[0].name.text(), spec.nodes[1].name.text())
              .toUtf8();
    return withClusterConf({spec}, conf);
}
} // namespace Core::Pve3
