// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/verbs.h"
#include "gui/actions/journaltext.h"
#include "gui/replication/splitbraincard.h"
#include "gui/replication/splitbraindialog.h"
#include "gui/replication/splitbrainwords.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QTranslator>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;
using namespace SampleCluster;

namespace
{
// r1 has two volumes, for guests 100 and 101, and both sides have written to it.
ClusterSnapshot splitVolumes()
{
    ClusterSnapshot s = SampleCluster::provenSplit();
    const Bytes size{8LL << 30};
    for (const int id : {1, 2}) {
        Machine &machine = s.machines[SampleCluster::node(id)];
        machine.physicalVolumes.value = PhysicalVolumes{{u"/dev/drbd1"_s, u"r1vg"_s, size, {}, {}}};
        machine.logicalVolumes.value = LogicalVolumes{{u"vm-100-disk-1"_s, u"r1vg"_s, size, {}},
                                                      {u"vm-101-disk-1"_s, u"r1vg"_s, size, {}}};
        GuestStorage storage;
        storage.storages = {{u"drbd1"_s, u"lvm"_s, u"r1vg"_s}};
        for (const int guest : {100, 101})
            storage.disks << GuestDisk{guest, u"virtio0"_s, u"drbd1"_s,
                                       u"vm-%1-disk-1"_s.arg(guest)};
        machine.guestStorage.value = storage;
        machine.running.value = id == 1 ? RunningGuests{{100}} : RunningGuests{{101}};
    }
    return s;
}

struct Open {
    explicit Open(const ClusterSnapshot &snapshot = SampleCluster::provenSplit())
        : facts(snapshot), dialog(theme, facts),
          wanted(&dialog, &SplitBrainDialog::repairPlanRequested)
    {
        dialog.show();
    }
    QString allText()
    {
        QStringList texts;
        for (const QLabel *label : dialog.findChildren<QLabel *>()) {
            if (label->isVisibleTo(&dialog))
                texts << label->text();
        }
        for (const QWidget *one : dialog.findChildren<QWidget *>())
            texts << one->accessibleName();
        return texts.join(u'\n');
    }
    QPushButton *button(const QString &name) { return dialog.findChild<QPushButton *>(name); }
    QRadioButton *radio(const QString &name) { return dialog.findChild<QRadioButton *>(name); }
    Gui::Theme theme;
    SampleCluster::Source facts;
    SplitBrainDialog dialog;
    QSignalSpy wanted;
};

JournalEntry interruptedRepairEntry()
{
    JournalEntry half;
    half.cluster = u"our two nodes"_s; // the profile's name, not that of cluster.conf
    half.userRequest = requestToJson(Verb{VerbKind::Repair, SampleCluster::node(2), {}, 0, r1, {}});
    half.outcome = Outcome{OutcomeKind::Failed, 1, {}};
    half.steps = {{{}, u"drbdadm secondary r1"_s, false}};
    half.lines = {{JournalEvent::StepBegan, {}, 0, {}, {}, {}}};
    return half;
}
} // namespace

class TstSplitBrain : public QObject
{
    Q_OBJECT
private slots:
    void theEvidenceIsShownAndOtherFaultsAreNamed();
    void commandOutputIsFoldedAndStaysOpenOnceUnfolded();
    void theRecommendationNamesTheKeptSideFirst();
    void bothSidesAreShownSideBySide();
    void noSideIsPreselected();
    void theChoiceBecomesTheRequest();
    void aChoiceSurvivesUpdatesAndPageChanges();
    void widgetsAreNotRecreatedWhileCountersGrow();
    void withoutAFolderThereIsNoRepair();
    void theFolderOfATrainingNodeIsFilledIn();
    void eachChoiceStatesItsOwnConsequence();
    void theShorterOutageIsMarked();
    void anUntickedVolumeIsNamedAsLost();
    void anInterruptedRepairCanBeFinished();
    void reloadingTheSameAuditListFindsAnUnfinishedRepair();
    void onlyAProvenSplitOffersAChoice();
    void aRepairedResourceIsReported();
    void anotherLanguageTranslatesEveryPage();
};

void TstSplitBrain::theEvidenceIsShownAndOtherFaultsAreNamed()
{
    Open open;
    const QString text = open.allText();
    QVERIFY2(text.contains(u"Split brain confirmed"_s), qPrintable(text));
    QVERIFY(text.contains(u"No split brain: disconnected by an administrator on node2"_s));
    QVERIFY(text.contains(u"Disconnected since"_s));
}

