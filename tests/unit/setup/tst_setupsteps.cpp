// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/migrationsteps.h"
#include "core/setup/debian/pdusteps.h"
#include "core/setup/drbdsteps.h"
#include "core/setup/hoststeps.h"
#include "core/setup/replace/replacesteps.h"
#include "tests/failedvolumes.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/foldernode.h"
#include "tests/unit/setup/blockertable.h"
#include "tests/unit/setup/drbdpairsample.h"

#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using BlockerTable::changed;
using BlockerTable::facts;
using SetupSample::drbdPair;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
// A command succeeds silently, unless a key of `replies` is part of "NODE# COMMAND".
class ReplyingShell : public Testing::FakeShell
{
public:
    ReplyingShell() : FakeShell({}) { patience = 3; }

    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        sent << previewOn(on, command);
        inputs += command.input;
        for (const auto &[part, reply] : replies.asKeyValueRange()) {
            if (sent.last().contains(part))
                return reply;
        }
        return CommandOutput{.exitCode = 0};
    }
    void prints(const QString &part, const QByteArray &text)
    {
        replies.insert(part, {.exitCode = 0, .out = text});
    }
    bool hasSent(const QString &part) const { return !sent.filter(part).isEmpty(); }

    // Executes and verifies the step, and returns its error, if any.
    QString errorOf(const Step &step)
    {
        const Expected<void> done
            = step.execute(*this).and_then([&] { return step.verify(*this); });
        return done ? QString() : logText(done.error().what);
    }

    QMap<QString, CommandOutput> replies;
    QByteArray inputs;
};

// Runs the commands for real, except for the check of the peer's copy that precedes each step.
class NodeBesideGoodReplica : public Testing::FolderNode
{
public:
    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        if (on == n1)
            return CommandOutput{.exitCode = 0, .out = FailedVolumes::good};
        return FolderNode::run(on, command);
    }
};

Step stepTitled(const ActionPlan &plan, QStringView start)
{
    const auto found = std::ranges::find_if(plan.steps, [start](const Step &step) {
        return logText(step.info.title).startsWith(start);
    });
    return plan.steps.at(size_t(found - plan.steps.begin()));
}
} // namespace

// The steps of setup on Debian, when the machines do not respond as planned.
class TstSetupSteps : public QObject
{
    Q_OBJECT
private slots:
    void aResyncIsDoneOnlyWithTwoGoodCopies_data()
    {
        QTest::addColumn<QByteArray>("state");
        QTest::addColumn<QString>("error");
        QTest::newRow("in sync") << "Connected\nUpToDate/UpToDate\n"_ba << QString();
        QTest::newRow("running") << "SyncSource\nUpToDate/Inconsistent\ndone:60.0\n"_ba
                                 << u"r0 is not in sync yet."_s;
        QTest::newRow("no output") << QByteArray() << u"r0 is not in sync yet."_s;
        QTest::newRow("disconnected")
            << "StandAlone\nUpToDate/DUnknown\n"_ba
            << u"The resync of r0 has stopped: StandAlone, UpToDate/DUnknown."_s;
        QTest::newRow("disk lost")
            << "Connected\nUpToDate/Diskless\n"_ba
            << u"The resync of r0 has stopped: Connected, UpToDate/Diskless."_s;
    }
    void aResyncIsDoneOnlyWithTwoGoodCopies()
    {
        QFETCH(const QByteArray, state);
        QFETCH(const QString, error);
        ReplyingShell shell;
        shell.prints(u"cstate"_s, state);
        QCOMPARE(shell.errorOf(awaitDrbdSyncStep(n1, u"r0"_s)), error);
    }

    void aNodeThatSurvivesItsOutletTestGetsPacemakerBack()
    {
        const SetupSpec spec = BlockerTable::withPdu(SetupSample::state("complete")).spec;
        const Step cycle = pduTestSteps(spec, n2, u"first"_s, u"fence-n2"_s).at(1);
        ReplyingShell shell;
        shell.prints(u"boot_id"_s, "second\n");
        QCOMPARE(shell.errorOf(cycle), QString());
        QVERIFY(!shell.hasSent(u"start pacemaker"_s));
        shell.prints(u"boot_id"_s, "first\n");
        QVERIFY(shell.errorOf(cycle).startsWith(u"n2 kept running"));
        QVERIFY(shell.hasSent(u"n2# systemctl start pacemaker"_s));
        QVERIFY(!cycle.verify(shell));
        QVERIFY(cycle.recover(shell));
        QVERIFY(shell.hasSent(u"action=on"_s));
    }

