// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncactivation.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/action/steps/memberconditions.h"
#include "core/action/steps/outageestimate.h"
#include "core/action/steps/plandraft.h"
#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/lintfacts.h"
#include "core/clusterconf/numbers.h"
#include "core/model/clusterkind.h"
#include "core/model/nextconfiguration.h"
#include "core/parse/corosyncconf.h"
#include "core/parse/cursor.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto fileName = "corosync.conf";
constexpr auto reloadTakes = 60s;
constexpr auto rereadingTakes = 60s; // pmxcfs copies the file and asks corosync to read it

struct CorosyncDraft : PlanDraft {
    const ActivationWish &wish;
    const CorosyncText conf{QString::fromUtf8(wish.text)};
    const ConfigurationFiles files = kindOf(snapshot).files();
    const bool shared = files.committed != files.local; // by pmxcfs, one for all nodes
    QList<NodeName> writers{}; // where it is written
    QList<NodeName> members{}; // that answer and count

    quint32 version() const { return corosyncVersion(conf).value_or(0); }
};

// ---- what stands in the way

void findWriters(CorosyncDraft &draft)
{
    for (const Machine &machine : draft.snapshot.machines) {
        if (machine.kind != MachineKind::Node)
            continue;
        const QuorumState *quorum = freshFact(machine, machine.quorum);
        const bool told = freshFact(machine, machine.configFile);
        const bool writes = told && (!draft.shared || (quorum && quorum->quorate));
        if (quorum)
            draft.members << machine.name;
        if (writes && (!draft.shared || draft.writers.isEmpty()))
            draft.writers << machine.name;
        if (!quorum)
            draft.warn("conf.member",
                       draft.shared
                           ? Message::tr("%1 is not seen in the quorate cluster: it takes the new "
                                         "file when it joins again",
                                         {machine.name.text()})
                           : Message::tr("corosync does not answer on %1: it keeps its old file, "
                                         "and may not join before it has the new one",
                                         {machine.name.text()}));
    }
    if (draft.writers.isEmpty())
        draft.find(Severity::Blocker, "conf.quorum",
                   draft.shared
                       ? Message::tr("No node has quorum: /etc/pve is read-only then")
                       : Message::tr("No node tells its %1", {QString::fromLatin1(fileName)}));
}

QByteArray committedOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine machine = snapshot.machines.value(node);
    return machine.configFile.value ? machine.configFile.value->sha256 : QByteArray();
}

void checkOpened(CorosyncDraft &draft)
{
    const auto isOpened = [&](const NodeName &node) {
        return committedOn(node, draft.snapshot) == draft.wish.openedSha256;
    };
    if (draft.writers.isEmpty())
        return;
    if (std::ranges::none_of(draft.writers, isOpened))
        return draft.block(
            "conf.changed",
            Message::tr("%2 on %1 is no longer the one that was opened: somebody else changed it",
                        {draft.writers.first().text(), QString::fromLatin1(fileName)}));
    if (draft.wish.openedSha256 == sha256Of(draft.wish.text))
        draft.block("conf.same", Message::tr("There is nothing to change"));
    for (const NodeName &node : std::as_const(draft.writers)) {
        if (!isOpened(node))
            draft.warn("conf.differs",
                       Message::tr("%1 has another %2 than the one that was opened: it is replaced",
                                   {node.text(), QString::fromLatin1(fileName)}));
    }
}

void checkText(CorosyncDraft &draft)
{
    LintContext facts = lintFacts(draft.snapshot);
    facts.runningCorosync = draft.wish.running;
    addLint(draft.plan, lintCorosync(draft.wish.text, facts));
    const QString name = draft.conf.value(u"totem.cluster_name");
    if (!draft.snapshot.clusterName.isEmpty() && !name.isEmpty()
        && name != draft.snapshot.clusterName)
        draft.block("conf.name",
                    Message::tr("The file is of the cluster %1, this one is %2: a running cluster "
                                "cannot be renamed",
                                {name, draft.snapshot.clusterName}));
}

int votesOf(const CorosyncText &conf, int node)
{
    const CorosyncSetting *votes = conf.in(node, u"quorum_votes");
    return votes ? leadingNumber(votes->value).value_or(1) : 1;
}

