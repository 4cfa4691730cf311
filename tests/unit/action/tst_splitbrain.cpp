// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/lastwrites.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
struct Case {
    const char *name;
    RepairRequest userRequest;
    Change change; // applied to bothWrote()
    Severity severity;
    const char *finding;
};

void setKind(ClusterSnapshot &s, DrbdLogKind kind)
{
    DrbdLogEntry line;
    line.kind = kind;
    line.minor = 1;
    s.machines[node(1)].drbdLog = observedFact(node(1), "drbd-log", DrbdLog{{line}});
}

QStringList pathsOf(const SplitSide &side)
{
    QStringList paths;
    for (const SplitVolume &volume : side.mustSave.value_or(QList<SplitVolume>()))
        paths << volume.path();
    return paths;
}

QList<Case> missingFactCases()
{
    const auto blocker = Severity::Blocker;
    return {
        {"a wrong secret", saving(2),
         [](ClusterSnapshot &s) { setKind(s, DrbdLogKind::SecretMismatch); }, blocker,
         "splitbrain.kind"},
        {"unrelated data", saving(2),
         [](ClusterSnapshot &s) { setKind(s, DrbdLogKind::UnrelatedData); }, blocker,
         "splitbrain.kind"},
        {"an administrator's disconnect", saving(2),
         [](ClusterSnapshot &s) { setKind(s, DrbdLogKind::Disconnecting); }, blocker,
         "splitbrain.kind"},
        {"StandAlone proves nothing", saving(2),
         [](ClusterSnapshot &s) { s.machines[node(1)].drbdLog = {}; }, blocker, "splitbrain.kind"},
        {"a Primary whose guests are another manager's", saving(2),
         [](ClusterSnapshot &s) { s.kind = &pacemakerStack(); }, blocker, "splitbrain.primary"},
        {"the kept side is silent", saving(2), [](ClusterSnapshot &s) { silence(s, 1); }, blocker,
         "splitbrain.unknown"},
        {"the victim is silent", saving(2), [](ClusterSnapshot &s) { silence(s, 2); }, blocker,
         "splitbrain.unknown"},
        {"a side that still says Connected", saving(2),
         [](ClusterSnapshot &s) { peerIn(s, 1, 1).connection = DrbdConnection::Connected; },
         blocker, "splitbrain.unknown"},
        {"the kept copy is poor", saving(2),
         [](ClusterSnapshot &s) { drbd(s, 1, 1).disk = DiskState::Inconsistent; }, blocker,
         "splitbrain.kept"},
        {"the victim has no disk", saving(2),
         [](ClusterSnapshot &s) { drbd(s, 2, 1).disk = DiskState::Diskless; }, blocker,
         "splitbrain.victim"},
        {"minors without names", saving(2),
         [](ClusterSnapshot &s) {
             for (const int id : {1, 2})
                 drbd(s, id, 1).name = {};
         },
         blocker, "splitbrain.unknown"},
        {"a release that is not known", saving(2),
         [](ClusterSnapshot &s) { s.machines[node(2)].drbd.value->version.clear(); }, blocker,
         "splitbrain.unknown"},
        {"guests not known", saving(2),
         [](ClusterSnapshot &s) { s.machines[node(2)].running = {}; }, blocker,
         "splitbrain.guests"},
        {"volume groups not known", saving(2),
         [](ClusterSnapshot &s) {
             for (const int id : {1, 2})
                 s.machines[node(id)].physicalVolumes = {};
         },
         blocker, "splitbrain.volumes"},
        {"volumes not known", saving(2),
         [](ClusterSnapshot &s) { s.machines[node(2)].logicalVolumes = {}; }, blocker,
         "splitbrain.volumes"},
        {"loss not known", saving(2),
         [](ClusterSnapshot &s) { drbd(s, 2, 1).counters.outOfSync.reset(); }, blocker,
         "splitbrain.loss"},
    };
}

