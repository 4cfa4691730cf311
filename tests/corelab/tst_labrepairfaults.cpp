// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdpair.h"
#include "core/action/splitbrain/lastwrites.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/collect/forecasts.h"
#include "core/store/history.h"
#include "tests/corelab/splitlab.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QElapsedTimer>
#include <QStandardPaths>

#include <algorithm>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const Planner repairR1 = SplitLab::repair(discardRequest(r1, node2));

bool areBothSidesDisconnected(const ClusterSnapshot &now)
{
    for (const NodeName &node : {node1, node2}) {
        const auto side = worstVolumeOn(now, node, r1);
        if (!side || side->peers.isEmpty() || isConnected(side->peers.first().connection))
            return false;
    }
    return true;
}

bool isWaitingForPeer(const ClusterSnapshot &now)
{
    const auto side = worstVolumeOn(now, node2, r1);
    return side && side->disk == DiskState::Outdated && !side->peers.isEmpty()
        && side->peers.first().connection == DrbdConnection::WFConnection;
}

int firstStepOf(EffectKind kind, const ActionPlan &plan)
{
    const auto step
        = std::ranges::find(plan.steps, kind, [](const Step &one) { return one.info.effect.kind; });
    return int(step - plan.steps.begin());
}

// Cuts the replication link before the first step of that kind, and waits until both sides notice.
Planner cutBefore(EffectKind kind, const QString &folder)
{
    return [kind, folder](const ClusterSnapshot &now) {
        ActionPlan plan = repairR1(now);
        const auto step = size_t(firstStepOf(kind, plan));
        if (step >= plan.steps.size())
            return plan;
        auto &execute = plan.steps[step].execute;
        execute = [folder, go = execute](Shell &shell) -> Expected<void> {
            QProcess::execute(Testing::program("binome-lab"),
                              {u"cut"_s, u"drbd"_s, u"--dir"_s, folder});
            while (!areBothSidesDisconnected(*shell.latestSnapshot())) {
                if (!shell.sleepFor(std::chrono::milliseconds(200)))
                    break;
            }
            return go(shell);
        };
        return plan;
    };
}

bool hasOutput(const JournalEntry &entry, const NodeName &node, const QString &words)
{
    return std::any_of(entry.lines.cbegin(), entry.lines.cend(), [&](const JournalLine &line) {
        return line.event == JournalEvent::Output && line.machine == node
            && line.text.contains(words);
    });
}
} // namespace

// Tests faults during a split brain and its repair. Only the confirmed plan may discard data, and
// the audit log must record what happened.
class TstLabRepairFaults : public QObject
{
    Q_OBJECT
private slots:
    void survivesALinkCut_data();
    void survivesALinkCut();
    void aSecondSplitDuringTheRepairEndsIt();
    void anUnreachableSideIsNeverOverwritten();
    void sidesThatDisagreeAreNotRepaired();
    void repairToleratesClockSkew();
    void unnamedDrbdMinorsAreNotRepaired();
    void anEmptyResyncCompletes();
    void eachNodeGetsTheSyntaxOfItsRelease();
    void counterWraparoundIsHandled();
    void cleanupTestCase() { m_cut.reset(); }

private:
    // The content of both sides of r1 after they have diverged.
    struct Before {
        QJsonArray kept, lost;
    };
    static std::optional<Before> causeDivergence(SplitLab &lab, int kib1 = 40960, int kib2 = 8192)
    {
        if (!lab.split(r1, kib1, kib2) || !lab.waitForSplitBrain(r1))
            return std::nullopt;
        return Before{lab.marks(r1, node1), lab.marks(r1, node2)};
    }
    static bool bothHoldKeptData(SplitLab &lab, const Before &before)
    {
        return lab.marks(r1, node1) == before.kept && lab.marks(r1, node2) == before.kept;
    }
    static bool bothSidesUnchanged(SplitLab &lab, const Before &before)
    {
        return lab.marks(r1, node1) == before.kept && lab.marks(r1, node2) == before.lost;
    }
    std::unique_ptr<SplitLab> m_cut; // shared by the rows that cut the link
};

