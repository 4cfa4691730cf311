// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/confreader.h"
#include "gui/base/languages.h"
#include "gui/base/pill.h"
#include "gui/base/sourceages.h"
#include "gui/base/switcher.h"
#include "gui/base/theme.h"
#include "gui/failover/failoverpage.h"
#include "gui/failover/matrixmodel.h"
#include "gui/failover/matrixview.h"
#include "gui/failover/sequenceview.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/provensample.h"
#include "tests/unit/pvepair.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QString node1Fails = u"node1 crashes or loses power"_s;
const QString node2Fails = u"node2 crashes or loses power"_s;
const QString node1WithBmc = u"node1 and its BMC lose power"_s;

class AgingSource : public SampleCluster::Source
{
public:
    using SampleCluster::Source::Source;
    std::optional<std::chrono::milliseconds> age(const Core::EvidenceRef &) const override
    {
        return evidenceAge;
    }
    bool awaitsFirstPoll() const override { return firstPoll; }
    const Core::ConfReader *confReader() const override { return editable ? &reader : nullptr; }

    std::chrono::milliseconds evidenceAge{200};
    bool firstPoll = false;
    bool editable = true;
    Core::ConfReader reader;
};

// Guests from 103 on are not under HA. They run on node2, with their disks on r2.
Core::ClusterSnapshot withGuests(int count)
{
    Core::ClusterSnapshot snapshot = Sample::proven();
    QList<int> ids;
    for (int id = 100; id < 100 + count; ++id)
        ids << id;
    for (const int number : {1, 2}) {
        Core::Machine &node = snapshot.machines[Sample::node(number)];
        node.guestStorage.value = Sample::storageOf(ids);
        for (const int id : ids.mid(3)) {
            node.placements.value->append({id, Sample::node(2), false});
            if (number == 2)
                node.running.value->ids << id;
        }
    }
    return Core::applied(snapshot, QList<Core::Patch>());
}

struct Desk {
    explicit Desk(const Core::ClusterSnapshot &snapshot) : source(snapshot), page(theme)
    {
        page.resize(1070, 590);
        page.setVisible(true);
        update();
    }
    void update()
    {
        page.show(viewOf(source.snapshot(), factAgeLookup(source)), source);
        settle();
    }
    void settle()
    {
        QVERIFY(QTest::qWaitFor([this] { return !page.isPredicting(); }));
    }
    void showDoubleFailures()
    {
        page.findChild<Switcher *>()->findChildren<QToolButton *>().constLast()->click();
        settle();
    }
    const QAbstractItemModel &model() const { return *page.matrix().model(); }
    QStringList headings(Qt::Orientation orientation) const
    {
        const int count = orientation == Qt::Vertical ? model().rowCount() : model().columnCount();
        QStringList texts;
        for (int i = 0; i < count; ++i)
            texts << model().headerData(i, orientation).toString();
        return texts;
    }
    int row(const QString &failure) const { return int(headings(Qt::Vertical).indexOf(failure)); }
    QStringList cells(const QString &failure) const
    {
        static const QRegularExpression outage(uR"(, \d.*)"_s);
        QStringList texts;
        for (int column = 0; column < model().columnCount(); ++column)
            texts << model().index(row(failure), column).data().toString().remove(outage);
        return texts;
    }
    Tone tone(const QString &failure, int column) const
    {
        return Tone(model().index(row(failure), column).data(MatrixModel::MatrixToneRole).toInt());
    }
    void select(const QString &failure) const
    {
        page.matrix().setCurrentIndex(model().index(row(failure), 0));
    }
    QPushButton *fix(const QString &text) const // null if the fix has no button
    {
        for (QPushButton *button : page.findChildren<QPushButton *>(u"fix"_s)) {
            if (button->isVisibleTo(&page) && button->accessibleDescription().contains(text))
                return button;
        }
        return nullptr;
    }
    bool hasVisibleText(const QString &text) const
    {
        return std::ranges::any_of(page.findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisibleTo(&page) && label->text().contains(text);
        });
    }
    SequenceView &sequence() const { return *page.findChild<SequenceView *>(); }

    Theme theme;
    AgingSource source;
    FailoverPage page;
};
} // namespace

class TstFailoverPage : public QObject
{
    Q_OBJECT
private slots:
    void aFailedDrillIsNeverGreen()
    {
        Scenario scenario;
        scenario.prediction.state = Core::VerdictState::Ok;
        scenario.lastSeen = QDate(2027, 1, 1);
        scenario.failedThen = true;
        MatrixModel model;
        model.setContent({.scenarios = {scenario}});
        QCOMPARE(model.headerData(0, Qt::Vertical, MatrixModel::BadgeToneRole), int(Tone::Bad));
    }

