// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/actionnotice.h"
#include "gui/base/languages.h"
#include "gui/base/wrappeditems.h"
#include "gui/training/exercisepanel.h"
#include "gui/training/exercisetable.h"
#include "gui/training/goalstrip.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QListWidget>
#include <QPushButton>
#include <QRadioButton>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// The output of `binome-lab status --json` for two nodes, reduced to the fields that are parsed.
struct LabText {
    QByteArray cut;
    QByteArray connection = "Connected";
    QByteArray node1 = "up";
    int outOfSync = 0;
    bool quorumDisk = true;
    QByteArray hostOf100 = "node1";

    QByteArray node(const QByteArray &name, const QByteArray &stage, int port) const
    {
        return R"({"name":")" + name + R"(","stage":")" + stage
            + R"(","address":"127.9.9.9","port":)" + QByteArray::number(port)
            + R"(,"votes":3,"members":[1,2],"victims":[],"bmc":{"powered":true},"quorumDisk":)"
            + (quorumDisk ? "true" : "false") + "}";
    }
    QByteArray side(const QByteArray &name) const
    {
        return R"({"resource":"r1","role":"Primary","disk":"UpToDate","node":")" + name
            + R"(","connection":")" + connection + R"(","outOfSyncKiB":)"
            + QByteArray::number(outOfSync) + "}";
    }
    QByteArray json() const
    {
        return R"({"formatVersion":1,"dir":"/tmp/a lab","cut":[)"
            + (cut.isEmpty() ? "" : '"' + cut + '"') + R"(],"machines":[)"
            + node("node1", node1, 2201) + ',' + node("node2", "up", 2202) + R"(],"replication":[)"
            + side("node1") + ',' + side("node2")
            + R"(],"guests":[{"vmid":100,"state":"running","node":")" + hostOf100 + R"("}]})";
    }
    LabTruth truth() const { return *parseLabStatus(json()); }
};

int indexOf(const char *id)
{
    for (int i = 0; i < exercises().size(); ++i) {
        if (qstrcmp(exercises()[i].id, id) == 0)
            return i;
    }
    return -1;
}

struct Desk {
    explicit Desk(const char *id)
    {
        panel.choose(indexOf(id));
        applyLabStatus({});
        displaySnapshot(SampleCluster::healthy());
    }
    void applyLabStatus(const LabText &lab) { panel.setLabStatus(lab.truth()); }
    void displaySnapshot(const Core::ClusterSnapshot &snapshot)
    {
        const SampleCluster::Source source(snapshot);
        panel.show(viewOf(source.snapshot()));
    }
    QPushButton *button(const QString &start)
    {
        for (QPushButton *button : panel.findChildren<QPushButton *>()) {
            if (button->text().startsWith(start))
                return button;
        }
        return nullptr;
    }
    void start() { button(u"Start"_s)->click(); }
    Theme theme;
    ExercisePanel panel{theme};
};
} // namespace

class TstExercises : public QObject
{
    Q_OBJECT
private slots:
    void theLabStatusIsParsed()
    {
        LabText lab;
        lab.cut = "lan:node1";
        lab.node1 = "booting";
        const LabTruth truth = lab.truth();
        QCOMPARE(truth.folder, u"/tmp/a lab"_s);
        QCOMPARE(truth.cut, QSet<QString>{u"lan:node1"_s});
        QVERIFY(!truth.machines[u"node1"_s].up);
        QVERIFY(truth.machines[u"node2"_s].up);
        QCOMPARE(truth.machines[u"node2"_s].port, 2202);
        QCOMPARE(truth.guests.value(100), u"node1"_s);
        QVERIFY(!isLabHealthy(truth));
        QVERIFY(isLabHealthy(LabText().truth()));
    }

    void invalidLabOutputIsAnError_data()
    {
        QTest::addColumn<QByteArray>("said");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("cut") << LabText().json().chopped(40);
        QTest::newRow("words") << QByteArray("laboratory on 127.0.0.0");
        QTest::newRow("another version") << LabText().json().replace("Version\":1", "Version\":9");
    }

    void invalidLabOutputIsAnError()
    {
        QFETCH(QByteArray, said);
        QCOMPARE(parseLabStatus(said).error().kind, Core::ErrorKind::ParseFailed);
    }

    void everyExerciseHasAnIncidentHintsAndAVerdict()
    {
        QCOMPARE(exercises().size(), 5);
        for (const Exercise &exercise : exercises()) {
            QVERIFY(*exercise.title && *exercise.goal);
            QVERIFY(!exercise.start.isEmpty() && !exercise.hints.isEmpty());
            QVERIFY(exercise.checks.size() >= 3);
            QCOMPARE(exercise.right >= 0, *exercise.question != 0);
        }
    }

    void anExerciseIsNotSolvedBeforeItsIncident()
    {
        Desk desk("replication");
        desk.start();
        desk.applyLabStatus({});
        desk.applyLabStatus({});
        QVERIFY(desk.panel.isInProgress());
    }

