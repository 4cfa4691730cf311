// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/labtruth.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace Gui
{
namespace
{
using namespace Qt::StringLiterals;

LabMachine parseLabMachine(const QJsonObject &statusJson)
{
    LabMachine machine;
    machine.up = statusJson["stage"_L1].toString() == "up"_L1 && !statusJson["hung"_L1].toBool();
    machine.members = int(statusJson["members"_L1].toArray().size());
    machine.victims = int(statusJson["victims"_L1].toArray().size());
    machine.quorumDisk = statusJson["quorumDisk"_L1].toBool();
    machine.address = statusJson["address"_L1].toString();
    machine.port = statusJson["port"_L1].toInt();
    machine.plugged = statusJson["mains"_L1].toBool(true);
    machine.inMaintenance = statusJson["maintenance"_L1].toBool();
    machine.upToDate = statusJson["upToDate"_L1].toBool();
    return machine;
}

LabCopy parseLabReplica(const QJsonObject &statusJson)
{
    LabCopy copy;
    copy.primary = statusJson["role"_L1].toString() == "Primary"_L1;
    copy.same = statusJson["connection"_L1].toString() == "Connected"_L1
        && statusJson["disk"_L1].toString() == "UpToDate"_L1;
    copy.outOfSyncKiB = qint64(statusJson["outOfSyncKiB"_L1].toDouble());
    return copy;
}
} // namespace

Core::Expected<LabTruth> parseLabStatus(const QByteArray &json)
{
    const QJsonObject root = QJsonDocument::fromJson(json).object();
    if (root["formatVersion"_L1].toInt() != 1 || !root["machines"_L1].isArray())
        return Core::failure(Core::ErrorKind::ParseFailed,
                             Core::Message::tr("binome-lab returned invalid JSON"),
                             QString::fromUtf8(json.left(200)));
    LabTruth truth;
    if (root["cluster"_L1].toString() == "office"_L1)
        truth.cluster = LabCluster::Office;
    truth.folder = root["dir"_L1].toString();
    for (const QJsonValue machine : root["machines"_L1].toArray())
        truth.machines.insert(machine["name"_L1].toString(), parseLabMachine(machine.toObject()));
    for (const QJsonValue link : root["cut"_L1].toArray())
        truth.cut.insert(link.toString());
    for (const QJsonValue copy : root["replication"_L1].toArray())
        truth.copies << parseLabReplica(copy.toObject());
    for (const QJsonValue guest : root["guests"_L1].toArray()) {
        const bool runs = guest["state"_L1].toString() == "running"_L1;
        truth.guests.insert(guest["vmid"_L1].toInt(),
                            runs ? guest["node"_L1].toString() : QString());
        if (guest["replicated"_L1].toBool())
            truth.replicated << guest["vmid"_L1].toInt();
    }
    for (const QJsonValue service : root["services"_L1].toArray())
        truth.haStates.insert(service["name"_L1].toString().section(u':', 1).toInt(),
                              service["state"_L1].toString());
    return truth;
}

bool areReplicasInSync(const LabTruth &truth)
{
    return !truth.copies.isEmpty()
        && std::all_of(truth.copies.cbegin(), truth.copies.cend(),
                       [](const LabCopy &copy) { return copy.same; });
}

bool allGuestsRun(const LabTruth &truth)
{
    return !truth.guests.isEmpty()
        && std::none_of(truth.guests.cbegin(), truth.guests.cend(),
                        [](const QString &node) { return node.isEmpty(); });
}

bool allHaGuestsRun(const LabTruth &truth)
{
    return !truth.haStates.isEmpty()
        && std::ranges::all_of(truth.haStates.keys(), [&truth](int guest) {
               return truth.haStates[guest] == "started"_L1 && !truth.guests[guest].isEmpty();
           });
}

bool allHaGuestsAreReplicated(const LabTruth &truth)
{
    return !truth.haStates.isEmpty()
        && std::ranges::all_of(truth.haStates.keys(),
                               [&truth](int guest) { return truth.replicated.contains(guest); });
}

bool areBothNodesInService(const LabTruth &truth)
{
    const auto isInService = [](const LabMachine &node) {
        return node.up && node.members == 2 && !node.inMaintenance;
    };
    return isInService(truth.machines["node1"_L1]) && isInService(truth.machines["node2"_L1]);
}

bool isLabHealthy(const LabTruth &truth)
{
    const bool machines
        = std::all_of(truth.machines.cbegin(), truth.machines.cend(),
                      [](const LabMachine &machine) { return machine.up && machine.victims == 0; });
    if (!machines || !truth.cut.isEmpty())
        return false;
    if (truth.cluster == LabCluster::Office)
        return areBothNodesInService(truth) && allHaGuestsRun(truth)
            && allHaGuestsAreReplicated(truth);
    return areReplicasInSync(truth) && allGuestsRun(truth);
}
} // namespace Gui
