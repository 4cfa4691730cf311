// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvestack.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
QStringList failedGuests(TrackedCluster &cluster)
{
    QStringList guests;
    for (const IncidentRecord &record : cluster.store().records()) {
        if (record.type == IncidentType::GuestFailure)
            guests << record.subject;
    }
    return guests;
}

ClusterSnapshot withWatchdogFencing(ClusterSnapshot snapshot)
{
    snapshot.kind = &pveStack();
    return snapshot;
}
} // namespace

class TstHaStartQueue : public QObject
{
    Q_OBJECT
private slots:
    void onlyTheGuestThatNeverStartsHasFailed()
    {
        TrackedCluster cluster(withManyGuests(0));
        for (int running = 0; running < 20; ++running)
            cluster.show(withManyGuests(running), 20);
        QCOMPARE(failedGuests(cluster), QStringList());
        cluster.show(withManyGuests(19), 45);
        QCOMPARE(failedGuests(cluster), QStringList{u"219"_s});
    }

    void theFirstStartAfterABootMayWaitForTheHaLock()
    {
        TrackedCluster cluster(withoutAnyContact(0));
        cluster.show(withoutAnyContact(0), 60);
        cluster.show(withWatchdogFencing(withManyGuests(0)), 170);
        QCOMPARE(failedGuests(cluster), QStringList());
        cluster.show(withWatchdogFencing(withManyGuests(0)), 15);
        QCOMPARE(failedGuests(cluster).size(), 20);
    }

    void aGuestThatRanAfterTheBootGetsNoMoreTime()
    {
        TrackedCluster cluster(withoutAnyContact(0));
        cluster.show(withoutAnyContact(0), 60);
        cluster.show(withWatchdogFencing(withManyGuests(20)), 15);
        cluster.show(withWatchdogFencing(withManyGuests(19)), 32);
        QCOMPARE(failedGuests(cluster), QStringList{u"219"_s});
    }

    void aFailedStartIsReportedWhileOthersWait()
    {
        TrackedCluster cluster(withManyGuests(0));
        cluster.show(withManyGuests(0), 10);
        ClusterSnapshot failed = withManyGuests(4);
        for (const int id : {1, 2})
            failed.machines[node(id)].ha.value->services.last().state = ServiceState::Failed;
        cluster.show(failed, 6);
        QCOMPARE(failedGuests(cluster), QStringList{u"219"_s});
    }

    void aGuestThatKeepsCrashingDoesNotHideAnother()
    {
        TrackedCluster cluster;
        cluster.show(withManyGuests(20), 10);
        for (int crash = 0; crash < 7; ++crash) {
            cluster.show(withManyGuests(18), 10);
            cluster.show(withManyGuests(19), 10);
        }
        QCOMPARE(failedGuests(cluster), QStringList{u"219"_s});
    }
};

BINOME_TEST(TstHaStartQueue)
#include "tst_hastartqueue.moc"