    void reconnectingTheCableDoesNotEndASplit()
    {
        Desk desk("replication");
        desk.start();
        LabText lab;
        lab.cut = "drbd";
        desk.applyLabStatus(lab);
        lab.cut.clear();
        lab.connection = "StandAlone";
        desk.applyLabStatus(lab);
        QVERIFY(desk.panel.isInProgress());
        desk.applyLabStatus({});
        QVERIFY(!desk.panel.isInProgress());
    }

    void anExerciseIsSolvedOnlyOnceTheRepairIsDisplayed()
    {
        Desk desk("replication");
        desk.start();
        LabText lab;
        lab.cut = "drbd";
        desk.applyLabStatus(lab);
        desk.displaySnapshot(SampleCluster::splitBrain());
        desk.applyLabStatus({});
        QVERIFY(desk.panel.isInProgress());
        desk.displaySnapshot(SampleCluster::healthy());
        QVERIFY(!desk.panel.isInProgress());
    }

    void aGoalReachedOnceStaysDone()
    {
        const Exercise &exercise = exercises()[indexOf("plug")];
        LabText lab;
        lab.node1 = "off";
        const SampleCluster::Source source(SampleCluster::healthy());
        const ClusterView view = viewOf(source.snapshot());
        const Progress dark = evaluateProgress(exercise, {}, {lab.truth(), view});
        QCOMPARE(dark.done.first(), true);
        QCOMPARE(evaluateProgress(exercise, dark, {LabText().truth(), view}).done.first(), true);
        QCOMPARE(evaluateProgress(exercise, {}, {LabText().truth(), view}).done.first(), false);
    }

    void aWrongAnswerDoesNotSolveTheExercise()
    {
        Desk desk("quorum");
        desk.start();
        LabText lab;
        lab.quorumDisk = false;
        desk.applyLabStatus(lab);
        const auto answer = [&desk](int index) {
            desk.panel.findChildren<QRadioButton *>().last(3)[index]->click();
        };
        const auto *feedback = desk.panel.findChild<ActionNotice *>();
        QVERIFY(feedback->isHidden());
        answer(0);
        QVERIFY(feedback->headline().startsWith(u"Wrong answer"));
        QVERIFY(feedback->sentence().contains(u"one of three votes"));
        desk.applyLabStatus({});
        QVERIFY(desk.panel.isInProgress());
        answer(exercises()[indexOf("quorum")].right);
        QVERIFY(!desk.panel.isInProgress());
        QCOMPARE(feedback->tone(), Tone::Ok);
    }

    void aTitleThatAlmostFitsIsWrapped()
    {
        Theme theme;
        theme.applyTo(*qApp);
        QListWidget list;
        wrapItems(list);
        list.addItems({u"Cable"_s, u"Replication cable unplugged"_s});
        list.ensurePolished();
        list.setFixedSize(list.fontMetrics().horizontalAdvance(list.item(1)->text()) + 16, 200);
        list.show();
        QTRY_VERIFY(list.visualItemRect(list.item(1)).height()
                    > list.visualItemRect(list.item(0)).height());
    }

    void goalsStayVisibleOnEveryPage_data()
    {
        QTest::addColumn<bool>("french");
        QTest::newRow("en") << false;
        QTest::newRow("fr") << true;
    }

    void goalsStayVisibleOnEveryPage()
    {
        QFETCH(const bool, french);
        const auto restore = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        Languages languages;
        languages.choose(french ? Core::Language::French : Core::Language::English);
        Theme theme;
        theme.applyTo(*qApp); // sizes depend on the style sheet
        SampleCluster::Source source(SampleCluster::healthy());
        MainWindow window(theme);
        window.addCluster(u"lab"_s, source);
        window.setTrainingCluster(u"lab"_s);
        window.resize(1280, 800);
        window.show();
        const auto *strip = window.findChild<GoalStrip *>();
        QVERIFY(strip);
        QVERIFY(!strip->isVisible());
        window.exercises().choose(indexOf("eth0")); // it has the most goals
        window.exercises().setLabStatus(LabText().truth());
        window.exercises().findChild<QPushButton *>()->click();
        source.publish(SampleCluster::fencedNode2());
        QVERIFY(window.page().banner().incident().isVisible());

        for (const QString &page : MainWindow::panelIds()) {
            window.showPanel(page);
            QVERIFY2(strip->isVisible(), qPrintable(page));
        }
        QTRY_COMPARE(strip->width(), window.page().width());
        const QList<QRect> places = strip->goalRectsForWidth(strip->width());
        QCOMPARE(places.size(), 7);
        for (const QRect &place : places)
            QTRY_VERIFY(strip->rect().contains(place));
        QVERIFY(strip->height() <= 48); // two lines
        QCOMPARE(window.size(), QSize(1280, 800));
        strip->findChild<QToolButton *>()->click();
        QCOMPARE(window.currentPanel(), u"training"_s);
        window.setCurrentCluster({});
        QVERIFY(!strip->isVisible());
    }

