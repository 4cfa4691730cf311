// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/exercisetable.h"

#include "core/model/health/repairnotices.h"
#include "core/model/health/verdicts.h"
#include "gui/training/officeexercises.h"

#include <QCoreApplication>

#include <algorithm>

// The exercises of the Article cluster. The hints name Binôme's buttons first, then the commands
// that do the same. A lab test solves each with those commands, which also restore the cluster for
// the next one.
namespace Gui
{
namespace
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

QStringList labArguments(const char *line)
{
    return QString::fromLatin1(line).split(u' ');
}

bool haveReplicasDiverged(const Situation &s)
{
    return std::any_of(s.truth.copies.cbegin(), s.truth.copies.cend(),
                       [](const LabCopy &copy) { return copy.outOfSyncKiB > 0; })
        && !areReplicasInSync(s.truth);
}

// A manual discard leaves a permanent warning if DRBD's after-sb policy resolved the split first.
// The data is in sync nevertheless.
bool showsDataInSync(const Situation &s)
{
    using namespace Core;
    if (s.view.health.data.state == VerdictState::Ok)
        return true;
    const Problems notices = s.view.snapshot ? repairNotices(*s.view.snapshot) : Problems();
    const auto isDiscard
        = [](const Problem &repairNotice) { return repairNotice.kind == ProblemKind::AutoDiscard; };
    return !notices.isEmpty() && std::ranges::all_of(notices, isDiscard)
        && !s.view.replication.isEmpty()
        && std::ranges::all_of(s.view.replication, [](const ReplicationView &resource) {
               return resource.state == VerdictState::Ok;
           });
}

bool node1WentDown(const Situation &s)
{
    return !s.truth.machines["node1"_L1].up;
}

bool node2HasNoPendingFence(const Situation &s)
{
    const LabMachine node2 = s.truth.machines["node2"_L1];
    return node2.up && node2.victims == 0 && node2.members == 1;
}

template <bool voting> bool hasQuorumDiskState(const Situation &s) // on both nodes
{
    return s.truth.machines["node1"_L1].quorumDisk == voting
        && s.truth.machines["node2"_L1].quorumDisk == voting;
}

// The exercises' incidents and their shared checks, which use the lab status and the console's
// view.
struct Incidents {
    Q_DECLARE_TR_FUNCTIONS(Gui::Exercise)
public:
    static Exercise replicationLossExercise();
    static Exercise powerLossExercise();
    static Exercise splitBrainExercise();
    static Exercise quorumServerExercise();
    static Exercise networkLossExercise();
    static QList<Hint> reconnectReplicasHints(); // the repair that two exercises share

