// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/statelists.h"

#include "core/access/webpages.h"
#include "core/base/terminal.h"
#include "core/ctl/console.h"
#include "core/ctl/output/statusjson.h"
#include "core/ctl/output/statustext.h"
#include "core/ctl/output/texttable.h"
#include "core/ctl/pollonce.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/facts/membership.h"
#include "core/model/health/replication.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QString cellText(const QString &text)
{
    return text.isEmpty() ? u"-"_s : text;
}

QString answerText(std::optional<bool> answer)
{
    if (!answer)
        return rendered(Message::tr("unknown"));
    return rendered(*answer ? Message::tr("yes") : Message::tr("no"));
}

// --- nodes and BMCs ---

// Unknown if the observers disagree.
PowerState agreedPower(const Machine &node)
{
    PowerState agreed = PowerState::Unknown;
    for (const Observed<BmcState> &view : node.bmc) {
        if (!view.known() || view.value->power == PowerState::Unknown)
            continue;
        if (agreed != PowerState::Unknown && agreed != view.value->power)
            return PowerState::Unknown;
        agreed = view.value->power;
    }
    return agreed;
}

struct ListedNode {
    NodeName name;
    QString address;
    bool isReachable = false;
    std::optional<bool> isMember = {};
    std::optional<bool> hasQuorum = {};
    std::optional<bool> isInMaintenance = {};
    PowerState power = PowerState::Unknown;
    std::optional<int> runningGuests = {};
};

QList<ListedNode> listedNodesOf(const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    QList<ListedNode> nodes;
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &machine = machineOf(snapshot, name);
        ListedNode node{.name = name,
                        .address = machine.address,
                        .isReachable = isMachineReachable(machine),
                        .power = agreedPower(machine)};
        if (!reportsOfFact(snapshot, &Machine::members).empty())
            node.isMember = isListedAsMember(name, snapshot) && !isDroppedByPeer(machine, snapshot);
        if (const QuorumState *quorum = freshFact(machine, machine.quorum))
            node.hasQuorum = quorum->quorate;
        // With a fence domain, maintenance takes the node out of the cluster and leaves no mark.
        const bool mayBeUnmarked = kindOf(snapshot).hasFenceDomain() && node.isMember != true;
        if (ha && ha->managerResponds && !mayBeUnmarked)
            node.isInMaintenance = kindOf(snapshot).isInMaintenance(name, snapshot);
        if (node.isReachable)
            node.runningGuests = int(std::ranges::count_if(
                guests, [&name](const GuestView &guest) { return guest.hosts.contains(name); }));
        nodes << node;
    }
    return nodes;
}

QString nodesText(const ClusterSnapshot &snapshot)
{
    QList<QStringList> rows{
        renderedRow({Message::tr("Node"), Message::tr("Address"), Message::tr("Reachable"),
                     Message::tr("Member"), Message::tr("Quorum"), Message::tr("Maintenance"),
                     Message::tr("Running guests"), Message::tr("Power")})};
    for (const ListedNode &node : listedNodesOf(snapshot))
        rows << QStringList{node.name.text(),
                            node.address,
                            answerText(node.isReachable),
                            answerText(node.isMember),
                            answerText(node.hasQuorum),
                            answerText(node.isInMaintenance),
                            node.runningGuests ? QString::number(*node.runningGuests)
                                               : answerText(std::nullopt),
                            powerText(node.power)};
    return textTable(rows);
}

std::optional<QString> powerKeyword(PowerState state)
{
    return state == PowerState::Unknown ? std::nullopt : orNull(stateKeyword(powerWords, state));
}

// From the profile, or else from the cluster's fence devices.
QString bmcHostOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return bmcPages(node, snapshot).value(0).host();
}

QString bmcErrorText(const Machine &node)
{
    if (agreedPower(node) != PowerState::Unknown)
        return {};
    for (const Observed<BmcState> &view : node.bmc) {
        if (view.error)
            return rendered(view.error->what);
    }
    return {};
}

int printBmcs(const ClusterSnapshot &snapshot, bool json)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    QList<QStringList> rows{
        renderedRow({Message::tr("Node"), message("%1", {u"BMC"_s}), Message::tr("Power")})};
    int code = Done;
    for (const NodeName &name : nodes) {
        const Machine &node = machineOf(snapshot, name);
        const PowerState power = agreedPower(node);
        rows << QStringList{name.text(), cellText(bmcHostOf(name, snapshot)), powerText(power)};
        if (const QString error = bmcErrorText(node); !error.isEmpty())
            printErrorLine(name.text() + u": "_s + error);
        if (power == PowerState::Unknown)
            code = CannotReach;
    }
    const auto writeBmc = [&snapshot](JsonWriter &to, const NodeName &name) {
        const Machine &node = machineOf(snapshot, name);
        to.object({{"node", name},
                   {"host", orNull(bmcHostOf(name, snapshot))},
                   {"power", powerKeyword(agreedPower(node))},
                   {"error", orNull(bmcErrorText(node))}});
    };
    JsonWriter document;
    document.object({{"format", "bmcs"}, {"bmcs", listOf(nodes, writeBmc)}});
    writeToTerminal(stdout, json ? document.document() : printable(textTable(rows)));
    return code;
}

// --- DRBD ---

// Null unless the node reports its side now.
const DrbdResource *currentSide(const ReplicationView &view, const NodeName &node,
                                const ClusterSnapshot &snapshot)
{
    const auto side = view.sides.constFind(node);
    return side != view.sides.cend() && freshFact(snapshot, node, &Machine::drbd) ? &*side
                                                                                  : nullptr;
}