    void aBadgeTakesNoWidthFromItsFailure()
    {
        const auto restore = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        Languages languages;
        languages.choose(Core::Language::French);
        const Desk desk(withGuests(4));
        Scenario scenario = *desk.page.selected();
        scenario.prediction.designRisk = false;
        scenario.prediction.failures
            = {{Core::FailureKind::Hang, Core::NodeName(u"hyperviseur-lyon-02"_s)}};
        const auto headerWidth = [&desk](const Scenario &row) {
            MatrixModel model;
            model.setContent({.scenarios = {row}});
            return MatrixView(desk.theme, model).verticalHeader()->sizeHint().width();
        };
        const int plain = headerWidth(scenario);
        scenario.lastSeen = QDate(2027, 1, 1);
        const QString badge = u"Le 01/01/2027"_s;
        QCOMPARE(headerWidth(scenario), plain + pillSize(desk.theme, badge).width());
    }

    void showsTheOutcomeOfEachFailureForEachGuest()
    {
        const Desk desk(withGuests(4));
        QCOMPARE(desk.headings(Qt::Horizontal),
                 (QStringList{u"100"_s, u"101"_s, u"102"_s, u"103"_s}));
        QCOMPARE(desk.cells(node2Fails),
                 (QStringList{u"Unaffected"_s, u"Unaffected"_s, u"Restarts"_s,
                              u"Down (not under HA)"_s}));
        QCOMPARE(desk.tone(node2Fails, 2), Tone::Ok);
        QCOMPARE(desk.cells(node1WithBmc).first(), u"Stays down"_s);
        QCOMPARE(desk.headings(Qt::Vertical).count(node1Fails), 1);
        QCOMPARE(desk.page.selected()->title(), node1WithBmc); // the first failure without failover
    }

    void sortsByTheOutcomeOfAGuestAndKeepsTheSelection()
    {
        const Desk desk(withGuests(4));
        const QStringList original = desk.headings(Qt::Vertical);
        desk.select(node2Fails);
        QHeaderView *guests = desk.page.matrix().horizontalHeader();
        guests->setSortIndicator(0, Qt::AscendingOrder);
        QCOMPARE(desk.row(node1WithBmc), 0);
        QCOMPARE(desk.page.selected()->title(), node2Fails);
        guests->setSortIndicator(0, Qt::DescendingOrder);
        QVERIFY(desk.row(node1WithBmc) > desk.row(node1Fails));
        guests->setSortIndicator(-1, Qt::AscendingOrder);
        QCOMPARE(desk.headings(Qt::Vertical), original);
    }

    void aRestartWithAnUncheckedRequirementIsNotGreen()
    {
        Core::ClusterSnapshot snapshot = Sample::proven();
        snapshot.machines[Sample::node(2)].capacity = {};
        const Desk desk(snapshot);
        QCOMPARE(desk.cells(node1Fails).first(), u"Restart unverified"_s);
        QCOMPARE(desk.tone(node1Fails, 0), Tone::Unknown);
        desk.select(node1Fails);
        QVERIFY(desk.sequence().toPlainText().contains(u"Memory"_s));
        QSignalSpy opened(&desk.page, &FailoverPage::pageRequested);
        QVERIFY(desk.fix(u"missing"_s));
        desk.fix(u"missing"_s)->click();
        QCOMPARE(opened.size(), 1);
    }

    void staleEvidenceIsNotGreen()
    {
        Desk desk(Sample::proven());
        desk.select(node1Fails);
        QVERIFY(desk.hasVisibleText(u"No action is required"_s));
        desk.source.evidenceAge = std::chrono::hours(1);
        desk.update();
        QCOMPARE(desk.tone(node1Fails, 0), Tone::Unknown);
        QCOMPARE(desk.page.selected()->tone(), Tone::Unknown);
        QVERIFY(!desk.hasVisibleText(u"No action is required"_s));
    }

    void anUnmetRequirementShowsItsEvidenceAndItsFix()
    {
        Core::ClusterSnapshot snapshot = Sample::proven();
        snapshot.machines[Sample::node(2)].capacity.value->freeMemory = Core::Bytes{1024};
        const Desk desk(snapshot);
        QCOMPARE(desk.cells(node1Fails).first(), u"Restart at risk"_s);
        desk.select(node1Fails);
        QVERIFY(desk.hasVisibleText(u"Free or add memory on node2"_s));
        QVERIFY(desk.sequence().toPlainText().contains(u"Not met"_s));
        QVERIFY(!desk.sequence().toPlainText().contains(u"Hide evidence"_s));
        desk.sequence().setFocus();
        QTest::keyClick(&desk.sequence(), Qt::Key_Tab);
        QTest::keyClick(&desk.sequence(), Qt::Key_Return);
        const QString unfolded = desk.sequence().toPlainText();
        QVERIFY2(unfolded.contains(u"Hide evidence"_s), qPrintable(unfolded));
        QVERIFY2(unfolded.contains(u" on node2, "_s), qPrintable(unfolded));
    }

