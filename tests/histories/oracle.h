// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/model/health/finding.h"
#include "mechanisms/replication.h"
#include "tests/histories/virtualcluster.h"
#include "tests/histories/writebook.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace Histories
{
// The data loss that the operator confirmed for one action. Only these choices can account for a
// lost write.
struct Choice {
    enum class Kind : std::uint8_t {
        Repair,
        Finish,
        Abandon,
        ListVolumes, // a repair that only makes a side Primary
        RecommendedRestore,
        ForcedRestore,
        Drop,
        Acknowledge,
    };
    Kind kind = Kind::Repair;
    QString resource = {};
    int node = 0; // the node that a repair discards, or that holds the copy to drop
    QStringList givenUp = {}; // "GROUP/VOLUME", or "drbd1" for a whole disk
    QString owner = {}; // the owner of a restored or dropped copy: a guest ID or "GROUP/VOLUME"
};

// Judges a history by the lab's own record of every write. From core it takes only the findings
// that a user would see.
//
// 1. A running guest never loses a write, and Binôme starts a guest only on its last write.
// 2. A stopped guest has its last write on its disks, or in a saved copy while a finding names it.
// 3. No write vanishes from both nodes and all saved copies.
// 4. An action that ends as Done has done what it says.
//
// A loss is accepted only if a Choice names it, if a user starts the guest by hand while rule 2
// holds, or if DRBD's policy discards it outside a repair and a warning says so.
class Oracle
{
public:
    explicit Oracle(VirtualCluster &cluster);
    Q_DISABLE_COPY_MOVE(Oracle)
    ~Oracle() = default;

    void actionBegins(const Choice &choice);
    void recordBinomeCommand(const Core::Command &command);
    void actionEnded(bool done);
    void recordManualStart(int guest);
    void recordManualMigration(int guest);
    void recordManualConnect(const QString &resource);

    void observe(); // call after every change to the cluster
    void check(); // also checks the findings; call wherever a user could see them
    const QStringList &faults() const { return m_faults; }

private:
    enum class Starter : std::uint8_t { Cluster, Binome, Person };
    struct Process {
        int pid = 0;
        std::map<std::string, Mark> written; // by volume
    };
    struct LastWrite {
        Mark mark = 0;
        bool dropped = false; // its saved copy was dropped
        bool offDisks = false;
        bool byPolicy = false; // it was discarded outside a repair
    };
    struct ResourceState {
        bool touchedByBinome = false; // since the last connection
        int discardedNode = 0;
        QStringList givenUp;
    };
    struct Action {
        Choice choice;
        std::map<std::string, Mark> keptContents;
        std::map<std::string, Mark> restored;
        std::set<int> startedByHand;
        bool sawInSync = false;
        bool wroteUnderGuest = false;
    };

    void recordDrop(const Choice &choice);
    void recordWrite(const Lab::VolumeWrite &write);
    void recordRestore(const std::string &volume, Mark content);
    void followGuests();
    void judgeStart(const Lab::Guest &guest, int node);
    void judgeRunningGuests();
    void judgeBranches();
    void followLastWrites();
    void judgeLastWrite(const std::string &volume, const LastWrite &last);
    void judgeDoneRepair(const Action &action);
    void judgeDoneRestore(const Action &action);
    void acceptPolicyLoss(const std::string &volume, Mark write);

    const Lab::Resource &resourceOf(const std::string &volume) const;
    const Lab::Guest *guestOf(const std::string &volume) const;
    QString ownerOf(const std::string &volume) const;
    Mark visibleContent(const std::string &volume, int node) const;
    bool isOnADisk(const std::string &volume, Mark write) const;
    bool includesAny(const QList<Mark> &contents, Mark write) const;
    bool isInACopy(Mark write) const;
    bool isGivenUp(const std::string &volume, Mark write);
    bool isOutsideRepair(const std::string &volume);
    bool showsNoticeFor(const std::string &volume);
    bool showsPolicyWarning(const std::string &resource, int node);
    const QList<Core::Finding> &findings();
    void fail(const QString &fault);

    VirtualCluster &m_cluster;
    const Lab::World &m_world;
    WriteBook m_book;
    std::map<std::pair<int, int>, Process> m_processes; // by guest and node
    std::map<int, Starter> m_starters; // the origin of each guest's next start
    std::map<std::string, LastWrite> m_lastWrites; // by volume
    std::set<Mark> m_settledTips; // saved in a copy, or accepted as lost
    std::map<std::string, ResourceState> m_resources;
    std::set<std::pair<std::string, int>> m_policyLosses; // resource and node; not acknowledged
    std::optional<Action> m_action;
    std::optional<QList<Core::Finding>> m_findings; // the findings of the current check
    QStringList m_faults;
};
} // namespace Histories
