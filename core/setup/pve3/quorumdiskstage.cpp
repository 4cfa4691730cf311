// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/quorumdiskstage.h"

#include "core/clusterconf/draft.h"
#include "core/clusterconf/quorumtiming.h"
#include "core/clusterconf/votetimeout.h"
#include "core/setup/pve3/cmanstage.h"
#include "core/setup/pve3/confchange.h"
#include "core/setup/pve3/fenceconf.h"
#include "core/setup/pve3/ipmistage.h"
#include "core/setup/pve3/iscsisteps.h"
#include "core/setup/pve3/pve3survey.h"
#include "core/setup/pve3/records.h"

#include <QHostAddress>

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const Setting voteSetting{.key = "quorumDiskVote",
                          .label = Message::tr("Quorum disk vote after a network split"),
                          .defaultValue = "master",
                          .choices = {{"master", Message::tr("One node only (recommended)")},
                                      {"both", Message::tr("Both nodes (risk of a fence race)")}}};

// "cman reload" would lower the expected votes.
constexpr auto restartScript = "service rgmanager stop; service cman stop && service cman start";

// The two timeouts of the quorum disk recipe that cman reads only when it starts.
Expected<Recipe> withDiskTimeouts(const Document &document)
{
    return withQuorumDisk(document, {.label = quorumDiskLabel.toString()})
        .and_then([](const Recipe &recipe) { return Document::fromBytes(recipe.text); })
        .and_then([&document](const Document &withDisk) {
            const QuorumTiming timing = quorumTiming(withDisk).value_or(QuorumTiming());
            Draft draft(document);
            draft.set(draft.section("cman"), "quorum_dev_poll",
                      QString::number(voteTimeoutOf(withDisk).configured.count()));
            draft.set(draft.section("totem", "cman"), "token",
                      QString::number(timing.token.count()));
            return draft.finished(0, {});
        });
}

QStringList diskTimeoutsOf(const SetupState &state)
{
    const Expected<Document> document
        = Document::fromBytes(state.of(state.spec.nodes[0].name).decoded("cluster-conf"));
    const auto value = [&document](QStringView section, QStringView name) {
        const ConfElement *element = document ? document->find({section}) : nullptr;
        return element ? element->value(name) : QString();
    };
    return {value(u"cman", u"quorum_dev_poll"), value(u"totem", u"token")};
}

bool lacksDiskTimeouts(const SetupState &state)
{
    return diskTimeoutsOf(state) != diskTimeoutsOf(stateAfterConfEdit(state, withDiskTimeouts));
}

bool usesMasterWins(const SetupSpec &spec)
{
    return spec.settings[voteSetting] == u"master";
}

ConfEdit quorumDiskEdit(const SetupSpec &spec)
{
    return [masterWins = usesMasterWins(spec)](const Document &document) {
        return withQuorumDisk(document,
                              {.label = quorumDiskLabel.toString(), .masterWins = masterWins});
    };
}

// With master_wins, the disk is a member on both nodes but votes on one.
bool isDiskOnline(const SetupState &state)
{
    int votes = 0;
    for (const NodeName &node : state.spec.nodeNames()) {
        const std::optional<int> nodeVotes
            = surveyedCmanStatus(state.of(node)).value_or(QuorumState()).quorumDeviceVotes;
        if (!nodeVotes)
            return false;
        votes += *nodeVotes;
    }
    return votes > 0;
}

QList<NodeName> nodesToRestart(const SetupState &state)
{
    QList<NodeName> nodes{state.spec.nodes[1].name, state.spec.nodes[0].name};
    if (configOf(state).quorumDisk)
        return {};
    if (!lacksDiskTimeouts(state))
        nodes.removeIf([&state](const NodeName &node) {
            return readNodeRecord(state, node, u"quorum-disk"_s) != u"restart";
        });
    return nodes;
}

void checkTargetHost(const SetupState &state, StageReport &report)
{
    const SetupSpec &spec = state.spec;
    const MachineSurvey &server = state.of(spec.quorumServer);
    const QString name = spec.quorumServer.text();
    if (state.failures.contains(spec.quorumServer))
        return report.block(
            "setup.unreachable",
            Message::tr("%1 could not be checked: %2",
                        {name, MessageList{state.failures[spec.quorumServer].what}}));
    for (const SetupNode &node : spec.nodes) {
        const MachineSurvey &survey = state.of(node.name);
        if (!survey.interfaceWith(spec.quorumAddress).isEmpty()
            || survey.value("boot-id") == server.value("boot-id"))
            report.block(
                "setup.quorum.node",
                Message::tr("The quorum server is the same machine as %1. Use a third machine.",
                            {node.name.text()}));
    }
    for (const QString &address :
         {spec.quorumAddress, spec.nodes[0].clusterAddress, spec.nodes[1].clusterAddress}) {
        if (QHostAddress(address).protocol() != QAbstractSocket::IPv4Protocol)
            report.block(
                "setup.quorum.address",
                Message::tr("The iSCSI target requires IPv4 addresses. Enter one instead of %1.",
                            {address}));
    }
    if (!server.hasProgram("tgtadm") && !server.hasProgram("apt-get") && !server.hasProgram("yum"))
        report.block(
            "setup.apt",
            Message::tr("%1 has no apt-get. Install these packages by hand: %2", {name, u"tgt"_s}));
}