void TstLabRepairFaults::survivesALinkCut_data()
{
    QTest::addColumn<EffectKind>("kind");
    QTest::addColumn<bool>("ends"); // if false, the repair stops and is rerun when the link is back
    // tests/histories cuts the link at every step.
    QTest::newRow("discard") << EffectKind::Discard << true;
    QTest::newRow("primary") << EffectKind::Promote << false;
}

void TstLabRepairFaults::survivesALinkCut()
{
    QFETCH(EffectKind, kind);
    QFETCH(bool, ends);
    if (!m_cut) {
        m_cut = std::make_unique<SplitLab>();
        QVERIFY2(m_cut->upWithoutWrites(), m_cut->lastOutput().constData());
    }
    SplitLab &lab = *m_cut;
    const auto before = causeDivergence(lab);
    QVERIFY2(before, lab.lastOutput().constData());
    const ActionRunPtr run = lab.startAction(cutBefore(kind, lab.folder()));
    QVERIFY(OpenLab::within(
        [&] { return run->outcome() || (ends && isWaitingForPeer(*lab.snapshot())); }));
    if (kind != EffectKind::Promote)
        QVERIFY(bothSidesUnchanged(lab, *before)); // no data is lost while disconnected
    QVERIFY(lab.lab({u"heal"_s, u"drbd"_s}));
    const Outcome outcome = outcomeOf(run);
    const JournalEntry entry = lab.waitForFinishedEntry();
    QCOMPARE(entry.outcome->kind, outcome.kind);
    QCOMPARE(hasOutput(entry, node2, u"--discard-my-data"_s), kind != EffectKind::Check);
    QCOMPARE(hasOutput(entry, node2, u"drbdadm primary"_s), ends);
    if (ends) {
        DONE(outcome);
    } else {
        QVERIFY2(outcome.kind == OutcomeKind::Failed || outcome.kind == OutcomeKind::NotConfirmed,
                 describeLabOutcome(outcome).constData());
        DONE(lab.done(repairR1));
    }
    QVERIFY2(lab.isFullyRepaired(r1), lab.lastOutput().constData());
    QVERIFY(bothHoldKeptData(lab, *before));
}

void TstLabRepairFaults::aSecondSplitDuringTheRepairEndsIt()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites(), lab.lastOutput().constData());
    const auto before = causeDivergence(lab, 8'192'000, 8'192'000);
    QVERIFY(before);
    const ActionRunPtr run = lab.startAction(repairR1);
    QVERIFY(OpenLab::within([&] {
        return run->outcome() || lab.replication(u"node2"_s) == DrbdConnection::SyncTarget;
    }));
    if (run->outcome())
        DONE(*run->outcome()); // reports why it ended early
    // Meanwhile another resource diverges, and this one's target is forced to Primary.
    QVERIFY(lab.split(r2, 4096, 8192));
    const QJsonArray first = lab.marks(r2, node1);
    const QJsonArray second = lab.marks(r2, node2);
    QVERIFY(lab.lab({u"cut"_s, u"drbd"_s}));
    QVERIFY(OpenLab::within([&] { return areBothSidesDisconnected(*lab.snapshot()); }));
    QVERIFY2(lab.event(u"drbd-force-primary node2 r1"_s), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"heal"_s, u"drbd"_s}));
    const Outcome outcome = outcomeOf(run);
    QVERIFY2(outcome.kind == OutcomeKind::NotConfirmed, describeLabOutcome(outcome).constData());
    QVERIFY(outcome.error && outcome.error->detail.isEmpty());
    const JournalEntry entry = lab.waitForFinishedEntry();
    QCOMPARE(entry.outcome->kind, OutcomeKind::NotConfirmed);
    // The split brain is detected and offered again, but not repaired automatically.
    const auto again = lab.waitForSplitBrain(r1);
    QVERIFY(again);
    QCOMPARE(lab.marks(r1, node1), before->kept);
    QCOMPARE(lab.marks(r2, node1), first);
    QCOMPARE(lab.marks(r2, node2), second);
    QCOMPARE(lab.waitForFinishedEntry().id, entry.id);
}