    static constexpr Check cablePlugged{QT_TR_NOOP("The cable is plugged in"),
                                        [](const Situation &s) { return s.truth.cut.isEmpty(); }};
    static constexpr Check guestsRun{QT_TR_NOOP("All guests are running"),
                                     [](const Situation &s) { return allGuestsRun(s.truth); }};
    static constexpr Check copiesSame{
        QT_TR_NOOP("Both copies are connected and up to date"),
        [](const Situation &s) { return areReplicasInSync(s.truth); }};
    static constexpr Check bothPrimary{
        QT_TR_NOOP("Both sides are Primary"), [](const Situation &s) {
            return std::all_of(s.truth.copies.cbegin(), s.truth.copies.cend(),
                               [](const LabCopy &copy) { return copy.primary; });
        }};
    static constexpr Check guest100Moved{
        QT_TR_NOOP("Guest 100 is running on node2"),
        [](const Situation &s) { return s.truth.guests.value(100) == "node2"_L1; }};
    static constexpr Check consoleSees100{
        QT_TR_NOOP("Binôme shows guest 100 on node2"), [](const Situation &s) {
            const Core::GuestView *guest = guestOf(s.view, 100);
            return guest && guest->hosts == QList<Core::NodeName>{Core::NodeName(u"node2"_s)};
        }};
    static constexpr Check consoleInSync{QT_TR_NOOP("Binôme shows the data in sync"),
                                         showsDataInSync};
};

QList<Hint> Incidents::reconnectReplicasHints()
{
    return {
        {QT_TR_NOOP("r1: the guests were on node1, so discard node2's copy."), "node2",
         "drbdadm secondary r1 && drbdadm -- --discard-my-data connect r1"},
        {QT_TR_NOOP("Reconnect the node whose data is kept."), "node1", "drbdadm connect r1"},
        {QT_TR_NOOP("r2: the guests were on node2, so discard node1's copy."), "node1",
         "drbdadm secondary r2 && drbdadm -- --discard-my-data connect r2"},
        {QT_TR_NOOP("Reconnect the node whose data is kept."), "node2", "drbdadm connect r2"},
        {QT_TR_NOOP("When both sides report UpToDate/UpToDate, make both Primary again."), "node2",
         "drbdadm primary r1"},
        {QT_TR_NOOP("Do the same on the other node."), "node1", "drbdadm primary r2"},
    };
}

Exercise Incidents::replicationLossExercise()
{
    QList<Hint> hints{
        {QT_TR_NOOP("On the “Replication” page, check the state that each node reports.")},
        {QT_TR_NOOP("On the “Overview” page, click “Reconnect” on a replication link."), "",
         "binome-lab heal drbd"},
        {QT_TR_NOOP("Both nodes were Primary while disconnected, so both are now StandAlone. Click "
                    "“Repair…” beside the Data status, then “Compare the nodes”.")},
        {QT_TR_NOOP("Keep the node where the guests run: node1 for r1, and node2 for r2. Click "
                    "“Continue to the repair”, then plan and confirm each repair.")},
        {QT_TR_NOOP("That solves the exercise. The next hints show the same repair from a shell, "
                    "where nothing is checked or saved.")}};
    return {"replication",
            QT_TR_NOOP("Replication cable unplugged"),
            QT_TR_NOOP("The cable between the nodes is unplugged while both sides are Primary. "
                       "Resynchronize r1 and r2 without stopping a guest."),
            {{labArguments("cut drbd")}},
            hints + reconnectReplicasHints(),
            {cablePlugged, guestsRun, copiesSame, bothPrimary, consoleInSync}};
}

Exercise Incidents::powerLossExercise()
{
    return {
        "plug",
        QT_TR_NOOP("Power loss on a node"),
        QT_TR_NOOP("node1 loses its only power supply, and its BMC with it. Fencing cannot confirm "
                   "that it is off, so its guests do not restart. Get guest 100 running on node2."),
        {{labArguments("power-cut node1 --with-bmc")}},
        {{QT_TR_NOOP("node2 detects the failure after the token timeout of 54 seconds, then keeps "
                     "retrying the unpowered BMC.")},
         {QT_TR_NOOP("The “Problems” page shows which node is waiting to be fenced."), "node2",
          "fence_tool ls"},
         {QT_TR_NOOP("Check in person that node1 has no power. If it is still running, both nodes "
                     "will write to the same disks.")},
         {QT_TR_NOOP("On the “Overview” page, select node1 and click “Confirm it is off…”."),
          "node2", "echo absolutely | fence_ack_manual node1"},
         {QT_TR_NOOP("rgmanager starts the guests. The “Guests” page shows where they run."),
          "node2", "clustat"},
         {QT_TR_NOOP("Finally, click “Plug in” on node1. It boots, rejoins and resynchronizes."),
          "", "binome-lab boot node1"}},
        {{QT_TR_NOOP("node1 has no power"), node1WentDown, true},
         {QT_TR_NOOP("node2 has no pending fencing"), node2HasNoPendingFence, true},
         guest100Moved,
         consoleSees100}};
}

Exercise Incidents::splitBrainExercise()
{
    QList<Hint> hints{
        {QT_TR_NOOP("Guest 101 ran on node2 and guest 100 on node1. Both use r1, so each copy "
                    "contains changes that are missing from the other. You must choose which "
                    "changes to discard. In this exercise, keep node1's copy.")},
        {QT_TR_NOOP("When the cable is back, click “Repair…” beside the Data status, then “Compare "
                    "the nodes”.")},
        {QT_TR_NOOP(
            "Keep node1 for r1, and node2 for r2. Click “Continue to the repair”, then plan and "
            "confirm each repair. Binôme stops guest 101 and saves its disks first.")},
        {QT_TR_NOOP("Guest 101 stays stopped until you decide: “Restore…” writes its saved disks "
                    "back, and “Drop the copy…” starts it with node1's data.")},
        {QT_TR_NOOP("That solves the exercise. The next hints show the same repair from a shell, "
                    "where nothing is checked or saved.")},
        {QT_TR_NOOP("The copy to be discarded must not receive any writes, so disable guest 101 "
                    "first (after a qm stop, rgmanager would restart it)."),
         "node2", "clusvcadm -d pvevm:101"},
        {QT_TR_NOOP("Back up the recent changes of guest 101 now, or they will be lost. Then "
                    "deactivate its volumes: DRBD stays Primary while they are open."),
         "node2", "vgchange -an drbd1vg"}};
    QList<Hint> after{{QT_TR_NOOP("Start guest 101 again."), "node2", "clusvcadm -e pvevm:101"}};
    return {
        "splitbrain",
        QT_TR_NOOP("Split brain with writes on both sides"),
        QT_TR_NOOP(
            "Guest 101 migrates to node2, then the replication cable fails for 30 seconds. Repair "
            "r1 and r2, keeping node1's copy of r1. All guests must be running at the end."),
        {{labArguments("service-migrate 101 node2")},
         {labArguments("cut drbd"), 20s},
         {labArguments("heal drbd"), 30s}},
        hints + reconnectReplicasHints() + after,
        {{QT_TR_NOOP("The two copies of r1 have diverged"), haveReplicasDiverged, true},
         copiesSame,
         bothPrimary,
         guestsRun,
         consoleInSync}};
}

Exercise Incidents::quorumServerExercise()
{
    return {
        "quorum",
        QT_TR_NOOP("Quorum server failure"),
        QT_TR_NOOP("The quorum server loses power, and all guests keep running. Predict the effect "
                   "of another failure, then bring the server back."),
        {{labArguments("power-cut quorum")}},
        {{QT_TR_NOOP("The cluster expects three votes: one per node and one from the quorum disk. "
                     "Quorum needs two. How many votes does an isolated node have now?")},
         {QT_TR_NOOP("cman removes the disk's vote after quorum_dev_poll, here 30 s. The "
                     "“Failover” page then predicts the effect of each failure."),
          "node1", "cman_tool status"},
         {QT_TR_NOOP("A node without quorum does not fence, and rgmanager stops its HA guests.")},
         {QT_TR_NOOP("On the “Overview” page, click “Plug in” on the quorum server."), "",
          "binome-lab boot quorum"}},
        {{QT_TR_NOOP("The quorum disk was lost"), hasQuorumDiskState<false>, true},
         {QT_TR_NOOP("Correct answer given"), [](const Situation &s) { return s.answer == 1; }},
         {QT_TR_NOOP("Both nodes count the quorum disk's vote again"), hasQuorumDiskState<true>},
         guestsRun,
         {QT_TR_NOOP("The Service status is green"),
          [](const Situation &s) {
              return s.view.health.service.state == Core::VerdictState::Ok;
          }}},
        QT_TR_NOOP("If node1 lost its network now, what would happen?"),
        {{QT_TR_NOOP("node2 fences node1 and starts its guests"),
          QT_TR_NOOP("Fencing requires quorum. Without the quorum disk, node2 alone has one of "
                     "three votes.")},
         {QT_TR_NOOP("Both nodes lose quorum: HA guests stop, and no node is fenced"),
          QT_TR_NOOP("Each node is left with one of three votes, and quorum requires two.")},
         {QT_TR_NOOP("Nothing: a single node keeps quorum"),
          QT_TR_NOOP(
              "A single node keeps quorum only with the vote of the quorum disk, which is lost.")}},
        1};
}

Exercise Incidents::networkLossExercise()
{
    return {"eth0",
            QT_TR_NOOP("Network loss on node1"),
            QT_TR_NOOP("The network cable of node1 is unplugged; replication and the BMC stay "
                       "connected. Watch the fencing (one to two minutes) and guest 100 restarting "
                       "on node2. Then bring node1 back and wait until both copies are in sync."),
            {{labArguments("cut lan:node1")}},
            {{QT_TR_NOOP("With the quorum disk, node2 has two of three votes. It keeps quorum and "
                         "fences node1 through its BMC after the token timeout of 54 seconds.")},
             {QT_TR_NOOP("Follow the fencing in the banner and on the “Incidents” page."), "node2",
              "fence_tool ls"},
             {QT_TR_NOOP("node1 was reset and is booting, but cannot join the cluster without its "
                         "network. On the “Overview” page, click “Reconnect” on the cluster link."),
              "", "binome-lab heal lan:node1"},
             {QT_TR_NOOP("r1 and r2 resynchronize from node2 to node1 automatically. Wait until "
                         "they finish.")}},
            {{QT_TR_NOOP("node1 was fenced"), node1WentDown, true},
             guest100Moved,
             cablePlugged,
             {QT_TR_NOOP("node1 is a member again"),
              [](const Situation &s) {
                  return s.truth.machines["node1"_L1].members == 2
                      && s.truth.machines["node2"_L1].members == 2;
              }},
             copiesSame,
             consoleSees100,
             consoleInSync}};
}
} // namespace

const QList<Exercise> &exercises(LabCluster cluster)
{
    if (cluster == LabCluster::Office)
        return officeExercises();
    static const QList<Exercise> all{
        Incidents::replicationLossExercise(), Incidents::powerLossExercise(),
        Incidents::splitBrainExercise(), Incidents::quorumServerExercise(),
        Incidents::networkLossExercise()};
    return all;
}
} // namespace Gui