// corosync counts by the new numbers at once. The vote of a device that is new comes only when its
// daemon runs on the nodes.
void checkPresentVotes(CorosyncDraft &draft)
{
    const CorosyncText &conf = draft.conf;
    const QList<int> nodes = conf.all(u"nodelist.node");
    if (draft.plan.blocked() || nodes.isEmpty() || conf.isOn(u"quorum.two_node"))
        return;
    int all = 0;
    int present = 0;
    for (const int node : nodes) {
        const CorosyncSetting *name = conf.in(node, u"name");
        all += votesOf(conf, node);
        if (name && draft.members.contains(NodeName(name->value)))
            present += votesOf(conf, node);
    }
    if (conf.has(u"quorum.device")) {
        const int device
            = leadingNumber(conf.value(u"quorum.device.votes")).value_or(int(nodes.size()) - 1);
        all += device;
        for (const NodeName &node : std::as_const(draft.members)) {
            const Machine machine = draft.snapshot.machines.value(node);
            if (machine.quorum.value->quorumDeviceVotes.value_or(0) > 0) {
                present += device;
                break;
            }
        }
    }
    const int needed = leadingNumber(conf.value(u"quorum.expected_votes")).value_or(all) / 2 + 1;
    if (present < needed)
        draft.block(
            "conf.votes.present",
            Message::tr(
                "This file needs %1 votes as soon as it is active, and %2 are there: the quorum "
                "would be lost. Bring the missing node or the quorum server back first",
                {qint64(needed), qint64(present)}),
            "rule 3");
}

// Where nothing is said corosync adds up all votes, the quorum server's with them.
void warnOfNextFailure(CorosyncDraft &draft)
{
    Expected<ClusterConfig> next = parseCorosyncConf(draft.wish.text);
    if (!next)
        return;
    if (!next->expectedVotes) {
        next->expectedVotes = next->quorumServer ? next->quorumServer->votes : 0;
        for (const ConfiguredNode &node : next->nodes)
            *next->expectedVotes += node.votes;
    }
    for (Finding &finding : nextFailureUnder(*next, draft.snapshot))
        addFinding(draft.plan, std::move(finding));
}

// Proxmox VE's own advice before anything on the cluster's network.
void warnOfWatchdogs(CorosyncDraft &draft)
{
    const HaStatus *ha = haView(draft.snapshot);
    if (draft.shared && ha && std::ranges::any_of(ha->services, [](const HaService &service) {
            return service.state == ServiceState::Started;
        }))
        draft.warn("conf.watchdog",
                   Message::tr("HA is active: should this file part the nodes, those without "
                               "quorum reset themselves after a minute. “ha-manager crm-command "
                               "disarm-ha freeze” prevents it from Proxmox VE 9 on"),
                   "rule 1");
}

// ---- what is done

QString pathOn(const CorosyncDraft &draft, const NodeName &node, const QString &path)
{
    return draft.wish.rootPrefixes.value(node) + path;
}

Step sameFileStep(const CorosyncDraft &draft, const NodeName &node)
{
    const QString path = pathOn(draft, node, draft.files.committed);
    const QByteArrayList expected{committedOn(node, draft.snapshot), sha256Of(draft.wish.text)};
    const StepInfo info{Message::tr("Compare the files on %1 with what was opened", {node.text()}),
                        QStringLiteral("sha256sum ") + path};
    return lookStep(info, [=](Shell &on) -> Expected<void> {
        const Expected<QByteArray> sum = sumOn(on, node, path);
        if (!sum)
            return tl::unexpected(sum.error());
        if (expected.contains(*sum)) // the new one: a try before came that far
            return {};
        return unseen(Message::tr(
            "%1 on %2 was changed by somebody else since it was opened: nothing was written",
            {path, node.text()}));
    });
}

// An older corosync takes the path from its environment alone.
constexpr auto tryScript = R"(cat >"$1.binome" || exit
told=$(corosync -t -c "$1.binome" 2>&1); code=$?
case $told in *"invalid option"*)
 told=$(COROSYNC_MAIN_CONFIG_FILE=$1.binome corosync -t 2>&1); code=$?;;
esac
if [ $code = 0 ]; then exec mv -f "$1.binome" "$1"; fi
rm -f "$1.binome"
printf '%s\n' "$told" >&2
exit $code)";

