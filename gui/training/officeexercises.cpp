// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/officeexercises.h"

#include "core/model/health/jobs.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
using namespace Qt::StringLiterals;

constexpr int domainController = 100;
constexpr int accountingGuest = 104;
constexpr int lastReplicaAnswer = 1;

bool haveHaGuestsFailedOver(const Situation &s)
{
    return !s.truth.machines["node1"_L1].up && allHaGuestsRun(s.truth)
        && std::ranges::all_of(s.truth.haStates.keys(),
                               [&s](int guest) { return s.truth.guests[guest] == "node2"_L1; });
}

bool showsAccountingUnderHa(const Situation &s)
{
    const Core::GuestView *guest = guestOf(s.view, accountingGuest);
    return guest && guest->highlyAvailable;
}

bool areBothNodesUpToDate(const LabTruth &truth)
{
    return truth.machines["node1"_L1].upToDate && truth.machines["node2"_L1].upToDate;
}

// The job ends only after the guests have moved back.
bool isUpdateFinished(const Situation &s)
{
    return areBothNodesUpToDate(s.truth)
        && std::ranges::none_of(Core::jobsOf(*s.view.snapshot), [](const Core::Job &job) {
               return job.intent.kind == Core::JobKind::Update;
           });
}

struct OfficeExercises {
    Q_DECLARE_TR_FUNCTIONS(Gui::Exercise)
public:
    static Exercise protectGuest();
    static Exercise updateNodes();
    static Exercise surviveNodeFailure();
    static QList<Hint> nodeFailureHints();

    static constexpr Check nodesInService{
        QT_TR_NOOP("Both nodes are in service"),
        [](const Situation &s) { return areBothNodesInService(s.truth); }};
    static constexpr Check haGuestsRun{QT_TR_NOOP("All HA guests are running"),
                                       [](const Situation &s) { return allHaGuestsRun(s.truth); }};
};

Exercise OfficeExercises::protectGuest()
{
    return {
        .id = "protect",
        .title = QT_TR_NOOP("Protect a guest"),
        .goal
        = QT_TR_NOOP("Guest 104 (accounting) has its disk on one node only, and would stay down if "
                     "that node failed. Make it restart on the other node automatically."),
        .start = {},
        .hints
        = {{QT_TR_NOOP("A failover needs a replica of each disk on the other node, and HA to start "
                       "the guest there. The “Failover” page shows which guests would stay down.")},
           {QT_TR_NOOP("On the “Guests” page, select 104 and click “Protect…”. Review the plan, "
                       "then confirm it.")},
           {QT_TR_NOOP("That solves the exercise. To do the same by hand, create the replication "
                       "job first."),
            "node1", "pvesr create-local-job 104-0 node2"},
           {QT_TR_NOOP("When the first replication has finished, put the guest under HA."), "node1",
            "ha-manager add vm:104"}},
        .checks
        = {{QT_TR_NOOP("Guest 104 has a replica"),
            [](const Situation &s) { return s.truth.replicated.contains(accountingGuest); }},
           {QT_TR_NOOP("Guest 104 is running under HA"),
            [](const Situation &s) {
                return s.truth.haStates[accountingGuest] == "started"_L1
                    && !s.truth.guests[accountingGuest].isEmpty();
            }},
           {QT_TR_NOOP("Binôme shows guest 104 under HA"), showsAccountingUnderHa}},
        .obstacles
        = {{QT_TR_NOOP("Guest 104 is already under HA. Remove its protection first."),
            [](const LabTruth &truth) { return truth.haStates.contains(accountingGuest); }}}};
}

