// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/updatedpair.h"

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

const QString wholeUpdate = u"pve1 out, pve1 upgrade, pve1 reboot, pve1 in, "
                            "pve2 out, pve2 upgrade, pve2 reboot, pve2 in"_s;
} // namespace

class TstRollingUpdate : public QObject
{
    Q_OBJECT
private slots:
    void thePlanListsThePackagesAndTheOutage()
    {
        UpdatedPair cluster;
        const ActionPlan plan = cluster.plan();
        QVERIFY2(!plan.blocked(), qPrintable(updateFindings(plan)));
        VERIFY_MENTIONS(tableText(plan, u"packages"_s),
                        "pve-manager, 9.0.3 → 9.0.10, 9.0.3 → 9.0.10");
        QCOMPARE(tableText(plan, u"outage"_s), u"100, 101, 2, none (live migration)"_s);
        QCOMPARE(plan.impact().harm, Harm::Pause);
        QVERIFY(plan.sameAs(cluster.plan()));
        QVERIFY(cluster.changes.isEmpty());
    }

    void theNodesAreUpdatedOneAfterTheOther()
    {
        UpdatedPair cluster;
        QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
        QCOMPARE(cluster.changes.join(u", "_s), wholeUpdate);
        VERIFY_MENTIONS(updateFindings(cluster.plan()), "Both nodes are up to date");
    }

    void anUnmovableGuestIsShutDownWhileItsNodeIsUpdated()
    {
        for (const char *line : {"hostpci0: 0000:01:00.0", "usb0: host=1-2", "scsi1: /dev/sdb"}) {
            UpdatedPair cluster;
            cluster.pair.storage += "nodes/pve2/qemu-server/101.conf:" + QByteArray(line) + '\n';
            const ActionPlan plan = cluster.plan();
            QVERIFY(plan.confirmation.stopsService);
            VERIFY_MENTIONS(tableText(plan, u"outage"_s), "101, 0, the whole update of pve2");
            cluster.nodes[pve2].upgrade.exitCode = 100;
            QVERIFY(!cluster.runUpdatePlan(plan).isEmpty());
            cluster.nodes[pve2].upgrade.exitCode = 0;
            QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
            QCOMPARE(
                cluster.changes.mid(3).join(u", "_s),
                u"pve1 in, vm:101 stopped, pve2 out, pve2 upgrade, pve2 upgrade, pve2 reboot, pve2 in, vm:101 started"_s);
        }
    }

    void guestsThatARuleKeepsApartAreNeverDownTogether()
    {
        UpdatedPair cluster;
        cluster.pair.haRules
            = "resource-affinity: dns\n\taffinity negative\n\tresources vm:100,vm:101";
        QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
        QCOMPARE(cluster.changes.filter(u"vm:"_s).join(u", "_s),
                 u"vm:100 stopped, vm:100 started, vm:101 stopped, vm:101 started"_s);
    }

    void aNodeThatIsUpToDateStaysInService()
    {
        UpdatedPair cluster;
        cluster.nodes[pve1].pending.clear();
        QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
        QCOMPARE(cluster.changes.join(u", "_s), u"pve2 out, pve2 upgrade, pve2 reboot, pve2 in"_s);
    }

    void aNodeWithoutProxmoxPackagesIsNotUpToDate()
    {
        for (const char *fact : {"no-proxmox-source\n", "proxmox-age 17280000\n"}) {
            UpdatedPair cluster;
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
            UpdatedPair cluster;
            CommandOutput &fetch = cluster.nodes[pve1].fetch;
            fetch = {.exitCode = 100,
                     .err = "E: Failed to fetch https://enterprise.example/pve  401  Unauthorized"};
            VERIFY_MENTIONS(cluster.runUpdatePlan(cluster.plan(verb)), "no-subscription");
            fetch.err = "E: Failed to fetch http://mirror.example/debian  Could not resolve";
            VERIFY_MENTIONS(cluster.runUpdatePlan(cluster.plan(verb)), "network access");
        }
    }

    void aBackupThatStartsBeforeTheConfirmationDoesNotChangeThePlan()
    {
        UpdatedPair cluster;
        const ActionPlan shown = cluster.plan();
        cluster.tasks = {PveTask{.type = u"vzdump"_s, .state = PveTaskState::Running}};
        const ActionPlan fresh = cluster.plan();
        QVERIFY(fresh.findings.size() > shown.findings.size());
        QVERIFY(fresh.sameAs(shown));
    }