QList<Case> unsafeRepairCases()
{
    const auto blocker = Severity::Blocker;
    const auto warning = Severity::Warning;
    return {
        {"a guest wrote and nothing is saved", discarding(2), [](auto &) {}, blocker,
         "splitbrain.save"},
        {"no absolute folder",
         {r1, node(2), QStringLiteral("saved"), {}},
         [](auto &) {},
         blocker,
         "splitbrain.save"},
        {"a volume only on the victim, which wrote nothing", discarding(2),
         [](ClusterSnapshot &s) {
             s = split();
             *s.machines[node(2)].logicalVolumes.value
                 << logicalVolume("vm-109-disk-1", "r1vg", false);
         },
         blocker, "splitbrain.save"},
        {"a device without volumes that was written to", saving(2),
         [](ClusterSnapshot &s) {
             for (const int id : {1, 2})
                 s.machines[node(id)].physicalVolumes.value->clear();
             secondarySides(s);
         },
         warning, "splitbrain.whole"},
        {"a loss that was named",
         {r1, node(2), QStringLiteral("/var/saved"), {}, {QStringLiteral("r1vg/vm-101-disk-1")}},
         [](auto &) {},
         warning,
         "splitbrain.givenup"},
        {"no rgmanager with quorum", saving(2),
         [](ClusterSnapshot &s) {
             for (const int id : {1, 2})
                 s.machines[node(id)].ha.value->managerResponds = false;
         },
         blocker, "splitbrain.ha"},
        {"a guest that is being migrated", saving(2),
         [](ClusterSnapshot &s) {
             s.machines[node(1)].running.value->ids << 101;
             for (const int id : {1, 2})
                 s.machines[node(id)].ha.value->services[1].state = ServiceState::Migrating;
         },
         blocker, "splitbrain.moving"},
        {"a frozen guest", saving(2),
         [](ClusterSnapshot &s) {
             for (const int id : {1, 2}) {
                 for (HaService &service : s.machines[node(id)].ha.value->services)
                     service.frozen = true;
             }
         },
         blocker, "splitbrain.ha"},
        {"groups changed since", saving(2),
         [](ClusterSnapshot &s) { s.machines[node(2)].volumeGroups.value->first().seqno = 9; },
         warning, "splitbrain.seqno"},
        {"guests stop", saving(2), [](auto &) {}, warning, "splitbrain.waiting"},
        {"what is lost", saving(2), [](auto &) {}, warning, "splitbrain.loss"},
        {"nobody recommends it", saving(2), [](auto &) {}, warning, "splitbrain.choice"},
        {"no undo", saving(2), [](auto &) {}, warning, "splitbrain.final"},
    };
}
} // namespace

class TstSplitBrain : public QObject
{
    Q_OBJECT
private slots:
    void eachResourceHasItsOwnVictim();
    void theLossIsReportedPerSide();
    void guestsOnBothSidesLeaveTheChoiceToTheUser();
    void theVictimIsProposed_data();
    void theVictimIsProposed();
    void noVictimIsProposedWithoutFacts_data();
    void noVictimIsProposedWithoutFacts();
    void reportsTheExpectedRepairFinding_data();
    void reportsTheExpectedRepairFinding();
    void writesOfAStoppedGuestAreSaved();
    void aSecondaryVictimIsPromotedToSaveItsData();
    void withTwoSecondariesOneIsPromotedFirst();
    void aSideWithoutWritesNeedsNoCopy();
    void anUnknownVictimIsBlocked();
    void aResourceThatIsConnectedIsNotRepaired();
    void theNameAndAReasonAreRequired();
    void approvalStaysValidWhileGuestsWrite();
    void aSmallLossIsNotOverstated();
    void thePlanNamesTheKeptCopy();
    void theGuestOutageIsStatedFirst();
    void theHistoryGivesTheLastWrites();
    void aClockThatIsYearsOffDoesNotHideTheLastWrites();
};

void TstSplitBrain::eachResourceHasItsOwnVictim()
{
    const QList<SplitBrain> all = splitBrains(split());
    QCOMPARE(all.size(), 2);
    QCOMPARE(all[0].resource, r1);
    QCOMPARE(all[0].proposed, std::optional(node(2)));
    QCOMPARE(all[1].resource, r2);
    QCOMPARE(all[1].proposed, std::optional(node(1)));
}