    void aSolvedExerciseIsAnnouncedWhileItsPageIsHidden()
    {
        Desk desk("replication");
        desk.start();
        LabText lab;
        lab.cut = "drbd";
        desk.applyLabStatus(lab);
        QVERIFY(!desk.panel.goals().list.first().reached);
        desk.applyLabStatus({});
        QCOMPARE(desk.panel.goals().title, u"Exercise 1 solved"_s);
        desk.panel.setVisible(true);
        QVERIFY(desk.panel.goals().list.isEmpty());
    }

    void hintsNameTheButtonsFirst_data()
    {
        QTest::addColumn<QByteArray>("id");
        QTest::addColumn<QByteArray>("context");
        QTest::addColumn<QByteArray>("label");
        QTest::addColumn<QByteArray>("command"); // equivalent to the button
        const auto row
            = [](const char *id, const char *context, const char *label, const char *command) {
                  QTest::addRow("%s: %s", id, label) << QByteArray(id) << QByteArray(context)
                                                     << QByteArray(label) << QByteArray(command);
              };
        row("replication", "Gui::TrainingFaults", "Reconnect", "heal");
        row("replication", "Gui::HealthBanner", "Repair…", "--discard-my-data");
        row("replication", "Gui::SplitBrainDialog", "Compare the nodes", "--discard-my-data");
        row("plug", "Gui::MainOffers", "Confirm it is off…", "fence_ack_manual");
        row("plug", "Gui::TrainingFaults", "Plug in", "boot");
        row("splitbrain", "Gui::SplitBrainDialog", "Continue to the repair", "clusvcadm");
        row("splitbrain", "Gui::RepairFollowUp", "Restore…", "clusvcadm");
        row("splitbrain", "Gui::RepairFollowUp", "Drop the copy…", "clusvcadm");
        row("quorum", "Gui::TrainingFaults", "Plug in", "boot");
        row("eth0", "Gui::TrainingFaults", "Reconnect", "heal");
    }

    void hintsNameTheButtonsFirst()
    {
        QFETCH(const QByteArray, id);
        QFETCH(const QByteArray, context);
        QFETCH(const QByteArray, label);
        QFETCH(const QByteArray, command);
        const auto restore = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        Languages languages;
        languages.choose(Core::Language::French);
        const QString french = QCoreApplication::translate(context.constData(), label.constData());
        QVERIFY(french != QString::fromUtf8(label)); // a button has this label
        const QList<Hint> &hints = exercises()[indexOf(id.constData())].hints;
        const auto button = std::ranges::find_if(hints, [&](const Hint &hint) {
            return QByteArray(hint.text).contains(label)
                && exerciseText(hint.text).contains(french);
        });
        const auto shell = std::ranges::find_if(
            hints, [&](const Hint &hint) { return QByteArray(hint.command).contains(command); });
        QVERIFY(shell != hints.end());
        QVERIFY(button <= shell);
    }

    void hintsAreRevealedOneAtATime()
    {
        Desk desk("plug");
        QPushButton *hint = desk.button(u"Hint"_s);
        const qsizetype all = exercises()[indexOf("plug")].hints.size();
        for (qsizetype i = 0; i < all; ++i) {
            QVERIFY(hint->isEnabled());
            QVERIFY(hint->text().contains(u"%1 "_s.arg(i)));
            hint->click();
        }
        QVERIFY(!hint->isEnabled());
    }

    void anIncidentNeedsAHealthyCluster()
    {
        Desk desk("eth0");
        LabText lab;
        lab.connection = "StandAlone";
        desk.applyLabStatus(lab);
        QVERIFY(!desk.button(u"Start"_s)->isEnabled());
        desk.applyLabStatus({});
        QSignalSpy asked(&desk.panel, &ExercisePanel::startRequested);
        desk.start();
        QCOMPARE(asked.size(), 1);
        const auto steps = asked.first().first().value<QList<LabStep>>();
        const QStringList cut{u"cut"_s, u"lan:node1"_s};
        QCOMPARE(steps.first().event, cut);
    }

    void aNodeCommandBecomesAWorkstationCommand()
    {
        const Hint hint{"", "node2", "drbdadm secondary r1"};
        QCOMPARE(commandLine(hint, LabText().truth()),
                 u"ssh -p 2202 -i '/tmp/a lab/id_ed25519' -o UserKnownHostsFile='/tmp/a "
                 u"lab/known_hosts' 127.9.9.9 'drbdadm secondary r1'"_s);
        for (const Exercise &exercise : exercises()) {
            for (const Hint &each : exercise.hints)
                QVERIFY(!QByteArray(each.command).contains('\''));
        }
    }
};

BINOME_TEST(TstExercises)
#include "tst_exercises.moc"
