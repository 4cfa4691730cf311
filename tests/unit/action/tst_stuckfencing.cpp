// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

using namespace Core;
using namespace Qt::StringLiterals;

class TstStuckFencing : public QObject
{
    Q_OBJECT

    // The resource web runs on n2, which is unreachable and powered on.
    static ActionPlan planFor(VerbKind kind, const PacemakerPair::Outputs &outputs)
    {
        ClusterSnapshot snapshot = outputs.snapshot();
        Machine &victim = snapshot.machines[PacemakerPair::n2];
        victim.contact.state = ContactState::Lost;
        victim.bmc[Workstation()].value = BmcState{PowerState::On};
        return planVerb({.kind = kind, .node = victim.name}, snapshot);
    }

    static PacemakerPair::Outputs withUncleanNode()
    {
        PacemakerPair::Outputs outputs;
        QByteArray &status = outputs.byNode[PacemakerPair::n1][u"crm-mon"_s];
        const QByteArray clean = R"(unclean="false")";
        status.replace(status.indexOf(clean, status.indexOf(R"(<node name="n2")")), clean.size(),
                       R"(unclean="true")");
        return outputs;
    }

    static PacemakerPair::Outputs withFailedDevice()
    {
        PacemakerPair::Outputs outputs;
        QByteArray &status = outputs.byNode[PacemakerPair::n1][u"crm-mon"_s];
        const QByteArray working = R"(failed="false")";
        status.replace(status.indexOf(working, status.indexOf(R"(<resource id="fence-n2")")),
                       working.size(), R"(failed="true")");
        return outputs;
    }

private slots:
    void aPowerCommandPredictsAnOutageIfFencingIsStuck()
    {
        using enum VerbKind;
        for (const PacemakerPair::Outputs &outputs : {withUncleanNode(), withFailedDevice()}) {
            for (const VerbKind kind : {PowerOff, PowerCycle, PowerReset}) {
                const ActionPlan plan = planFor(kind, outputs);
                QVERIFY(!plan.blocked());
                QCOMPARE(logText(plan.impact().text),
                         u"Will be down until the node is fenced: web"_s);
                QVERIFY(plan.changes.guests.value(idFromGuestName(u"web"_s)).uncertain);
                QVERIFY(PacemakerPair::findingText(plan.findings, "guests.stop")
                            .contains(u"confirm that it is off"));
            }
        }
    }

    void theFailoverIsVerifiedIfFencingWorks()
    {
        const ActionPlan plan = planFor(VerbKind::PowerOff, PacemakerPair::Outputs());
        const GuestChange web = plan.changes.guests.value(idFromGuestName(u"web"_s));
        QCOMPARE(web.kind, GuestChangeKind::Restarts);
        QVERIFY(!web.uncertain);
        QVERIFY(plan.changes.outage.has_value());
    }
};

BINOME_TEST(TstStuckFencing)
#include "tst_stuckfencing.moc"
