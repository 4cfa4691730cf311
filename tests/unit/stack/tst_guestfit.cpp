// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/prediction/failuremodel.h"
#include "core/model/prediction/takeover.h"
#include "core/stack/pve/moveobstacles.h"
#include "tests/testmain.h"
#include "tests/unit/probedpair.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/setup/pvesample.h"

#include <QRandomGenerator>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Settings of guest 200, which runs on pve2, and the result of a start on the smaller pve1.
struct FitCase {
    QByteArray lines;
    Fate fate = Fate::Restarts;
    bool preventsMove = false; // although it could start
    bool isContainer = false;
};

const QList<FitCase> vmFitCases{
    {"cores: 4", Fate::Restarts},
    {"cores: 16\nvcpus: 2", Fate::StaysDown},
    {"cores: 3\nsockets: 2", Fate::StaysDown},
    {"cpu: x86-64-v2-AES", Fate::Restarts},
    {"cpu: x86-64-v3", Fate::StaysDown},
    {"cpu: cputype=x86-64-v4", Fate::StaysDown},
    {"cpu: x86-64-v3\nkvm: 0", Fate::Restarts},
    {"cpu: Westmere,flags=+hv-tlbflush", Fate::Restarts},
    {"cpu: Haswell-noTSX", Fate::StaysDown},
    {"cpu: Skylake-Client-v4", Fate::StaysDown},
    {"cpu: Snowridge", Fate::Unknown},
    {"cpu: kvm64,flags=+md-clear", Fate::StaysDown},
    {"cpu: host,flags=+md-clear", Fate::Restarts},
    {"cpu: custom-wide", Fate::StaysDown},
    {"cpu: custom-wide,flags=-pcid", Fate::Restarts},
    {"cpu: custom-gone", Fate::StaysDown},
    {"machine: q35,viommu=intel", Fate::Restarts},
    {"machine: pc-q35-9.2+pve1", Fate::Restarts},
    {"machine: pc-q35-9.2+pve2", Fate::StaysDown},
    {"machine: type=pc-i440fx-10.0", Fate::StaysDown},
    {"machine: pc-i440fx-1.4", Fate::StaysDown},
    {"args: -S", Fate::Unknown},
    {.lines = "usb0: host=1234:5678", .fate = Fate::Restarts, .preventsMove = true},
    {.lines = "serial0: /dev/ttyS0", .fate = Fate::Restarts, .preventsMove = true},
    {"serial0: /dev/ttyS9", Fate::StaysDown},
    {"hostpci0: mapping=gpu", Fate::StaysDown},
    {"scsi1: theirs:200/vm-200-disk-1.raw", Fate::StaysDown},
    {"net0: virtio=02:00:00:00:00:01,bridge=vmbr0", Fate::Restarts},
    {"net1: virtio=02:00:00:00:00:02,bridge=vmbr1", Fate::StaysDown},
    {"hookscript: local:snippets/gone", Fate::StaysDown},
    {.lines = "ide2: local:iso/both.iso,media=cdrom", .fate = Fate::Restarts, .preventsMove = true},
    {"ide3: local:iso/own.iso,media=cdrom", Fate::StaysDown},
};

const QList<FitCase> containerFitCases{
    {"cores: 16", Fate::Restarts},
    {"dev0: /dev/ttyS0", Fate::Restarts},
    {"dev0: /dev/dri/card0", Fate::StaysDown},
    {"lxc.mount.entry: /dev/fb0 dev/fb0 none bind,optional,create=file", Fate::Restarts},
    {"lxc.mount.entry: /srv/gone srv none bind,optional 0 0", Fate::Restarts},
    {"lxc.mount.entry: /dev/fb0 dev/fb0 none bind,create=file", Fate::StaysDown},
    {"lxc.idmap: u 0 100000 1000", Fate::Unknown},
    {"mp0: /srv/gone,mp=/a,shared=1", Fate::StaysDown},
    {"mp0: /srv/own,mp=/a", Fate::StaysDown},
};

// Few combinations would start if all their settings were drawn alike.
FitCase combinedFitCase(const QList<FitCase> &cases, QRandomGenerator &random)
{
    FitCase combined;
    for (int draw = 0; draw < 8; ++draw) {
        const FitCase &next = cases[random.bounded(int(cases.size()))];
        if (combined.lines.contains(next.lines.split(':').first() + ':')
            || (draw > 0 && next.fate == Fate::StaysDown))
            continue;
        combined.lines += next.lines + '\n';
        combined.fate = std::max(combined.fate, next.fate);
        combined.preventsMove = combined.preventsMove || next.preventsMove;
    }
    return combined;
}

class UnequalPair
{
public:
    enum class Guest : quint8 { UnderHa, Plain, OnDeadNode };

