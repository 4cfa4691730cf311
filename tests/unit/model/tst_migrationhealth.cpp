// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/snapshotdiff.h"
#include "core/model/health/verdicts.h"
#include "core/parse/taskindex.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/sample.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
// The probe results during a live migration of guest 100 from node1 to node2.
class MigrationProbeResults
{
public:
    MigrationProbeResults &processes(int id, const QList<int> &guests)
    {
        return applyNodeFact(id, observedFact(node(id), "qemu-pids", RunningGuests{guests}));
    }
    MigrationProbeResults &service(int id, ServiceState state, int owner)
    {
        HaStatus ha = m_now.machines[node(id)].ha.value.value_or(HaStatus());
        ha.services[0].state = state;
        ha.services[0].owner = node(owner);
        return applyNodeFact(id, observedFact(node(id), "clustat", ha));
    }
    MigrationProbeResults &lock(int id, int guest, const QString &word)
    {
        GuestStorage files;
        files.settings[guest].lock = word;
        return applyNodeFact(id, observedFact(node(id), "guest-storage", files));
    }
    MigrationProbeResults &tasks(int id, QByteArrayView active)
    {
        return applyNodeFact(id,
                             observedFact(node(id), "guest-tasks", parseTaskIndex(active).value()));
    }
    MigrationProbeResults &unreachable(int id)
    {
        return applyNodeFact(id, ContactFact{{ContactState::Lost}});
    }
    // The probe's output is unchanged.
    MigrationProbeResults &again(int id, const char *probe)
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
    int alarms() const { return m_alarms; } // number of critical events and verdicts so far

private:
    MigrationProbeResults &applyNodeFact(int id, const Fact &fact)
    {
        const ClusterSnapshot before = m_now;
        m_now = applied(before, Patch{node(id), node(id), {fact}});
        for (const Event &event : diff(before, m_now))
            m_alarms += event.severity == VerdictState::Ok ? 0 : 1;
        m_alarms += rank(verdict().state) > rank(VerdictState::Unknown) ? 1 : 0;
        return *this;
    }

    ClusterSnapshot m_now = healthy();
    int m_alarms = 0;
};
constexpr auto isMigrating = ServiceState::Migrating;
constexpr auto isStarted = ServiceState::Started;

// crm_mon lists "web" on the given nodes.
void placeWeb(QByteArray &output, const QByteArrayList &nodes, const QByteArray &attributes)
{
    const qsizetype start = output.indexOf("<resource id=\"web\"");
    QByteArray web
        = R"(<resource id="web" resource_agent="ocf:heartbeat:VirtualDomain" role="Started" active="true" )"
        + attributes + '>';
    for (const QByteArray &name : nodes)
        web += "<node name=\"" + name + "\"/>";
    output.replace(start, output.indexOf("</resource>", start) - start, web);
}

ClusterSnapshot afterTwoMorePolls(ClusterSnapshot snapshot)
{
    using PacemakerPair::n1, PacemakerPair::n2;
    for (const NodeName &name : {n1, n2, n1, n2})
        snapshot = applied(snapshot, Patch{name, name, {}, ProbeId(QStringLiteral("crm-mon"))});
    return snapshot;
}
} // namespace

class TstMigrationHealth : public QObject
{
    Q_OBJECT
private slots:
    void aMigrationRaisesNoAlarmAtAnyStage()
    {
        MigrationProbeResults a;
        a.service(1, isMigrating, 2).service(2, isMigrating, 2);
        QCOMPARE(a.guest().movingTo, node(2));
        a.processes(2, {100, 102}).processes(1, {100, 101});
        QCOMPARE(a.guest().movingTo, node(2));
        QVERIFY(!runsTwice(a.guest()));
        QCOMPARE(rendered(a.verdict().reason), QStringLiteral("100 is moving to node2"));
        a.service(1, isStarted, 2).service(2, isStarted, 2); // node1 was polled just before
        QVERIFY(!runsTwice(a.guest()));
        a.processes(1, {101}).processes(2, {100, 102});
        QVERIFY(a.guest().movingTo.isEmpty());
        QCOMPARE(a.guest().hosts, QList<NodeName>{node(2)});
        QCOMPARE(a.alarms(), 0);
    }

    void theProcessMayAppearBeforeRgmanagerReports()
    {
        MigrationProbeResults a;
        a.processes(2, {100, 102}).service(1, isMigrating, 2).service(2, isMigrating, 2);
        a.processes(1, {101}).service(1, isStarted, 2).service(2, isStarted, 2);
        QVERIFY(a.guest().movingTo.isEmpty());
        QCOMPARE(a.alarms(), 0);
    }

    void theLockIndicatesAMigrationOutsideHa()
    {
        MigrationProbeResults a;
        a.processes(1, {100, 101, 103}).lock(1, 103, {});
        a.processes(2, {102, 103}).processes(1, {100, 101, 103});
        a.lock(1, 103, QStringLiteral("migrate")).processes(2, {102, 103});
        QCOMPARE(a.guest(103).movingTo, node(2));
        a.processes(1, {100, 101}).lock(1, 103, {});
        QVERIFY(a.guest(103).movingTo.isEmpty());
        QCOMPARE(a.alarms(), 0);
    }

