// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/health/problem.h"
#include "core/model/health/problemfixes.h"
#include "gui/base/actionnotice.h"
#include "gui/inspector/guestfacts.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemspage.h"
#include "gui/problems/problemwords.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "gui/window/panel.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"
#include "tests/unit/zfspair.h"

#include <QTest>

#include <memory>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct Screen {
    explicit Screen(const Core::ClusterSnapshot &snapshot) : source(snapshot)
    {
        theme.setReduceMotion(true);
        window.addCluster(u"pair"_s, source);
        window.resize(1280, 800);
        window.show();
    }
    CardFacts card(const Core::NodeName &node) { return scene.nodeItem(node)->facts(); }
    Tone icon() const { return window.clusters().tone(u"pair"_s); }
    Tone problemsBadge() const
    {
        const Panel *panel = Core::firstWith(Panel::all(), &Panel::id, u"diagnosis"_s);
        return panel->badge(*window.clusters().current()).tone;
    }
    QList<Tone> lane(const Subject &subject)
    {
        QList<Tone> tones;
        const QList<Core::Lane> &lanes = source.monitor().past().lanes.lanes();
        for (const Core::Span &span : Core::firstWith(lanes, &Core::Lane::subject, subject)->spans)
            tones << span.tone;
        return tones;
    }
    QStringList labels(Core::LinkKind kind, Tone tone) const
    {
        QStringList all;
        for (const LinkItem *link : scene.linkItems()) {
            if (link->facts().kind == kind && link->facts().tone == tone)
                all << link->facts().label;
        }
        return all;
    }

    Theme theme;
    SampleCluster::Source source;
    MainWindow window{theme};
    TopologyScene &scene = window.topology().scene();
    const ActionNotice &banner = window.page().banner().incident();
};

// pve2 runs 101 under HA, and 102 without.
Core::ClusterSnapshot withUnprotectedGuest(Core::ClusterSnapshot snapshot)
{
    snapshot.machines[Testing::pve2].running.value = Core::RunningGuests{.ids = {101, 102}};
    for (Core::Machine &node : snapshot.machines) {
        if (!node.placements.value)
            continue;
        node.placements.value->append(node.placements.value->last());
        node.placements.value->last().id = 102;
    }
    return snapshot;
}

Core::ClusterSnapshot withSilentNodes(Core::ClusterSnapshot snapshot,
                                      const QList<Core::NodeName> &nodes, const QDateTime &since)
{
    for (const Core::NodeName &node : nodes)
        snapshot.machines[node].contact = {Core::ContactState::Silent, since, {}};
    return snapshot;
}
} // namespace

class TstProblemsOnScreen : public QObject
{
    Q_OBJECT

private slots:
    void cleanupTestCase() { m_shared.reset(); }

    void everyCodeIsListedAndMarked_data()
    {
        QTest::addColumn<QString>("code");
        for (const Core::ProblemType &type : Core::problemTypes())
            QTest::newRow(type.code) << QString::fromLatin1(type.code);
    }

    void everyCodeIsListedAndMarked()
    {
        QFETCH(const QString, code);
        if (!m_shared)
            m_shared = std::make_unique<Screen>(Sample::proven());
        Screen &screen = *m_shared;
        Core::ClusterMonitor &monitor = screen.source.monitor();
        const Core::NodeName node2 = SampleCluster::node(2);
        monitor.setSetupProblems({});
        QCOMPARE(screen.card(node2).tone, Tone::Ok);
        QVERIFY(!screen.banner.isVisible());

        Core::Problem problem = Core::makeProblem(Core::problemKindOf(code), node2.text(),
                                                  Core::message("the fault"));
        screen.window.showPanel(u"diagnosis"_s);
        monitor.setSetupProblems({problem});
        ProblemList &list = screen.window.page().problems().list();
        list.select(problem.id());
        const QList<Core::ProblemRow> rows = Core::problemRowsOf(monitor.view().health.problems);
        const Core::ProblemRow *row = Core::firstOf(rows, [&](const Core::ProblemRow &candidate) {
            return Core::firstWith(candidate.members, &Core::Problem::id, problem.id()) != nullptr;
        });
        QVERIFY(row);
        QCOMPARE(list.selectedId(), row->members.first().id());

        const Tone severity = toneOf(problem.state);
        const bool isFault = severity != Tone::Unknown; // a missing fact marks no card
        QCOMPARE(screen.card(node2).tone, isFault ? severity : Tone::Ok);
        QCOMPARE(screen.card(SampleCluster::node(1)).tone, Tone::Ok);
        const bool affectsVerdict = problem.verdict != Core::VerdictKind::None;
        if (affectsVerdict) {
            QCOMPARE(screen.banner.isVisible(), isFault);
            QVERIFY(!isFault || screen.banner.tone() == severity);
            QCOMPARE(screen.icon(), severity);
            QCOMPARE(screen.problemsBadge(), severity);
        }
        QVERIFY(!problem.isAdvice() || !screen.banner.isVisible());
    }

