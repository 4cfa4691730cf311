// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/powerorders.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/health.h"
#include "core/plan/verbs.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
const QDateTime evening = QDateTime::fromSecsSinceEpoch(1'772'400'000, Qt::UTC);

Verb powerVerb(VerbKind kind)
{
    Verb verb;
    verb.kind = kind;
    verb.node = node(2);
    return verb;
}

ClusterSnapshot withBmcReading(const ClusterSnapshot &s, PowerState power)
{
    return applied(s, Patch{node(2), Workstation{}, {BmcFact{{BmcState{power}, {}, {}}}}});
}

ClusterSnapshot afterPowerCommand(VerbKind kind, bool seen)
{
    ClusterSnapshot s = applied(healthy(), powerCommandPatches(powerVerb(kind), {}, evening, seen));
    silence(s, 2);
    return s;
}

CommandedState stateOfNode2(const ClusterSnapshot &s)
{
    return commandedState(s.machines[node(2)], s);
}

JournalEntry powerAuditEntry(VerbKind kind, int minutes, OutcomeKind outcome)
{
    JournalEntry entry;
    entry.cluster = QStringLiteral("pve-ha");
    entry.userRequest = requestToJson(powerVerb(kind));
    entry.endedAt = evening.addSecs(minutes * 60);
    entry.outcome = Outcome{outcome, 0, {}};
    return entry;
}
} // namespace

class TstPowerOrders : public QObject
{
    Q_OBJECT
private slots:
    void aDeliberatePowerOffIsNotAnError()
    {
        const ClusterSnapshot s
            = withBmcReading(afterPowerCommand(VerbKind::ShutDownNode, true), PowerState::Off);
        QCOMPARE(stateOfNode2(s), CommandedState::Off);
        QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Warning);
        for (const Link &link : s.links) {
            if (link.kind == LinkKind::ClusterNetwork)
                QCOMPARE(stateOf(link, s), VerdictState::Unknown);
        }
    }

    void aBmcReadingOverridesTheAuditLog()
    {
        const ClusterSnapshot off = afterPowerCommand(VerbKind::PowerOff, true);
        QCOMPARE(stateOfNode2(off), CommandedState::Off); // no BMC reading
        QCOMPARE(stateOfNode2(withBmcReading(off, PowerState::On)), CommandedState::None);
    }

    void aPowerOnDiscardsThePeersEarlierReading()
    {
        const auto keepsOffReading = [](const Observer &observer) {
            const BmcFact off{{BmcState{PowerState::Off}, {}, {}}};
            ClusterSnapshot s = applied(healthy(), Patch{node(2), observer, {off}});
            s = applied(s, powerCommandPatches(powerVerb(VerbKind::PowerOn), {}, evening, true));
            return s.machines[node(2)].bmc[observer].known();
        };
        QVERIFY(!keepsOffReading(node(1)));
        QVERIFY(keepsOffReading(Workstation{}));
    }

    // A node polls its peer's BMC only every five minutes.
    void aVerifiedCommandOverridesAnOlderBmcReading()
    {
        ClusterSnapshot s = withBmcReading(healthy(), PowerState::On);
        s = applied(s, powerCommandPatches(powerVerb(VerbKind::PowerOff), {}, evening, true));
        silence(s, 2);
        QCOMPARE(stateOfNode2(s), CommandedState::Off);
    }

    void aRebootingNodeGoesDownThenBoots()
    {
        QCOMPARE(stateOfNode2(afterPowerCommand(VerbKind::ShutDownNode, false)),
                 CommandedState::GoingDown);
        const ClusterSnapshot on
            = withBmcReading(afterPowerCommand(VerbKind::PowerOn, false), PowerState::On);
        QCOMPARE(stateOfNode2(on), CommandedState::Booting);
        QCOMPARE(stateOf(on.machines[node(2)], on), VerdictState::Unknown);
    }

    void aReturningMachineClearsThePowerCommand()
    {
        ClusterSnapshot s = afterPowerCommand(VerbKind::PowerOff, true);
        Contact contact;
        contact.state = ContactState::Connected;
        s = applied(s, Patch{node(2), Workstation{}, {ContactFact{contact}}});
        silence(s, 2); // a crash weeks later
        QCOMPARE(stateOfNode2(s), CommandedState::None);
        s = applied(healthy(),
                    powerCommandPatches(powerVerb(VerbKind::PowerCycle), {}, evening, true));
        silence(s, 2);
        QCOMPARE(stateOfNode2(s), CommandedState::None);
    }

    void anOldPowerOffCommandIsIgnoredForAClusterMember()
    {
        const ClusterSnapshot s = afterPowerCommand(VerbKind::ShutDownNode, true);
        const auto countAfter = [&s](qint64 seconds) {
            return std::ranges::count(
                healthWithContext({.now = evening.addSecs(seconds)}, s).problems,
                ProblemKind::SwitchedOff, &Problem::kind);
        };
        QCOMPARE(countAfter(1), 1);
        QCOMPARE(countAfter(3600), 0);
    }

    void guestsOfAPoweredOffNodeRaiseNoAlarm()
    {
        ClusterSnapshot s = afterPowerCommand(VerbKind::ShutDownNode, true);
        s.machines[node(2)].running.value->ids = {103};
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->services[2].owner = node(1);
        s.machines[node(1)].running.value->ids = {100, 101, 102};
        s = withBmcReading(s, PowerState::Off);
        QCOMPARE(healthOf(s).service.state, VerdictState::Ok);
        s.machines[node(1)].bootGuests = observedFact(node(1), "boot-guests", BootGuests{{103}});
        QCOMPARE(healthOf(s).service.state, VerdictState::Warning);
    }

    void theAuditLogGivesTheLastVerifiedCommand()
    {
        const auto last = [](const QList<JournalEntry> &newestFirst) {
            const QList<Patch> patches = powerCommandPatches(newestFirst, QStringLiteral("pve-ha"));
            return patches.size() == 1
                ? std::get<PowerRequestFact>(patches.first().facts.first()).order
                : std::nullopt;
        };
        const JournalEntry off = powerAuditEntry(VerbKind::PowerOff, 5, OutcomeKind::Done);
        const PowerRequest wanted{true, off.endedAt, true};
        QCOMPARE(last({powerAuditEntry(VerbKind::PowerOn, 9, OutcomeKind::Refused), off,
                       powerAuditEntry(VerbKind::PowerOn, 1, OutcomeKind::Done)}),
                 std::optional(wanted));
        QVERIFY(powerCommandPatches({off}, QStringLiteral("another")).isEmpty());
        QVERIFY(!last({powerAuditEntry(VerbKind::Identify, 5, OutcomeKind::Done)}));
    }
};

BINOME_TEST(TstPowerOrders)
#include "tst_powerorders.moc"
