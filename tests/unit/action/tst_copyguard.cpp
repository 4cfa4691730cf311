// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "core/action/steps/steps.h"
#include "core/action/verbs/planlead.h"
#include "core/ctl/actionoptions.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/cablepair.h"

#include <QTest>

using namespace Core;
using namespace CablePair;
using namespace PacemakerPair;
using namespace Qt::StringLiterals;

namespace
{
const int vm1 = idFromGuestName(u"vm1"_s);
const int vm2 = idFromGuestName(u"vm2"_s);
const auto lossOfVm2 = u"lose writes of vm2 on n1"_s;

// The cable is out, so vm2 has written only to n1. A second fault has now stopped it.
Outputs withVm2Stopped(const QByteArray &targetRole = "Started")
{
    return outputsWith(Cable::Pulled)
        .replace(activeResource("vm2", "ocf:heartbeat:VirtualDomain", "Started", "n1"),
                 "<resource id='vm2' resource_agent='ocf:heartbeat:VirtualDomain' role='Stopped' "
                 "target_role='"
                     + targetRole + "' active='false' managed='true' failed='false'/>");
}

ClusterSnapshot afterPowerLoss()
{
    Outputs outputs = withVm2Stopped();
    outputs.replace(R"(name="n1" id="1" online="true")", R"(name="n1" id="1" online="false")");
    outputs.byNode[n1].clear();
    ClusterSnapshot snapshot = outputs.snapshot();
    snapshot.machines[n1].contact.state = ContactState::Lost;
    return snapshot;
}

ClusterSnapshot afterDiskFailure(const QByteArray &targetRole = "Started",
                                 Cable cable = Cable::Pulled)
{
    Outputs outputs = withVm2Stopped(targetRole);
    const bool isBack = cable == Cable::Connected;
    outputs.byNode[n1][u"drbd"_s].replace(
        "WFConnection ro:Primary/Unknown ds:UpToDate/Outdated",
        isBack ? "Connected ro:Primary/Secondary ds:Diskless/UpToDate"
               : "WFConnection ro:Secondary/Unknown ds:Diskless/DUnknown");
    if (isBack)
        outputs.byNode[n2][u"drbd"_s].replace(
            "WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown",
            "Connected ro:Secondary/Primary ds:UpToDate/Diskless");
    return outputs.snapshot();
}

Problem problemWithId(const QString &id, const ClusterSnapshot &snapshot)
{
    const Problems problems = freshHealth(snapshot).problems;
    const Problem *problem = firstWith(problems, &Problem::id, id);
    return problem ? *problem : Problem();
}

VolumeCopies copiesOfVolume(const QString &name, const ClusterSnapshot &snapshot)
{
    const QList<VolumeCopies> all = copiesOf(snapshot);
    const VolumeCopies *volume = firstWith(all, &VolumeCopies::volume, name);
    return volume ? *volume : VolumeCopies();
}

ActionPlan guardedErasure(const QString &volume, const ClusterSnapshot &snapshot)
{
    ActionPlan plan{.confirmation = {.expected = u"serial"_s}};
    plan.steps = {commandStep({.copies = CopyEffects::erases(n1, {.volumes = {volume}})}, n2,
                              {.program = u"erase"_s})};
    guardCopies(plan, snapshot);
    return plan;
}

QStringList commandsSentBy(const ActionPlan &plan, const ClusterSnapshot &now)
{
    Testing::FakeShell shell(now);
    shell.commandsTakeEffect = false;
    Testing::runPlan(plan, shell);
    return shell.sent;
}
} // namespace

class TstCopyGuard : public QObject
{
    Q_OBJECT
private slots:
    void aCopyThatReportsUpToDateCanBeOlder()
    {
        for (const ClusterSnapshot &snapshot :
             {outputsWith(Cable::Pulled).snapshot(), afterPowerLoss(), afterDiskFailure(),
              afterDiskFailure("Stopped", Cable::Connected)}) {
            QCOMPARE(copiesOfVolume(u"vm2"_s, snapshot).statusOn(n2), CopyStatus::Older);
            QCOMPARE(copiesOfVolume(u"vm1"_s, snapshot).statusOn(n2), CopyStatus::Current);
        }
    }