// A target closes a session when a second one logs in under the same name and session ID.
void checkInitiators(const SetupState &state, StageReport &report)
{
    const QString name = state.of(state.spec.nodes[0].name).value("initiator");
    if (!name.isEmpty() && name == state.of(state.spec.nodes[1].name).value("initiator"))
        report.warn(
            "setup.quorum.initiator",
            Message::tr(
                "Both nodes have the iSCSI initiator name %1, so their sessions can conflict. "
                "Change it in /etc/iscsi/initiatorname.iscsi on one node, and restart open-iscsi.",
                {name}));
}

// qdiskd cannot move to another disk while it runs.
void checkOfflineDisk(const SetupState &state, StageReport &report)
{
    const SetupSpec &spec = state.spec;
    const bool isOurs = isRecorded(state, u"quorum-disk"_s);
    const bool usesOtherServer = std::ranges::any_of(spec.nodeNames(), [&](const NodeName &node) {
        const QStringList portals = state.of(node).values("quorum-portal");
        return portals.count(spec.quorumAddress) < portals.size();
    });
    if (isOurs && !spec.quorumServer.isEmpty() && !usesOtherServer
        && !state.failures.contains(spec.quorumServer))
        return;
    report.block("setup.quorum.disk",
                 Message::tr("The quorum disk is offline on at least one node. Check the quorum "
                             "server, the iSCSI sessions and qdiskd."));
    report.note("setup.quorum.lost",
                isOurs
                    ? Message::tr("A quorum disk cannot be replaced in one step. If its server is "
                                  "lost, undo this stage, then apply it with the new address.")
                    : Message::tr("Setup did not create this quorum disk and cannot replace it. "
                                  "If its server is lost, replace the disk by hand."));
}

StageReport checkQuorumDisk(const SetupState &state)
{
    if (!isCmanUp(state))
        return waitingForClusterReport();
    StageReport report;
    const bool hasDisk = configOf(state).quorumDisk.has_value();
    const bool hasServer = !state.spec.quorumServer.isEmpty();
    if (hasDisk && isDiskOnline(state))
        return report.withConclusion(StageState::Done, Message::tr("Quorum disk online"));
    if (hasDisk)
        checkOfflineDisk(state, report);
    if (!hasServer || report.isBlocked())
        return report.withConclusion(StageState::Skipped, Message::tr("No address entered"));
    if (const std::optional<StageReport> waiting = waitingForFencingReport(state))
        return *waiting;
    checkTargetHost(state, report);
    checkInitiators(state, report);
    if (!usesMasterWins(state.spec))
        report.warn("setup.quorum.race",
                    Message::tr("If the cluster link fails and both nodes can still access the "
                                "disk, both keep quorum and try to fence each other. To prevent "
                                "this, give the vote to one node only."));
    return report.withConclusion(StageState::Ready,
                                 hasDisk ? Message::tr("Quorum disk not started")
                                         : Message::tr("Quorum server not added"));
}

StateTest quorumDiskVoteTest(const NodeName &node)
{
    return {node, visibleScript("cman_tool status | grep '^Quorum device votes:'"),
            Message::tr(
                "%1 does not get the vote of the quorum disk. Check /var/log/cluster/qdiskd.log.",
                {node.text()})};
}

Step startDaemonsStep(const SetupSpec &spec)
{
    const QList<NodeName> nodes = spec.nodeNames();
    return stepWithStateTests(
        {.title = Message::tr("Start qdiskd on both nodes"),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        {{nodes[0], visibleScript("qdiskd -Q")}, {nodes[1], visibleScript("qdiskd -Q")}},
        {quorumDiskVoteTest(nodes[0]), quorumDiskVoteTest(nodes[1])});
}

std::vector<Step> restartSteps(const SetupState &state, const NodeName &node)
{
    QList<MachineCommand> restart{{node, visibleScript(restartScript)}};
    if (state.of(node).has("rgmanager"))
        restart.append({node, visibleScript("service rgmanager start")});
    return {
        stepWithStateTests(
            {.title = Message::tr("Restart cman on %1", {node.text()}),
             .copies = CopyEffects::none(),
             .timeout = 5min,
             .pointOfNoReturn = true,
             .safeState
             = {Message::tr("%1 is running and has rejoined the cluster", {node.text()}),
                u"binomectl node CLUSTER join "_s + node.text(), Verb{VerbKind::JoinCluster, node}},
             .starts = {.haGuests = state.of(node).has("rgmanager"), .on = node}},
            restart, {bothNodesJoinedTest(node), fenceDomainJoinedTest(node)}),
        recordStep(Message::tr("Record the restart"), {node}, u"quorum-disk"_s, u"yes"_s)};
}

void checkRestartIsSafe(const SetupState &state, ActionPlan &plan)
{
    QStringList running;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.of(node).value("fence-victims") != u"0")
            block(plan, "setup.quorum.fencing",
                  Message::tr("A fence action is pending. Wait for it to finish."));
        for (const HaGuest &guest : configOf(state).haGuests) {
            if (runningGuests(state.of(node)).contains(QString::number(guest.vmid)))
                running << QString::number(guest.vmid);
        }
    }
    if (!running.isEmpty())
        block(plan, "setup.quorum.guests",
              Message::tr(
                  "cman must restart on each node, which would stop these HA guests: %1. Disable "
                  "their HA services first.",
                  {running.join(u", ")}));
}