    void onlyGuestsOnAContestedResourceRiskASplitBrain()
    {
        Core::ClusterSnapshot snapshot = Sample::proven();
        for (const int number : {1, 2}) // 101 on node1 now shares r2 with 102 on node2
            snapshot.machines[Sample::node(number)].guestStorage.value->disks[1].storage
                = u"drbd2"_s;
        const Desk desk(snapshot);
        QCOMPARE(desk.cells(u"Replication link is cut"_s),
                 (QStringList{u"Unaffected"_s, u"Split-brain risk"_s, u"Split-brain risk"_s}));
    }

    void aFenceLoopAffectsEveryGuest()
    {
        Core::ClusterSnapshot snapshot = Sample::proven();
        snapshot.configuration->quorumDisk->heuristics = 1;
        const Desk desk(snapshot);
        QCOMPARE(desk.cells(u"Cluster link fails"_s), QStringList(3, u"Fence loop"_s));
        desk.select(u"Cluster link fails"_s);
        QVERIFY(desk.fix(u"master_wins"_s));
    }

    void doubleFailuresStartWithTheWorst()
    {
        Desk desk(Sample::proven());
        desk.showDoubleFailures();
        QCOMPARE(desk.page.matrix().selectedRow(), 0);
        QCOMPARE(desk.page.selected()->tone(), Tone::Bad);
        QCOMPARE(desk.cells(u"Loss of replication link, then node1"_s).first(),
                 u"Restarts, stale data"_s);
        QCOMPARE(desk.cells(u"Loss of quorum server, then node1"_s),
                 QStringList(3, u"Stays down"_s));
        QCOMPARE(desk.cells(u"Loss of BMC of node2, then node1"_s).first(), u"Restarts"_s);
    }

    void aDesignRiskCanBeAcceptedAndReopened()
    {
        Desk desk(Sample::proven());
        connect(&desk.page, &FailoverPage::riskDecisionRequested, this,
                [&desk](const QString &risk) {
                    Core::ClusterSnapshot next = *desk.source.snapshot();
                    if (!next.acceptedRisks.removeOne(risk))
                        next.acceptedRisks << risk;
                    desk.source.publish(next);
                });
        desk.fix(u"Accept this"_s)->click();
        QCOMPARE(desk.source.snapshot()->acceptedRisks, QStringList{u"node-power+bmc:node1"_s});
        desk.update();
        QCOMPARE(desk.page.selected()->title(), node1WithBmc);
        QCOMPARE(desk.page.selected()->tone(), Tone::Neutral);
        QCOMPARE(desk.cells(node1WithBmc).first(), u"Stays down"_s);
        QVERIFY(desk.fix(u"is accepted"_s));
        desk.fix(u"is accepted"_s)->click();
        QCOMPARE(desk.source.snapshot()->acceptedRisks, QStringList());
    }

    void aFixOpensItsRecipeIfTheConfigurationIsEditable()
    {
        Desk desk(withGuests(4));
        QList<std::pair<ConfRecipeId, int>> opened;
        connect(&desk.page, &FailoverPage::recipeRequested, this,
                [&opened](ConfRecipeId recipe, int guest) {
                    opened.append({recipe, guest});
                });
        desk.fix(u"PDU"_s)->click();
        desk.select(node2Fails);
        desk.fix(u"Put 103 under HA"_s)->click();
        QVERIFY(opened
                == (QList<std::pair<ConfRecipeId, int>>{{ConfRecipeId::SecondMethod, 0},
                                                        {ConfRecipeId::GuestUnderHa, 103}}));
        desk.source.editable = false;
        desk.update();
        QVERIFY(desk.hasVisibleText(u"Put 103 under HA"_s));
        QVERIFY(!desk.fix(u"Put 103 under HA"_s));
    }