void TstLabRepairFaults::anUnreachableSideIsNeverOverwritten()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites(), lab.lastOutput().constData());
    const auto before = causeDivergence(lab);
    QVERIFY(before);
    QVERIFY(lab.lab({u"cut"_s, u"ssh:node2"_s}));
    QVERIFY(OpenLab::within([&] { return lab.contact(u"node2"_s) != ContactState::Connected; }));
    const auto brain = splitBrainOf(*lab.snapshot(), r1);
    QVERIFY(brain);
    QVERIFY(!brain->proposed);
    for (const NodeName &victim : {node1, node2}) {
        const ActionPlan plan = planRepair({r1, victim, {}, {}}, *lab.snapshot());
        QVERIFY2(plan.blocked(), describePlanFindings(plan).constData());
        const Outcome refused = outcomeOf(lab.startNow(SplitLab::repair({r1, victim, {}, {}})));
        QVERIFY2(refused.kind == OutcomeKind::Refused, describeLabOutcome(refused).constData());
    }
    QVERIFY(bothSidesUnchanged(lab, *before));
    QVERIFY(lab.lab({u"heal"_s, u"ssh:node2"_s}));
    QVERIFY(lab.waitForSplitBrain(r1));
    DONE(lab.done(repairR1));
    QVERIFY(bothHoldKeptData(lab, *before));
}

// With guest writes, DRBD detects a cut after 10.5 s. Until then one side reports Connected.
void TstLabRepairFaults::sidesThatDisagreeAreNotRepaired()
{
    SplitLab lab;
    QVERIFY2(lab.up(20, 1) && lab.settled(), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"cut"_s, u"drbd"_s}));
    QVERIFY(lab.event(u"drbd-disconnect node1 r1"_s));
    QVERIFY(
        OpenLab::within([&] { return lab.replication(u"node1"_s) == DrbdConnection::StandAlone; }));
    QCOMPARE(lab.replication(u"node2"_s), DrbdConnection::Connected);
    const auto brain = splitBrainOf(*lab.snapshot(), r1);
    QVERIFY(brain);
    QVERIFY(!brain->proposed);
    for (const NodeName &victim : {node1, node2}) {
        const ActionPlan plan = planRepair({r1, victim, {}, {}}, *lab.snapshot());
        QVERIFY2(plan.blocked(), describePlanFindings(plan).constData());
        QVERIFY2(describePlanFindings(plan).contains("Connected"),
                 describePlanFindings(plan).constData());
    }
}