    void aRunningBackupIsShownAndNeverInterrupted()
    {
        UpdatedPair cluster;
        cluster.tasks = {PveTask{.type = u"vzdump"_s, .state = PveTaskState::Running}};
        const ActionPlan plan = cluster.plan();
        VERIFY_MENTIONS(updateFindings(plan), "guest.busy");
        VERIFY_MENTIONS(updateFindings(plan), "A backup is running on pve2");
        int polls = 0;
        cluster.afterSleep = [&] {
            if (cluster.changes.endsWith(u"pve2 upgrade"_s) && ++polls == 5) {
                cluster.tasks.clear();
                cluster.changes << u"backup ends"_s;
            }
        };
        QCOMPARE(cluster.runUpdatePlan(plan), QString());
        VERIFY_MENTIONS(cluster.changes.join(u", "_s), "pve2 upgrade, backup ends, pve2 reboot");
    }

    void aLocalImageMustBeEjectedEvenIfThePeerHasIt()
    {
        UpdatedPair cluster;
        cluster.pair.storage
            += "nodes/pve2/qemu-server/101.conf:ide2: local:iso/a.iso,media=cdrom\n";
        cluster.needs = {{101, u"ide2"_s, NeedState::Present, u"local:iso/a.iso"_s}};
        const ActionPlan plan = cluster.plan();
        QVERIFY(plan.blocked());
        VERIFY_MENTIONS(updateFindings(plan), "Eject it first");
    }

    void aNewLinstorVersionIsAWarning()
    {
        UpdatedPair cluster;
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
        UpdatedPair cluster;
        cluster.nodes[pve2].facts += fact + '\n';
        const ActionPlan plan = cluster.plan();
        QVERIFY(plan.blocked() && plan.steps.empty());
        QCOMPARE(plan.findings.first().id, id);
    }

    void anUpdateNeedsAReadyFailover()
    {
        UpdatedPair cluster;
        cluster.pair.thirdVote = "NA,NV,NMW";
        VERIFY_MENTIONS(cluster.runUpdatePlan(cluster.plan()), "not ready for an update. Failover");
    }

    void theSecondNodeWaitsForFailover()
    {
        UpdatedPair cluster;
        const ActionPlan plan = cluster.plan();
        ActionPlan firstHalf = plan;
        firstHalf.steps.resize(7);
        QCOMPARE(cluster.runUpdatePlan(firstHalf), QString());
        QCOMPARE(cluster.changes.last(), u"pve1 in"_s);
        cluster.pair.thirdVote = "NA,NV,NMW";
        ActionPlan secondHalf = plan;
        secondHalf.steps.erase(secondHalf.steps.begin(), secondHalf.steps.begin() + 7);
        VERIFY_MENTIONS(cluster.runUpdatePlan(secondHalf), "Failover: ");
        QCOMPARE(cluster.changes.last(), u"pve1 in"_s);
    }

    void aReplicationInProgressDelaysTheDrainOfItsNode()
    {
        UpdatedPair cluster;
        cluster.nodes[pve1].pending.clear();
        cluster.pair.storage += "replication.cfg:local: 101-0\nreplication.cfg:\ttarget pve1\n";
        cluster.pair.copies = R"({"101":{"local/pve1":{"last_sync":1797810000,"pid":7}}})";
        bool waited = false;
        cluster.afterSleep = [&] {
            waited = waited || cluster.changes.isEmpty();
            cluster.pair.copies.replace(",\"pid\":7", "");
        };
        QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
        QVERIFY(waited);
    }

    void maintenanceCanEndUntilTheUpgradeStarts()
    {
        UpdatedPair cluster;
        const auto blockersOfEnd = [&cluster] {
            const QByteArray jobs
                = "record /var/lib/binome/update/record\t" + cluster.nodes[pve1].record;
            return blockersOf(nodePlanOf(VerbKind::EndMaintenance, pve1,
                                         withOutput(*cluster.freshSnapshot(), pve1, "jobs", jobs)));
        };
        const auto stopAfterDrain = [&cluster] {
            const ActionPlan plan = cluster.plan();
            cluster.nodes[pve1].pending += "Inst lib" + QByteArray::number(cluster.changes.size())
                + " [1] (2 Proxmox:13 [amd64])\n";
            return cluster.runUpdatePlan(plan);
        };
        VERIFY_MENTIONS(stopAfterDrain(), "have changed");
        QCOMPARE(blockersOfEnd(), QString());
        cluster.nodes[pve1].upgrade.exitCode = 100;
        VERIFY_MENTIONS(cluster.runUpdatePlan(cluster.plan()), "upgrade of pve1 failed");
        QCOMPARE(blockersOfEnd(), u"job.unfinished"_s);
        VERIFY_MENTIONS(stopAfterDrain(), "have changed");
        QCOMPARE(blockersOfEnd(), u"job.unfinished"_s);
    }