    void proxmoxVePutsAGuestUnderHaWithAPlan()
    {
        Testing::PvePair pair;
        pair.services = Testing::PvePair::service("vm:100", "pve1", "started");
        const Desk desk(pair.snapshot());
        QCOMPARE(desk.cells(u"pve2 crashes or loses power"_s).last(), u"Down (not under HA)"_s);
        desk.select(u"pve2 crashes or loses power"_s);
        Core::Verb planned;
        connect(&desk.page, &FailoverPage::planRequested, this,
                [&planned](const Core::Verb &verb) { planned = verb; });
        QVERIFY(desk.fix(u"Put 101 under HA"_s));
        desk.fix(u"Put 101 under HA"_s)->click();
        QCOMPARE(planned, (Core::Verb{.kind = Core::VerbKind::ProtectGuest, .vmid = 101}));
    }

    void usesResourceTermsOnPacemaker()
    {
        const Desk desk(PacemakerPair::Outputs(u"restricted"_s).snapshot());
        QVERIFY(desk.cells(u"n1 crashes or loses power"_s).contains(u"Stays down"_s));
        desk.select(u"n1 crashes or loses power"_s);
        QVERIFY(desk.sequence().toPlainText().contains(u"Placement"_s));
        QVERIFY(desk.fix(u"prevents a start on n2"_s));
        QCOMPARE(desk.fix(u"prevents a start on n2"_s)->text(), u"Show resources"_s);
    }

    void manyGuestsAreGroupedAndFiltered()
    {
        Languages languages; // for the plural forms
        languages.choose(Core::Language::English);
        const Desk desk(withGuests(100));
        QCOMPARE(desk.headings(Qt::Horizontal),
                 (QStringList{u"2 guests: 100, 101"_s, u"102"_s, u"97 guests: 103, 104, …"_s}));
        desk.select(node2Fails);
        QVERIFY(desk.hasVisibleText(u"Put 94 more"_s));
        auto *filter = desk.page.findChild<QLineEdit *>();
        QVERIFY(filter->isVisible());
        filter->setText(u"150"_s);
        QCOMPARE(desk.headings(Qt::Horizontal), QStringList{u"150"_s});
        QCOMPARE(desk.page.selected()->title(), node2Fails);
        QVERIFY(desk.fix(u"Put 150 under HA"_s));
        filter->setText(u"nothing"_s);
        QCOMPARE(desk.headings(Qt::Horizontal), QStringList{u"No match for the filter"_s});
    }

    void predictsOnlyWhileVisible()
    {
        Desk desk(Sample::proven());
        desk.page.hide();
        Core::ClusterSnapshot next = Sample::proven();
        Sample::loseThirdVote(next);
        desk.source.publish(next);
        desk.update();
        QCOMPARE(desk.cells(node1Fails).first(), u"Restarts"_s);
        desk.page.setVisible(true);
        desk.settle();
        QCOMPARE(desk.cells(node1Fails).first(), u"Stays down"_s);
    }

    void neverShowsTheResultOfAnotherCluster()
    {
        Desk desk(Sample::proven());
        desk.source.publish(withGuests(4));
        desk.page.show(viewOf(desk.source.snapshot()), desk.source); // starts a prediction
        const SampleCluster::Source other(Testing::PvePair().snapshot());
        desk.page.show(viewOf(other.snapshot()), other);
        QCOMPARE(desk.model().rowCount(), 0);
        desk.settle();
        QCOMPARE(desk.headings(Qt::Vertical).first(), u"pve1 crashes or loses power"_s);
    }

    void showsPlaceholderWhenEmpty()
    {
        Desk desk(SampleCluster::unpolled());
        QCOMPARE(desk.headings(Qt::Horizontal), QStringList{u"No running guest found"_s});
        desk.source.firstPoll = true;
        desk.update();
        QVERIFY(desk.hasVisibleText(u"after the first poll"_s));
        QVERIFY(!desk.page.matrix().isVisible());
        desk.source.firstPoll = false;
        desk.source.publish(Core::withDetectedStack({}));
        desk.update();
        QVERIFY(desk.hasVisibleText(u"No prediction"_s));
    }

    void copiesTheMatrix()
    {
        const Desk desk(Sample::proven());
        QTest::keySequence(&desk.page.matrix(), QKeySequence::Copy);
        QVERIFY(QApplication::clipboard()->text().contains(node1WithBmc + u"\tStays down\t"_s));
    }

    void followsTheLanguage()
    {
        const Desk desk(Sample::proven());
        Languages languages;
        languages.choose(Core::Language::French);
        const bool translated
            = QTest::qWaitFor([&] { return desk.hasVisibleText(u"Accepter ce risque"_s); });
        languages.choose(Core::Language::English);
        QVERIFY(translated);
    }
};

BINOME_TEST(TstFailoverPage)
#include "tst_failoverpage.moc"
