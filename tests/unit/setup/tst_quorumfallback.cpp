// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/quorumsteps.h"
#include "core/setup/setupsteps.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
// Every command succeeds, unless its node is down or it contains `failing`.
class ScriptedShell : public Testing::FakeShell
{
public:
    ScriptedShell() : FakeShell({}) { }
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        if (cut.contains(on))
            return failure(ErrorKind::Unreachable, {});
        sent << previewOn(on, command);
        return CommandOutput{.exitCode = sent.last().contains(failing) ? 1 : 0};
    }
    bool sleepFor(std::chrono::milliseconds) override { return false; }
    bool hasSent(const QString &text) const { return !sent.filter(text).isEmpty(); }

    QString failing = u"A,V"_s;
};

Step voteStep()
{
    return enableQdeviceStep(SetupSample::state("fenced").spec, {n1, n2}, "the former file");
}
} // namespace

class TstQuorumFallback : public QObject
{
    Q_OBJECT
private slots:
    void theOldConfigurationIsRestoredIfTheQdeviceDoesNotVote()
    {
        ScriptedShell shell;
        QVERIFY(!voteStep().execute(shell));
        QVERIFY(shell.hasSent(u"n2# systemctl disable"_s));
        QVERIFY(shell.hasSent(u"corosync-cfgtool -R"_s));
    }

    void theQdeviceStaysEnabledOnTheSurvivingNode()
    {
        for (const auto &[lost, survivor] : {std::pair(n1, n2), std::pair(n2, n1)}) {
            ScriptedShell shell;
            shell.cut << lost;
            QVERIFY(!voteStep().execute(shell));
            QVERIFY(shell.hasSent(survivor.text() + u"# systemctl enable"_s));
            QVERIFY(!shell.hasSent(u"systemctl disable"_s));
        }
    }

    void anInstallationNeverRestartsARunningCluster()
    {
        // The step's grep succeeds, as if corosync were among the packages to upgrade.
        ScriptedShell shell;
        const Step install = installStep(n1, {{"corosync-qdevice", "corosync-qdevice"}},
                                         SetupSample::state("fenced").of(n1));
        QVERIFY(!install.execute(shell));
        QVERIFY(!shell.hasSent(u"--no-remove"_s));
        shell.failing = u"apt-get -s"_s;
        QVERIFY(install.execute(shell));
        QVERIFY(shell.hasSent(u"--no-remove"_s));
    }
};

BINOME_TEST(TstQuorumFallback)
#include "tst_quorumfallback.moc"