void TstSplitBrain::commandOutputIsFoldedAndStaysOpenOnceUnfolded()
{
    Open open;
    QVERIFY(!open.allText().contains(u"dmesg"_s));
    open.dialog.findChild<QToolButton *>(u"evidence/r1"_s)->click();
    QVERIFY(open.allText().contains(u"dmesg"_s));
    open.dialog.showPage(SplitBrainDialog::Evidence);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QTRY_VERIFY(open.allText().contains(u"dmesg"_s));
}

void TstSplitBrain::theRecommendationNamesTheKeptSideFirst()
{
    SplitBrain split = splitBrains(SampleCluster::provenSplit()).first();
    split.proposed = SampleCluster::node(2);
    QVERIFY(
        SplitBrainWords::proposal(split).startsWith(u"Recommended: Keep node1, discard node2"_s));
}

void TstSplitBrain::bothSidesAreShownSideBySide()
{
    Open open;
    open.button(u"next"_s)->click();
    QTRY_VERIFY(open.allText().contains(u"1.0 GiB"_s)); // shown in the next event loop pass
    QVERIFY(open.allText().contains(u"2.0 GiB"_s));
    QVERIFY(open.radio(u"discard/r1/node1"_s));
    QVERIFY(open.radio(u"discard/r1/node2"_s));
    QCOMPARE(open.radio(u"discard/r1/node2"_s)->text(), u"Keep node1"_s);
    const int left = open.radio(u"discard/r1/node2"_s)->mapTo(&open.dialog, QPoint()).x();
    const int right = open.radio(u"discard/r1/node1"_s)->mapTo(&open.dialog, QPoint()).x();
    QVERIFY(left < right);
}

void TstSplitBrain::noSideIsPreselected()
{
    Open open;
    open.button(u"next"_s)->click();
    for (const QRadioButton *radio : open.dialog.findChildren<QRadioButton *>())
        QVERIFY(!radio->isChecked());
    QVERIFY(!open.button(u"next"_s)->isEnabled());
    QVERIFY(!open.button(u"next"_s)->toolTip().isEmpty());
}

void TstSplitBrain::theChoiceBecomesTheRequest()
{
    Open open;
    open.button(u"next"_s)->click();
    open.radio(u"discard/r1/node2"_s)->click();
    QVERIFY(open.button(u"next"_s)->isEnabled());
    open.button(u"next"_s)->click();
    QTRY_VERIFY(open.button(u"repair/r1"_s));
    open.button(u"repair/r1"_s)->click();
    QCOMPARE(open.wanted.size(), 1);
    const auto request = open.wanted.first().first().value<RepairRequest>();
    QCOMPARE(request.resource, r1);
    QCOMPARE(request.victim, SampleCluster::node(2));
}

void TstSplitBrain::aChoiceSurvivesUpdatesAndPageChanges()
{
    Open open;
    open.button(u"next"_s)->click();
    open.radio(u"discard/r1/node1"_s)->click();
    ClusterSnapshot grown = SampleCluster::provenSplit();
    SampleCluster::drbd(grown, 1, 1).counters.outOfSync = fromKiB(5LL * 1024 * 1024);
    open.facts.publish(applied(grown, QList<Patch>()));
    QTRY_VERIFY(open.allText().contains(u"5.0 GiB"_s));
    open.button(u"back"_s)->click();
    open.button(u"next"_s)->click();
    QTRY_VERIFY(open.dialog.findChildren<QRadioButton *>().size() == 2); // the old ones are gone
    QVERIFY(open.radio(u"discard/r1/node1"_s)->isChecked());
}

// Guests write constantly, and a button that is recreated between press and release misses the
// click.
void TstSplitBrain::widgetsAreNotRecreatedWhileCountersGrow()
{
    Open open;
    const auto grow = [&open](qint64 mebibytes) {
        ClusterSnapshot grown = SampleCluster::provenSplit();
        SampleCluster::drbd(grown, 1, 1).counters.outOfSync = fromKiB(mebibytes * 1024);
        open.facts.publish(applied(grown, QList<Patch>()));
    };
    open.button(u"next"_s)->click();
    const QPointer<QRadioButton> radio = open.radio(u"discard/r1/node1"_s);
    radio->click();
    grow(5 * 1024);
    QTRY_VERIFY(open.allText().contains(u"5.0 GiB"_s));
    QVERIFY(radio);
    QCOMPARE(open.radio(u"discard/r1/node1"_s), radio.data());
    open.button(u"next"_s)->click();
    const QPointer<QPushButton> plan = open.button(u"repair/r1"_s);
    QVERIFY(plan);
    grow(6 * 1024);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QVERIFY(plan);
}

