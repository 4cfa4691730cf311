// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/snapshotdiff.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
// What the nodes answer in the course of a live migration of guest 100 from node1 to node2.
class MoveAnswers
{
public:
    MoveAnswers &processes(int id, const QList<int> &guests)
    {
        return take(id, told(node(id), "qemu-pids", RunningGuests{guests}));
    }
    MoveAnswers &service(int id, ServiceState state, int owner)
    {
        HaStatus ha = m_now.machines[node(id)].ha.value.value_or(HaStatus());
        ha.services[0].state = state;
        ha.services[0].owner = node(owner);
        return take(id, told(node(id), "clustat", ha));
    }
    MoveAnswers &lock(int id, int guest, const QString &word)
    {
        GuestStorage files;
        files.settings[guest].lock = word;
        return take(id, told(node(id), "guest-storage", files));
    }
    // The answer was the same as before.
    MoveAnswers &again(int id, const char *probe)
    {
        m_now = applied(m_now, Patch{node(id), node(id), {}, ProbeId(QString::fromLatin1(probe))});
        return *this;
    }
    GuestView guest(int id = 100) const
    {
        for (const GuestView &one : guestsOf(m_now)) {
            if (one.id == id)
                return one;
        }
        return {};
    }
    Verdict verdict() const { return healthOf(m_now).service; }
    int alarms() const { return m_alarms; } // red events and verdicts up to now

private:
    MoveAnswers &take(int id, const Fact &fact)
    {
        const ClusterSnapshot before = m_now;
        m_now = applied(before, Patch{node(id), node(id), {fact}});
        for (const Event &event : diff(before, m_now))
            m_alarms += event.severity == VerdictState::Ok ? 0 : 1;
        m_alarms += verdict().state == VerdictState::Ok ? 0 : 1;
        return *this;
    }

    ClusterSnapshot m_now = healthy();
    int m_alarms = 0;
};
constexpr auto isMigrating = ServiceState::Migrating;
constexpr auto isStarted = ServiceState::Started;
} // namespace

class TstMoving : public QObject
{
    Q_OBJECT
private slots:
    void aMigrationIsNoTroubleFromBeginToEnd()
    {
        MoveAnswers a;
        a.service(1, isMigrating, 2).service(2, isMigrating, 2);
        QCOMPARE(a.guest().movingTo, node(2));
        a.processes(2, {100, 102}).processes(1, {100, 101});
        QCOMPARE(a.guest().movingTo, node(2));
        QVERIFY(!runsTwice(a.guest()));
        QCOMPARE(rendered(a.verdict().reason), QStringLiteral("100 is moving to node2"));
        a.service(1, isStarted, 2).service(2, isStarted, 2); // node1 was asked a moment before
        QVERIFY(!runsTwice(a.guest()));
        a.processes(1, {101}).processes(2, {100, 102});
        QVERIFY(a.guest().movingTo.isEmpty());
        QCOMPARE(a.guest().hosts, QList<NodeName>{node(2)});
        QCOMPARE(a.alarms(), 0);
    }

    void theProcessMayBeSeenBeforeRgmanagerSpeaks()
    {
        MoveAnswers a;
        a.processes(2, {100, 102}).service(1, isMigrating, 2).service(2, isMigrating, 2);
        a.processes(1, {101}).service(1, isStarted, 2).service(2, isStarted, 2);
        QVERIFY(a.guest().movingTo.isEmpty());
        QCOMPARE(a.alarms(), 0);
    }

    void theLockOfItsFileTellsOutsideHa()
    {
        MoveAnswers a;
        a.processes(1, {100, 101, 103}).lock(1, 103, {});
        a.processes(2, {102, 103}).processes(1, {100, 101, 103});
        a.lock(1, 103, QStringLiteral("migrate")).processes(2, {102, 103});
        QCOMPARE(a.guest(103).movingTo, node(2));
        a.processes(1, {100, 101}).lock(1, 103, {});
        QVERIFY(a.guest(103).movingTo.isEmpty());
        QCOMPARE(a.alarms(), 0);
    }

    // The worst that can happen is told as soon as everybody has spoken again.
    void aGuestThatRunsTwiceIsTold()
    {
        MoveAnswers a;
        a.processes(2, {100, 102});
        QVERIFY(!runsTwice(a.guest()));
        a.again(1, "clustat").again(2, "clustat").again(1, "qemu-pids");
        QVERIFY(!runsTwice(a.guest()));
        a.again(2, "qemu-pids").again(1, "qemu-pids");
        QVERIFY(!runsTwice(a.guest()));
        a.again(2, "qemu-pids");
        QVERIFY(runsTwice(a.guest()));
        QCOMPARE(a.verdict().state, VerdictState::Bad);
    }

    void aMigrationThatEndsBeforeItsLockIsReadIsNoAlarm()
    {
        MoveAnswers a;
        a.processes(1, {100, 101, 103}).lock(1, 103, {});
        a.processes(2, {102, 103}).again(1, "qemu-pids").again(2, "qemu-pids");
        a.lock(1, 103, {});
        QVERIFY(!runsTwice(a.guest(103)));
        a.processes(1, {100, 101});
        QCOMPARE(a.guest(103).hosts, QList<NodeName>{node(2)});
        QCOMPARE(a.alarms(), 0);
    }

    void itsProgressIsThatOfTheActionHere()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(1)].ha.value->services[0].state = isMigrating;
        s.machines[node(1)].ha.value->services[0].owner = node(2);
        const auto at = [&s](std::optional<double> share) {
            s = applied(s, Patch{node(1), Workstation{}, {MoveFact{100, share}}});
            return guestsOf(s).first().moved;
        };
        QCOMPARE(at(0.43), std::optional(0.43));
        QCOMPARE(at(std::nullopt), std::nullopt);
    }

    void aMigrationThatFailsLeavesNothing()
    {
        MoveAnswers a;
        a.service(1, isMigrating, 2).processes(2, {100, 102}).processes(2, {102});
        a.service(1, isStarted, 1).service(2, isStarted, 1);
        QVERIFY(a.guest().movingTo.isEmpty());
        QCOMPARE(a.guest().hosts, QList<NodeName>{node(1)});
        QCOMPARE(a.alarms(), 0);
    }
};

BINOME_TEST(TstMoving)
#include "tst_moving.moc"
