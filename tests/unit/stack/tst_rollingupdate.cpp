// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/updaterecord.h"
#include "core/stack/corosync/updatescripts.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pendingupdate.h"
#include "tests/unit/pveguests.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

#define VERIFY_MENTIONS(text, part)                                                                \
    do {                                                                                           \
        const QString &whole(text);                                                                \
        QVERIFY2(whole.contains(QStringLiteral(part)), qPrintable(whole));                         \
    } while (false)

namespace
{
QString updateFindings(const ActionPlan &plan)
{
    return QString::fromUtf8(PvePair::planSummaryText(plan));
}

QString tableText(const ActionPlan &plan, const QString &id)
{
    QStringList rows;
    for (const PlanTable &table : plan.tables) {
        for (const QList<Message> &row : table.id == id ? table.rows : QList<QList<Message>>())
            rows << listOf(row, logText);
    }
    return rows.join(u'\n');
}

ClusterSnapshot pairWithBackupOnPve2()
{
    ClusterSnapshot cluster = PvePair().snapshot();
    cluster.machines[pve2].pveTasks.value
        = PveTasks{PveTask{.type = u"vzdump"_s, .state = PveTaskState::Running}};
    return cluster;
}

ClusterSnapshot pairWithSettingOf101(const QByteArray &line)
{
    PvePair pair;
    pair.storage += "nodes/pve2/qemu-server/101.conf:" + line + '\n';
    return pair.snapshot();
}

QByteArray recordLine(const UpdateRecord &record)
{
    return "record " + updateRecordText(record) + '\n';
}
} // namespace

// The plans. tests/faults runs them on the Office cluster.
class TstRollingUpdate : public QObject
{
    Q_OBJECT
private slots:
    void thePlanListsThePackagesAndTheOutage()
    {
        const ActionPlan plan = PendingUpdate().plan();
        QVERIFY2(!plan.blocked(), qPrintable(updateFindings(plan)));
        VERIFY_MENTIONS(tableText(plan, u"packages"_s),
                        "pve-manager, 9.0.3 → 9.0.10, 9.0.3 → 9.0.10");
        QCOMPARE(tableText(plan, u"outage"_s), u"100, 101, 2, none (live migration)"_s);
        QCOMPARE(plan.impact().harm, Harm::Pause);
        QVERIFY(plan.sameAs(PendingUpdate().plan()));
    }

    void anUnmovableGuestIsDownForTheWholeUpdateOfItsNode()
    {
        for (const char *line : {"hostpci0: 0000:01:00.0", "usb0: host=1-2", "scsi1: /dev/sdb"}) {
            const ActionPlan plan = PendingUpdate().plan(pairWithSettingOf101(line));
            QVERIFY(!plan.blocked() && plan.confirmation.stopsService);
            VERIFY_MENTIONS(tableText(plan, u"outage"_s), "101, 0, the whole update of pve2");
        }
    }

    void aNodeWithoutProxmoxPackagesIsNotUpToDate()
    {
        for (const char *fact : {"no-proxmox-source\n", "proxmox-age 17280000\n"}) {
            PendingUpdate cluster;
            cluster.nodes[pve1].pending = cluster.nodes[pve2].pending = "proxmox-age 600000\n";
            VERIFY_MENTIONS(updateFindings(cluster.plan()), "up to date");
            cluster.nodes[pve2].pending = fact;
            QVERIFY(!updateFindings(cluster.plan()).contains(u"up to date"));
            for (const VerbKind verb : {VerbKind::UpdateNodes, VerbKind::RefreshPackages})
                VERIFY_MENTIONS(updateFindings(cluster.plan(verb)), "pve-no-subscription");
        }
    }

    void aFailedDownloadNamesItsRemedy()
    {
        for (const VerbKind verb : {VerbKind::UpdateNodes, VerbKind::RefreshPackages}) {
            const auto errorAfter = [verb](const QByteArray &apt) {
                FakeShell shell(PvePair().snapshot());
                for (const Command &fetch : {refreshListsCommand(), downloadPackagesCommand()})
                    shell.answers[QString::fromUtf8(shownLine(fetch))]
                        = {.exitCode = 100, .err = "E: Failed to fetch " + apt};
                const FakeRun run = runPlan(PendingUpdate().plan(verb), shell);
                return run.error ? logText(run.error->what) : QString();
            };
            VERIFY_MENTIONS(errorAfter("https://enterprise.example/pve  401  Unauthorized"),
                            "no-subscription");
            VERIFY_MENTIONS(errorAfter("http://mirror.example/debian  Could not resolve"),
                            "network access");
        }
    }

    void aRunningBackupIsShownAndDoesNotChangeThePlan()
    {
        const ActionPlan plan = PendingUpdate().plan(pairWithBackupOnPve2());
        VERIFY_MENTIONS(updateFindings(plan), "guest.busy");
        VERIFY_MENTIONS(updateFindings(plan), "A backup is running on pve2");
        QVERIFY(plan.sameAs(PendingUpdate().plan()));
    }

