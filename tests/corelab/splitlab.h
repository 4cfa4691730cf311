// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdplan.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/splitbrain.h"
#include "tests/corelab/openlab.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

// Helpers that cause a split brain on a lab and plan its repair. The lab, not the nodes, reports
// which data was lost and which was kept.
namespace Testing
{
inline const Core::NodeName node1(QStringLiteral("node1"));
inline const Core::NodeName node2(QStringLiteral("node2"));
inline const Core::ResourceName r1(QStringLiteral("r1"));
inline const Core::ResourceName r2(QStringLiteral("r2"));

// Explicitly discards the victim's volumes by name, so that no copy is saved.
inline Core::RepairRequest discardRequest(const Core::ResourceName &resource,
                                          const Core::NodeName &victim)
{
    Core::RepairRequest request{.resource = resource, .victim = victim};
    for (int guest = 100; guest <= 103; ++guest)
        request.giveUp
            << QStringLiteral("drbd%1vg/vm-%2-disk-1").arg(guest < 102 ? 1 : 2).arg(guest);
    return request;
}

class SplitLab : public OpenLab
{
public:
    // Starts with no guest writes, so that only the repair can change a mark.
    bool upWithoutWrites() { return up() && stopGuestWrites(); }
    bool stopGuestWrites()
    {
        bool all = settled();
        for (int id = 100; id <= 103; ++id)
            all = all && event(QStringLiteral("set guest-write-rate %1:0").arg(id));
        return all;
    }
    bool event(const QString &words)
    {
        return lab(QStringList{QStringLiteral("do")} + words.split(u' '));
    }
    bool split(const Core::ResourceName &resource, int kib1, int kib2)
    {
        return event(
            QStringLiteral("split-brain %1 %2 %3").arg(resource.text()).arg(kib1).arg(kib2));
    }

    QJsonObject copy(const Core::ResourceName &resource, const Core::NodeName &node)
    {
        static_cast<void>(lab({QStringLiteral("status"), QStringLiteral("--json")}));
        const QJsonObject status = QJsonDocument::fromJson(lastOutput()).object();
        for (const QJsonValue one : status[QStringLiteral("replication")].toArray()) {
            if (one[QStringLiteral("resource")].toString() == resource.text()
                && one[QStringLiteral("node")].toString() == node.text())
                return one.toObject();
        }
        return {};
    }
    QJsonArray marks(const Core::ResourceName &resource, const Core::NodeName &node)
    {
        return copy(resource, node)[QStringLiteral("volumes")].toArray();
    }
    bool isFullyRepaired(const Core::ResourceName &resource)
    {
        bool good = true;
        for (const Core::NodeName &node : {node1, node2}) {
            const QJsonObject side = copy(resource, node);
            good = good
                && side[QStringLiteral("connection")].toString() == QStringLiteral("Connected")
                && side[QStringLiteral("role")].toString() == QStringLiteral("Primary")
                && side[QStringLiteral("disk")].toString() == QStringLiteral("UpToDate")
                && side[QStringLiteral("outOfSyncKiB")].toInt() == 0;
        }
        return good;
    }

    // Waits until the console has detected the split brain and has the data needed for a plan.
    std::optional<Core::SplitBrain> waitForSplitBrain(const Core::ResourceName &resource)
    {
        std::optional<Core::SplitBrain> brain;
        static_cast<void>(waitWithRefresh([&] {
            brain = Core::splitBrainOf(*snapshot(), resource);
            return brain && brain->apart.kind == Core::DisconnectCause::SplitBrain
                && brain->sides.size() == 2 && isSideReadyForPlan(brain->sides[0])
                && isSideReadyForPlan(brain->sides[1]);
        }));
        return brain;
    }

    // Splits r2, and lets guest 103 write on node2 for a moment.
    bool splitUnderGuest103()
    {
        return split(r2, 4096, 4096) && event(QStringLiteral("set guest-write-rate 103:64"))
            && waitForLabState([this] { return markOf103(node1) != markOf103(node2); })
            && event(QStringLiteral("set guest-write-rate 103:0")) && waitForSplitBrain(r2);
    }
    QString markOf103(const Core::NodeName &node)
    {
        for (const QJsonValue volume : marks(r2, node)) {
            if (volume[QStringLiteral("name")].toString() == u"vm-103-disk-1")
                return volume[QStringLiteral("mark")].toString();
        }
        return {};
    }
    bool runs(int guest, const Core::NodeName &node) const
    {
        return QFile::exists(QStringLiteral("%1/nodes/%2/var/run/qemu-server/%3.pid")
                                 .arg(folder(), node.text(), QString::number(guest)));
    }
    // Creates the folder on node2's data partition.
    QString copyFolder() const
    {
        QString path = folder() + QStringLiteral("/nodes/node2/var/lib/vz/saved");
        QDir().mkpath(path);
        return path;
    }

    static Core::Planner repair(const Core::RepairRequest &request)
    {
        return [request](const Core::ClusterSnapshot &now) { return planRepair(request, now); };
    }

private:
    static bool isSideReadyForPlan(const Core::SplitSide &side)
    {
        return side.guests && side.volumes && !isConnected(side.state.connection);
    }
};
} // namespace Testing
