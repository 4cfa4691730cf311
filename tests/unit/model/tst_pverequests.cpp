// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstatecheck.h"
#include "core/stack/corosync/corosyncnode.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;

namespace
{
PvePair withoutProcessOf101(const QByteArray &requestedState)
{
    PvePair pair;
    pair.running[1].clear();
    pair.moreHaLines
        = "ha/resources.cfg:vm: 100\nha/resources.cfg:vm: 101\nha/resources.cfg:\tstate "
        + requestedState + '\n';
    return pair;
}
} // namespace

// resources.cfg decides whether an HA guest should run.
class TstPveRequests : public QObject
{
    Q_OBJECT
private slots:
    void aGuestIsReportedDownWithoutManagerStatus()
    {
        PvePair pair = withoutProcessOf101("started");
        pair.haIsOld = true;
        const Verdict service = healthOf(pair.snapshot()).service;
        QCOMPARE(service.state, VerdictState::Bad);
        QCOMPARE(logText(service.headline), QStringLiteral("Guest 101 is not running"));
    }

    void otherGuestsAreNotReportedDownWithoutManagerStatus()
    {
        for (const char *requested : {"stopped", "disabled", "ignored"}) {
            PvePair pair = withoutProcessOf101(requested);
            pair.haIsOld = true;
            QCOMPARE(healthOf(pair.snapshot()).service.state, VerdictState::Ok);
        }
    }

    void aGuestStoppedOnRequestIsNotAnOutage()
    {
        for (const char *state : {"request_stop", "freeze", "migrate", "fence", "recovery"}) {
            PvePair pair = withoutProcessOf101("stopped");
            pair.serviceStates[1] = state;
            QVERIFY2(healthOf(pair.snapshot()).service.state != VerdictState::Bad, state);
        }
    }

    void unreadableHaFilesLeaveAStoppedGuestUnknown()
    {
        ProbeResult failed = answer(QStringLiteral("pve-ha"), "", 1);
        QList<Patch> patches;
        for (const NodeName &node : {pve1, pve2}) {
            failed.machine = node;
            patches << probeOf(failed.probe.text())->read(failed);
        }
        const ClusterSnapshot snapshot
            = applied(withoutProcessOf101("started").snapshot(), patches);
        QCOMPARE(healthOf(snapshot).service.state, VerdictState::Unknown);
    }

    void aFenceWaitsForTheNextManagerToRestartTheGuest()
    {
        ClusterSnapshot before = PvePair().snapshot();
        before.machines[pve2].bmc[Observer(Workstation())].value = BmcState{PowerState::On};
        const ActionPlan fence = planCorosyncNode({.kind = VerbKind::Fence, .node = pve2}, before);
        PvePair after = withoutProcessOf101("started");
        after.haIsOld = true;
        QVERIFY(differenceFrom(predictEndState(fence, before), after.snapshot()).pending);
    }
};

BINOME_TEST(TstPveRequests)
#include "tst_pverequests.moc"