void TstSplitBrain::withoutAFolderThereIsNoRepair()
{
    Open open(splitVolumes());
    open.button(u"next"_s)->click();
    auto *folder = open.dialog.findChild<QLineEdit *>(u"folder/r1"_s);
    QVERIFY(folder && !folder->isVisible());
    open.radio(u"discard/r1/node2"_s)->click();
    QVERIFY(!open.button(u"next"_s)->isEnabled());
    QVERIFY2(open.allText().contains(open.button(u"next"_s)->toolTip()), "the reason is hidden");
    const auto seen = [&] { // visible without scrolling
        const QRect page(open.dialog.mapToGlobal(QPoint()), open.dialog.size());
        return folder->isVisible() && !folder->visibleRegion().isEmpty()
            && page.contains(folder->mapToGlobal(folder->rect().center()));
    };
    QTRY_VERIFY(seen());
    QVERIFY(folder->text().isEmpty());
    folder->setText(u"/var/lib/vz/dump"_s);
    QVERIFY(open.button(u"next"_s)->isEnabled());
}

void TstSplitBrain::theFolderOfATrainingNodeIsFilledIn()
{
    const Gui::Theme theme;
    SplitBrainCard card(theme, splitBrains(splitVolumes()).first());
    card.setRootPrefixes({{node(1), u"/lab/node1"_s}, {node(2), u"/lab/node2"_s}});
    card.choose(node(2));
    QCOMPARE(card.request().folder, u"/lab/node2/var/lib/vz/dump"_s);
    card.choose(node(1));
    QCOMPARE(card.request().folder, u"/lab/node1/var/lib/vz/dump"_s);
}

void TstSplitBrain::eachChoiceStatesItsOwnConsequence()
{
    for (const int writer : {1, 2}) {
        const int idle = 3 - writer;
        ClusterSnapshot s = splitVolumes();
        SampleCluster::drbd(s, writer, 1).counters.outOfSync = Bytes{153 << 20};
        SampleCluster::drbd(s, idle, 1).counters.outOfSync = Bytes();
        s.machines[node(idle)].running.value = RunningGuests();
        Open open(s);
        open.dialog.showPage(SplitBrainDialog::Choice);
        const QRadioButton *safe = open.radio(u"discard/r1/node%1"_s.arg(idle));
        const QRadioButton *harmful = open.radio(u"discard/r1/node%1"_s.arg(writer));
        QVERIFY(!safe->parentWidget()->findChild<QLabel *>(u"errorText"_s));
        QVERIFY(safe->accessibleDescription().startsWith(u"Recommended\nNothing is lost."));
        QVERIFY(!safe->accessibleDescription().contains(u"Stops"));
        const auto *loss = harmful->parentWidget()->findChild<QLabel *>(u"errorText"_s);
        QVERIFY(loss && loss->text().startsWith(u"Overwrites 153"));
        QVERIFY(harmful->accessibleDescription().contains(u"Stops %1"_s.arg(99 + writer)));
        QTest::mouseClick(safe->parentWidget(), Qt::LeftButton);
        QCOMPARE(open.dialog.findChild<SplitBrainCard *>()->victim(), std::optional(node(idle)));
    }
}

void TstSplitBrain::theShorterOutageIsMarked()
{
    ClusterSnapshot s = splitVolumes();
    for (const int id : {1, 2})
        s.machines[node(id)].logicalVolumes.value->first().size = Bytes{64LL << 30};
    Open open(s);
    open.dialog.showPage(SplitBrainDialog::Choice);
    QVERIFY(open.radio(u"discard/r1/node2"_s)->accessibleDescription().startsWith(u"Shortest"));
    QVERIFY(open.radio(u"discard/r1/node1"_s)->accessibleDescription().startsWith(u"Overwrites"));
}

