// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QProcess>

#include <linux/capability.h>
#include <sys/prctl.h>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
Problem problemOfJobsProbe(ProbeResult result)
{
    result.machine = pve1;
    const Problems problems = healthOf(applied(PvePair().snapshot(), patchOf(result))).problems;
    const Problem *found = firstWith(problems, &Problem::id, u"job.unknown:pve1"_s);
    return found ? *found : Problem();
}
} // namespace

class TstUnknownJobs : public QObject
{
    Q_OBJECT
private slots:
    void aFailingProbeIsListed()
    {
        QCOMPARE(problemOfJobsProbe(answer(u"jobs"_s, {})), Problem());
        QCOMPARE(problemOfJobsProbe(answer(u"jobs"_s, {}, 124)).state, VerdictState::Unknown);
    }

    void aFolderThatTheLoginCannotSearchIsAdvice()
    {
        const Box box;
        box.write(u"/var/lib/binome/update/record"_s, "{}");
        QFile folder(box.root() + u"/var/lib/binome"_s);
        const QFile::Permissions usual = folder.permissions();
        QVERIFY(folder.setPermissions({}));
        QProcess probe;
        probe.setChildProcessModifier([] { // permissions must also apply to root
            prctl(PR_CAPBSET_DROP, CAP_DAC_OVERRIDE);
            prctl(PR_CAPBSET_DROP, CAP_DAC_READ_SEARCH);
        });
        probe.start(u"sh"_s,
                    {u"-c"_s, QString::fromUtf8(probeOf(u"jobs"_s, box.root()).value().script)});
        probe.waitForFinished(-1);
        QVERIFY(folder.setPermissions(usual));
        const Problem problem
            = problemOfJobsProbe(answer(u"jobs"_s, probe.readAll(), probe.exitCode()));
        QVERIFY(problem.isAdvice());
        QVERIFY(logText(problem.nextStep).contains(u"/var/lib/binome"));
    }
};

BINOME_TEST(TstUnknownJobs)
#include "tst_unknownjobs.moc"
