// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "core/ctl/waitnotice.h"
#include "core/setup/quorumsteps.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QProcess>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Each command that contains `slowWord` takes `duration`.
class SlowCommands : public Testing::FakeShell
{
public:
    SlowCommands() : FakeShell({}) { }
    Expected<CommandOutput> run(const NodeName &, const Command &command) override
    {
        if (shellLine(command).contains(slowWord) && command.timeout < duration)
            return failure(ErrorKind::Timeout, {});
        return CommandOutput{.exitCode = 0};
    }

    QByteArray slowWord;
    std::chrono::seconds duration = 90s;
};
} // namespace

class TstSlowMachines : public QObject
{
    Q_OBJECT
private slots:
    void theCertificateToolsMayTakeMinutes()
    {
        SlowCommands shell;
        shell.slowWord = "-certutil";
        shell.duration = 5min;
        const SetupSpec spec = SetupSample::state("fenced").spec;
        QVERIFY(startQnetdStep(spec).execute(shell));
        QVERIFY(certificatesStep(spec, u"bare"_s).execute(shell));
    }

    void noCommandIsLeftWithTheDefaultLimit()
    {
        SetupState state = SetupSample::state("cluster");
        for (MachineSurvey &survey : state.surveys)
            survey.corosyncConf.clear();
        const ActionPlan plan = StagePlans::planOf(u"cluster"_s, state);
        QVERIFY(!plan.steps.empty());
        SlowCommands shell;
        for (const Step &step : plan.steps) {
            QVERIFY(step.info.timeout > shell.duration);
            QVERIFY2(step.execute(shell), qPrintable(step.info.preview));
        }
    }

    void aQueryThatTimesOutDoesNotReadAsMissing()
    {
#ifdef Q_OS_WIN
        QSKIP("Requires a POSIX shell");
#endif
        QProcess process;
        process.start(u"sh"_s,
                      {u"-c"_s,
                       u"timeout() { return 124; }\n"_s + nodeScript(u"survey-queries.sh"_s)
                           + u"encoded pacemaker required crm_mon; fact time 1"_s});
        process.waitForFinished();
        const Expected<MachineSurvey> survey = parseSurvey({.out = process.readAll()}, {});
        QVERIFY(!survey);
        QVERIFY(logText(survey.error().what).startsWith(u"crm_mon did not reply"));
    }

    void aSilentTaskIsNamedRepeatedly()
    {
        QStringList lines;
        Ctl::WaitNotice notice(1ms, [&lines](const QString &line) { lines << line; });
        notice.begin(message("Create the certificates"));
        QTRY_VERIFY(lines.size() > 1);
        QVERIFY(lines.last().startsWith(u"Still working after "));
        QVERIFY(lines.last().endsWith(u": Create the certificates"));
    }
};

BINOME_TEST(TstSlowMachines)
#include "tst_slowmachines.moc"