    void onlyTheKeyOfANodeIsAuthorizedOnItsPeer()
    {
        const Step allow = allowLoginStep(drbdPair("guest").spec, n1);
        ReplyingShell shell;
        shell.prints(u"ssh-keygen"_s, "command=\"sh\" ssh-rsa AAAA\n");
        QCOMPARE(shell.errorOf(allow), u"The node returned no Ed25519 key."_s);
        QVERIFY(!shell.hasSent(u"authorized_keys"_s));
        shell.prints(u"ssh-keygen"_s, "ssh-ed25519 " + QByteArray(68, 'A') + "\nssh-rsa other\n");
        shell.prints(u"sshd -T"_s, "ssh-ed25519 " + QByteArray(68, 'B') + " root@n2\nport 2222\n");
        QCOMPARE(shell.errorOf(allow), QString());
        QVERIFY(shell.hasSent(QString(68, u'A') + u" binome-migration"_s));
        QVERIFY(!shell.hasSent(u"ssh-rsa other"_s));
        QVERIFY(shell.inputs.contains("binome-peer ssh-ed25519 BBBB")
                && shell.inputs.contains("Port 2222"));
    }

    void aCopiedFileMustEqualItsOriginal()
    {
        const SetupState state
            = changed(drbdPair("guest"), facts(n1, "shared-file ab 600 /etc/drbd.d/vm1.res"));
        const Step copy = copySharedFilesStep({state, n2, n1});
        ReplyingShell shell;
        shell.prints(u"n1# cat"_s, "secret=" + "resource vm1"_ba.toBase64());
        shell.prints(u"n2# cat /etc"_s, "secret=" + "resource"_ba.toBase64());
        QCOMPARE(shell.errorOf(copy), u"/etc/drbd.d/vm1.res was not changed."_s);
        QVERIFY(shell.inputs.endsWith("resource vm1"));
        shell.prints(u"n2# cat /etc"_s, "secret=" + "resource vm1"_ba.toBase64());
        QCOMPARE(shell.errorOf(copy), QString());
    }

    void aResourceFileKeepsItsSecretWhenItsDiskChanges()
    {
        const ActionPlan plan
            = StagePlans::planOf(u"replace-disk"_s, FailedVolumes::state(FailedVolumes::missing));
        const Step change = stepTitled(plan, u"Change the disk");
        ReplyingShell shell;
        shell.prints(u"get-gi"_s, FailedVolumes::good);
        const QByteArray file = QByteArray(FailedVolumes::resourceFile)
                                    .replace("r1 {", "r1 { net { shared-secret abc; }");
        shell.prints(u"# cat /etc/drbd.d"_s, "secret=" + file.toBase64());
        QCOMPARE(shell.errorOf(change), QString());
        QVERIFY(shell.inputs.contains("shared-secret abc;")
                && shell.inputs.contains("n1 { disk /dev/sdb1;"));
        QVERIFY(shell.inputs.contains("ata-NEW-part1"));
    }

    void aFailedScanDoesNotProveThatLvmIgnoresTheNewDisk()
    {
        const SetupState state = changed(
            FailedVolumes::state(FailedVolumes::missing, "holds-lvm yes\n" + FailedVolumes::good),
            facts(n2, "current-lvm-conf " + "devices {\n}\n"_ba.toBase64()));
        const Step check
            = stepTitled(StagePlans::planOf(u"replace-disk"_s, state), u"Check that LVM");
        const auto passesIf = [&check](const QByteArray &scan) {
            NodeBesideGoodReplica node;
            node.put(u"lvmdiskscan"_s, scan);
            return check.execute(node).and_then([&] { return check.verify(node); }).has_value();
        };
        QVERIFY(passesIf("echo '  /dev/null [ 1.00 GiB] LVM physical volume'"));
        QVERIFY(!passesIf("exit 5"));
    }

    void aHostSettingIsFixedOnlyIfTheCheckNoLongerFindsIt()
    {
        ReplyingShell shell;
        QVERIFY(!shell.errorOf(useCrmHandlerStep(n1)).isEmpty());
        shell.prints(u"host-settings.sh"_s, "outdated-handler vm1\nchecked yes\n");
        QVERIFY(shell.errorOf(useCrmHandlerStep(n1))
                    .startsWith(u"The change has no effect on n1 for vm1"));
        shell.prints(u"host-settings.sh"_s, "checked yes\n");
        QCOMPARE(shell.errorOf(useCrmHandlerStep(n1)), QString());
    }

    void aFailedReplicationLinkLosesItsAddressesAgain()
    {
        const ActionPlan plan = StagePlans::planOf(u"network"_s, SetupSample::state("bare"));
        ReplyingShell shell;
        shell.replies.insert(u"ping"_s, {.exitCode = 1});
        QVERIFY(shell.errorOf(stepTitled(plan, u"Test the replication link"))
                    .contains(u"were removed"));
        QCOMPARE(shell.sent.filter(u"ip address del"_s).size(), 2);
    }
};

BINOME_TEST(TstSetupSteps)
#include "tst_setupsteps.moc"
