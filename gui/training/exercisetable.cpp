// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/exercisetable.h"

#include "core/model/repairnotices.h"
#include "core/model/verdicts.h"

#include <QCoreApplication>

#include <algorithm>

// The five incidents. A test on the lab solves each by the commands of its hints, which also leave
// it whole for the next.
namespace Gui
{
namespace
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

QStringList words(const char *line)
{
    return QString::fromLatin1(line).split(u' ');
}

bool diverged(const Situation &s)
{
    return std::any_of(s.truth.copies.cbegin(), s.truth.copies.cend(),
                       [](const LabCopy &copy) { return copy.outOfSyncKiB > 0; })
        && !copiesAreSame(s.truth);
}

// A discard by hand leaves a lasting warning when DRBD's policy decides first. The sides are in
// sync all the same.
bool showsDataInSync(const Situation &s)
{
    using namespace Core;
    if (s.view.health.data.state == VerdictState::Ok)
        return true;
    const QList<RepairNotice> notices
        = s.view.snapshot ? repairNotices(*s.view.snapshot) : QList<RepairNotice>();
    const auto isDiscard
        = [](const RepairNotice &one) { return one.kind == NoticeKind::AutoDiscard; };
    return !notices.isEmpty() && std::ranges::all_of(notices, isDiscard)
        && dataVerdict(s.view.replication).state == VerdictState::Ok;
}

bool node1WentDown(const Situation &s)
{
    return !s.truth.machines["node1"_L1].up;
}

bool node2WaitsForNobody(const Situation &s)
{
    const LabMachine node2 = s.truth.machines["node2"_L1];
    return node2.up && node2.victims == 0 && node2.members == 1;
}

template <bool voting> bool quorumDiskIs(const Situation &s) // on both nodes
{
    return s.truth.machines["node1"_L1].quorumDisk == voting
        && s.truth.machines["node2"_L1].quorumDisk == voting;
}

// The incidents, and what several of them are judged by: the truth, and what the console shows.
struct Incidents {
    Q_DECLARE_TR_FUNCTIONS(Gui::Exercise)
public:
    static Exercise replicationCut();
    static Exercise plug();
    static Exercise splitBrain();
    static Exercise quorumServer();
    static Exercise networkCut();
    static QList<Hint> joinCopies(); // the repair that two of them share