    void onlyTheVolumeWithOwnWritesNeedsAConfirmation()
    {
        QVERIFY(!losesWrites(guardedErasure(u"vm1"_s, afterPowerLoss())));
        QVERIFY(!losesWrites(guardedErasure(u"vm2"_s, outputsWith(Cable::Connected).snapshot())));
        const ActionPlan plan = guardedErasure(u"vm2"_s, afterPowerLoss());
        QCOMPARE(plan.confirmation.expected, u"serial, "_s + lossOfVm2);
        QVERIFY(findingText(plan.findings, "copy.loss").contains(u"only n1 received, since 20"));
    }

    void anUnknownCopyNeedsAConfirmation()
    {
        QVERIFY(losesWrites(guardedErasure(u"other"_s, outputsWith(Cable::Connected).snapshot())));
        ClusterSnapshot withoutConstraints = afterPowerLoss();
        withoutConstraints.machines[n2].pacemaker.error = Error{ErrorKind::Timeout};
        QVERIFY(losesWrites(guardedErasure(u"vm2"_s, withoutConstraints)));
    }

    void aLossThatArisesAfterTheConfirmationStopsTheStep()
    {
        const ClusterSnapshot healthy = outputsWith(Cable::Connected).snapshot();
        const ActionPlan harmless = guardedErasure(u"vm2"_s, healthy);
        QCOMPARE(commandsSentBy(harmless, healthy).size(), 1);
        QCOMPARE(commandsSentBy(harmless, afterPowerLoss()), QStringList());
        QCOMPARE(
            commandsSentBy(guardedErasure(u"vm2"_s, afterPowerLoss()), afterPowerLoss()).size(), 1);
    }