    explicit UnequalPair(const FitCase &guest)
        : m_guest(guest),
          m_file(guest.isContainer ? "nodes/pve2/lxc/200.conf" : "nodes/pve2/qemu-server/200.conf")
    {
        const Box box;
        box.write(u"/proc/cpuinfo"_s,
                  QByteArray("processor\t: 0\nflags\t\t: " + m_flags + "\n\n").repeated(4));
        box.write(u"/var/lib/dpkg/status"_s,
                  "Package: pve-manager\nStatus: install ok installed\nVersion: 8.4.1\n\n"
                  "Package: pve-qemu-kvm\nVersion: 9.2.0-5\n");
        box.write(u"/usr/share/kvm/machine-versions-x86_64.json"_s,
                  R"([{"id":"pc-q35-9.2","type":"q35","version":"9.2"}])");
        box.write(u"/usr/share/perl5/PVE/QemuServer/Machine.pm"_s,
                  "our $PVE_MACHINE_VERSION = {\n '9.2' => {\n  highest => 1,\n },\n};\n");
        box.write(u"/etc/pve/virtual-guest/cpu-models.conf"_s,
                  "cpu-model: wide\n\tflags +sse4.1;+pcid\n\treported-model Nehalem\n");
        box.write(u"/dev/ttyS0"_s, {});
        box.write(u"/var/lib/vz/template/iso/both.iso"_s, {});
        box.write(QString::fromLatin1("/etc/pve/" + m_file), guest.lines + '\n');
        m_needs = box.run(u"guest-needs"_s, u"dash"_s).output;
    }

    ClusterSnapshot snapshot(Guest guest) const
    {
        PvePair pair;
        pair.running[1] = "200\n";
        pair.moreHaLines = "datacenter.cfg:ha: shutdown_policy=failover\n";
        pair.services = PvePair::service("vm:100", "pve1", "started");
        if (guest == Guest::UnderHa)
            pair.services += ','
                + PvePair::service(m_guest.isContainer ? "ct:200" : "vm:200", "pve2", "started");
        if (guest == Guest::OnDeadNode) {
            pair.dead = pve2;
            pair.nodeStates = {"online", "unknown"};
        }
        pair.storage += m_storages + guestLines();
        ClusterSnapshot now = withGuest(pair.snapshot(), {200, pve2, m_guest.isContainer});
        now = withOutput(now, pve1, "guest-needs", m_needs);
        now = withOutput(now, pve2, "guest-needs", m_ownOffer);
        NetInterfaces bridges(2);
        bridges[0].name = u"vmbr0"_s;
        bridges[1].name = u"vmbr1"_s;
        now.machines[pve1].interfaces.value = bridges.first(1);
        now.machines[pve2].interfaces.value = bridges;
        return now;
    }

    // The same pair, as setup surveys it.
    ActionPlan setupPlan() const
    {
        PveSample::Pair pair("guest");
        pair.setting("guestId", "200")
            .fact(pve1, "guest", m_file.constData())
            .edit("guest-files", {}, guestLines())
            .edit("storages", {}, m_storages)
            .fact(pve1, "guest-needs", m_needs.toBase64().constData())
            .fact(pve2, "guest-needs", m_ownOffer.toBase64().constData())
            .fact(pve1, "interface", "vmbr0")
            .fact(pve2, "interface", "vmbr0\nvmbr1")
            .fact(pve1, "free-memory", "64000000");
        ActionPlan plan;
        plan.findings = checkStage(pair.stage("guest"), pair).findings;
        return plan;
    }

private:
    QByteArray guestLines() const
    {
        QByteArray lines;
        for (const QByteArray &line : m_guest.lines.split('\n'))
            lines += m_file + ':' + line + '\n';
        return lines;
    }

    const FitCase m_guest;
    const QByteArray m_file;
    const QByteArray m_flags = "aes pclmulqdq pni popcnt sse4_1 sse4_2 ssse3";
    const QByteArray m_ownOffer
        = "node cpus 32\nnode release 9.0.3\nnode qemu 10.0.2\nnode flags md_clear pcid " + m_flags
        + '\n';
    const QByteArray m_storages = "storage.cfg:nfs: theirs\nstorage.cfg:\tnodes pve2\n";
    QByteArray m_needs;
};

Fate fateInPlan(const ActionPlan &plan)
{
    if (plan.blocked() || plan.confirmation.expected.endsWith(u"without start"))
        return Fate::StaysDown;
    const auto isDoubt = [](const Finding &finding) {
        return logText(finding.text).contains(u"may not start on");
    };
    return firstOf(plan.findings, isDoubt) ? Fate::Unknown : Fate::Restarts;
}

