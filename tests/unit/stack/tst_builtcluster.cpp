// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/resourceuse.h"
#include "core/stack/pacemaker/pacemakerendstate.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/settledcluster.h"

// The cluster that setup builds, as Pacemaker 2.1.5 reported it: vm1 is dual-primary and runs on
// n1; vm2 is single-primary and runs on n2.
using namespace Core;
using namespace PacemakerPair;
using namespace Qt::StringLiterals;

namespace
{
// "basis" is healthy, "change" follows the migration of vm1, and "follow-up" has n1 in standby.
QByteArray statusDuringDrain(const QByteArray &section)
{
    const QByteArray trial = captured(u"built-drain.trial"_s);
    const QByteArray rest
        = trial.mid(trial.indexOf("<pacemaker-result", trial.indexOf("== " + section)));
    return rest.first(rest.indexOf("</pacemaker-result>")) + "</pacemaker-result>\n";
}

Outputs builtOutputs(const QByteArray &section = "basis")
{
    Outputs outputs;
    for (auto &probes : outputs.byNode) {
        probes.remove(u"pacemaker-simulation"_s);
        probes[u"crm-mon"_s] = statusDuringDrain(section);
        probes[u"pacemaker-fencer"_s] += captured(u"built.configuration"_s);
    }
    return outputs;
}

ActionPlan drainPlan(VerbKind kind, const QByteArray &withBans = captured(u"built-drain.trial"_s))
{
    ActionPlan plan = planVerb({kind, n1}, builtOutputs().snapshot());
    while (const std::optional<PlanQuery> query = plan.query) {
        const bool bans = shellLine(query->command).contains("cli-ban-vm1-on-n1");
        plan = query->complete(CommandOutput{
            .exitCode = 0, .out = bans ? withBans : captured(u"built-standby.trial"_s)});
    }
    return plan;
}

QStringList runningGuestNames(const ClusterSnapshot &snapshot)
{
    QStringList names;
    for (const GuestView &guest : guestsOf(snapshot)) {
        if (!guest.hosts.isEmpty())
            names << guest.name.text();
    }
    names.sort();
    return names;
}
} // namespace

class TstBuiltCluster : public QObject
{
    Q_OBJECT
private slots:
    void everyDrainMigratesLive()
    {
        using enum VerbKind;
        for (const VerbKind kind : {Maintenance, LeaveCluster, RebootNode, ShutDownNode}) {
            const ActionPlan plan = drainPlan(kind);
            QCOMPARE(logText(plan.impact().text),
                     u"Will migrate live to n2, without an outage: vm1"_s);
            const QString commands = plan.steps.at(0).info.preview;
            QVERIFY(commands.contains(u"cli-ban-vm2-on-n1")); // vm2 must not take the place of vm1
            QCOMPARE(commands.contains(u"--lifetime reboot"), kind != Maintenance);
        }
    }

    void aGuestThatWouldRestartAnywayWaitsForTheStandby()
    {
        const ActionPlan plan = drainPlan(
            VerbKind::Maintenance, captured(u"built-drain.trial"_s).replace("* Migrate", "* Move"));
        QCOMPARE(plan.steps.at(0).info.preview, u"crm_standby --node n1 --update on"_s);
        QCOMPARE(findingText(plan.findings, "impact.moved"),
                 u"Will restart, with an outage: vm1 → n2"_s);
    }

    void aDrainIsDoneOnlyWithoutItsBans()
    {
        const Step drain = drainPlan(VerbKind::Maintenance).steps.at(0);
        Outputs drained = builtOutputs("follow-up");
        SettledCluster clean(drained.snapshot());
        QVERIFY(drain.execute(clean));
        drained.replace(
            "</resources>",
            "</resources><bans><ban id='cli-ban-vm1-on-n1' resource='vm1' node='n1'/></bans>");
        SettledCluster banned(drained.snapshot());
        QVERIFY(!drain.execute(banned));
    }

    void aMigrationThatBecameARestartFails()
    {
        const QByteArray failed = "</resources><failures><failure op_key='vm1_migrate_to_0' "
                                  "node='n1' task='migrate_to'/></failures>";
        SettledCluster cluster(
            builtOutputs("follow-up").replace("</resources>", failed).snapshot());
        const Expected<void> result = drainPlan(VerbKind::Maintenance).steps.at(0).execute(cluster);
        QVERIFY(!result && logText(result.error().what).contains(u"Pacemaker restarted it"));
        const QByteArray failedEarlier
            = captured(u"built-drain.trial"_s).replace("</resources>", failed);
        QVERIFY(drainPlan(VerbKind::Maintenance, failedEarlier).steps.at(0).execute(cluster));
    }

