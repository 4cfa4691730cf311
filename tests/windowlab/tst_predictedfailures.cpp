// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/languages.h"
#include "gui/topology/whatif.h"
#include "gui/training/trial.h"
#include "tests/testmain.h"
#include "tests/windowlab/actingwindow.h"
#include "tests/windowlab/walkchance.h"

#include <QMenu>
#include <QPushButton>
#include <QToolButton>

using namespace Gui;
using namespace Testing;
using namespace Qt::StringLiterals;

// Compares the window's prediction for a failure with the outcome on the lab, at real speed. A
// failure is picked at random from the simulation's list, and a drill causes it. BINOME_FAILURES=N
// sets the number of failures and BINOME_FAILURES_SEED=N the seed. BINOME_PICTURES=FOLDER saves
// screenshots before and after each, in both languages.
class TstPredictedFailures : public QObject
{
    Q_OBJECT
private slots:
    void theOutcomeMatchesThePrediction_data();
    void theOutcomeMatchesThePrediction();

private:
    static int fromEnvironment(const char *name, int otherwise);
    static QString chosen(WhatIf &whatIf, WalkRandom &chance);
    static QString factsAsText(const InspectorFacts &facts);
    static void saveScreenshots(MainWindow &window, const QString &name);
};

int TstPredictedFailures::fromEnvironment(const char *name, int otherwise)
{
    bool isNumber = false;
    const int number = qEnvironmentVariableIntValue(name, &isNumber);
    return isNumber ? number : otherwise;
}

// Selects one failure from the list, and sometimes a second one. Returns a description of them.
QString TstPredictedFailures::chosen(WhatIf &whatIf, WalkRandom &chance)
{
    QStringList taken;
    for (const int more = chance.once(u"two at once"_s, 3) ? 2 : 1; taken.size() < more;) {
        auto *button = whatIf.findChild<QToolButton *>(u"failures"_s);
        button->click();
        auto *menu = button->findChild<QMenu *>({}, Qt::FindDirectChildrenOnly);
        QStringList names;
        QList<QAction *> possible;
        for (QAction *action : menu->actions()) {
            if (action->isCheckable() && !action->isChecked()) {
                possible << action;
                names << action->text();
            }
        }
        const qsizetype one = chance.oneOf(names);
        if (one < 0)
            break;
        possible[one]->trigger();
        menu->close();
        taken << names[one];
        chance.next();
    }
    return taken.join(u" + "_s);
}

QString TstPredictedFailures::factsAsText(const InspectorFacts &facts)
{
    QStringList lines{facts.title + u": "_s + facts.badge, facts.note};
    for (const Fact &fact : facts.facts)
        lines << u"    "_s + fact.name + u": "_s + fact.value;
    return lines.join(u'\n');
}

void TstPredictedFailures::saveScreenshots(MainWindow &window, const QString &name)
{
    const QString folder = qEnvironmentVariable("BINOME_PICTURES");
    if (folder.isEmpty())
        return;
    Languages languages;
    for (const Core::Language language : {Core::Language::French, Core::Language::English}) {
        languages.choose(language);
        QTest::qWait(100); // lets every widget retranslate
        const QString code = language == Core::Language::French ? u"fr"_s : u"en"_s;
        window.grab().save(u"%1/%2-%3.png"_s.arg(folder, name, code));
    }
}

void TstPredictedFailures::theOutcomeMatchesThePrediction_data()
{
    QTest::addColumn<int>("seed");
    const int first = fromEnvironment("BINOME_FAILURES_SEED", 1);
    for (int seed = first; seed < first + fromEnvironment("BINOME_FAILURES", 1); ++seed)
        QTest::addRow("seed %d", seed) << seed;
}

void TstPredictedFailures::theOutcomeMatchesThePrediction()
{
    QFETCH(const int, seed);
    ActingWindow acting;
    QVERIFY2(acting.up(20, 1), acting.lab().lastOutput().constData());
    MainWindow &window = acting.window();
    window.resize(1280, 800);
    window.setTrainingCluster(u"lab"_s);
    QStringList refused;
    connect(&window.trial(), &Trial::labStepsRequested, this, [&](const QList<LabStep> &steps) {
        for (const LabStep &step : steps) {
            if (!acting.lab().lab(QStringList{u"do"_s} + step.event))
                refused << step.event.join(u' ') + u": "_s
                        + QString::fromUtf8(acting.lab().lastOutput());
        }
    });

    QVERIFY(OpenLab::within([&] { // the BMC paths are probed after a delay
        const Core::Health &health = window.clusters().current()->view.health;
        return health.nextFailure.state != Core::VerdictState::Unknown;
    }));
    window.topology().setWhatIf(true);
    WhatIf &whatIf = window.topology().whatIf();
    WalkRandom chance{quint64(seed)};
    const QString what = chosen(whatIf, chance);
    QVERIFY(!what.isEmpty());
    qInfo("%s\n%s", qPrintable(what), qPrintable(factsAsText(whatIf.facts())));
    saveScreenshots(window, u"%1-before"_s.arg(seed));

    auto *tryButton = whatIf.findChild<QPushButton *>(u"try"_s);
    QVERIFY(tryButton->isVisible());
    QTest::mouseClick(tryButton, Qt::LeftButton);
    QVERIFY(window.trial().isTrialRunning());
    QVERIFY(QTest::qWaitFor([&] { return !window.trial().isTrialRunning(); }, 2 * labPatience));
    const InspectorFacts result = window.trial().facts();
    qInfo("%s", qPrintable(factsAsText(result)));
    saveScreenshots(window, u"%1-after"_s.arg(seed));
    QCOMPARE(refused, QStringList());
    QVERIFY2(result.badge == u"As predicted"_s, qPrintable(factsAsText(result)));
}

BINOME_TEST(TstPredictedFailures)
#include "tst_predictedfailures.moc"