void TstLabRepairFaults::repairToleratesClockSkew()
{
    QStandardPaths::setTestModeEnabled(true);
    SplitLab lab;
    QVERIFY2(lab.started(20, 1), lab.lastOutput().constData());
    QVERIFY(lab.event(u"clock node1 -7200"_s) && lab.event(u"clock node2 5400"_s));
    QVERIFY(lab.event(u"set guest-write-rate 100:512"_s)); // guest 100 writes to r1 on node1
    QVERIFY(lab.open());
    lab.session().startHistoryStorage();
    QVERIFY(lab.settled());
    QVERIFY(lab.lab({u"cut"_s, u"drbd"_s}));
    const QDateTime cut = QDateTime::currentDateTimeUtc();
    QVERIFY(OpenLab::within([&] { return areBothSidesDisconnected(*lab.snapshot()); }));
    QVERIFY(lab.lab({u"heal"_s, u"drbd"_s}));
    QVERIFY(OpenLab::within([&] {
        return lab.replication(u"node1"_s) == DrbdConnection::StandAlone
            && lab.replication(u"node2"_s) == DrbdConnection::StandAlone;
    }));
    const auto brain = lab.waitForSplitBrain(r1);
    QVERIFY(brain);
    const auto offset = lab.session().store().path(brain->apart.sinceBy).clockOffset;
    QVERIFY(offset);
    const QDateTime since = brain->apart.since.addMSecs(-offset->count());
    QVERIFY2(std::abs(cut.secsTo(since)) < 60, qPrintable(since.toString(Qt::ISODate)));

    SplitBrain written = *brain;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto answer = lab.session().history()->query(lastWritesQuery(written, now)).result();
    QVERIFY(answer);
    setLastWrites(written, *answer);
    const QDateTime last = written.sides[0].lastWrite;
    QVERIFY(last.isValid());
    QVERIFY2(std::abs(last.secsTo(now)) < 60, qPrintable(last.toString(Qt::ISODate)));

    QVERIFY(lab.stopGuestWrites());
    QVERIFY(lab.event(u"set resync-rate 1024"_s));
    const ActionRunPtr run = lab.startAction(repairR1);
    QVERIFY(OpenLab::within([&] {
        const auto resync = lab.session().forecasts().of(r1);
        return run->outcome() || (resync && resync->forecast.remaining);
    }));
    if (const auto resync = lab.session().forecasts().of(r1); resync && resync->forecast.remaining)
        QVERIFY(*resync->forecast.remaining < std::chrono::minutes(30));
    QVERIFY(lab.event(u"set resync-rate 102400"_s));
    const Outcome outcome = outcomeOf(run);
    DONE(outcome);
    QVERIFY2(lab.isFullyRepaired(r1), lab.lastOutput().constData());
    QVERIFY(lab.waitForFinishedEntry().at.secsTo(QDateTime::currentDateTimeUtc()) < 600);
}

void TstLabRepairFaults::unnamedDrbdMinorsAreNotRepaired()
{
    SplitLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY(lab.event(u"drbd-conf-break node1"_s) && lab.event(u"drbd-conf-break node2"_s));
    QVERIFY(lab.open() && lab.stopGuestWrites());
    QVERIFY(lab.split(r1, 40960, 8192));
    const QJsonArray lost = lab.marks(r1, node2);
    QVERIFY(lab.waitWithRefresh([&] {
        const auto nameless = splitBrainOf(*lab.snapshot(), ResourceName(u"drbd1"_s));
        return nameless && nameless->apart.kind == DisconnectCause::SplitBrain;
    }));
    QVERIFY(!splitBrainOf(*lab.snapshot(), r1));
    for (const QString &name : {u"r1"_s, u"drbd1"_s}) {
        const RepairRequest request{ResourceName(name), node2, {}, {}};
        const ActionPlan plan = planRepair(request, *lab.snapshot());
        QVERIFY2(plan.blocked(), describePlanFindings(plan).constData());
        QCOMPARE(outcomeOf(lab.startNow(SplitLab::repair(request))).kind, OutcomeKind::Refused);
    }
    QCOMPARE(lab.marks(r1, node2), lost);
    QVERIFY(lab.event(u"drbd-conf-mend node1"_s) && lab.event(u"drbd-conf-mend node2"_s));
    QVERIFY(lab.waitForSplitBrain(r1));
    DONE(lab.done(repairR1));
    QVERIFY2(lab.isFullyRepaired(r1), lab.lastOutput().constData());
}

void TstLabRepairFaults::anEmptyResyncCompletes()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites(), lab.lastOutput().constData());
    const auto before = causeDivergence(lab, 0, 0);
    QVERIFY(before);
    const auto brain = splitBrainOf(*lab.snapshot(), r1);
    QVERIFY2(brain->proposed, qPrintable(logText(brain->why)));
    QCOMPARE(brain->sides[1].lost, std::optional(Bytes{0}));
    DONE(lab.done(repairR1));
    QVERIFY2(lab.isFullyRepaired(r1), lab.lastOutput().constData());
    QCOMPARE(lab.marks(r1, node1), before->kept);
    QVERIFY(OpenLab::within([&] { return !lab.session().forecasts().of(r1); }));
    QCOMPARE(lab.waitForFinishedEntry().outcome->kind, OutcomeKind::Done);
}