    void aButtonOpensAFixAndOtherProblemsHaveSteps()
    {
        for (const QString &code :
             {u"guest.paused"_s, u"guest.blocked"_s, u"io.suspended"_s, u"resource.failed"_s,
              u"replication.outOfSync"_s, u"replica.first-run"_s, u"failover.blocked"_s,
              u"failover.designRisk"_s, u"failover.unknown"_s, u"fence.path"_s, u"C15"_s, u"C21"_s,
              u"corosync.broken"_s, u"configuration.warning"_s, u"storage.raid"_s}) {
            Core::Problems problems{Core::makeProblem(Core::problemKindOf(code), u"node2"_s, {})};
            problems.first().node = SampleCluster::node(2);
            Core::addDefaultFixes(problems);
            QCOMPARE(primaryProblemFix(problems.first()).text, QString());
            QVERIFY2(!nextStepText(problems.first()).isEmpty(), qPrintable(code));
        }
        QCOMPARE(
            setupStageOf(Core::makeProblem(Core::ProblemKind::InterfaceShadowed, u"node2"_s, {})),
            u"host-settings"_s);
        QCOMPARE(
            primaryProblemFix(Core::makeProblem(Core::ProblemKind::LeasedAddress, u"node2"_s, {}))
                .text,
            QString());
    }

    void aLostNodeAndAllItsGuestsAreRed()
    {
        Testing::PvePair pair;
        Screen screen(withUnprotectedGuest(pair.snapshot()));
        const QDateTime lastContact = screen.source.now().addSecs(1);
        screen.source.pass(std::chrono::seconds(4));
        screen.source.publish(
            withSilentNodes(withUnprotectedGuest(pair.snapshot()), {Testing::pve2}, lastContact));
        QCOMPARE(screen.card(Testing::pve2).tone, screen.banner.tone());
        QCOMPARE(screen.lane(machineSubject(Testing::pve2)).last(), Tone::Warning);

        pair.dead = Testing::pve2;
        screen.source.pass(std::chrono::seconds(10));
        screen.source.publish(
            withSilentNodes(withUnprotectedGuest(pair.snapshot()), {Testing::pve2}, lastContact));
        QCOMPARE(Core::rendered(screen.source.monitor().view().health.service.headline),
                 u"2 guest(s) down"_s);
        const CardFacts card = screen.card(Testing::pve2);
        QCOMPARE(card.tone, Tone::Bad);
        QCOMPARE(card.word, u"Lost"_s);
        QCOMPARE(card.chips.size(), 2);
        for (const ChipFacts &chip : card.chips) {
            QCOMPARE(chip.note, u"down"_s);
            QCOMPARE(chip.tone, Tone::Bad);
            QCOMPARE(screen.lane(guestSubject(chip.id)).last(), Tone::Bad);
            QCOMPARE(guestFacts(chip.id, screen.source.monitor().view(), screen.source)->badge,
                     u"down"_s);
        }
        QCOMPARE(screen.card(Testing::pve1).tone, Tone::Ok);
        QCOMPARE(screen.lane(machineSubject(Testing::pve2)).mid(1), QList{Tone::Bad});
    }

    void losingBothNodesKeepsARedBannerWithTheLastState()
    {
        Screen screen(Sample::proven());
        const QDateTime lastContact = screen.source.now().addSecs(1);
        screen.source.pass(std::chrono::seconds(361));
        screen.source.publish(withSilentNodes(
            Sample::proven(), {SampleCluster::node(1), SampleCluster::node(2)}, lastContact));
        QVERIFY(screen.banner.isVisible());
        QCOMPARE(screen.banner.tone(), Tone::Bad);
        QCOMPARE(screen.banner.headline().simplified(), u"No contact for 6 min"_s);
        QVERIFY2(screen.banner.sentence().contains(u"no fault"),
                 qPrintable(screen.banner.sentence()));
        QCOMPARE(screen.icon(), Tone::Bad);
        QCOMPARE(screen.problemsBadge(), Tone::Bad);
        QCOMPARE(screen.card(SampleCluster::node(1)).tone, Tone::Bad);
        QCOMPARE(screen.card(SampleCluster::node(1)).word, u"Unreachable"_s);
    }