    void packagesThatWereNotShownAreNotInstalled()
    {
        UpdatedPair cluster;
        const ActionPlan plan = cluster.plan();
        cluster.nodes[pve1].pending += "Inst corosync [3.1.9] (3.1.10 Proxmox:13 [amd64])\n";
        VERIFY_MENTIONS(cluster.runUpdatePlan(plan), "packages of pve1 have changed");
        QCOMPARE(cluster.changes.join(u", "_s), u"pve1 out"_s);
    }

    void aFailedUpgradeStopsAndResumes()
    {
        UpdatedPair cluster;
        cluster.nodes[pve1].upgrade = {
            .exitCode = 100, .out = "dpkg: error processing package pve-manager (--configure):\n"};
        const QString error = cluster.runUpdatePlan(cluster.plan());
        VERIFY_MENTIONS(error, "failed at package pve-manager");
        VERIFY_MENTIONS(error,
                        "pve1 is in standby or maintenance; pve2 is in service and runs 100");
        QCOMPARE(cluster.changes.join(u", "_s), u"pve1 out, pve1 upgrade"_s);

        cluster.nodes[pve1].upgrade = {.exitCode = 0};
        cluster.changes.removeLast();
        const ActionPlan resumed = cluster.plan();
        QCOMPARE(tableText(resumed, u"outage"_s),
                 u"101, 2, none (live migration)\n100, 1, none (live migration)"_s);
        QCOMPARE(cluster.runUpdatePlan(resumed), QString());
        QCOMPARE(cluster.changes.join(u", "_s), wholeUpdate);
    }

    void aLostConnectionDoesNotRestartTheUpgrade()
    {
        UpdatedPair cluster;
        cluster.lostConnections = 3;
        QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
        QCOMPARE(cluster.changes.join(u", "_s), wholeUpdate);
    }

    void aKernelWithoutZfsIsNotBooted()
    {
        UpdatedPair cluster;
        cluster.nodes[pve1].bootModules.clear();
        VERIFY_MENTIONS(cluster.runUpdatePlan(cluster.plan()),
                        "6.14.11-2-pve on pve1 has no zfs module");
        cluster.nodes[pve1].facts = "manager apt-get\n"; // the update record still lists the module
        cluster.nodes[pve2].facts = "manager apt-get\n";
        VERIFY_MENTIONS(cluster.runUpdatePlan(cluster.plan()), "has no zfs module");
        QCOMPARE(cluster.changes.join(u", "_s), u"pve1 out, pve1 upgrade"_s);
    }

    void aNodeThatDoesNotComeBackStopsTheUpdate()
    {
        UpdatedPair cluster;
        cluster.nodes[pve1].returnsFromReboot = false;
        VERIFY_MENTIONS(cluster.runUpdatePlan(cluster.plan()),
                        "pve1 has not come back from its reboot");
        const ActionPlan meanwhile = cluster.plan();
        QVERIFY(meanwhile.blocked());
        VERIFY_MENTIONS(updateFindings(meanwhile),
                        "stopped while upgrading pve1. Current state: pve1 is unreachable");
        cluster.pair.dead = {};
        QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
        QCOMPARE(cluster.changes.join(u", "_s), wholeUpdate);
    }

    void aConsoleClosedAfterAnyStepCanResume()
    {
        const size_t count = UpdatedPair().plan().steps.size();
        for (size_t done = 1; done < count; ++done) {
            UpdatedPair cluster;
            ActionPlan plan = cluster.plan();
            plan.steps.resize(done);
            QCOMPARE(cluster.runUpdatePlan(plan), QString());
            QCOMPARE(cluster.runUpdatePlan(cluster.plan()), QString());
            QCOMPARE(cluster.changes.join(u", "_s), wholeUpdate);
            QVERIFY(cluster.nodes[pve1].record.isEmpty() && cluster.nodes[pve2].record.isEmpty());
        }
    }

    void theRecordWithMoreProgressIsUsed()
    {
        UpdatedPair cluster;
        cluster.nodes[pve1].record = updateRecordText({pve1, pve2, UpdatePhase::Upgrading});
        cluster.nodes[pve2].record = updateRecordText({pve1, pve1, UpdatePhase::Returning});
        VERIFY_MENTIONS(updateFindings(cluster.plan()), "stopped while upgrading pve2");
    }

    void abandoningRemovesOnlyTheRecord()
    {
        UpdatedPair cluster;
        QVERIFY(cluster.plan(VerbKind::AbandonUpdate).blocked());
        cluster.nodes[pve2].record = "damaged";
        QCOMPARE(cluster.runUpdatePlan(cluster.plan(VerbKind::AbandonUpdate)), QString());
        QVERIFY(cluster.nodes[pve2].record.isEmpty() && cluster.changes.isEmpty());
    }
};

BINOME_TEST(TstRollingUpdate)
#include "tst_rollingupdate.moc"
