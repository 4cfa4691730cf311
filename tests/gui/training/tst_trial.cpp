// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/trial.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QSignalSpy>
#include <QTest>

using namespace Gui;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
QStringList eventsOf(const QSignalSpy &wanted, int call)
{
    QStringList events;
    for (const LabStep &step : wanted.at(call).first().value<QList<LabStep>>())
        events << step.event.join(u' ');
    return events;
}
} // namespace

class TstTrial : public QObject
{
    Q_OBJECT
private slots:
    void causesTheFailureAndRestoresTheCluster()
    {
        using Core::FailureKind;
        Core::Prediction trialPrediction;
        trialPrediction.failures = {{FailureKind::QuorumDisk, {}}, {FailureKind::Network, node(1)}};
        trialPrediction.guests = {{100, u"100 web"_s, Core::Fate::GoesOn, {}, {}, {}}};
        Trial trial;
        QVERIFY(!trial.wasTrialStarted());
        QSignalSpy wanted(&trial, &Trial::labStepsRequested);
        const QDateTime at = QDateTime::currentDateTimeUtc();
        trial.begin(trialPrediction, healthy(), at);
        QCOMPARE(eventsOf(wanted, 0), (QStringList{u"power-cut quorum"_s, u"cut lan:node1"_s}));
        trial.follow(healthy(), at.addSecs(5));
        QVERIFY(trial.isTrialRunning());
        QCOMPARE(trial.facts().badge, u"Running"_s);
        QCOMPARE(wanted.size(), 1);
        trial.follow(healthy(), at.addSecs(3600));
        QCOMPARE(eventsOf(wanted, 1), (QStringList{u"boot quorum"_s, u"heal lan:node1"_s}));
        QCOMPARE(trial.facts().badge, u"As predicted"_s);
        QCOMPARE(trial.facts().facts.first().value, u"Predicted: no outage\nMeasured: no outage"_s);
        trial.follow(healthy(), at.addSecs(7200));
        QCOMPARE(wanted.size(), 2);
    }
};

BINOME_TEST(TstTrial)
#include "tst_trial.moc"