void TstLabRepairFaults::eachNodeGetsTheSyntaxOfItsRelease()
{
    SplitLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY(lab.event(u"drbd-release node2 84"_s));
    QVERIFY(lab.open() && lab.stopGuestWrites());
    QCOMPARE(lab.machine(u"node1"_s).drbd.value->version.left(3), u"8.3"_s);
    QCOMPARE(lab.machine(u"node2"_s).drbd.value->version.left(3), u"8.4"_s);
    QVERIFY(lab.split(r1, 40960, 8192) && lab.split(r2, 4096, 20480));
    QVERIFY(lab.waitForSplitBrain(r1) && lab.waitForSplitBrain(r2));
    const QJsonArray kept1 = lab.marks(r1, node1);
    const QJsonArray kept2 = lab.marks(r2, node2);
    DONE(lab.done(repairR1));
    QVERIFY(
        hasOutput(lab.waitForFinishedEntry(), node2, u"drbdadm connect --discard-my-data r1"_s));
    DONE(lab.done(SplitLab::repair(discardRequest(r2, node1))));
    QVERIFY(
        hasOutput(lab.waitForFinishedEntry(), node1, u"drbdadm -- --discard-my-data connect r2"_s));
    QVERIFY2(lab.isFullyRepaired(r1) && lab.isFullyRepaired(r2), lab.lastOutput().constData());
    QCOMPARE(lab.marks(r1, node2), kept1);
    QCOMPARE(lab.marks(r2, node1), kept2);
}

void TstLabRepairFaults::counterWraparoundIsHandled()
{
    QStandardPaths::setTestModeEnabled(true);
    constexpr quint64 wrap = quint64(1) << 31; // KiB
    SplitLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const auto written
        = [&] { return worstVolumeOn(*lab.snapshot(), node1, r1)->counters.dw.value_or(0); };
    QVERIFY(lab.settled());
    for (const QString &node : {u"node1"_s, u"node2"_s})
        QVERIFY(lab.event(u"drbd-counters %1 r1 %2"_s.arg(node).arg(wrap - 51'200)));
    QVERIFY(OpenLab::within([&] { return written() > wrap / 2; }));
    lab.session().startHistoryStorage();
    const qint64 from = QDateTime::currentSecsSinceEpoch();
    QVERIFY(lab.event(u"set guest-write-rate 100:512"_s)); // 5 MiB/s at tenfold speed
    QVERIFY(OpenLab::within([&] { return written() < wrap / 2; }));
    HistoryQuery query;
    for (const Quantity quantity : {Quantity::DiskWritten, Quantity::NetworkSent})
        query.series << SeriesKey{node1, r1.text(), quantity};
    query.from = from;
    const qint64 wrapped = QDateTime::currentSecsSinceEpoch();
    QList<HistoryCurve> curves;
    const auto goesOn = [&](const HistoryCurve &curve) {
        return curve.points.size() >= 3 && curve.points.last().at > wrapped
            && curve.points.last().maximum > 0;
    };
    QVERIFY(OpenLab::within([&] {
        query.to = QDateTime::currentSecsSinceEpoch() + 1;
        const auto answer = lab.session().history()->query(query).result();
        curves = answer ? answer->curves : QList<HistoryCurve>();
        return curves.size() == 2 && std::ranges::all_of(curves, goesOn);
    }));
    for (const HistoryCurve &curve : std::as_const(curves)) {
        for (const HistoryPoint &point : curve.points)
            QVERIFY2(point.maximum < 100e6F, qPrintable(QString::number(double(point.maximum))));
    }
}

BINOME_TEST(TstLabRepairFaults)
#include "tst_labrepairfaults.moc"
