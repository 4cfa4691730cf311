// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/debianjobs.h"

#include "core/setup/debian/firstguest.h"
#include "core/setup/setupjob.h"
#include "core/setup/setupsteps.h"
#include "core/setup/unuseddisk.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
JobPart planPartForAssumedState(const QString &stageId, const SetupState &assumed,
                                const StageRequest &request)
{
    const Stage *stage = stageNamed(stageId);
    return {stage, planStage(*stage, StageDirection::Apply, {assumed, request.snapshot})};
}

// The Fencing stage installs ipmitool too, but only after the BMC has been entered. These steps
// come first, because the stage is done, and not offered again, once its own packages are
// installed.
void addBmcDiscoverySteps(const SetupState &state, ActionPlan &plan)
{
    auto position = plan.steps.begin();
    for (const SetupNode &node : state.spec.nodes) {
        const MachineSurvey &survey = state.of(node.name);
        if (!node.bmcHost.isEmpty() || survey.hasProgram("ipmitool")
            || !survey.hasProgram("apt-get"))
            continue;
        Step step = installStep(node.name, {{"ipmitool", "ipmitool"}}, survey);
        step.info.title
            = Message::tr("Install ipmitool on %1 to discover its BMC", {node.name.text()});
        step.info.safeState = position->info.safeState;
        position = std::next(plan.steps.insert(position, step));
        position->info.mayBeginEarly = false; // apt may still be running on the same node
    }
}

void assumeClusterPackages(SetupState &state)
{
    for (MachineSurvey &survey : state.surveys) {
        survey.facts[u"program"_s] << u"corosync-quorumtool"_s << u"pacemakerd"_s << u"crm_mon"_s;
        survey.facts.remove(u"unfinished-packages"_s);
    }
}

void assumeReplicationLink(SetupState &state)
{
    for (const SetupNode &node : state.spec.nodes) {
        if (node.replicationInterface.isEmpty())
            continue;
        QMap<QString, QStringList> &facts = state.surveys[node.name].facts;
        facts[u"address"_s] << node.replicationAddress + u' ' + node.replicationInterface;
        facts[u"replication-route"_s] = QStringList{node.replicationInterface};
    }
    for (MachineSurvey &survey : state.surveys)
        survey.facts[u"replication-saved"_s] = survey.facts[u"replication-ping"_s]
            = QStringList{u"yes"_s};
}

// Returns nothing without replication addresses, because the user may not have seen the Network
// stage yet.
QList<JobPart> partsUpToNewCluster(const QString &stageId, const StageRequest &request)
{
    SetupState assumed = request.state;
    const SetupSpec &spec = request.state.spec;
    if (!spec.hasReplicationLink() || assumed.isConfigured(spec.nodes[0].name)
        || assumed.isConfigured(spec.nodes[1].name))
        return {};
    QList<JobPart> parts;
    if (stageId == u"servers")
        assumeClusterPackages(assumed);
    if (checkStage(*stageNamed(u"network"_s), assumed).state != StageState::Done) {
        if (stageId == u"servers")
            parts << planPartForAssumedState(u"network"_s, assumed, request);
        assumeReplicationLink(assumed);
    }
    parts << planPartForAssumedState(u"cluster"_s, assumed, request);
    return parts;
}

JobPart planPartAfterDiskInit(const StageRequest &request)
{
    SetupState assumed = request.state;
    for (const NodeName &node : assumed.spec.nodeNames()) {
        MachineSurvey &survey = assumed.surveys[node];
        survey.facts.remove(u"lvm-conf"_s);
        if (survey.has("group-free"))
            continue;
        const QString size = QString::number(surveyedDisk(survey).size);
        survey.facts[u"group-free"_s] = QStringList{size};
        survey.facts[u"group-tags"_s] = QStringList{QString::fromLatin1(ownVolumeTag)};
    }
    return planPartForAssumedState(u"storage"_s, assumed, request);
}

QList<JobPart> migrationParts(const Stage &stage, const StageRequest &request,
                              const ActionPlan &first)
{
    QList<JobPart> parts;
    if (!first.verb) {
        SetupState assumed = request.state;
        for (MachineSurvey &survey : assumed.surveys) {
            survey.facts[u"migration-login"_s] = QStringList{u"yes"_s};
            survey.facts[u"guest-allow-migrate"_s] = QStringList{u"true"_s};
        }
        parts << planPartForAssumedState(u"migration"_s, assumed, request);
    }
    const SetupState &state = request.state;
    const QString returnTest = state.of(hostOfGuest(state)).value("migration-test");
    if (returnTest.section(u' ', 0, 0) == FirstGuest(state.spec).name)
        return parts;
    const ActionPlan back = reversedMigration(first.verb ? first : parts.first().plan, state.spec);
    parts << JobPart{&stage, back};
    return parts;
}
} // namespace

QList<JobPart> extendDebianJob(const Stage &stage, const StageRequest &request, ActionPlan &first)
{
    const QString id = QString::fromLatin1(stage.id);
    if (id == u"servers")
        addBmcDiscoverySteps(request.state, first);
    if (id == u"servers" || id == u"network")
        return partsUpToNewCluster(id, request);
    const bool initializesDisks
        = id == u"storage" && first.confirmation.kind == ConfirmationKind::TypeName;
    if (initializesDisks)
        return {planPartAfterDiskInit(request)};
    if (id == u"migration")
        return migrationParts(stage, request, first);
    return {};
}
} // namespace Core
