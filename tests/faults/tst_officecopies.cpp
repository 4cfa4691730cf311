// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "tests/faults/failedoffice.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const Verb unprotect200{.kind = VerbKind::UnprotectGuest, .vmid = 200};

// Container 200 is outside HA, and has a job that Binôme may delete.
struct ProtectedOffice : FailedOffice {
    ProtectedOffice() : FailedOffice(Watched::No, u"on node1 ha-manager remove ct:200; wait 400"_s)
    {
        cluster.office().state().shared.jobs.at(200).comment = "binome-protect";
    }

    bool hasReplica() const
    {
        return cluster.state().node(2).pool.volumes.contains("subvol-200-disk-0");
    }
};
} // namespace

class TstOfficeCopies : public QObject
{
    Q_OBJECT
private slots:
    void unprotectKeepsTheOnlyCopy()
    {
        ProtectedOffice office;
        const ActionPlan approved = office.cluster.plan(unprotect200);
        QVERIFY(!approved.blocked());
        office.cluster.play(u"original-destroy 200; wait 30"_s);
        QVERIFY(office.cluster.plan(unprotect200).blocked());
        QVERIFY(!office.run(approved).isEmpty());
        office.cluster.pass(3min);
        QVERIFY(office.hasReplica());
    }

    void aMissingOriginalMakesTheReplicaTheOnlyCopy()
    {
        ProtectedOffice office;
        office.cluster.play(u"original-destroy 200; wait 1000"_s);
        const Problem onlyCopy = office.problem(u"replica.only-copy:200"_s);
        QCOMPARE(onlyCopy.state, VerdictState::Bad);
        QVERIFY(logText(onlyCopy.consequence).contains(u"node2 has the only copy"));
        for (const Problem &problem : office.problems()) {
            if (problem.guest == 200)
                QCOMPARE(problem.remedy, Remedy::None);
        }
        for (const VerbKind kind : {VerbKind::StartGuest, VerbKind::Migrate, VerbKind::Replicate}) {
            const QString refusal = office.run(office.cluster.plan({.kind = kind, .vmid = 200}));
            QVERIFY2(refusal.contains(u"node2 has the only copy"), qPrintable(refusal));
        }
    }
};

BINOME_TEST(TstOfficeCopies)
#include "tst_officecopies.moc"
