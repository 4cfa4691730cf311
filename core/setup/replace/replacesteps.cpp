// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/replacesteps.h"

#include "core/action/steps/testedstep.h"
#include "core/setup/clustersteps.h"
#include "core/setup/debian/gueststeps.h"
#include "core/setup/debian/migrationsteps.h"
#include "core/setup/fencingstage.h"
#include "core/setup/fencingsteps.h"
#include "core/setup/hoststeps.h"
#include "core/setup/monitorstage.h"
#include "core/setup/networkstage.h"
#include "core/setup/quorumsteps.h"
#include "core/setup/reboot.h"
#include "core/setup/standbyjoin.h"
#include "core/stack/pacemaker/pacemakerhold.h"
#include "core/stack/pacemaker/pacemakerrestore.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto hasConstraintScript = R"(cibadmin --query --scope constraints | grep -F " id=\"$1")";
constexpr auto lacksConstraintScript
    = R"sh(cib=$(cibadmin --query --scope constraints) && ! echo "$cib" | grep -F " id=\"$1")sh";
constexpr auto isNotInStandbyScript
    = R"(crm_mon --output-as=xml -1 | grep -F "<node name=\"$1\"" | grep ' standby="false"')";

// The standby keeps everything off the node at first. The constraints remain when DRBD must run.
Step holdNewSystemStep(const NewNode &node)
{
    QList<MachineCommand> commands;
    if (const auto hold = holdCommand(node.name, NodeHold::NewSystem, node.status()))
        commands.append({node.survivor, *hold});
    return stepWithStateTests(
        {.title = Message::tr("Hold %1, so that it takes no guest", {node.name.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        commands,
        {{node.survivor, visibleScript(hasConstraintScript, {holdIdPrefix(NodeHold::NewSystem)}),
          Message::tr("%1 does not report the change yet", {u"Pacemaker"_s})}});
}

// A data disk that survived has volumes, which only a boot would activate.
Step activateVolumesStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Activate any existing volumes on %1", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        {{node, visibleScript("vgchange --activate ay")}}, {});
}

std::vector<Step> softwareSteps(const NewNode &node, const StageRequest &request)
{
    const SetupState &state = node.state;
    std::vector<Step> steps;
    if (const QList<Package> missing = node.missingPackages(); !missing.isEmpty())
        steps.push_back(installStep(node.name, missing, node.survey()));
    if (networkStage().check(state).state == StageState::Ready) {
        ActionPlan network;
        networkStage().plan(request, network);
        append(steps, network.steps);
    }
    if (node.source().hasProgram("libvirtd"))
        append(steps, {disableLibvirtGuestsStep(node.name), startLibvirtStep({node.name})});
    if (node.source().has("monitor-account"))
        append(steps, missingMonitorLoginSteps(state, node.name));
    if (!node.missingFiles().isEmpty())
        steps.push_back(copySharedFilesStep(node));
    if (node.source().hasProgram("lvcreate") && !node.survey().hasProgram("lvcreate"))
        steps.push_back(activateVolumesStep(node.name));
    for (Step &step : steps)
        step.info.mayBeginEarly = false; // each may need the packages
    return steps;
}

// The survivor still trusts the old system's key, and expects its host key.
std::vector<Step> credentialSteps(const NewNode &node, const BmcPasswords &passwords)
{
    const SetupSpec &spec = node.state.spec;
    std::vector<Step> steps;
    if (isSetupFenceDevice(node.state, node.name) && !node.survey().has("peer-bmc-guid"))
        steps.push_back(storePasswordStep(spec, node.survivor, passwords.value(node.survivor)));
    if (node.source().has("migration-config") && spec.hasReplicationLink())
        append(steps,
               {revokeLoginStep(node.survivor), allowLoginStep(spec, node.survivor),
                allowLoginStep(spec, node.name)});
    return steps;
}
} // namespace

// The files hold secrets, so they are compared here, and no checksum reaches the audit log.
Step copySharedFilesStep(const NewNode &node)
{
    const QList<SharedFile> files = node.missingFiles();
    const NodeName from = node.survivor;
    const NodeName to = node.name;
    QStringList preview;
    for (const SharedFile &file : files)
        preview << previewOn(to, writeCommand({to, file.path, {}, file.mode})) + u" <"_s
                + from.text() + u':' + file.path;
    const auto forEachFile = [files, from](const auto &use) {
        return [=](Shell &shell) {
            Expected<void> done;
            for (const SharedFile &file : files) {
                done
                    = done.and_then([&] { return readSecretFile(shell, from, file.path); })
                          .and_then([&](const QByteArray &text) { return use(shell, file, text); });
            }
            return done;
        };
    };
    const auto write = [to](Shell &shell, const SharedFile &file, const QByteArray &text) {
        return runExpectingSuccess(shell, to, writeCommand({to, file.path, text, file.mode}));
    };
    const auto compare = [to](Shell &shell, const SharedFile &file, const QByteArray &text) {
        return readSecretFile(shell, to, file.path) == text
            ? Expected<void>()
            : conditionNotMetError(Message::tr("%1 was not changed.", {file.path}));
    };
    return {
        {.title = Message::tr("Copy the cluster's files from %1 to %2", {from.text(), to.text()}),
         .copies = CopyEffects::none(),
         .preview = preview.join(u'\n'),
         .timeout = 10min},
        forEachFile(write),
        forEachFile(compare)};
}

std::vector<Step> prepareAndJoinSteps(const NewNode &node, const StageRequest &request)
{
    std::vector<Step> steps{holdNewSystemStep(node)};
    append(steps, standbyBeforeJoinSteps(node.state, node.name));
    append(steps, softwareSteps(node, request));
    append(steps, credentialSteps(node, request.passwords));
    if (!node.state.isConfigured(node.name))
        append(steps, copyClusterFilesSteps(node.state, node.name));
    // Pacemaker fences a peer that it does not find at startup, so it starts last.
    steps.push_back(startCorosyncStep({node.name}));
    if (node.usesQdevice()) {
        steps.push_back(enableQdeviceStep(node.state.spec, {node.name}, {}));
        steps.back().info.pointOfNoReturn = false;
    }
    steps.push_back(startPacemakerStep({node.name}));
    return steps;
}

Step endStandbyUnderHoldStep(const NewNode &node)
{
    const QString &name = node.name.text();
    Step step = stepWithStateTests(
        {.title = Message::tr("End the standby of %1, which stays held", {name}),
         .copies = CopyEffects::returns(node.name),
         .timeout = 5min},
        {{node.survivor, commandLine({u"crm_standby"_s, u"--node"_s, name, u"--delete"_s})}},
        {{node.survivor, visibleScript(isNotInStandbyScript, {name}),
          Message::tr("%1 is still in standby or in maintenance mode", {name})}});
    step.execute = [held = node.name, end = step.execute](Shell &shell) {
        return end(shell).and_then([&] { return clearFailuresOfHeldNode(shell, held); });
    };
    return step;
}

Step relaxHoldStep(const NewNode &node)
{
    QList<MachineCommand> commands;
    if (const auto hold = holdCommand(node.name, NodeHold::Returning, node.status()))
        commands.append({node.survivor, *hold});
    commands.append({node.survivor, releaseHoldCommand(NodeHold::NewSystem)});
    commands.append({node.survivor, commandLine({u"crm_resource"_s, u"--wait"_s})});
    return stepWithStateTests(
        {.title = Message::tr("Let Pacemaker probe its resources on %1", {node.name.text()}),
         .copies = CopyEffects::none(),
         .timeout = 15min},
        commands,
        {{node.survivor, visibleScript(lacksConstraintScript, {holdIdPrefix(NodeHold::NewSystem)}),
          Message::tr("%1 is held", {node.name.text()})}});
}

Step finishRestorationStep(const NodeName &node)
{
    const QString command = binomectlLine(u"node"_s, {u"restore"_s, node.text()});
    const auto finish = [node](Shell &shell) {
        return clearFailuresOfHeldNode(shell, node).and_then([&] {
            return admitOnceFit(shell, node);
        });
    };
    return requireReply(
        {{.title = Message::tr("Allow guests on %1", {node.text()}),
          .copies = CopyEffects::startsWaiting(node),
          .preview = previewOf(releaseHoldCommand(NodeHold::Returning)),
          .timeout = 30min,
          .safeState = {Message::tr("%1 is in the cluster and can run guests", {node.text()}),
                        command, Verb{VerbKind::RestoreNode, node}}},
         finish,
         [](Shell &) { return Expected<void>(); }});
}
} // namespace Core
