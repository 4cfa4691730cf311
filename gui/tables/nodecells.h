// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"
#include "gui/inspector/cardfacts.h"

#include <QCoreApplication>

#include <optional>

namespace Gui
{
// The values of one node in the comparison. A value is empty if the node has not just reported it.
class NodeCells
{
    Q_DECLARE_TR_FUNCTIONS(Gui::NodeCells)
public:
    enum class BmcPath : quint8 { Workstation, Peers };

    static QString lastSeen(const Core::Machine &node, const ClusterSource &source);
    static QString uptime(const Core::Machine &node);
    static QString software(const Core::Machine &node, const Core::ClusterSnapshot &snapshot);
    static std::optional<QStringList> bridges(const Core::Machine &node);
    static Cell disks(const Core::Machine &node, const CardFacts &card, const ClusterView &view);

    static Cell membership(const Core::Machine &node, const Core::NodeName &haMaster);
    static QString haManager(const Core::Machine &node, const Core::ClusterSnapshot &snapshot);
    static QString fenceDevices(const Core::Machine &node, const Core::ClusterSnapshot &snapshot);
    static QString fenceDomain(const Core::Machine &node);
    static QString configurationVersion(const Core::Machine &node);

    static QString bmcAddress(const Core::Machine &node);
    // The power state with its response time and age, or the error.
    static Cell bmcReadings(const Core::Machine &node, BmcPath path,
                            const Core::ClusterSnapshot &snapshot, const ClusterSource &source);
};
} // namespace Gui