    void aFailedDrainRemovesItsBansAndTheStandby()
    {
        SettledCluster cluster(builtOutputs().snapshot());
        QVERIFY(drainPlan(VerbKind::RebootNode).steps.at(0).recover(cluster));
        QCOMPARE(cluster.sent.size(), 2);
        QVERIFY(cluster.sent.first().startsWith(u"--delete-all"));
        QCOMPARE(cluster.sent.last(), u"--node n1 --delete"_s);
    }

    void furtherPromotionsAreAcceptedUpToTheLimit()
    {
        const Placements simulated{
            {u"drbd-vm1-clone"_s, {.nodes = {u"n1"_s, u"n2"_s}, .promoted = {u"n2"_s}}}};
        const ExpectedState expected{.goal = [](const PacemakerStatus &) { return Message(); },
                                     .before = simulated,
                                     .after = simulated};
        QVERIFY(endStateDifferenceText(expected, builtOutputs().snapshot()).isEmpty());
        QCOMPARE(logText(endStateDifferenceText(
                     expected, builtOutputs().replace("promoted-max", "other").snapshot())),
                 u"drbd-vm1-clone is not demoted on n1"_s);
    }

    void aMissingPromotionNamesItsNode()
    {
        const QStringList both{u"n1"_s, u"n2"_s};
        const Placements simulated{{u"drbd-vm1-clone"_s, {.nodes = both, .promoted = both}}};
        const ExpectedState expected{.goal = [](const PacemakerStatus &) { return Message(); },
                                     .before = simulated,
                                     .after = simulated};
        const ClusterSnapshot demoted
            = builtOutputs().replace(R"(role="Promoted")", R"(role="Unpromoted")").snapshot();
        QCOMPARE(logText(endStateDifferenceText(expected, demoted)),
                 u"drbd-vm1-clone is not promoted on n1, n2"_s);
    }

    void aCloneThatStillRunsOnANodeIsNotDescribedByItsRoles()
    {
        const QStringList first{u"n1"_s};
        const Placements drained{{u"drbd-vm1-clone"_s, {.nodes = first, .promoted = first}}};
        const ExpectedState expected{.goal = [](const PacemakerStatus &) { return Message(); },
                                     .before = drained,
                                     .after = drained};
        QCOMPARE(logText(endStateDifferenceText(expected, builtOutputs().snapshot())),
                 u"drbd-vm1-clone is on n1, n2 instead of on n1"_s);
    }

    void storageIsNeverAGuest()
    {
        for (const char *section : {"basis", "change", "follow-up"})
            QCOMPARE(runningGuestNames(builtOutputs(section).snapshot()),
                     (QStringList{u"vm1"_s, u"vm2"_s}));
    }

    void anotherCloneIsAGuestOnlyIfOneNodeMayPromoteIt()
    {
        QCOMPARE(
            runningGuestNames(
                builtOutputs("follow-up").replace("linbit:drbd", "heartbeat:galera").snapshot()),
            (QStringList{u"drbd-vm2-clone"_s, u"vm1"_s, u"vm2"_s}));
    }

    void singlePrimaryStorageCanBeMovedByName()
    {
        const auto move = [](const QString &name) {
            return planVerb({.kind = VerbKind::Migrate, .vmid = idFromGuestName(name)},
                            builtOutputs().snapshot());
        };
        QCOMPARE(move(u"drbd-vm2-clone"_s).changes.guests.keys(), QList{idFromGuestName(u"vm2"_s)});
        QVERIFY(!move(u"drbd-vm2-clone"_s).blocked());
        QVERIFY(move(u"drbd-vm1-clone"_s).blocked());
    }

    void aGuestRunsOnceItsStartHasCompleted()
    {
        const ClusterSnapshot starting
            = builtOutputs()
                  .replace("Domain\" role=\"Started", "Domain\" role=\"Starting")
                  .snapshot();
        QCOMPARE(guestsOf(starting).size(), 2);
        QCOMPARE(runningGuestNames(starting), QStringList());
    }

    void eachDiskBelongsToItsOwnGuest()
    {
        const auto usersOfVm2 = [](const Outputs &outputs) {
            const ResourceUse use = resourceUseOf(outputs.snapshot(), ResourceName(u"vm2"_s), 1);
            return use.guestsKnown ? use.guests : QList<int>();
        };
        const QList vm2{idFromGuestName(u"vm2"_s)};
        QCOMPARE(usersOfVm2(builtOutputs().replace("domain-disks", "unread")), vm2);
        QCOMPARE(usersOfVm2(builtOutputs().replace("<rsc_", "<unread_")), vm2);
        QVERIFY(usersOfVm2(
                    builtOutputs().replace("<rsc_", "<unread_").replace("domain-disks", "unread"))
                    .isEmpty());
    }
};

BINOME_TEST(TstBuiltCluster)
#include "tst_builtcluster.moc"
