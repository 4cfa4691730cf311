// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fakecluster/fakeshell.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace StagePlans;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
// After its reboot, n2 lacks its replication address for a given number of surveys.
class RebootedPair : public Testing::FakeShell
{
public:
    explicit RebootedPair(int faultySurveys) : FakeShell({}), m_faultySurveys(faultySurveys) { }

    Expected<CommandOutput> run(const NodeName &on, const Command &) override
    {
        QByteArray survey = SetupSample::captured("fenced", on);
        if (on == n2 && m_faultySurveys-- > 0)
            survey.replace("address 198.51.100.2 cross\n", "").replace("interface cross\n", "");
        return CommandOutput{.exitCode = 0, .out = "secret=" + survey.toBase64() + '\n'};
    }

private:
    int m_faultySurveys;
};

ActionPlan planOfFenceTest()
{
    SetupState state = SetupSample::state("fenced");
    setFact(state, n2, "fence-test", {});
    return planOf(u"fencing"_s, state);
}
} // namespace

class TstSetupReboot : public QObject
{
    Q_OBJECT
private slots:
    void aStageThatTheRebootBrokeFailsTheTest()
    {
        RebootedPair pair(1000);
        const Expected<void> verified = planOfFenceTest().steps.back().verify(pair);
        QVERIFY(!verified);
        const QString reason = logText(verified.error().what);
        QVERIFY2(reason.contains(u"“Network”") && reason.contains(u"n2 has no interface cross"),
                 qPrintable(reason));
    }

    void theFenceTestWaitsForALateReplicationLink()
    {
        RebootedPair pair(30);
        QVERIFY(planOfFenceTest().steps.back().verify(pair));
        QCOMPARE(pair.progressReports.size(), 30);
    }

    void eachStepHasRecoveryAdvice()
    {
        QStringList commands;
        const ActionPlan test = planOfFenceTest();
        for (const Step &step : test.steps)
            commands << step.info.safeState.command;
        const QString resume = u"binomectl setup CLUSTER apply fencing"_s;
        QCOMPARE(commands,
                 QStringList({resume, u"binomectl power CLUSTER on n2"_s, resume,
                              u"binomectl setup CLUSTER check"_s}));
        const ActionPlan undo
            = planOf(u"fencing"_s, SetupSample::state("fenced"), StageDirection::Undo);
        QCOMPARE(undo.steps.at(0).info.safeState.command,
                 u"binomectl setup CLUSTER undo fencing"_s);
    }
};

BINOME_TEST(TstSetupReboot)
#include "tst_setupreboot.moc"
