// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/firstof.h"
#include "core/model/health/health.h"
#include "tests/faults/officeoperator.h"
#include "tests/faults/virtualwatcher.h"

#include <algorithm>

namespace Faults
{
inline const Core::Verb restoreNode1{Core::VerbKind::RestoreNode, nodeName(1)};

enum class Watched : quint8 { No, Yes };

// node1 has lost its power while it ran VM 101, which has two disks, and container 200.
struct FailedOffice : OfficeOperator {
    explicit FailedOffice(Watched watched = Watched::No,
                          const QString &events
                          = QStringLiteral("wait 100; power-off node1; wait 300"))
        : OfficeOperator({101, 103, 200})
    {
        if (watched == Watched::Yes) {
            watcher = std::make_unique<VirtualWatcher>(cluster);
            cluster.watcherTick = [this] { watcher->tick(); };
        }
        cluster.play(events);
        noteLastWrites();
    }

    void noteLastWrites()
    {
        lastWrites = cluster.state().node(1).pool.volumes;
        lastWrites.erase("vm-103-disk-0");
    }

    bool isSaved(const std::string &volume) const
    {
        const auto &saved = cluster.state().node(1).pool.saved;
        return saved && std::ranges::any_of(*saved, [&](const auto &copy) {
                   return copy.first.ends_with(volume)
                       && copy.second.writes == lastWrites.at(volume).writes;
               });
    }

    QStringList erasedVolumes() const
    {
        QStringList erased;
        for (const auto &[name, volume] : lastWrites) {
            if (cluster.state().node(1).pool.volumes.at(name).writes != volume.writes
                && !isSaved(name))
                erased << QString::fromStdString(name);
        }
        return erased;
    }

    Core::Problems problems()
    {
        const auto noAge = [](const Core::EvidenceRef &) { return std::chrono::milliseconds(0); };
        return healthOf(*cluster.snapshot(), noAge).problems;
    }

    Core::Problem problem(const QString &id)
    {
        const Core::Problems all = problems();
        const Core::Problem *found = firstWith(all, &Core::Problem::id, id);
        return found ? *found : Core::Problem();
    }

    std::map<std::string, Office::Volume> lastWrites;
    std::unique_ptr<VirtualWatcher> watcher;
};
} // namespace Faults