    static constexpr Check cablePlugged{QT_TR_NOOP("The cable is plugged in"),
                                        [](const Situation &s) { return s.truth.cut.isEmpty(); }};
    static constexpr Check guestsRun{QT_TR_NOOP("All guests run"),
                                     [](const Situation &s) { return allGuestsRun(s.truth); }};
    static constexpr Check copiesSame{QT_TR_NOOP("Both copies are connected and up to date"),
                                      [](const Situation &s) { return copiesAreSame(s.truth); }};
    static constexpr Check bothPrimary{
        QT_TR_NOOP("Both sides are Primary"), [](const Situation &s) {
            return std::all_of(s.truth.copies.cbegin(), s.truth.copies.cend(),
                               [](const LabCopy &copy) { return copy.primary; });
        }};
    static constexpr Check guest100Moved{
        QT_TR_NOOP("Guest 100 runs on node2"),
        [](const Situation &s) { return s.truth.guests.value(100) == "node2"_L1; }};
    static constexpr Check consoleSees100{
        QT_TR_NOOP("The console says so: guest 100 on node2"), [](const Situation &s) {
            const Core::GuestView *guest = guestOf(s.view, 100);
            return guest && guest->hosts == QList<Core::NodeName>{Core::NodeName(u"node2"_s)};
        }};
    static constexpr Check consoleInSync{QT_TR_NOOP("The console shows the data in sync"),
                                         showsDataInSync};
};

QList<Hint> Incidents::joinCopies()
{
    return {
        {QT_TR_NOOP(
            "Both sides were Primary while they were apart: each is StandAlone now and waits for "
            "a person. For each resource choose the side that is sacrificed: the one where no "
            "guest ran.")},
        {QT_TR_NOOP("r1: the guests ran on node1, so node2's copy is sacrificed."), "node2",
         "drbdadm secondary r1 && drbdadm -- --discard-my-data connect r1"},
        {QT_TR_NOOP("The kept side is told to listen again."), "node1", "drbdadm connect r1"},
        {QT_TR_NOOP("r2: the guests ran on node2, so node1's copy is sacrificed."), "node1",
         "drbdadm secondary r2 && drbdadm -- --discard-my-data connect r2"},
        {QT_TR_NOOP("The kept side is told to listen again."), "node2", "drbdadm connect r2"},
        {QT_TR_NOOP("When both say UpToDate/UpToDate: Primary on both sides again."), "node2",
         "drbdadm primary r1"},
        {QT_TR_NOOP("The same on the other node."), "node1", "drbdadm primary r2"},
    };
}

Exercise Incidents::replicationCut()
{
    QList<Hint> hints{{QT_TR_NOOP("Look at both ends of the pipes: what does each node say?")},
                      {QT_TR_NOOP("Plug the cable in again."), "", "binome-lab heal drbd"}};
    return {
        "replication",
        QT_TR_NOOP("The replication cable"),
        QT_TR_NOOP("Somebody pulls the cable between the two nodes while both sides are Primary. "
                   "Bring both copies of r1 and r2 together again; no guest may stop."),
        {{words("cut drbd")}},
        hints + joinCopies(),
        {cablePlugged, guestsRun, copiesSame, bothPrimary, consoleInSync}};
}

Exercise Incidents::plug()
{
    return {
        "plug",
        QT_TR_NOOP("The plug of a node"),
        QT_TR_NOOP("node1 loses its only power supply, and its BMC with it. Nobody can prove that "
                   "it is off, so its guests are not started again. Get guest 100 running on "
                   "node2."),
        {{words("power-cut node1 --with-bmc")}},
        {{QT_TR_NOOP(
             "The other node notices after the token, 54 seconds. Then it asks the dead BMC "
             "again and again.")},
         {QT_TR_NOOP("Whom does node2 wait for?"), "node2", "fence_tool ls"},
         {QT_TR_NOOP("A person must be the proof: go and look that node1 has no power. If it still "
                     "runs, both nodes will write.")},
         {QT_TR_NOOP("Acknowledge the fencing by hand, on node2."), "node2",
          "echo absolutely | fence_ack_manual node1"},
         {QT_TR_NOOP("rgmanager starts the guests; look where."), "node2", "clustat"},
         {QT_TR_NOOP(
              "Solved? Then node1 may have its power again: it boots, joins and catches up."),
          "", "binome-lab boot node1"}},
        {{QT_TR_NOOP("node1 is dark"), node1WentDown, true},
         {QT_TR_NOOP("node2 waits for no victim any more"), node2WaitsForNobody, true},
         guest100Moved,
         consoleSees100}};
}

Exercise Incidents::splitBrain()
{
    QList<Hint> hints{
        {QT_TR_NOOP(
            "Guest 101 ran on node2 while guest 100 ran on node1, and both live on r1: each side "
            "holds writes that the other has not. One of the two losses is chosen by a person; "
            "here node1's copy is kept.")},
        {QT_TR_NOOP(
             "Nobody may write to the side that is sacrificed: guest 101 is disabled first (a "
             "qm stop would be undone by rgmanager)."),
         "node2", "clusvcadm -d pvevm:101"},
        {QT_TR_NOOP(
             "What guest 101 wrote since the cut is saved now, or is lost. Then its volumes are "
             "closed: while they are open, DRBD stays Primary."),
         "node2", "vgchange -an drbd1vg"}};
    QList<Hint> after{
        {QT_TR_NOOP("Guest 101 may start again."), "node2", "clusvcadm -e pvevm:101"}};
    return {
        "splitbrain",
        QT_TR_NOOP("A split brain with losses on both sides"),
        QT_TR_NOOP("Guest 101 is moved to node2, the replication cable fails for half a minute and "
                   "comes back. Repair r1 and r2, keeping node1's copy of r1; at the end all "
                   "guests run."),
        {{words("service-migrate 101 node2")}, {words("cut drbd"), 20s}, {words("heal drbd"), 30s}},
        hints + joinCopies() + after,
        {{QT_TR_NOOP("Both sides of r1 hold writes of their own"), diverged, true},
         copiesSame,
         bothPrimary,
         guestsRun,
         consoleInSync}};
}

Exercise Incidents::quorumServer()
{
    return {
        "quorum",
        QT_TR_NOOP("The quorum server"),
        QT_TR_NOOP("The quorum server loses its power. Everything still runs: say what the next "
                   "failure would do, then bring the server back."),
        {{words("power-cut quorum")}},
        {{QT_TR_NOOP(
             "Three votes are expected: one a node, one of the quorum disk. Two are needed. "
             "How many does a node have that is alone now?")},
         {QT_TR_NOOP("cman waits for quorum_dev_poll, here the token of 54 s, before it takes the "
                     "disk's vote away. Read the votes."),
          "node1", "cman_tool status"},
         {QT_TR_NOOP("A node without quorum fences nobody; rgmanager stops its own HA guests.")},
         {QT_TR_NOOP("Give the server its power again."), "", "binome-lab boot quorum"}},
        {{QT_TR_NOOP("The quorum disk was lost"), quorumDiskIs<false>, true},
         {QT_TR_NOOP("The question is answered rightly"),
          [](const Situation &s) { return s.answer == 1; }},
         {QT_TR_NOOP("The quorum disk votes on both nodes again"), quorumDiskIs<true>},
         guestsRun,
         {QT_TR_NOOP("The console says so: service green"),
          [](const Situation &s) {
              return s.view.health.service.state == Core::VerdictState::Ok;
          }}},
        QT_TR_NOOP("If node1 lost its network now, what would happen?"),
        {QT_TR_NOOP("node2 fences node1 and starts its guests"),
         QT_TR_NOOP("Both nodes lose quorum: HA guests stop, nobody is fenced"),
         QT_TR_NOOP("Nothing: a node alone keeps quorum")},
        1};
}

Exercise Incidents::networkCut()
{
    return {
        "eth0",
        QT_TR_NOOP("eth0 of the node with guest 100"),
        QT_TR_NOOP("The network cable of node1 is pulled; the replication cable and the BMC stay. "
                   "Watch the fencing (it takes one to two minutes), see guest 100 start on node2, "
                   "and bring node1 back until both copies are the same."),
        {{words("cut lan:node1")}},
        {{QT_TR_NOOP(
             "node2 has two votes of three, with the quorum disk: it keeps quorum and fences "
             "node1 by its BMC after the token of 54 seconds.")},
         {QT_TR_NOOP("What does fenced do?"), "node2", "fence_tool ls"},
         {QT_TR_NOOP(
              "node1 was reset and boots, but cannot join without its network: plug the cable "
              "in again."),
          "", "binome-lab heal lan:node1"},
         {QT_TR_NOOP("r1 and r2 are copied from node2 to node1 by themselves: wait for the end.")}},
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

const QList<Exercise> &exercises()
{
    static const QList<Exercise> all{Incidents::replicationCut(), Incidents::plug(),
                                     Incidents::splitBrain(), Incidents::quorumServer(),
                                     Incidents::networkCut()};
    return all;
}
} // namespace Gui
