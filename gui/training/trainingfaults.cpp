// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/trainingfaults.h"

#include <utility>

namespace Gui
{
namespace
{
using namespace Qt::StringLiterals;

// A link of the topology in the terms of `binome-lab cut`.
struct LabCable {
    QStringList cuts;
    QStringList alsoBrokenBy;
    QString cutTitle;
    QString reconnectTitle;
};

LabCable labCableOf(const Core::Link &link, const Core::ClusterSnapshot &snapshot,
                    LabCluster cluster)
{
    const auto onEachNode = [&snapshot](const QString &prefix) {
        QStringList names;
        for (const Core::NodeName &node : Core::nodesOf(snapshot))
            names << prefix + node.text();
        return names;
    };
    switch (link.kind) {
    case Core::LinkKind::ClusterNetwork:
        // On Office, corosync has a second link on the direct cable.
        return {cluster == LabCluster::Office ? QStringList{u"lan"_s, u"sync"_s}
                                              : QStringList{u"lan"_s},
                onEachNode(u"lan:"_s), TrainingFaults::tr("Cut the cluster link"),
                TrainingFaults::tr("Reconnect the cluster link")};
    case Core::LinkKind::Replication:
        return {{u"drbd"_s},
                onEachNode(u"drbd:"_s),
                TrainingFaults::tr("Cut the replication link"),
                TrainingFaults::tr("Reconnect the replication link")};
    case Core::LinkKind::Ipmi:
        return {onEachNode(u"ipmi:"_s),
                {},
                TrainingFaults::tr("Cut the links to the BMCs"),
                TrainingFaults::tr("Reconnect the links to the BMCs")};
    case Core::LinkKind::Iscsi:
    case Core::LinkKind::ThirdVote:
        break;
    }
    return {{u"iscsi:"_s + link.a.text()},
            {},
            TrainingFaults::tr("Disconnect %1 from the quorum server").arg(link.a.text()),
            TrainingFaults::tr("Reconnect the quorum link of %1").arg(link.a.text())};
}

FaultOffer plugOffer(const Core::NodeName &machine, bool plugged)
{
    const QString &name = machine.text();
    if (plugged)
        return {machineSubject(machine),
                TrainingFaults::tr("Unplug"),
                TrainingFaults::tr("Unplug %1").arg(name),
                {LabStep{{u"power-cut"_s, name}}}};
    return {machineSubject(machine),
            TrainingFaults::tr("Plug in"),
            TrainingFaults::tr("Plug in %1").arg(name),
            {LabStep{{u"boot"_s, name}}}};
}
} // namespace

void TrainingFaults::setStatus(const LabTruth &status)
{
    QMap<QString, bool> plugged;
    for (auto machine = status.machines.cbegin(); machine != status.machines.cend(); ++machine)
        plugged.insert(machine.key(), machine->plugged);
    if (plugged == m_plugged && status.cut == m_cut && status.cluster == m_cluster)
        return;
    m_plugged = plugged;
    m_cut = status.cut;
    m_cluster = status.cluster;
    emit changed();
}

void TrainingFaults::follow(const Core::ClusterSnapshot &snapshot)
{
    if (std::exchange(m_links, snapshot.links) != m_links)
        emit statusRequested();
}

FaultOffer TrainingFaults::offerFor(const Core::Link &link,
                                    const Core::ClusterSnapshot &snapshot) const
{
    const LabCable cable = labCableOf(link, snapshot, m_cluster);
    QList<LabStep> steps;
    for (const QString &name : cable.cuts + cable.alsoBrokenBy) {
        if (m_cut.contains(name))
            steps << LabStep{{u"heal"_s, name}};
    }
    if (!steps.isEmpty())
        return {linkSubject(link), tr("Reconnect"), cable.reconnectTitle, steps};
    for (const QString &name : cable.cuts)
        steps << LabStep{{u"cut"_s, name}};
    return {linkSubject(link), tr("Cut"), cable.cutTitle, steps};
}

QList<FaultOffer> TrainingFaults::offers(const Core::ClusterSnapshot &snapshot) const
{
    if (m_plugged.isEmpty())
        return {};
    QList<FaultOffer> all;
    for (const Core::Machine &machine : snapshot.machines) {
        if (m_plugged.contains(machine.name.text()))
            all << plugOffer(machine.name, m_plugged.value(machine.name.text()));
    }
    for (const Core::Link &link : snapshot.links) {
        if (link.kind != Core::LinkKind::ThirdVote) // a QDevice has no cable of its own
            all << offerFor(link, snapshot);
    }
    return all;
}
} // namespace Gui