    void twoNodesThatAreProvenOffAreNamedInTheBanner()
    {
        Screen screen(Sample::proven());
        Core::ClusterSnapshot off
            = withSilentNodes(Sample::proven(), {SampleCluster::node(1), SampleCluster::node(2)},
                              screen.source.now().addSecs(1));
        for (const int id : {1, 2})
            off.machines[SampleCluster::node(id)].bmc
                = {{Core::Workstation(), {.value = Core::BmcState{Core::PowerState::Off}}}};
        screen.source.pass(std::chrono::seconds(361));
        screen.source.publish(off);
        QCOMPARE(screen.banner.headline(), u"Both nodes are powered off"_s);
        QVERIFY2(screen.banner.sentence().simplified().startsWith(u"No contact for 6 min"),
                 qPrintable(screen.banner.sentence()));
    }

    void guestsStayWithTheNodeThatAnsweredLast()
    {
        for (const int last : {1, 2}) {
            const Core::NodeName survivor = SampleCluster::node(last);
            Core::ClusterSnapshot silent = withSilentNodes(
                Sample::proven(), {SampleCluster::node(3 - last)}, SampleCluster::now());
            for (Core::VmPlacement &guest : *silent.machines[survivor].placements.value)
                guest.node = survivor;
            Screen screen(withSilentNodes(silent, {survivor}, SampleCluster::now().addSecs(90)));
            QVERIFY(!screen.card(survivor).chips.isEmpty());
            QVERIFY(screen.card(SampleCluster::node(3 - last)).chips.isEmpty());
        }
    }

    void aCopyThatFailedWhileConnectedComesWithAdvice()
    {
        Core::ClusterSnapshot failed = Sample::proven();
        SampleCluster::drbd(failed, 2, 1).disk = Core::DiskState::Inconsistent;
        SampleCluster::drbd(failed, 1, 1).peers.first().disk = Core::DiskState::Inconsistent;
        const Screen screen(failed);
        QVERIFY2(screen.banner.sentence().contains(u"“dmesg” on node2"),
                 qPrintable(screen.banner.sentence()));
    }

    void theLastStateNamesAnEarlierFailure()
    {
        Screen screen(SampleCluster::fencedNode2());
        const QDateTime lastContact = screen.source.now().addSecs(1);
        screen.source.pass(std::chrono::seconds(30));
        screen.source.publish(
            withSilentNodes(SampleCluster::fencedNode2(), {SampleCluster::node(1)}, lastContact));
        QCOMPARE(screen.banner.tone(), Tone::Bad);
        QVERIFY2(screen.banner.sentence().contains(u"problems on node2"),
                 qPrintable(screen.banner.sentence()));
    }

    void aClusterThatWasNeverReachedHasNoRedBanner()
    {
        const Screen screen(SampleCluster::unpolled());
        QVERIFY(!screen.banner.isVisible());
        QCOMPARE(screen.icon(), Tone::Unknown);
    }

    void proxmoxVeShowsItsLinksReplicasPoolsAndWatchdog()
    {
        Testing::ZfsPair pair;
        pair.pve.secondLink = true;
        Screen screen(pair.snapshot());
        using enum Core::LinkKind;
        QCOMPARE(screen.labels(ClusterNetwork, Tone::Ok),
                 (QStringList{u"Cluster link 0 up"_s, u"Cluster link 1 up"_s}));
        QCOMPARE(screen.labels(Replication, Tone::Ok).join(u'|').simplified(),
                 u"← 1 replica(s), 5 min old"_s);
        QCOMPARE(screen.card(Testing::pve1).watchdog, u"Watchdog armed"_s);
        QCOMPARE(screen.card(Testing::pve1).pools.value(0).tone, Tone::Ok);

        pair.pools[0] = Testing::ZfsPair::pool("DEGRADED");
        pair.pve.copies = Testing::ZfsPair::stateFile(20'000);
        Core::ClusterSnapshot degraded = pair.snapshot();
        for (const Core::NodeName &node : {Testing::pve1, Testing::pve2})
            degraded.machines[node].corosyncLinks.value->peers[0].links[1].connected = false;
        screen.source.publish(degraded);
        QCOMPARE(screen.labels(ClusterNetwork, Tone::Warning),
                 QStringList{u"Cluster link 1 down"_s});
        QCOMPARE(screen.labels(Replication, Tone::Warning),
                 QStringList{u"← 1 replica(s) at risk"_s});
        QCOMPARE(screen.card(Testing::pve1).tone, Tone::Warning);
        QCOMPARE(screen.card(Testing::pve1).pools.value(0).brief, u"Degraded"_s);
        QCOMPARE(screen.card(Testing::pve2).chips.value(0).tone, Tone::Warning);

        screen.source.publish(
            withSilentNodes(degraded, {Testing::pve1, Testing::pve2}, screen.source.now()));
        QCOMPARE(screen.labels(Replication, Tone::Unknown), QStringList{u"← Replicas unknown"_s});
    }

private:
    std::unique_ptr<Screen> m_shared; // building a window for each code would take minutes
};

BINOME_TEST(TstProblemsOnScreen)
#include "tst_problemsonscreen.moc"
