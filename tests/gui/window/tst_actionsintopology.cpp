// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/actionnotice.h"
#include "gui/inspector/cardfacts.h"
#include "gui/window/healthbanner.h"
#include "gui/window/verdictcell.h"
#include "tests/gui/openaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QVBoxLayout>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
CardFacts cardOf(int id, const Core::ClusterSnapshot &snapshot)
{
    const SampleCluster::Source source(snapshot);
    const ClusterView view = viewOf(source.snapshot());
    return cardFacts(view.snapshot->machines[SampleCluster::node(id)], view, source);
}

Core::ClusterSnapshot snapshotWithMigratingGuest()
{
    Core::ClusterSnapshot s = SampleCluster::healthy();
    for (const int id : {1, 2}) {
        Core::HaService &service = s.machines[SampleCluster::node(id)].ha.value->services.first();
        service.state = Core::ServiceState::Migrating;
        service.owner = SampleCluster::node(2);
    }
    s.machines[SampleCluster::node(2)].running.value->ids.prepend(100);
    s.machines[SampleCluster::node(1)].moves.insert(100, 0.43);
    return Core::applied(s, QList<Core::Patch>());
}

Core::Problem fencingFails()
{
    Core::Problem incident;
    incident.kind = Core::ProblemKind::FencingFails;
    incident.state = Core::VerdictState::Bad;
    incident.summary = Core::message("node2 cannot fence node1");
    incident.remedy = Core::VerbKind::AckFence;
    incident.node = SampleCluster::node(1);
    return incident;
}
} // namespace

class TstActionsInTopology : public QObject
{
    Q_OBJECT
private slots:
    void aMigratingGuestIsShownWhereItRuns()
    {
        const ChipFacts chip = cardOf(1, snapshotWithMigratingGuest()).chips.first();
        QCOMPARE(chip.id, 100);
        QCOMPARE(chip.note, u"migrating to node2 · 43 %"_s);
        QCOMPARE(chip.tone, Tone::Ok);
        for (const ChipFacts &other : cardOf(2, snapshotWithMigratingGuest()).chips)
            QVERIFY(other.id != 100);
    }

    void aRequestedShutdownIsShownOnTheCard()
    {
        const Core::NodeName node2 = SampleCluster::node(2);
        const QDateTime at = SampleCluster::now().addSecs(-60);
        Core::ClusterSnapshot s = Core::applied(
            SampleCluster::silentNode2(),
            Core::Patch{node2,
                        Core::Workstation(),
                        {Core::PowerRequestFact{Core::PowerRequest{true, at, true}}}});
        CardFacts card = cardOf(2, s);
        QCOMPARE(card.word, u"Powered off"_s);
        QCOMPARE(card.tone, Tone::Warning);
        QCOMPARE(card.lines.first(), u"Requested: "_s + at.toLocalTime().toString(u"HH:mm"_s));
        s.machines[SampleCluster::node(2)].order->off = false;
        card = cardOf(2, s);
        QCOMPARE(card.word, u"Booting"_s);
    }

    void aLongErrorDoesNotFillTheWindow()
    {
        const Theme theme;
        HealthBanner banner(theme);
        const Core::Message error
            = Core::Message::tr("%1: %2", {u"ssh"_s, u"host key "_s.repeated(500)});
        banner.showProblem(Core::TrackedProblem{{.title = error, .consequence = error}}, {});
        const auto labels = banner.incident().findChildren<QLabel *>();
        QVERIFY(std::ranges::any_of(labels, [](const QLabel *label) {
            return label->text().startsWith(u"ssh: host") && label->text().size() < 300;
        }));
    }

    void anIncidentIsShownAboveTheVerdictsWithItsFix()
    {
        const Theme theme;
        HealthBanner banner(theme);
        banner.setVisible(true);
        banner.showProblem(Core::TrackedProblem{fencingFails()}, {});
        QCOMPARE(banner.incident().headline(), u"node2 cannot fence node1"_s);
        QCOMPARE(banner.incident().tone(), Tone::Bad);
        const QSignalSpy asked(&banner, &HealthBanner::problemFixRequested);
        QPushButton *button = banner.findChildren<QPushButton *>().last();
        QCOMPARE(button->text(), u"Confirm node1 is off…"_s);
        QCOMPARE(button->property("role").toString(), u"danger"_s);
        button->click();
        QCOMPARE(asked.size(), 1);
        banner.showProblem(std::nullopt, {});
        QVERIFY(!banner.incident().isVisible());
        QVERIFY(!button->isVisible());
    }

    void theBannerShowsTheProgressOfAnActionAndThenTheProblemAgain()
    {
        SheetTests::Open action(FakeAction::safe());
        HealthBanner banner(action.theme);
        banner.setVisible(true);
        const Core::TrackedProblem problem{fencingFails()};
        banner.showProblem(problem, {});
        const QPushButton *remedy = banner.findChildren<QPushButton *>().last();

        action.run();
        banner.showProgress(*action.record);
        QCOMPARE(banner.incident().headline(), u"In progress: Pause the resync of r1"_s);
        QCOMPARE(banner.incident().tone(), Tone::Neutral);
        QVERIFY(!remedy->isVisible());

        banner.showProblem(problem, {});
        QCOMPARE(banner.incident().headline(), u"node2 cannot fence node1"_s);
        QVERIFY(remedy->isVisible());
    }

    void noVerdictTextIsClipped()
    {
        const Theme theme;
        QWidget desk; // the width available in a 1280 px window
        auto *banner = new HealthBanner(theme);
        auto *box = new QVBoxLayout(&desk);
        box->addWidget(banner);
        box->addStretch(1);
        desk.resize(1076, 600);
        desk.show();
        Core::Health health;
        health.nextFailure.headline = Core::message(
            "Not the replication link: guests of both nodes write to r1: of what they write after "
            "the cut only one side can be kept");
        health.nextFailure.reason = Core::message("oldest proof: 30 s ago; networks and power "
                                                  "supplies are not looked at");
        banner->show(
            {.service = health.service, .data = health.data, .nextFailure = health.nextFailure});
        QCoreApplication::processEvents();
        const QList<VerdictCell *> cells = banner->findChildren<VerdictCell *>();
        QCOMPARE(cells.size(), 3);
        for (const VerdictCell *cell : cells)
            QVERIFY(cell->height() >= cell->heightForWidth(cell->width()));
    }
};

BINOME_TEST(TstActionsInTopology)
#include "tst_actionsintopology.moc"
