// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/checkreport.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Ctl;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
Health healthWith(VerdictState service, VerdictState failover)
{
    Health health;
    health.service = {service, message("%1", {u"a|b\n0 \"c\" - \\n"_s}), message("why"), {}};
    health.data = {VerdictState::Ok, message("in sync"), {}, {}};
    health.nextFailure = {failover, message("failover"), {}, {}};
    return health;
}
} // namespace

class TstCheckReport : public QObject
{
    Q_OBJECT
private slots:
    void aKnownProblemOutranksUnknown()
    {
        const auto state = [](VerdictState service, VerdictState failover) {
            return worstCheckState(checkItems(PvePair().snapshot(), healthWith(service, failover)));
        };
        QCOMPARE(state(VerdictState::Ok, VerdictState::Ok), CheckState::Ok);
        QCOMPARE(state(VerdictState::Ok, VerdictState::Unknown), CheckState::Unknown);
        QCOMPARE(state(VerdictState::Unknown, VerdictState::Warning), CheckState::Warning);
        QCOMPARE(state(VerdictState::Bad, VerdictState::Warning), CheckState::Critical);
    }

    void anUnreachableClusterIsUnknownAndHasNoGuestCount()
    {
        ClusterSnapshot snapshot = PvePair().snapshot();
        for (Machine &one : snapshot.machines)
            one.contact.state = ContactState::Lost;
        const QString line
            = nagiosText(checkItems(snapshot, healthOf(snapshot))).section(u'\n', 0, 0);
        QVERIFY2(line.startsWith(u"BINOME UNKNOWN - "), qPrintable(line));
        QVERIFY2(line.endsWith(u" | machines_reachable=0;;;0;3"), qPrintable(line));
    }

    void nodeTextStartsNoFieldOrLine()
    {
        const QList<CheckItem> items
            = checkItems(PvePair().snapshot(), healthWith(VerdictState::Bad, VerdictState::Ok));
        QCOMPARE(nagiosText(items).section(u'\n', 0, 0),
                 u"BINOME CRITICAL - Service: a/b 0 \"c\" - /n (why) | guests_running=2;;;0;2 "
                 "machines_reachable=3;;;0;3"_s);
        QCOMPARE(checkmkText(u"d\"uo"_s, items),
                 u"2 \"Binome d_uo Service\" guests_running=2;;;0;2 a/b 0 \"c\" - /n (why)\n"
                 "0 \"Binome d_uo Data\" - in sync\n"
                 "0 \"Binome d_uo Failover\" - failover\n"
                 "0 \"Binome d_uo Machines\" machines_reachable=3;;;0;3 all reachable\n"
                 "0 \"Binome d_uo Other\" - none found\n"_s);
    }

    void aMachineThatCannotBeQueriedIsNotReachable()
    {
        ClusterSnapshot snapshot = PvePair().snapshot();
        snapshot.machines[witness].contact.error
            = Error{ErrorKind::CommandFailed, message("no sudo"), {}};
        const QString text = nagiosText(checkItems(snapshot, healthOf(snapshot)));
        QVERIFY2(text.contains(u"[UNKNOWN] Machines: quorum (no sudo)\n"), qPrintable(text));
        QVERIFY2(text.contains(u"machines_reachable=2;"), qPrintable(text));
    }

    void anUncheckedArrayIsNamedUntilItIsAccepted()
    {
        Health health = healthWith(VerdictState::Ok, VerdictState::Ok);
        const auto other = [&health] { return checkItems(PvePair().snapshot(), health).last(); };
        health.problems = {{.kind = ProblemKind::RaidUnchecked, .subject = u"pve1"_s}};
        QCOMPARE(other().text, u"Hardware RAID not checked on pve1"_s);
        QCOMPARE(other().state, CheckState::Ok);
        health.problems.first().acceptance = Acceptance();
        QCOMPARE(other().text, u"none found"_s);
    }

    void aProblemWithoutAVerdictCountsUntilItIsAccepted()
    {
        Health health = healthWith(VerdictState::Ok, VerdictState::Ok);
        const auto text
            = [&health] { return nagiosText(checkItems(PvePair().snapshot(), health)); };
        health.problems = {{.kind = ProblemKind::CorosyncConfMissed,
                            .title = message("%1 cannot rejoin", {u"pve1"_s})},
                           {.kind = ProblemKind::DesignRisk, .state = VerdictState::Ok}};
        QVERIFY2(text().startsWith(u"BINOME WARNING - Other problems: pve1 cannot rejoin | "),
                 qPrintable(text()));
        health.problems.first().acceptance = Acceptance();
        QVERIFY2(text().startsWith(u"BINOME OK - "), qPrintable(text()));
    }
};

BINOME_TEST(TstCheckReport)
#include "tst_checkreport.moc"