// Every plan that migrates VM 200 live, outside HA and under it.
QList<ActionPlan> liveMigrationPlans(const ClusterSnapshot &plain, const ClusterSnapshot &managed)
{
    return {guestPlanOf(VerbKind::Migrate, 200, plain),
            guestPlanOf(VerbKind::Migrate, 200, managed),
            nodePlanOf(VerbKind::EmptyNode, pve2, plain),
            nodePlanOf(VerbKind::EmptyNode, pve2, managed),
            nodePlanOf(VerbKind::Maintenance, pve2, managed)};
}

// The texts of the warnings and blockers with such an id.
QStringList objectionsOf(const ActionPlan &plan, QStringView idEnding)
{
    QStringList texts;
    for (const Finding &finding : plan.findings) {
        if (finding.id.endsWith(idEnding) && finding.severity > Severity::Note)
            texts << logText(finding.text);
    }
    return texts;
}

Fate fateInFailover(const ClusterSnapshot &now)
{
    return FailureModel(now, {}).predict({{FailureKind::Hang, pve2}}).guests.constLast().fate;
}
} // namespace

class TstGuestFit : public QObject
{
    Q_OBJECT
private slots:
    void thePredictionAndAllPlansAgree_data()
    {
        QTest::addColumn<FitCase>("guest");
        QRandomGenerator random(1);
        int number = 0;
        for (const QList<FitCase> *single : {&vmFitCases, &containerFitCases}) {
            QList<FitCase> cases = *single;
            for (qsizetype i = 0; i < single->size(); ++i)
                cases << combinedFitCase(*single, random);
            for (FitCase &guest : cases) {
                guest.isContainer = single == &containerFitCases;
                QTest::addRow("%d %s", ++number, guest.lines.simplified().constData()) << guest;
            }
        }
    }
    void thePredictionAndAllPlansAgree()
    {
        QFETCH(const FitCase, guest);
        const UnequalPair pair(guest);
        const ClusterSnapshot managed = pair.snapshot(UnequalPair::Guest::UnderHa);
        const ClusterSnapshot plain = pair.snapshot(UnequalPair::Guest::Plain);
        const ClusterSnapshot failed = pair.snapshot(UnequalPair::Guest::OnDeadNode);
        QCOMPARE(word(fateInFailover(managed)), word(guest.fate));
        for (const ActionPlan &plan :
             {guestPlanOf(VerbKind::ProtectGuest, 200, plain),
              guestPlanOf(VerbKind::TakeOverGuest, 200, failed), pair.setupPlan()})
            QVERIFY2(fateInPlan(plan) == guest.fate, PvePair::planSummaryText(plan).constData());
        const bool starts = guest.fate != Fate::StaysDown;
        QCOMPARE(findingTextOf(guestPlanOf(VerbKind::ManageGuest, 200, plain), "service.disks")
                     .isEmpty(),
                 starts);
        QCOMPARE(findingTextOf(nodePlanOf(VerbKind::RebootNode, pve2, managed), "services.down")
                     .isEmpty(),
                 starts);

        const Fate moved = guest.preventsMove ? Fate::StaysDown : guest.fate;
        for (const ActionPlan &plan : {guestPlanOf(VerbKind::Migrate, 200, plain),
                                       guestPlanOf(VerbKind::Migrate, 200, managed),
                                       guestPlanOf(VerbKind::Relocate, 200, managed),
                                       nodePlanOf(VerbKind::EmptyNode, pve2, plain),
                                       nodePlanOf(VerbKind::Maintenance, pve2, managed)})
            QVERIFY2(fateInPlan(plan) == moved, PvePair::planSummaryText(plan).constData());
        // The update shuts down only guests that cannot move. Its drain is blocked for the others.
        if (moved != Fate::StaysDown)
            QVERIFY(
                permanentMoveObstacleOf(guestsOf(managed).constLast(), pve1, managed).isEmpty());
    }

    void allLiveMigrationsAgreeOnTheProcessor_data()
    {
        QTest::addColumn<QByteArray>("cpu");
        QTest::addColumn<QString>("peer");
        for (const char *cpu : {"kvm64", "Westmere", "host"}) {
            for (const char *peer : {"same", "other model", "other vendor"})
                QTest::addRow("%s, %s", cpu, peer) << QByteArray(cpu) << QString::fromLatin1(peer);
        }
    }
    void allLiveMigrationsAgreeOnTheProcessor()
    {
        QFETCH(const QByteArray, cpu);
        QFETCH(const QString, peer);
        const UnequalPair pair({"cpu: " + cpu});
        const auto snapshot = [&](UnequalPair::Guest guest) {
            ClusterSnapshot now = pair.snapshot(guest);
            if (peer != u"same")
                now.machines[pve1].capacity.value.value().processor = u"Two"_s;
            if (peer == u"other vendor")
                now.machines[pve1].hypervisor.value.value().cpuFlags << u"svm"_s;
            return now;
        };
        const ClusterSnapshot managed = snapshot(UnequalPair::Guest::UnderHa);
        const bool blocks = cpu == "host" && peer != u"same";
        const bool warns = cpu == "Westmere" && peer == u"other vendor";
        const QList<ActionPlan> plans
            = liveMigrationPlans(snapshot(UnequalPair::Guest::Plain), managed);
        const QStringList objections = objectionsOf(plans.first(), u"migrate.processor");
        QCOMPARE(objections.size(), blocks || warns ? 1 : 0);
        for (const ActionPlan &plan : plans) {
            QCOMPARE(plan.blocked(), blocks);
            QCOMPARE(objectionsOf(plan, u"migrate.processor"), objections);
        }
        QCOMPARE(fateInFailover(managed), Fate::Restarts); // a start takes the new processor
    }