void TstSplitBrain::anUntickedVolumeIsNamedAsLost()
{
    Open open(splitVolumes());
    open.button(u"next"_s)->click();
    open.radio(u"discard/r1/node2"_s)->click();
    open.dialog.findChild<QLineEdit *>(u"folder/r1"_s)->setText(u"/saved"_s);
    // Guest 100 has run on node1 only, so its disk is saved as a precaution.
    QVERIFY(open.dialog.findChild<QCheckBox *>(u"save/r1vg/vm-100-disk-1"_s)->isChecked());
    QVERIFY(!open.allText().contains(u"are not saved and will be lost"_s));
    auto *tick = open.dialog.findChild<QCheckBox *>(u"save/r1vg/vm-101-disk-1"_s);
    QVERIFY(tick && tick->isChecked());
    tick->click();
    QTRY_VERIFY(open.allText().contains(
        u"Changes made on node2 to these volumes are not saved and will be lost: r1vg/vm-101-disk-1"_s));
    open.button(u"next"_s)->click();
    open.button(u"back"_s)->click(); // the choice is remembered
    open.button(u"next"_s)->click();
    open.button(u"repair/r1"_s)->click();
    const auto request = open.wanted.first().first().value<RepairRequest>();
    QCOMPARE(request.giveUp, QStringList{u"r1vg/vm-101-disk-1"_s});
    QCOMPARE(request.folder, u"/saved"_s);
}

void TstSplitBrain::anInterruptedRepairCanBeFinished()
{
    ClusterSnapshot now = SampleCluster::healthy();
    SampleCluster::drbd(now, 2, 1).role = Role::Secondary;
    const JournalEntry half = interruptedRepairEntry();
    SplitBrainMemory memory;
    memory.loadAuditEntries({half});
    QCOMPARE(memory.unfinished(half.cluster, now), QList<ResourceName>{r1});
    Open open(now);
    open.dialog.setMemory(memory, half.cluster);
    QPushButton *finish = open.button(u"finish/r1"_s);
    QVERIFY(finish);
    finish->click();
    const auto request = open.wanted.first().first().value<RepairRequest>();
    const ActionPlan plan = memory.planner(half.cluster, request)(now);
    QVERIFY(std::any_of(plan.steps.cbegin(), plan.steps.cend(), [](const Step &step) {
        return step.info.preview == u"drbdadm primary r1"_s;
    }));
}

// Two successive reads of the audit log may return lists at the same memory address.
void TstSplitBrain::reloadingTheSameAuditListFindsAnUnfinishedRepair()
{
    const JournalEntry half = interruptedRepairEntry();
    ClusterSnapshot now = SampleCluster::healthy();
    SampleCluster::drbd(now, 2, 1).role = Role::Secondary;
    QList<JournalEntry> read{JournalEntry()};
    SplitBrainMemory memory;
    memory.loadAuditEntries(read);
    read.first() = half;
    memory.loadAuditEntries(read);
    QCOMPARE(memory.unfinished(half.cluster, now), QList<ResourceName>{r1});
}

void TstSplitBrain::onlyAProvenSplitOffersAChoice()
{
    Open open;
    open.button(u"next"_s)->click();
    QVERIFY(!open.radio(u"discard/r2/node1"_s));
    QTRY_VERIFY(open.allText().contains(u"Discarding one copy does not fix this problem."_s));
}

void TstSplitBrain::aRepairedResourceIsReported()
{
    Open open;
    open.button(u"next"_s)->click();
    open.radio(u"discard/r1/node2"_s)->click();
    open.button(u"next"_s)->click();
    open.facts.publish(SampleCluster::healthy());
    QTRY_VERIFY(open.button(u"repair/r1"_s) && !open.button(u"repair/r1"_s)->isEnabled());
    QTRY_VERIFY(open.allText().contains(u"Now: in sync"_s));
}

void TstSplitBrain::anotherLanguageTranslatesEveryPage()
{
    QTranslator french;
    QVERIFY(french.load(u":/i18n/fr.qm"_s));
    Open open;
    for (const auto page :
         {SplitBrainDialog::Evidence, SplitBrainDialog::Choice, SplitBrainDialog::Repair}) {
        open.dialog.showPage(page);
        const QString title = open.dialog.findChild<QLabel *>()->text();
        qApp->installTranslator(&french);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
        QVERIFY2(!open.allText().contains(title), qPrintable(title));
        qApp->removeTranslator(&french);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
    }
}

BINOME_TEST(TstSplitBrain)
#include "tst_splitbrain.moc"