void TstSplitBrain::theLossIsReportedPerSide()
{
    const SplitBrain brain = *splitBrainOf(bothWrote(), r1);
    QCOMPARE(brain.sides[0].lost, std::optional(Bytes{40 * mib}));
    QCOMPARE(brain.sides[1].lost, std::optional(Bytes{3 * mib}));
    QCOMPARE(brain.sides[1].guests->first().id, 101);
    QVERIFY(brain.sides[1].guests->first().highlyAvailable);
    QCOMPARE(
        pathsOf(brain.sides[1]),
        QStringList({QStringLiteral("r1vg/vm-100-disk-1"), QStringLiteral("r1vg/vm-101-disk-1")}));
    QCOMPARE(brain.use.groups, QStringList{QStringLiteral("r1vg")});
    QCOMPARE(brain.sides[0].seqno.value(QStringLiteral("r1vg")), 7u);
}

void TstSplitBrain::guestsOnBothSidesLeaveTheChoiceToTheUser()
{
    const SplitBrain brain = *splitBrainOf(bothWrote(), r1);
    QVERIFY(!brain.proposed);
    const QString words = logText(brain.why);
    QVERIFY2(words.contains(QStringLiteral("40.0 MiB"))
                 && words.contains(QStringLiteral("3.0 MiB")),
             qPrintable(words));
}

void TstSplitBrain::theVictimIsProposed_data()
{
    QTest::addColumn<int>("how");
    QTest::addColumn<int>("victim");
    QTest::newRow("the side that wrote nothing") << 0 << 2;
    QTest::newRow("the side that wrote nothing, in spite of its guests") << 1 << 1;
    QTest::newRow("neither wrote: the side without guests") << 2 << 2;
    QTest::newRow("the side with the poor copy") << 3 << 1;
    QTest::newRow("both have guests, one wrote nothing") << 4 << 2;
}

void TstSplitBrain::theVictimIsProposed()
{
    QFETCH(int, how);
    QFETCH(int, victim);
    ClusterSnapshot s = how == 4 ? bothWrote() : split();
    const Change changes[]{
        [](ClusterSnapshot &) {},
        [](ClusterSnapshot &c) { wrote(c, 1, 0, 3 * mib); },
        [](ClusterSnapshot &c) { wrote(c, 1, 0, 0); },
        [](ClusterSnapshot &c) { drbd(c, 1, 1).disk = DiskState::Outdated; },
        [](ClusterSnapshot &c) { wrote(c, 1, 40 * mib, 0); },
    };
    changes[how](s);
    const SplitBrain brain = *splitBrainOf(s, r1);
    QCOMPARE(brain.proposed, std::optional(node(victim)));
    QVERIFY(!brain.why.isEmpty());
}

void TstSplitBrain::noVictimIsProposedWithoutFacts_data()
{
    QTest::addColumn<int>("what");
    int row = 0;
    for (const char *name :
         {"a side that still says Connected", "a silent side", "guests", "storage", "volume groups",
          "no split brain", "no guest at all", "two poor copies"})
        QTest::newRow(name) << row++;
}

void TstSplitBrain::noVictimIsProposedWithoutFacts()
{
    QFETCH(int, what);
    ClusterSnapshot s = split();
    const Change changes[]{
        [](ClusterSnapshot &c) {
            peerIn(c, 1, 1).connection = DrbdConnection::Connected;
            drbd(c, 1, 1).counters.outOfSync = Bytes{0};
        },
        [](ClusterSnapshot &c) { silence(c, 2); },
        [](ClusterSnapshot &c) { c.machines[node(2)].running = {}; },
        [](ClusterSnapshot &c) {
            for (const int id : {1, 2})
                c.machines[node(id)].guestStorage = {};
        },
        [](ClusterSnapshot &c) {
            for (const int id : {1, 2})
                c.machines[node(id)].physicalVolumes = {};
        },
        [](ClusterSnapshot &c) { setKind(c, DrbdLogKind::SecretMismatch); },
        [](ClusterSnapshot &c) {
            wrote(c, 1, 40 * mib, 3 * mib);
            stopGuests(c, 1);
            stopGuests(c, 2);
        },
        [](ClusterSnapshot &c) {
            for (const int id : {1, 2})
                drbd(c, id, 1).disk = DiskState::Outdated;
        },
    };
    changes[what](s);
    const SplitBrain brain = *splitBrainOf(s, r1);
    QVERIFY(!brain.proposed);
    QVERIFY(!brain.why.isEmpty());
}