    void aConfirmationCoversNoOtherLoss()
    {
        const QDateTime since = QDateTime::fromSecsSinceEpoch(1'800'000'000, Qt::UTC);
        const AcceptedLoss accepted{u"vm2"_s, n1, since};
        QVERIFY(accepted.covers({.volume = u"vm2"_s, .node = n1, .since = since}));
        QVERIFY(!accepted.covers({.volume = u"vm20"_s, .node = n1, .since = since}));
        QVERIFY(!accepted.covers({.volume = u"vm2"_s, .node = n2, .since = since}));
        QVERIFY(!accepted.covers({.volume = u"vm2"_s, .node = n1, .since = since.addDays(-1)}));
    }

    void yesDoesNotAcceptALoss()
    {
        Ctl::ActionOptions options;
        options.yes = true;
        const Expected<Approval> approval
            = Ctl::obtainApproval(guardedErasure(u"vm2"_s, afterPowerLoss()), options);
        QVERIFY(!approval);
        QVERIFY(logText(approval.error().what).contains(u"--confirm \"serial, "_s + lossOfVm2));
    }

    void aGuestWaitsForTheNodeWithItsOnlyCurrentCopy()
    {
        const Problem waiting = problemWithId(u"guest.down:vm2"_s, afterPowerLoss());
        QCOMPARE(logText(waiting.summary),
                 u"vm2 is stopped: it waits for n1, which has its only current copy"_s);
        QCOMPARE(waiting.remedy, VerbKind::RestoreNode);
        QCOMPARE(waiting.node, n1);
        QCOMPARE(logText(problemWithId(u"replication.interrupted:vm2"_s, afterPowerLoss()).title),
                 u"vm2: n1 is unreachable and has the only current copy"_s);
    }

    void theRestorationBringsThatNodeBackWithoutAHold()
    {
        const ActionPlan plan = planVerb({VerbKind::RestoreNode, n1}, afterPowerLoss());
        QVERIFY2(!plan.blocked(), qPrintable(logText(plan.findings.value(0).text)));
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
        QVERIFY(findingText(plan.findings, "restore.awaited").endsWith(u"vm2"));
        for (const Step &step : plan.steps)
            QVERIFY(!logText(step.info.title).startsWith(u"Hold"));
    }

    void aCrashedPrimaryDoesNotCallItsPeerBehind()
    {
        ClusterSnapshot snapshot = afterPowerLoss();
        snapshot.machines[n2].pacemaker.value.value().bans.clear();
        DrbdResource &side = snapshot.machines[n2].drbd.value.value().resources.last();
        side.disk = DiskState::Consistent;
        side.counters.outOfSync = Bytes{4 << 20};
        QCOMPARE(logText(replicationOf(snapshot).last().summary),
                 u"n1 is unreachable and may have the only current copy"_s);
        const ActionPlan start = planVerb({.kind = VerbKind::EnableService, .vmid = vm2}, snapshot);
        QCOMPARE(start.confirmation.expected, lossOfVm2);
        QVERIFY(start.steps.at(0).info.preview.contains(u"primary --force"));
    }

    void theGuestIsKeptStoppedBeforeTheLinkIsRepaired()
    {
        int guarded = 0;
        for (const Problem &problem : freshHealth(afterDiskFailure()).problems) {
            QVERIFY(!logText(problem.nextStep).startsWith(u"Repair the replication link"));
            if (problem.remedy != VerbKind::DisableService)
                continue;
            ++guarded;
            QCOMPARE(problem.guest, vm2);
            QVERIFY(
                logText(problem.nextStep).startsWith(u"Do not repair the replication link yet"));
        }
        QCOMPARE(guarded, 3); // the guest, its disk, and the other resource on the same link
        QVERIFY(!planVerb({.kind = VerbKind::DisableService, .vmid = vm2}, afterDiskFailure())
                     .blocked());
    }

    void aGuestWhoseDiskIsGoneCanStartFromTheOlderCopy()
    {
        for (const Cable cable : {Cable::Pulled, Cable::Connected}) {
            const ClusterSnapshot snapshot = afterDiskFailure("Stopped", cable);
            const Problem lost = problemWithId(u"replication.diskLost:vm2"_s, snapshot);
            QCOMPARE(lost.remedy, VerbKind::EnableService);
            const ActionPlan plan
                = planVerb({.kind = VerbKind::EnableService, .vmid = lost.guest}, snapshot);
            QCOMPARE(logText(plan.title), u"Start vm2 from the older copy on n2"_s);
            QCOMPARE(plan.confirmation.expected, lossOfVm2);
            QCOMPARE(plan.needs, UserRole::Administrator);
            QVERIFY(plan.steps.at(0).info.preview.contains(
                u"drbd-fence-by-handler-vm2-drbd-vm2-clone"));
        }
    }

    void theFailedDiskCanBeAttachedWithoutALoss()
    {
        const Verb attach{.kind = VerbKind::Attach, .node = n1, .resource = ResourceName(u"vm2"_s)};
        const ActionPlan plan = planVerb(attach, afterDiskFailure());
        QVERIFY(!plan.blocked() && !losesWrites(plan));
    }

    void aCleanupThatStartsTheGuestThroughADisklessNodeNamesTheLoss()
    {
        const ClusterSnapshot linked = afterDiskFailure("Stopped", Cable::Connected);
        QVERIFY(losesWrites(planVerb({.kind = VerbKind::RecoverService, .vmid = vm2}, linked)));
    }

    void poweringOnTheFirstNodeDoesNotAnnounceItsStop()
    {
        ActionPlan plan{.changes = {.nodes = {{n1, NodeChange::Unpredicted}}},
                        .verb = Verb{VerbKind::PowerOn, n1}};
        QCOMPARE(logText(planSummaryOf(plan, afterPowerLoss())), u"n1 will be powered on."_s);
    }

    void aSavedCopyIsNamedAfterItsPacemakerGuest()
    {
        const CopyOwner stored{.guest = vm2};
        const CopyOwner named{.guest = vm2, .name = u"vm2"_s};
        QCOMPARE(named.text(), u"vm2"_s);
        QCOMPARE(named, stored);
    }

    void noVerbOnAHealthyClusterLosesWrites()
    {
        const ClusterSnapshot healthy = outputsWith(Cable::Connected).snapshot();
        for (const VerbEntry &entry : allVerbs()) {
            const Verb verb{entry.kind, n2, n1, vm1, ResourceName(u"vm1"_s)};
            QVERIFY2(!losesWrites(planVerb(verb, healthy)), entry.word);
        }
    }
};

BINOME_TEST(TstCopyGuard)
#include "tst_copyguard.moc"