Exercise OfficeExercises::updateNodes()
{
    return {
        .id = "update",
        .title = QT_TR_NOOP("Update both nodes"),
        .goal = QT_TR_NOOP("Both nodes have pending updates, including a kernel. Install them and "
                           "reboot one node at a time, while the other node runs the guests."),
        .start = {},
        .hints
        = {{QT_TR_NOOP("On the “Overview” page, right-click node1 and choose “Whole cluster”, then "
                       "“Update both nodes, starting with this one”.")},
           {QT_TR_NOOP("Read the predicted outage before you confirm. VMs migrate live, but "
                       "containers restart at each move. Container 203 has a bind mount, so it "
                       "stays down while its node is updated.")},
           {QT_TR_NOOP(
               "If the update is cancelled or fails, click “Resume…” on the “Problems” page.")}},
        .checks = {{QT_TR_NOOP("node1 is up to date"),
                    [](const Situation &s) { return s.truth.machines["node1"_L1].upToDate; }},
                   {QT_TR_NOOP("node2 is up to date"),
                    [](const Situation &s) { return s.truth.machines["node2"_L1].upToDate; }},
                   nodesInService,
                   haGuestsRun,
                   {QT_TR_NOOP("The update has finished"), isUpdateFinished}},
        .obstacles = {{QT_TR_NOOP("Both nodes are already up to date. Restart the training cluster "
                                  "to repeat this exercise."),
                       areBothNodesUpToDate}}};
}

QList<Hint> OfficeExercises::nodeFailureHints()
{
    return {{QT_TR_NOOP(
                 "node2 keeps quorum with the vote of the quorum server. It waits two to three "
                 "minutes, until the watchdog must have reset node1, then starts the HA guests."),
             "node2", "ha-manager status"},
            {QT_TR_NOOP("The “Guests” page shows where each guest runs. Guests outside HA stay "
                        "down until node1 is back.")},
            {QT_TR_NOOP("When the HA guests are running on node2, click “Plug in” on node1 on the "
                        "“Overview” page."),
             "", "binome-lab boot node1"},
            {QT_TR_NOOP("Replication now runs from node2 to node1. A job that failed is retried "
                        "after five minutes or more. To run it sooner, select it on the "
                        "“Replication” page and click “Replicate now…”."),
             "node2", "pvesr status"}};
}

Exercise OfficeExercises::surviveNodeFailure()
{
    return {
        .id = "failure",
        .title = QT_TR_NOOP("Survive a node failure"),
        .goal = QT_TR_NOOP(
            "node1 loses power. Watch its HA guests restart on node2 (about three minutes). Then "
            "bring node1 back, and make sure that every HA guest is replicated again."),
        .start = {LabStep{{u"power-cut"_s, u"node1"_s}}},
        .hints = nodeFailureHints(),
        .checks
        = {{.text = QT_TR_NOOP("The HA guests restarted on node2"),
            .holds = haveHaGuestsFailedOver,
            .once = true},
           {QT_TR_NOOP("Correct answer given"),
            [](const Situation &s) { return s.answer == lastReplicaAnswer; }},
           nodesInService,
           haGuestsRun,
           {QT_TR_NOOP("All HA guests are replicated"),
            [](const Situation &s) { return allHaGuestsAreReplicated(s.truth); }},
           {QT_TR_NOOP("The Data status is green"),
            [](const Situation &s) { return s.view.health.data.state == Core::VerdictState::Ok; }}},
        .question
        = QT_TR_NOOP("What happens to the data that guest 100 wrote after its last replication?"),
        .answers = {{QT_TR_NOOP("It is already on node2"),
                     QT_TR_NOOP("ZFS replication is asynchronous: node2 has only the last snapshot "
                                "that it received.")},
                    {QT_TR_NOOP("It is lost"),
                     QT_TR_NOOP("The guest restarts from its replica, and the next replication "
                                "overwrites the disk on node1.")},
                    {QT_TR_NOOP("It is merged when node1 is back"),
                     QT_TR_NOOP("Disks cannot be merged. Replication rolls node1 back to the last "
                                "common snapshot.")}},
        .right = lastReplicaAnswer,
        .obstacles
        = {{QT_TR_NOOP("Guest 100 must be running on node1. Migrate it first."),
            [](const LabTruth &truth) { return truth.guests[domainController] != "node1"_L1; }}}};
}
} // namespace

const QList<Exercise> &officeExercises()
{
    static const QList<Exercise> all{OfficeExercises::protectGuest(),
                                     OfficeExercises::updateNodes(),
                                     OfficeExercises::surviveNodeFailure()};
    return all;
}
} // namespace Gui
