// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/steps.h"
#include "core/stack/pve/guestlocks.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/pveworkday.h"
#include "tests/unit/zfspair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
enum class Lock : quint8 { None, Replication, Backup, Leftover };

// VM 101 stays locked for a number of polls.
class LockedPair : public FakeShell
{
public:
    explicit LockedPair(Lock lock, int polls = 3)
        : FakeShell({}), m_polls(polls), m_locked(snapshotWith(lock))
    {
    }
    SnapshotPtr freshSnapshot() override
    {
        return m_polls > 0 ? m_locked : snapshotWith(Lock::None);
    }
    bool sleepFor(std::chrono::milliseconds) override { return --m_polls > -100; }
    void reportProgress(const StepProgress &step) override { progress << logText(step.text); }
    QString errorOf(const ActionPlan &plan)
    {
        const FakeRun result = runPlan(plan, *this);
        return result.error ? logText(result.error->what) : QString();
    }
    bool isLocked() const { return m_polls > 0; }

    QStringList progress;

private:
    static SnapshotPtr snapshotWith(Lock lock)
    {
        ZfsPair zfs;
        if (lock == Lock::Replication)
            zfs.pve.copies = ZfsPair::stateFile(60, ",\"pid\":77");
        if (lock >= Lock::Backup)
            zfs.pve.storage += "nodes/pve2/qemu-server/101.conf:lock: backup\n";
        const TaskLine backup{"pve2", "vzdump", "", 60, lock == Lock::Backup ? "" : "OK"};
        return std::make_shared<const ClusterSnapshot>(
            withOutput(zfs.snapshot(), pve2, "pve-tasks", backup.text()));
    }

    int m_polls;
    SnapshotPtr m_locked;
};

const Verb migration{.kind = VerbKind::Migrate, .vmid = 101};
} // namespace

class TstGuestLocks : public QObject
{
    Q_OBJECT
private slots:
    void everyMoveShowsTheTaskAndWaitsForIt()
    {
        for (const Verb &verb :
             {migration, Verb{.kind = VerbKind::Relocate, .vmid = 101},
              Verb{VerbKind::EmptyNode, pve2}, Verb{VerbKind::Maintenance, pve2}}) {
            for (const Lock lock : {Lock::Replication, Lock::Backup}) {
                LockedPair cluster(lock);
                const ActionPlan plan = planVerb(verb, *cluster.freshSnapshot());
                const QString task = u"The %1 of guest 101 is in progress"_s.arg(
                    lock == Lock::Backup ? u"backup"_s : u"replication"_s);
                QCOMPARE(blockersOf(plan), QString());
                QVERIFY(findingTextOf(plan, "guest.busy").startsWith(task));
                QVERIFY(plan.steps.front().execute(cluster));
                QVERIFY(!cluster.isLocked());
                QCOMPARE(cluster.progress, QStringList{task});
                QVERIFY(plan.sameAs(planVerb(verb, *cluster.freshSnapshot())));
            }
        }
    }

    void theWaitHasALimit()
    {
        LockedPair cluster(Lock::Backup, 4000);
        QVERIFY(cluster.errorOf(planVerb(migration, *cluster.freshSnapshot()))
                    .endsWith(u"Try again when it has ended"));
    }

    void aLockWithoutATaskIsNotAwaited()
    {
        LockedPair cluster(Lock::Leftover);
        QVERIFY(planVerb(migration, *cluster.freshSnapshot()).steps.front().execute(cluster));
        QVERIFY(cluster.isLocked());
    }

    void onlyAMoveThatFailedOnALockIsRepeated()
    {
        static QString output;
        static int attempts;
        const PlanOfVerb failing = [](const Verb &, const ClusterSnapshot &) {
            ActionPlan plan;
            plan.steps.push_back(
                readOnlyStep({.copies = CopyEffects::none()}, [](Shell &) -> Expected<void> {
                    ++attempts;
                    return failure(ErrorKind::CommandFailed, message("failed"), output);
                }));
            return plan;
        };
        for (const auto &[text, expected] :
             {std::pair("VM is locked (backup)", 5),
              std::pair("can't lock file '/var/lock/pve-manager/pve-migrate-101' - got timeout", 5),
              std::pair("VM is locked (snapshot)", 1), std::pair("online migrate failure", 1)}) {
            LockedPair cluster(Lock::None);
            output = QString::fromLatin1(text);
            attempts = 0;
            QCOMPARE(
                cluster.errorOf(planWithLockWaits(failing, migration, *cluster.freshSnapshot())),
                u"failed"_s);
            QCOMPARE(attempts, expected);
        }
    }

    void aRebootWarnsOfTheBackup()
    {
        LockedPair cluster(Lock::Backup);
        QVERIFY(!findingTextOf(nodePlanOf(VerbKind::RebootNode, pve2, *cluster.freshSnapshot()),
                               "node.backup")
                     .isEmpty());
    }
};

BINOME_TEST(TstGuestLocks)
#include "tst_guestlocks.moc"