void planQuorumDisk(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const SetupSpec &spec = state.spec;
    plan.title = Message::tr("Add the quorum server %1", {spec.quorumAddress});
    plan.touches << spec.quorumServer;
    warn(plan, "setup.quorum.guest",
         Message::tr("The quorum server must not be a guest of this cluster."));
    if (!isRecorded(state, u"quorum-disk"_s))
        plan.steps.push_back(recordOwnershipStep(spec.nodeNames(), u"quorum-disk"_s));
    append(plan.steps, quorumDiskSteps(state));
    // The restarts come first: with two_node, the other node keeps quorum alone.
    SetupState prepared = state;
    if (!nodesToRestart(state).isEmpty())
        checkRestartIsSafe(state, plan);
    if (!configOf(state).quorumDisk && lacksDiskTimeouts(state)) {
        plan.steps.push_back(recordStep(Message::tr("Mark cman as requiring a restart"),
                                        spec.nodeNames(), u"quorum-disk"_s, u"restart"_s));
        append(plan.steps, confChangeSteps(state, withDiskTimeouts, plan));
        prepared = stateAfterConfEdit(state, withDiskTimeouts);
    }
    for (const NodeName &node : nodesToRestart(state))
        append(plan.steps, restartSteps(state, node));
    if (!configOf(state).quorumDisk)
        append(plan.steps, confChangeSteps(prepared, quorumDiskEdit(spec), plan));
    plan.steps.push_back(startDaemonsStep(spec));
}

Expected<Recipe> withoutQuorumDisk(const Document &document)
{
    Draft draft(document);
    draft.apply({removeElement(document, draft.indexOf({u"quorumd"}))});
    draft.set(draft.section("cman"), "two_node", u"1"_s);
    draft.set(draft.section("cman"), "expected_votes", u"1"_s);
    return draft.finished(0, {});
}

// Without <quorumd>, the init script would leave qdiskd running, and cman could not stop.
Step stopDaemonStep(const NodeName &node)
{
    constexpr auto script = R"(cman_tool status | grep '^Quorum: 1\b' &&
start-stop-daemon --stop --oknodo --retry TERM/150 --name qdiskd)";
    return stepWithStateTests(
        {.title = Message::tr("Stop qdiskd on %1", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 5min},
        {{node, visibleScript(script)}},
        {{node, visibleScript("! cman_tool status | grep '^Quorum device votes:'"),
          Message::tr("The quorum disk is still registered on %1.", {node.text()})},
         bothNodesJoinedTest(node)});
}

// The votes change first: from then on, one node has quorum without the disk.
void undoQuorumDisk(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const std::optional<QuorumDisk> disk = configOf(state).quorumDisk;
    plan.title = Message::tr("Remove the quorum disk");
    if (!isRecorded(state, u"quorum-disk"_s) || (disk && disk->label != quorumDiskLabel))
        return;
    if (const std::optional<StageReport> waiting = waitingForFencingReport(state))
        return block(plan, "setup.waiting", waiting->summary);
    warn(plan, "setup.quorum.removed",
         Message::tr("Without the quorum disk, nodes that lose contact try to fence each other."));
    if (disk)
        plan.steps = confChangeSteps(state, withoutQuorumDisk, plan);
    for (const NodeName &node : state.spec.nodeNames())
        plan.steps.push_back(stopDaemonStep(node));
    append(plan.steps, quorumDiskRemovalSteps(state));
    if (!state.surveys.contains(state.spec.quorumServer))
        warn(plan, "setup.quorum.target",
             Message::tr("The quorum server is unreachable, so its iSCSI target is not removed."));
    plan.steps.push_back(deleteRecordStep(state.spec.nodeNames(), u"quorum-disk"_s));
}

std::vector<Step> allQuorumDiskSteps(const SetupSpec &spec)
{
    ActionPlan plan;
    if (!spec.quorumServer.isEmpty())
        planQuorumDisk({stateAfterConfEdit(newClusterState(spec), fenceDevicesEdit(spec, {})), {}},
                       plan);
    return plan.steps;
}
} // namespace

Stage quorumDiskStage()
{
    return {.id = "quorum-server",
            .title = Message::tr("Quorum server"),
            .purpose = Message::tr("A third machine exports a small iSCSI disk, which acts as the "
                                   "tie-breaker after a network split."),
            .check = checkQuorumDisk,
            .plan = planQuorumDisk,
            .undo = undoQuorumDisk,
            .allSteps = allQuorumDiskSteps,
            .settings = {voteSetting}};
}
} // namespace Core::Pve3