// The role, the disk and the connection; empty where unknown.
QStringList sideWords(const DrbdResource *side)
{
    if (!side)
        return {QString(), QString(), QString()};
    const auto known
        = [](auto state) { return state == decltype(state)::Unknown ? QString() : word(state); };
    return {known(side->role), known(side->disk), known(side->peers.value(0).connection)};
}

QByteArray drbdResourcesDocument(const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    const auto writeResource = [&](JsonWriter &json, const ReplicationView &view) {
        const auto writeSide = [&](JsonWriter &to, const NodeName &node) {
            const QStringList words = sideWords(currentSide(view, node, snapshot));
            to.object({{"node", node},
                       {"role", orNull(words.at(0))},
                       {"disk", orNull(words.at(1))},
                       {"connection", orNull(words.at(2))}});
        };
        json.object({{"name", view.name},
                     {"verdict", stateKeyword(verdictWords, view.state)},
                     {"message", rendered(view.summary)},
                     {"syncPercent", view.sync ? std::optional(view.sync->percent) : std::nullopt},
                     {"sides", listOf(nodes, writeSide)}});
    };
    const QList<ReplicationView> resources = replicationOf(snapshot);
    JsonWriter json;
    json.object({{"format", "drbd"}, {"resources", listOf(resources, writeResource)}});
    return json.document();
}

int printDrbdResources(const ClusterSnapshot &snapshot, bool json)
{
    bool isComplete = true;
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        if (isMachineReachable(node) && !node.providers.isEmpty() && !node.drbd.error)
            continue;
        printErrorLine(Message::tr("The state of DRBD cannot be read on %1", {name.text()}));
        isComplete = false;
    }
    const QList<ReplicationView> resources = replicationOf(snapshot);
    if (json)
        writeToTerminal(stdout, drbdResourcesDocument(snapshot));
    else if (resources.isEmpty() && isComplete)
        printMessage(Message::tr("No DRBD resource is up."));
    else
        printToStdout(drbdResourcesText(snapshot));
    const bool isHealthy = std::ranges::count(resources, VerdictState::Ok, &ReplicationView::state)
        == resources.size();
    return isComplete && isHealthy ? Done : NotWell;
}
} // namespace

QByteArray nodesDocument(const ClusterSnapshot &snapshot)
{
    const auto writeNode = [](JsonWriter &to, const ListedNode &node) {
        to.object({{"name", node.name},
                   {"address", orNull(node.address)},
                   {"reachable", node.isReachable},
                   {"member", node.isMember},
                   {"quorate", node.hasQuorum},
                   {"maintenance", node.isInMaintenance},
                   {"runningGuests", node.runningGuests},
                   {"power", powerKeyword(node.power)}});
    };
    const QList<ListedNode> nodes = listedNodesOf(snapshot);
    JsonWriter json;
    json.object({{"format", "nodes"}, {"nodes", listOf(nodes, writeNode)}});
    return json.document();
}

int printHaServices(const ClusterSnapshot &snapshot, bool json)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    if (!ha || !ha->managerResponds)
        return ended(NotWell, Message::tr("No HA manager responds, so its services are unknown"));
    if (json) {
        const auto writeService = [](JsonWriter &to, const HaService &service) {
            to.object({{"name", service.name},
                       {"state", word(service)},
                       {"node", service.owner},
                       {"frozen", service.frozen}});
        };
        JsonWriter document;
        document.object({{"format", "ha-services"},
                         {"disarmed", ha->disarmed},
                         {"services", listOf(ha->services, writeService)}});
        writeToTerminal(stdout, document.document());
        return Done;
    }
    QList<QStringList> rows{renderedRow({Message::tr("Service"), Message::tr("State"),
                                         Message::tr("Node"), Message::tr("Frozen")})};
    for (const HaService &service : ha->services)
        rows << QStringList{service.name.text(), word(service),
                            cellText(service.owner.value_or(NodeName()).text()),
                            answerText(service.frozen)};
    printToStdout(textTable(rows));
    if (ha->disarmed)
        printMessage(Message::tr("HA is suspended for the whole cluster."));
    return Done;
}

QString drbdResourcesText(const ClusterSnapshot &snapshot)
{
    QString text;
    for (const ReplicationView &view : replicationOf(snapshot)) {
        QList<QStringList> rows;
        for (const NodeName &node : nodesOf(snapshot)) {
            const DrbdResource *side = currentSide(view, node, snapshot);
            rows << QStringList{node.text()}
                    + (side ? sideWords(side) : QStringList{answerText(std::nullopt)});
        }
        text += view.name.text() + u"  "_s + rendered(view.summary) + u'\n'
            + textTable(rows, u"  "_s);
    }
    return text;
}

int listNodes(const CommandLine &line)
{
    return pollWithBmcs(line.argument("CLUSTER"), "node", [&line](Session &session) {
        const SnapshotPtr snapshot = session.store().current();
        writeToTerminal(stdout,
                        line.has(jsonOption) ? nodesDocument(*snapshot)
                                             : printable(nodesText(*snapshot)));
        return refuseUnreachable(*snapshot).value_or(Done);
    });
}

int listBmcs(const CommandLine &line)
{
    return pollWithBmcs(line.argument("CLUSTER"), line.command().name, [&line](Session &session) {
        return printBmcs(*session.store().current(), line.has(jsonOption));
    });
}

int listHaServices(const CommandLine &line)
{
    return pollOnce(line.argument("CLUSTER"), "ha", [&line](Session &session) {
        return printHaServices(*session.store().current(), line.has(jsonOption));
    });
}

int listDrbdResources(const CommandLine &line)
{
    return pollOnce(line.argument("CLUSTER"), "drbd", [&line](Session &session) {
        return printDrbdResources(*session.store().current(), line.has(jsonOption));
    });
}
} // namespace Ctl