    // This worst case is reported as soon as every node has been polled again.
    void aGuestThatRunsTwiceIsReported()
    {
        MigrationProbeResults a;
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

    void aSecondInstanceIsNeverGoodInAnyOrderOfProbes()
    {
        for (quint32 seed = 0; seed < 10; ++seed) {
            QRandomGenerator random(seed);
            MigrationProbeResults a;
            a.processes(2, {100, 102});
            for (int poll = 0; poll < 200 && !runsTwice(a.guest()); ++poll) {
                QCOMPARE(a.verdict().state, VerdictState::Unknown);
                QVERIFY(a.guest().movingTo.isEmpty());
                const int reporter = random.bounded(1, 3);
                a.again(reporter, random.bounded(2) == 0 ? "clustat" : "qemu-pids");
            }
            QCOMPARE(a.verdict().state, VerdictState::Bad);
        }
    }

    void aLockWithoutATaskIsNotAMigration()
    {
        MigrationProbeResults a;
        a.processes(1, {100, 101, 103}).lock(1, 103, QStringLiteral("migrate")).tasks(2, "");
        a.tasks(1, "UPID:node1:01:02:00000001:qmigrate:103:root@pam: 0\n").processes(2, {102, 103});
        QCOMPARE(a.verdict().state, VerdictState::Ok);
        a.tasks(1,
                "UPID:node1:01:02:00000001:qmigrate:103:root@pam: 1 00000020 unexpected status\n");
        QCOMPARE(a.verdict().state, VerdictState::Unknown);
    }

    void losingContactDoesNotEndASecondInstance()
    {
        MigrationProbeResults a;
        a.processes(2, {100, 102}).unreachable(2);
        QVERIFY(a.guest().mayRunTwice);
    }

    void aNodeWithoutAGuestListMayRunAnyGuest()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(1)].running.value->ids = {100, 101, 102, 103};
        s.machines[node(2)].running = {};
        s.machines[node(2)].vms = {};
        QCOMPARE(logText(healthOf(s).service.reason),
                 QStringLiteral("node2 does not report its running guests"));
        QCOMPARE(healthOf(s).service.state, VerdictState::Unknown);
    }

    void aResourceThatIsActiveOnBothNodesIsGoodOnlyWhileItMigrates()
    {
        const auto serviceWith = [](const QByteArray &attributes) {
            PacemakerPair::Outputs pair;
            for (auto &outputs : pair.byNode)
                placeWeb(outputs[QStringLiteral("crm-mon")], {"n1", "n2"}, attributes);
            return healthOf(afterTwoMorePolls(pair.snapshot())).service.state;
        };
        QCOMPARE(serviceWith("managed='true' pending='Migrating'"), VerdictState::Ok);
        QCOMPARE(serviceWith("managed='true'"), VerdictState::Unknown);
        QCOMPARE(serviceWith("managed='false'"), VerdictState::Bad);
    }

    void aResourceInBothPartitionsRunsTwice()
    {
        PacemakerPair::Outputs pair;
        QByteArray &first = pair.byNode[PacemakerPair::n1][QStringLiteral("crm-mon")];
        QByteArray &second = pair.byNode[PacemakerPair::n2][QStringLiteral("crm-mon")];
        placeWeb(first, {"n1"}, "managed='true'");
        QCOMPARE(healthOf(pair.snapshot()).service.state, VerdictState::Ok); // an ordinary move
        first.replace("id=\"2\" online=\"true\"", "id=\"2\" online=\"false\"");
        second.replace("id=\"1\" online=\"true\"", "id=\"1\" online=\"false\"");
        QCOMPARE(logText(healthOf(afterTwoMorePolls(pair.snapshot())).service.headline),
                 QStringLiteral("Guest web running on both nodes"));
    }

    void aMigrationThatEndsBeforeItsLockIsReadRaisesNoAlarm()
    {
        MigrationProbeResults a;
        a.processes(1, {100, 101, 103}).lock(1, 103, {});
        a.processes(2, {102, 103}).again(1, "qemu-pids").again(2, "qemu-pids");
        a.lock(1, 103, {});
        QVERIFY(!runsTwice(a.guest(103)));
        a.processes(1, {100, 101});
        QCOMPARE(a.guest(103).hosts, QList<NodeName>{node(2)});
        QCOMPARE(a.alarms(), 0);
    }

    void progressComesFromTheLocalAction()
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

    void aFailedMigrationClearsItsTarget()
    {
        MigrationProbeResults a;
        a.service(1, isMigrating, 2).processes(2, {100, 102}).processes(2, {102});
        a.service(1, isStarted, 1).service(2, isStarted, 1);
        QVERIFY(a.guest().movingTo.isEmpty());
        QCOMPARE(a.guest().hosts, QList<NodeName>{node(1)});
        QCOMPARE(a.alarms(), 0);
    }
};

BINOME_TEST(TstMigrationHealth)
#include "tst_migrationhealth.moc"