    void aLocalImageMustBeEjectedEvenIfThePeerHasIt()
    {
        ClusterSnapshot cluster = pairWithSettingOf101("ide2: local:iso/a.iso,media=cdrom");
        cluster.machines[pve1].guestNeeds.value
            = GuestNeeds{{101, u"ide2"_s, NeedState::Present, u"local:iso/a.iso"_s}};
        const ActionPlan plan = PendingUpdate().plan(cluster);
        QVERIFY(plan.blocked());
        VERIFY_MENTIONS(updateFindings(plan), "Eject it first");
    }

    void aNewLinstorVersionIsAWarning()
    {
        PendingUpdate cluster;
        cluster.nodes[pve1].facts += "Inst linstor-satellite [1.33.1-1] (1.33.1-2 LINBIT [all])\n";
        QVERIFY(!updateFindings(cluster.plan()).contains(u"LINSTOR"));
        cluster.nodes[pve2].facts += "Inst linstor-satellite [1.33.1-1] (1.34.0-1 LINBIT [all])\n";
        const ActionPlan plan = cluster.plan();
        QVERIFY(!plan.blocked());
        VERIFY_MENTIONS(updateFindings(plan), "LINSTOR on pve2 from 1.33.1 to 1.34.0");
    }

    void unsafeUpgradesAreBlocked_data()
    {
        QTest::addColumn<QByteArray>("fact");
        QTest::addColumn<QString>("id");
        const auto row = [](const char *fact, const char *id) {
            QTest::newRow(fact) << QByteArray(fact) << QString::fromLatin1(id);
        };
        row("manager dnf", "update.manager");
        row("Remv proxmox-ve [9.0.0]", "update.removesCluster");
        row("Inst base-files [12.4+deb12u5] (13.8 Debian:13 [amd64])", "update.release");
        row("free /boot 20000", "update.space");
        row("unconfigured libc6", "update.unconfigured");
        row("apt-error E: Unmet dependencies.", "update.apt");
        row("record {\"formatVersion\":2}", "update.record");
        row("upgrading", "update.running");
        row("Inst", "update.unread");
    }
    void unsafeUpgradesAreBlocked()
    {
        QFETCH(QByteArray, fact);
        QFETCH(QString, id);
        PendingUpdate cluster;
        cluster.nodes[pve2].facts += fact + '\n';
        const ActionPlan plan = cluster.plan();
        QVERIFY(plan.blocked() && plan.steps.empty());
        QCOMPARE(plan.findings.first().id, id);
    }

    void anUpdateNeedsAReadyFailover()
    {
        PvePair pair;
        pair.thirdVote = "NA,NV,NMW";
        const ActionPlan plan = PendingUpdate().plan(pair.snapshot());
        QVERIFY(plan.blocked());
        VERIFY_MENTIONS(updateFindings(plan), "not ready for an update. Failover");
    }

    void theRecordWithMoreProgressIsUsed()
    {
        PendingUpdate cluster;
        cluster.nodes[pve1].facts += recordLine({pve1, pve2, UpdatePhase::Upgrading});
        cluster.nodes[pve2].facts += recordLine({pve1, pve1, UpdatePhase::Returning});
        VERIFY_MENTIONS(updateFindings(cluster.plan()), "stopped while upgrading pve2");
    }

    void abandoningRemovesOnlyTheRecord()
    {
        PendingUpdate cluster;
        QVERIFY(cluster.plan(VerbKind::AbandonUpdate).blocked());
        cluster.nodes[pve2].facts += "record damaged\n";
        FakeShell shell(PvePair().snapshot());
        shell.commandsTakeEffect = false;
        QVERIFY(runPlan(cluster.plan(VerbKind::AbandonUpdate), shell).done());
        const QString removal = QString::fromUtf8(shownLine(removeUpdateRecordCommand()));
        QCOMPARE(shell.sent, QStringList({u"pve1# "_s + removal, u"pve2# "_s + removal}));
    }

    void guestsOfTheLoadBalancerAreNotMovedBack()
    {
        PvePair pair;
        pair.moreHaLines = "datacenter.cfg:crs: ha=static,ha-auto-rebalance=1\n";
        pair.haRules = "node-affinity: home\n\tnodes pve2\n\tresources vm:101\n";
        const ActionPlan plan = PendingUpdate().plan(pair.snapshot());
        VERIFY_MENTIONS(updateFindings(plan), "more often than predicted: 100");
        QCOMPARE(plan.changes.guests.value(100).to, NodeName());
        QCOMPARE(plan.changes.guests.value(101).to, pve2);
        QStringList titles;
        for (const Step &step : plan.steps)
            titles << logText(step.info.title);
        QCOMPARE(titles.filter(u" back"_s), QStringList{u"Move the guests of pve2 back"_s});
    }
};

BINOME_TEST(TstRollingUpdate)
#include "tst_rollingupdate.moc"