// Outside of /etc/pve, whose every write goes to all nodes.
Step triedStep(const CorosyncDraft &draft, const NodeName &node)
{
    const QString path = pathOn(draft, node, draft.files.local) + QStringLiteral(".new");
    Command command = shellCommand(tryScript, {path}, draft.wish.text);
    command.shownAs = QStringLiteral("corosync -t -c ") + path;
    Step step
        = fileStep({.title = Message::tr("Write version %1 beside, and let corosync on %2 test it",
                                         {qint64(draft.version()), node.text()})},
                   command,
                   {node, path, sha256Of(draft.wish.text),
                    Message::tr("%1 on %2 does not hold what was written", {path, node.text()})},
                   LookAt::Once);
    step.execute = [=](Shell &on) -> Expected<void> {
        const Expected<CommandOutput> output = on.run(node, command);
        if (!output)
            return tl::unexpected(output.error());
        if (output->exitCode == 0)
            return {};
        const QByteArray words = output->err.trimmed();
        return failure(ErrorKind::CommandFailed,
                       Message::tr("%1 does not accept the file: %2",
                                   {node.text(), excerpt(words.split('\n').constLast())}),
                       QString::fromUtf8(words));
    };
    return step;
}

// The former one is kept beside: where corosync never starts again, somebody has it at hand.
constexpr auto placeScript = R"(cp -p "$2" "$4" 2>/dev/null
cat "$1" >"$3" && mv -f "$3" "$2" && rm -f "$1")";

Step placeStep(const CorosyncDraft &draft, const NodeName &node)
{
    const QString tested = pathOn(draft, node, draft.files.local) + QStringLiteral(".new");
    const QString path = pathOn(draft, node, draft.files.committed);
    const QString beside = path + QStringLiteral(".binome");
    Command command = shellCommand(
        placeScript,
        {tested, path, beside, pathOn(draft, node, draft.files.local) + QStringLiteral(".before")});
    command.shownAs = QStringLiteral("mv %1 %2").arg(tested, path);
    return fileStep({.title = Message::tr("Put it in its place on %1", {node.text()}),
                     .timeout = reloadTakes,
                     .pointOfNoReturn = true},
                    command, {node, path, sha256Of(draft.wish.text)}, LookAt::UntilSeen);
}

// Once, and every corosync of the cluster reads its own file again.
Step reloadStep(const NodeName &node)
{
    return commandStep({.title = Message::tr("Let every corosync read its file again"),
                        .timeout = reloadTakes,
                        .pointOfNoReturn = true},
                       node,
                       {.program = QStringLiteral("corosync-cfgtool"),
                        .arguments = {QStringLiteral("-R")},
                        .timeout = reloadTakes},
                       [](const ClusterSnapshot &) { return Expected<void>(); });
}

Step runsStep(const NodeName &node, quint32 version)
{
    const auto isRunning = [=](const ClusterSnapshot &now) {
        const QuorumState *quorum = freshFact(now, node, &Machine::quorum);
        return quorum && quorum->configVersion == int(version);
    };
    return conditionStep(
        Message::tr("See that %1 runs version %2", {node.text(), qint64(version)}),
        "corosync-cmapctl runtime.members", rereadingTakes,
        seesThat(
            isRunning,
            Message::tr(
                "%1 does not run version %2 yet; its journal says why, by “journalctl -u corosync”",
                {node.text(), qint64(version)})));
}

void addSteps(CorosyncDraft &draft)
{
    std::vector<Step> &steps = draft.plan.steps;
    for (const NodeName &node : std::as_const(draft.writers)) {
        steps.push_back(sameFileStep(draft, node));
        steps.push_back(triedStep(draft, node));
    }
    for (const NodeName &node : std::as_const(draft.writers))
        steps.push_back(placeStep(draft, node));
    if (!draft.shared && !draft.members.isEmpty())
        steps.push_back(reloadStep(draft.members.first()));
    for (const NodeName &node : std::as_const(draft.members))
        steps.push_back(runsStep(node, draft.version()));
}
} // namespace

ActionPlan planCorosyncActivation(const ActivationWish &wish, const ClusterSnapshot &snapshot)
{
    const Verb verb{VerbKind::ActivateConfig};
    CorosyncDraft draft{{verb, snapshot, planFor(verb, snapshot)}, wish};
    draft.plan.confirmation.reason = true;
    draft.plan.title = Message::tr("Activate version %1 of %2",
                                   {qint64(draft.version()), QString::fromLatin1(fileName)});
    feelNothing(draft.plan);
    findWriters(draft);
    checkOpened(draft);
    checkText(draft);
    checkPresentVotes(draft);
    warnOfNextFailure(draft);
    warnOfWatchdogs(draft);
    draft.plan.touches = draft.members;
    for (const NodeName &node : std::as_const(draft.writers)) {
        if (!draft.plan.touches.contains(node))
            draft.plan.touches << node;
    }
    if (!draft.plan.blocked())
        addSteps(draft);
    return draft.plan;
}
} // namespace Core