    void thePredictionAndAllPlansAgreeOnTheMemory_data()
    {
        QTest::addColumn<bool>("isContainer");
        QTest::addColumn<bool>("fits");
        for (const bool isContainer : {false, true}) {
            for (const bool fits : {true, false})
                QTest::addRow("%s that %s", isContainer ? "container" : "VM",
                              fits ? "fits" : "is too large")
                    << isContainer << fits;
        }
    }
    void thePredictionAndAllPlansAgreeOnTheMemory()
    {
        QFETCH(const bool, isContainer);
        QFETCH(const bool, fits);
        const UnequalPair pair(
            {.lines = fits ? "memory: 62500" : "memory: 62501", .isContainer = isContainer});
        const ClusterSnapshot plain = pair.snapshot(UnequalPair::Guest::Plain);
        ClusterSnapshot managed = pair.snapshot(UnequalPair::Guest::UnderHa);
        const Consequence failover
            = Takeover(managed, {}).checkMemoryFor(guestsOn(pve2, managed), pve1);
        QCOMPARE(failover.state == VerdictState::Ok, fits);
        QList<ActionPlan> plans = liveMigrationPlans(plain, managed);
        plans << guestPlanOf(VerbKind::Relocate, 200, managed)
              << guestPlanOf(VerbKind::ProtectGuest, 200, plain) << pair.setupPlan();
        for (const ActionPlan &plan : std::as_const(plans))
            QVERIFY2(objectionsOf(plan, u".memory").size() == (fits ? 0 : 1),
                     PvePair::planSummaryText(plan).constData());

        // Free memory changes all the time, which must not void a confirmation.
        const ActionPlan shown = nodePlanOf(VerbKind::Maintenance, pve2, managed);
        managed.machines[pve1].capacity.value.value().freeMemory.value += 4096;
        QVERIFY(!shown.blocked() && shown.sameAs(nodePlanOf(VerbKind::Maintenance, pve2, managed)));
    }

    void theUpdateShutsDownAGuestThatIsTooLargeForThePeer()
    {
        const ClusterSnapshot now
            = UnequalPair({"cores: 16"}).snapshot(UnequalPair::Guest::UnderHa);
        QCOMPARE(logText(permanentMoveObstacleOf(guestsOf(now).constLast(), pve1, now)),
                 u"it has 16 virtual CPUs, and pve1 allows at most 4"_s);
    }

    void aLiveMigrationKeepsTheRunningHardware()
    {
        ClusterSnapshot now = UnequalPair({"cpu: host\n[PENDING]\ncores: 16"})
                                  .snapshot(UnequalPair::Guest::UnderHa);
        QCOMPARE(fateInFailover(now), Fate::StaysDown);
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::Migrate, 200, now)), QString());
        now = withOutput(now, pve1, "capacity", "MemFree: 64000000 kB\nmodel name\t: Two\n");
        for (const VerbKind kind : {VerbKind::Maintenance, VerbKind::EmptyNode})
            QCOMPARE(blockersOf(nodePlanOf(kind, pve2, now)), u"migrate.processor"_s);
    }

    void mixedReleasesAreAdviceAndAWarningForAMigration()
    {
        ProbedPair pair{.snapshot
                        = UnequalPair({"cores: 1"}).snapshot(UnequalPair::Guest::UnderHa)};
        QCOMPARE(pair.problems("cluster.mixed"), u"cluster.mixedReleases"_s);
        QCOMPARE(pair.health().nextFailure.state, VerdictState::Ok);
        const auto warns = [&pair](int guest) {
            return !findingTextOf(guestPlanOf(VerbKind::Migrate, guest, pair.snapshot),
                                  "migrate.release")
                        .isEmpty();
        };
        QVERIFY(warns(200) && !warns(100));
        pair.snapshot = withOutput(pair.snapshot, pve2, "guest-needs",
                                   "node release 8.4.9\nnode qemu 9.2.1\n");
        QVERIFY(pair.problems("cluster.mixed").isEmpty() && !warns(200));
    }
};

BINOME_TEST(TstGuestFit)
#include "tst_guestfit.moc"