void TstSplitBrain::reportsTheExpectedRepairFinding_data()
{
    QTest::addColumn<int>("row");
    const QList<Case> all = missingFactCases() + unsafeRepairCases();
    for (int i = 0; i < all.size(); ++i)
        QTest::newRow(all[i].name) << i;
}

void TstSplitBrain::reportsTheExpectedRepairFinding()
{
    QFETCH(int, row);
    const Case one = (missingFactCases() + unsafeRepairCases())[row];
    ClusterSnapshot s = bothWrote();
    one.change(s);
    const ActionPlan plan = planRepair(one.userRequest, s);
    QVERIFY2(has(plan, one.severity, one.finding), dumpPlan(plan).constData());
    QCOMPARE(plan.blocked(), one.severity == Severity::Blocker);
}

// The user or a failed repair stopped the guest. No guest runs on that node now, but 3 MiB of
// writes exist only there.
void TstSplitBrain::writesOfAStoppedGuestAreSaved()
{
    ClusterSnapshot s = bothWrote();
    stopGuests(s, 2);
    deactivate(s, 2);
    const SplitBrain brain = *splitBrainOf(s, r1);
    QVERIFY2(!brain.proposed, qPrintable(logText(brain.why)));
    QVERIFY(pathsOf(brain.sides[1]).contains(QStringLiteral("r1vg/vm-101-disk-1")));
    QVERIFY(planRepair(discarding(2), s).blocked());
    const ActionPlan plan = planRepair(saving(2), s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY2(previews(plan).filter(QStringLiteral("if=/dev/r1vg/vm-101-disk-1")).size() == 1,
             dumpPlan(plan).constData());
}

void TstSplitBrain::aSecondaryVictimIsPromotedToSaveItsData()
{
    ClusterSnapshot s = bothWrote();
    stopGuests(s, 2);
    drbd(s, 2, 1).role = Role::Secondary;
    s.machines[node(2)].logicalVolumes.value->clear();
    QVERIFY(planRepair(discarding(2), s).blocked());
    const QStringList steps = previews(planRepair(saving(2), s));
    const qsizetype raised = steps.indexOf(QStringLiteral("drbdadm primary r1"));
    const qsizetype lowered = steps.indexOf(QStringLiteral("drbdadm secondary r1"));
    QVERIFY2(raised >= 0 && raised < lowered, qPrintable(steps.join(u'\n')));
    QCOMPARE(steps.lastIndexOf(QStringLiteral("drbdadm primary r1")), raised); // original role
    for (const int id : {1, 2}) // neither node can list its volumes
        s.machines[node(id)].logicalVolumes = {};
    QVERIFY(has(planRepair(saving(2), s), Severity::Blocker, "splitbrain.volumes"));
}

// The state after two interrupted repairs, one for each side.
void TstSplitBrain::withTwoSecondariesOneIsPromotedFirst()
{
    ClusterSnapshot s = bothWrote();
    for (const int id : {1, 2}) {
        stopGuests(s, id);
        drbd(s, id, 1).role = Role::Secondary;
        s.machines[node(id)].physicalVolumes.value->clear();
        s.machines[node(id)].logicalVolumes.value->clear();
    }
    const ActionPlan plan = planRepair(saving(2), s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    const QStringList steps = previews(plan);
    QVERIFY2(steps.contains(QStringLiteral("drbdadm primary r1")), dumpPlan(plan).constData());
    QVERIFY(steps.filter(QStringLiteral("--discard-my-data")).isEmpty());
}

void TstSplitBrain::aSideWithoutWritesNeedsNoCopy()
{
    const ActionPlan plan = planRepair(discarding(2), split());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(previews(plan).filter(QStringLiteral("of=")).isEmpty());
}

void TstSplitBrain::anUnknownVictimIsBlocked()
{
    RepairRequest stranger = discarding(2);
    stranger.victim = NodeName(QStringLiteral("node7"));
    QVERIFY(planRepair(stranger, split()).blocked());
}

void TstSplitBrain::aResourceThatIsConnectedIsNotRepaired()
{
    QVERIFY(planRepair(discarding(2), drbdCluster()).blocked());
    QVERIFY(splitBrains(drbdCluster()).isEmpty());
}

void TstSplitBrain::theNameAndAReasonAreRequired()
{
    const Confirmation asked = planRepair(discarding(2), split()).confirmation;
    QCOMPARE(asked.kind, ConfirmationKind::TypeName);
    QCOMPARE(asked.expected, QStringLiteral("node2"));
    QVERIFY(asked.reason);
}

void TstSplitBrain::approvalStaysValidWhileGuestsWrite()
{
    ClusterSnapshot later = bothWrote();
    wrote(later, 1, 60 * mib, 4 * mib);
    const ActionPlan shown = planRepair(saving(2), bothWrote());
    QVERIFY(planRepair(saving(2), later).sameAs(shown));
    wrote(later, 1, 60 * mib, 500 * mib);
    QVERIFY(!planRepair(saving(2), later).sameAs(shown));
}

void TstSplitBrain::aSmallLossIsNotOverstated()
{
    ClusterSnapshot s = bothWrote();
    for (const auto &[exact, reported] :
         {std::pair(mib * 11 / 10, 2), {3 * mib, 4}, {9 * mib, 16}}) {
        wrote(s, 1, 40 * mib, exact);
        const ActionPlan plan = planRepair(saving(2), s);
        const auto loss
            = std::find_if(plan.findings.cbegin(), plan.findings.cend(), [](const Finding &one) {
                  return one.id == QStringLiteral("splitbrain.loss");
              });
        QVERIFY(loss != plan.findings.cend());
        QCOMPARE(loss->text.args.first(), Argument(Bytes{reported * mib}));
    }
}

void TstSplitBrain::thePlanNamesTheKeptCopy()
{
    QCOMPARE(rendered(planRepair(saving(2), bothWrote()).title),
             QStringLiteral("Repair r1: keep node1, discard node2"));
}

void TstSplitBrain::theGuestOutageIsStatedFirst()
{
    const ActionPlan both = planRepair(saving(2), bothWrote());
    QCOMPARE(rendered(both.impact().text),
             QStringLiteral("Will be down until the saved copy is restored or dropped: 101"));
    const ActionPlan idle = planRepair(discarding(2), split());
    QCOMPARE(idle.impact().harm, Harm::None);
}

void TstSplitBrain::theHistoryGivesTheLastWrites()
{
    SplitBrain brain = *splitBrainOf(split(), r1);
    const QDateTime now = QDateTime::fromSecsSinceEpoch(1'772'400'000, Qt::UTC);
    const HistoryQuery query = lastWritesQuery(brain, now);
    QCOMPARE(query.series.size(), 2);
    QVERIFY(query.to > now.toSecsSinceEpoch()); // includes the current second
    QVERIFY(query.from < query.to);
    HistoryResult answer;
    answer.curves = {{query.series[0], {{1000, 0, 1, 5}, {2000, 0, 0, 3}, {3000, 0, 0, 0}}},
                     {query.series[1], {{1000, 0, 0, 0}}}};
    setLastWrites(brain, answer);
    QCOMPARE(brain.sides[0].lastWrite, QDateTime::fromSecsSinceEpoch(2000, Qt::UTC));
    QVERIFY(!brain.sides[1].lastWrite.isValid());
}

void TstSplitBrain::aClockThatIsYearsOffDoesNotHideTheLastWrites()
{
    SplitBrain brain = *splitBrainOf(split(), r1);
    const QDateTime now = QDateTime::fromSecsSinceEpoch(1'772'400'000, Qt::UTC);
    for (const int years : {-20, 20}) {
        brain.apart.since = now.addYears(years);
        const HistoryQuery query = lastWritesQuery(brain, now);
        QCOMPARE(query.to - query.from, 8 * 86'400);
        QVERIFY(query.to > now.toSecsSinceEpoch());
    }
    brain.apart.since = now.addSecs(-3600);
    const HistoryQuery known = lastWritesQuery(brain, now);
    QCOMPARE(known.from, now.toSecsSinceEpoch() - 3600 - 86'400);
}

BINOME_TEST(TstSplitBrain)
#include "tst_splitbrain.moc"
