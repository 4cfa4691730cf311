// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/verbcommand.h"
#include "core/model/facts/firstof.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/zfslisting.h"
#include "tests/unit/zfspair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// VM 102 has a disk on ZFS and VM 103 one on NFS. Both run on pve1, outside HA.
ClusterSnapshot withPlainGuests(ZfsPair pair, const QByteArray &moreFiles = {})
{
    pair.pve.running[0] += "102\n103\n";
    pair.pve.storage += "nodes/pve1/qemu-server/103.conf:scsi0: nas:103/vm-103-disk-0.raw\n"
                        "nodes/pve1/qemu-server/102.conf:scsi0: tank:vm-102-disk-0,size=8G\n"
        + moreFiles;
    return withGuest(withGuest(pair.snapshot(), {102, pve1}), {103, pve1});
}
} // namespace

class TstProtect : public QObject
{
    Q_OBJECT
private slots:
    void noGuestJoinsHaBeforeItsReplicaExists()
    {
        const Verb verb{.kind = VerbKind::ProtectGuest, .vmid = 103, .moreGuests = {101, 102}};
        const ClusterSnapshot now = withPlainGuests({});
        QCOMPARE(
            commandsOf(planVerb(verb, now)),
            (QStringList{
                u"pve1# pvesr create-local-job 102-0 pve2 --schedule '*/5' --comment binome-protect"_s,
                u"pve1# pvesr schedule-now 102-0"_s, u"ha-manager add vm:103 --state started"_s,
                u"ha-manager add vm:102 --state started"_s, u"binomectl risk"_s}));
        QCOMPARE(requestFromJson(requestToJson(verb)), verb);
        QCOMPARE(commandFor(verb, now), u"binomectl guest CLUSTER protect 103 101 102"_s);
    }

    void theDataThatAFailoverLosesIsAWarning()
    {
        const ActionPlan plan = guestPlanOf(VerbKind::ProtectGuest, 102, withPlainGuests({}));
        const Finding *loss = firstWith(plan.findings, &Finding::id, u"protect.loss"_s);
        QVERIFY(loss);
        QCOMPARE(loss->severity, Severity::Warning);
    }

    void anInterruptedProtectionResumes()
    {
        const ClusterSnapshot now
            = withPlainGuests({}, "replication.cfg:local: 102-3\nreplication.cfg:\ttarget pve2\n");
        QCOMPARE(commandsOf(guestPlanOf(VerbKind::ProtectGuest, 102, now)).value(0),
                 u"pve1# pvesr schedule-now 102-3"_s);
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::ProtectGuest, 101, now)), u"protect.done"_s);
    }

    void aGuestThatCouldNotFailOverIsRefused()
    {
        const auto blockers = [](const QByteArray &line, const ZfsPair &pair = {}) {
            return blockersOf(guestPlanOf(
                VerbKind::ProtectGuest, 102,
                withPlainGuests(pair, "nodes/pve1/qemu-server/102.conf:" + line + '\n')));
        };
        QCOMPARE(blockers("scsi1: tank:vm-102-disk-1,replicate=0"), u"protect.unfit"_s);
        QCOMPARE(blockers("ide2: local:iso/debian.iso,media=cdrom"), u"protect.unfit"_s);
        QCOMPARE(blockers("memory: 900000"), u"protect.memory"_s);
        ZfsPair twoVotes;
        twoVotes.pve.thirdVote = "A,NV,NMW";
        QVERIFY(blockers("name: web", twoVotes).startsWith(u"protect.votes"));
        ZfsPair full;
        full.pools[1] = ZfsPair::pool("ONLINE", 0);
        QCOMPARE(blockers("name: web", full), u"replicate.pool"_s);
    }

    void theUndoDeletesOnlyOurReplicaOfHealthyData()
    {
        ZfsPair pair;
        const auto listed = [&pair] { return withListings(pair, {.role = "owner"}, {}); };
        const auto undo = [&] { return guestPlanOf(VerbKind::UnprotectGuest, 101, listed()); };
        QCOMPARE(commandsOf(undo()), QStringList{u"ha-manager remove vm:101"_s});
        pair.pve.storage += "replication.cfg:\tcomment binome-protect\n";
        QCOMPARE(commandsOf(undo()),
                 (QStringList{u"ha-manager remove vm:101"_s, u"pve2# pvesr delete 101-0"_s}));
        QCOMPARE(undo().confirmation.expected, u"101"_s);
        QCOMPARE(guestPlanOf(VerbKind::UnprotectGuest, 101, pair.snapshot()).confirmation.expected,
                 u"lose writes of 101 on pve1"_s); // nothing shows that the original exists
        const ActionPlan confirmed = undo();
        pair.pools[1] = ZfsPair::pool("DEGRADED");
        QCOMPARE(blockersOf(undo()), u"protect.original"_s);
        FakeShell shell(pair.snapshot());
        QVERIFY(!confirmed.steps.back().execute(shell));
        QVERIFY(shell.sent.isEmpty());
    }
};

BINOME_TEST(TstProtect)
#include "tst_protect.moc"
