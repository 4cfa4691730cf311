// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/safeguards.h"
#include "tests/testmain.h"
#include "tests/unit/splitsample.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Sample;

namespace
{
// A request, a change to the sample cluster, and the expected finding.
struct Case {
    const char *name;
    Verb userReq;
    Change change;
    Severity severity;
    const char *finding;
};

void everyVerb(const std::function<void(const char *, const Verb &)> &take)
{
    for (const auto &[name, kind] :
         {std::pair("connect", VerbKind::Connect), std::pair("disconnect", VerbKind::Disconnect),
          std::pair("pause", VerbKind::PauseSync), std::pair("resume", VerbKind::ResumeSync),
          std::pair("verify", VerbKind::Verify), std::pair("repair", VerbKind::Repair),
          std::pair("invalidate", VerbKind::Invalidate), std::pair("primary", VerbKind::Primary),
          std::pair("secondary", VerbKind::Secondary), std::pair("attach", VerbKind::Attach),
          std::pair("detach", VerbKind::Detach), std::pair("adjust", VerbKind::Adjust),
          std::pair("rate", VerbKind::SetRate)})
        take(name, verb(kind));
}

constexpr auto blocker = Severity::Blocker;
constexpr auto warning = Severity::Warning;

QList<Case> connectionCases()
{
    return {
        // Connect
        {"connected already", verb(VerbKind::Connect), [](auto &) {}, blocker, "drbd.nothing"},
        {"apart for an unknown reason", verb(VerbKind::Connect),
         [](ClusterSnapshot &s) { disconnectDrbd(s, 1, alone, waits); }, warning, "drbd.apart"},
        {"both Primary while apart", verb(VerbKind::Connect),
         [](ClusterSnapshot &s) { disconnectDrbd(s, 1, alone, waits); }, warning,
         "drbd.bothprimary"},
        // Disconnect
        {"both Primary", verb(VerbKind::Disconnect), [](auto &) {}, blocker, "drbd.bothprimary"},
        {"the peer's role is not known", verb(VerbKind::Disconnect),
         [](ClusterSnapshot &s) {
             peerIn(s, 1, 1).role = Role::Unknown;
             silence(s, 2);
         },
         blocker, "drbd.bothprimary"},
        {"only the own side says that the peer is Primary", verb(VerbKind::Disconnect),
         [](ClusterSnapshot &s) { drbd(s, 2, 1).role = Role::Secondary; }, blocker,
         "drbd.bothprimary"},
        {"only the peer says that it is Primary", verb(VerbKind::Disconnect),
         [](ClusterSnapshot &s) { peerIn(s, 1, 1).role = Role::Secondary; }, blocker,
         "drbd.bothprimary"},
        {"disconnected already", verb(VerbKind::Disconnect),
         [](ClusterSnapshot &s) { disconnectDrbd(s, 1, alone, waits); }, blocker, "drbd.nothing"},
        {"a resync runs", verb(VerbKind::Disconnect),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             peerIn(s, 1, 1).connection = DrbdConnection::SyncSource;
         },
         warning, "drbd.resync"},
        {"guests could be restarted on old data", verb(VerbKind::Disconnect), secondarySides,
         warning, "drbd.stale"},
        {"guests not known", verb(VerbKind::Disconnect),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             for (Machine &machine : s.machines)
                 machine.guestStorage = {};
         },
         warning, "drbd.stale"},
    };
}

QList<Case> syncCases()
{
    return {
        // Pause and resume
        {"paused already", verb(VerbKind::PauseSync),
         [](ClusterSnapshot &s) { drbd(s, 1, 1).flags = QStringLiteral("r--u--"); }, blocker,
         "drbd.nothing"},
        {"flags not printed", verb(VerbKind::PauseSync),
         [](ClusterSnapshot &s) { drbd(s, 1, 1).flags.clear(); }, blocker, "drbd.unknown"},
        {"margin lost by a pause", verb(VerbKind::PauseSync),
         [](ClusterSnapshot &s) { peerIn(s, 1, 1).connection = DrbdConnection::SyncTarget; },
         warning, "drbd.margin"},
        {"nobody paused", verb(VerbKind::ResumeSync), [](auto &) {}, blocker, "drbd.nothing"},
        {"paused by the peer, too", verb(VerbKind::ResumeSync),
         [](ClusterSnapshot &s) { drbd(s, 1, 1).flags = QStringLiteral("r-pu--"); }, warning,
         "drbd.paused"},
        {"waits for another resource", verb(VerbKind::ResumeSync),
         [](ClusterSnapshot &s) { drbd(s, 1, 1).flags = QStringLiteral("ra-u--"); }, warning,
         "drbd.paused"},
        // Verify
        {"verify while a resync runs", verb(VerbKind::Verify),
         [](ClusterSnapshot &s) { peerIn(s, 1, 1).connection = DrbdConnection::SyncSource; },
         blocker, "drbd.connection"},
        {"verify a poor copy", verb(VerbKind::Verify),
         [](ClusterSnapshot &s) { setDisks(s, 1, DiskState::UpToDate, DiskState::Inconsistent); },
         blocker, "drbd.disk"},
        {"no verify-alg", verb(VerbKind::Verify),
         [](ClusterSnapshot &s) {
             s.machines[node(1)].drbdConfig.value->resources.first().settings.remove(
                 QStringLiteral("syncer/verify-alg"));
         },
         blocker, "drbd.verifyalg"},
        {"configuration not known", verb(VerbKind::Verify),
         [](ClusterSnapshot &s) { s.machines[node(1)].drbdConfig = {}; }, blocker, "drbd.config"},
    };
}

QList<Case> repairCases()
{
    return {
        // Repair
        {"repair while both are Primary", verb(VerbKind::Repair, 2), [](auto &) {}, blocker,
         "drbd.bothprimary"},
        {"repair of the Primary", verb(VerbKind::Repair, 1), secondarySides, blocker,
         "drbd.victim"},
        {"repair with two Secondaries", verb(VerbKind::Repair, 2),
         [](ClusterSnapshot &s) { setRoles(s, 1, Role::Secondary, Role::Secondary); }, blocker,
         "drbd.kept"},
        {"nothing differs", verb(VerbKind::Repair, 2), secondarySides, blocker, "drbd.nothing"},
        {"difference not known", verb(VerbKind::Repair, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             drbd(s, 2, 1).counters.outOfSync.reset();
         },
         blocker, "drbd.unknown"},
        // Invalidate
        {"the only good copy", verb(VerbKind::Invalidate, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             setDisks(s, 1, DiskState::Inconsistent, DiskState::UpToDate);
         },
         blocker, "drbd.onlycopy"},
        {"the peer's copy is not known", verb(VerbKind::Invalidate, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             disconnectDrbd(s, 1, waits, waits);
             silence(s, 1);
         },
         blocker, "drbd.onlycopy"},
        {"a Primary", verb(VerbKind::Invalidate, 1), secondarySides, blocker, "drbd.primary"},
        {"in use", verb(VerbKind::Invalidate, 1), secondarySides, blocker, "drbd.guests"},
        {"not connected", verb(VerbKind::Invalidate, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             disconnectDrbd(s, 1, waits, waits);
         },
         blocker, "drbd.connection"},
    };
}

QList<Case> promotionCases()
{
    return {
        // Primary
        {"Primary already", verb(VerbKind::Primary), [](auto &) {}, blocker, "drbd.nothing"},
        {"second Primary not allowed", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             s.machines[node(2)].drbdConfig.value->resources.first().settings.remove(
                 QStringLiteral("net/allow-two-primaries"));
         },
         blocker, "drbd.twoprimaries"},
        {"second Primary without protocol C", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             drbd(s, 2, 1).protocol = 'A';
         },
         blocker, "drbd.protocol"},
        {"second Primary during a resync", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             setDisks(s, 1, DiskState::UpToDate, DiskState::Inconsistent);
         },
         blocker, "drbd.disk"},
        {"Primary beside one that is apart", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             disconnectDrbd(s, 1, waits, waits);
         },
         blocker, "drbd.peer"},
        {"Primary beside a silent node", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             disconnectDrbd(s, 1, waits, waits);
             silence(s, 1);
         },
         blocker, "drbd.peer"},
    };
}

QList<Case> lonePrimaryCases()
{
    return {
        {"Primary alone", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             setRoles(s, 1, Role::Secondary, Role::Secondary);
             disconnectDrbd(s, 1, waits, waits);
         },
         warning, "drbd.alone"},
        {"Primary of a poor copy", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             setRoles(s, 1, Role::Secondary, Role::Secondary);
             setDisks(s, 1, DiskState::Inconsistent, DiskState::Inconsistent);
         },
         blocker, "drbd.disk"},
        {"Primary of the older copy", verb(VerbKind::Primary, 2),
         [](ClusterSnapshot &s) {
             setRoles(s, 1, Role::Secondary, Role::Secondary);
             disconnectDrbd(s, 1, waits, waits);
             s.machines[node(1)].drbdGenerations
                 = observedFact(node(1), "drbd-generations",
                                DrbdGenerations{{DrbdGeneration{r1, 0, {0xA0, 0xB0, 0xC0, 0xD0}}}});
             s.machines[node(2)].drbdGenerations
                 = observedFact(node(2), "drbd-generations",
                                DrbdGenerations{{DrbdGeneration{r1, 0, {0xB0, 0, 0xC0, 0xD0}}}});
         },
         blocker, "copy.loss"},
    };
}

QList<Case> demotionCases()
{
    return {
        // Secondary
        {"Secondary below guests", verb(VerbKind::Secondary), [](auto &) {}, blocker,
         "drbd.guests"},
        {"Secondary below active volumes", verb(VerbKind::Secondary),
         [](ClusterSnapshot &s) { stopGuests(s, 1); }, blocker, "drbd.volumes"},
        {"Secondary, volumes not known", verb(VerbKind::Secondary),
         [](ClusterSnapshot &s) {
             stopGuests(s, 1);
             s.machines[node(1)].logicalVolumes = {};
         },
         warning, "drbd.volumes"},
        {"Secondary, guests not known", verb(VerbKind::Secondary),
         [](ClusterSnapshot &s) { s.machines[node(1)].running = {}; }, blocker, "drbd.guests"},
        {"Secondary, a storage not known", verb(VerbKind::Secondary),
         [](ClusterSnapshot &s) {
             stopGuests(s, 1);
             for (Machine &machine : s.machines) {
                 if (machine.guestStorage.value)
                     machine.guestStorage.value->storages.clear();
             }
         },
         blocker, "drbd.guests"},
        {"Secondary with writes of its own", verb(VerbKind::Secondary),
         [](ClusterSnapshot &s) {
             disconnectDrbd(s, 1, waits, waits);
             stopGuests(s, 1);
             deactivate(s, 1);
             drbd(s, 1, 1).counters.outOfSync = Bytes{3 << 20};
             s.machines[node(1)]
                 .drbdConfig.value->resources.first()
                 .settings[QStringLiteral("net/after-sb-1pri")]
                 .value
                 = QStringLiteral("discard-secondary");
         },
         Severity::Error, "copy.loss"},
        {"Secondary already", verb(VerbKind::Secondary, 2), secondarySides, blocker,
         "drbd.nothing"},
    };
}

QList<Case> diskCases()
{
    return {
        // Attach, detach, adjust, rate
        {"attached already", verb(VerbKind::Attach), [](auto &) {}, blocker, "drbd.nothing"},
        {"detach the only good copy", verb(VerbKind::Detach),
         [](ClusterSnapshot &s) { setDisks(s, 1, DiskState::UpToDate, DiskState::Inconsistent); },
         blocker, "drbd.onlycopy"},
        {"detach without a peer", verb(VerbKind::Detach),
         [](ClusterSnapshot &s) { disconnectDrbd(s, 1, waits, waits); }, blocker, "drbd.onlycopy"},
        {"detached already", verb(VerbKind::Detach),
         [](ClusterSnapshot &s) { setDisks(s, 1, DiskState::Diskless, DiskState::UpToDate); },
         blocker, "drbd.nothing"},
        {"detach", verb(VerbKind::Detach), [](auto &) {}, warning, "drbd.diskless"},
        {"adjust two Primaries", verb(VerbKind::Adjust), [](auto &) {}, warning,
         "drbd.bothprimary"},
        {"adjust what somebody disconnected", verb(VerbKind::Adjust),
         [](ClusterSnapshot &s) { disconnectDrbd(s, 1, alone, waits); }, blocker,
         "drbd.connection"},
        {"adjust without files", verb(VerbKind::Adjust),
         [](ClusterSnapshot &s) { s.machines[node(1)].drbdConfig = {}; }, blocker, "drbd.config"},
        {"return to a rate that is not known", verb(VerbKind::SetRate),
         [](ClusterSnapshot &s) { s.machines[node(1)].drbdConfig = {}; }, blocker, "drbd.config"},
        {"a rate on one side only", verb(VerbKind::SetRate),
         [](ClusterSnapshot &s) { silence(s, 2); }, warning, "drbd.oneside"},
    };
}

QList<Case> cases()
{
    return connectionCases() + syncCases() + repairCases() + promotionCases() + lonePrimaryCases()
        + demotionCases() + diskCases();
}
} // namespace

// The blockers and warnings of DRBD actions.
class TstDrbdFindings : public QObject
{
    Q_OBJECT
private slots:
    void reportsTheExpectedFinding_data();
    void reportsTheExpectedFinding();
    void unknownStateBlocks_data();
    void unknownStateBlocks();
    void aSplitBrainIsNotConnected();
};

void TstDrbdFindings::reportsTheExpectedFinding_data()
{
    QTest::addColumn<int>("row");
    const QList<Case> all = cases();
    for (int i = 0; i < all.size(); ++i)
        QTest::newRow(all[i].name) << i;
}

void TstDrbdFindings::reportsTheExpectedFinding()
{
    QFETCH(int, row);
    const Case one = cases()[row];
    ClusterSnapshot s = drbdCluster();
    one.change(s);
    const ActionPlan plan = withSafeguards(planDrbd(one.userReq, s), s);
    QVERIFY2(has(plan, one.severity, one.finding), dumpPlan(plan).constData());
    QCOMPARE(plan.blocked(), one.severity == Severity::Blocker);
}

void TstDrbdFindings::unknownStateBlocks_data()
{
    QTest::addColumn<Verb>("userReq");
    QTest::addColumn<int>("what");
    everyVerb([](const char *name, const Verb &userReq) {
        const char *whats[]{"silent", "never asked", "no name",  "no release",
                            "DRBD 9", "no resource", "no state", "no machine"};
        for (int what = 0; what < 8; ++what)
            QTest::addRow("%s, %s", name, whats[what]) << userReq << what;
    });
}

void TstDrbdFindings::unknownStateBlocks()
{
    QFETCH(Verb, userReq);
    QFETCH(int, what);
    ClusterSnapshot s = drbdCluster();
    Machine &machine = s.machines[node(1)];
    const Change changes[]{
        [](ClusterSnapshot &c) { silence(c, 1); },
        [&](ClusterSnapshot &) { machine.drbd = {}; },
        [&](ClusterSnapshot &) { machine.drbd.value->resources.first().name = {}; },
        [&](ClusterSnapshot &) { machine.drbd.value->version.clear(); },
        [&](ClusterSnapshot &) {
            machine.drbd.value = DrbdStatus{QStringLiteral("9.0.14"), true, {}};
        },
        [&](ClusterSnapshot &) { userReq.resource = ResourceName(QStringLiteral("r7")); },
        [](ClusterSnapshot &c) { drbd(c, 1, 1).peers.clear(); },
        [&](ClusterSnapshot &) { userReq.node = NodeName(QStringLiteral("node7")); },
    };
    changes[what](s);
    const ActionPlan plan = planDrbd(userReq, s);
    QVERIFY2(has(plan, Severity::Blocker, "drbd.unknown"), dumpPlan(plan).constData());
    QVERIFY(plan.steps.empty());
}

void TstDrbdFindings::aSplitBrainIsNotConnected()
{
    ClusterSnapshot s = drbdCluster();
    disconnectDrbd(s, 1, alone, alone);
    DrbdLogEntry line;
    line.kind = DrbdLogKind::SplitBrain;
    line.minor = 1;
    s.machines[node(1)].drbdLog = observedFact(node(1), "drbd-log", DrbdLog{{line}});
    const ActionPlan plan = planDrbd(verb(VerbKind::Connect), s);
    QVERIFY2(has(plan, Severity::Blocker, "drbd.splitbrain"), dumpPlan(plan).constData());
    QCOMPARE(plan.findings.first().evidence.first().probe.text(), QStringLiteral("drbd-log"));
}

BINOME_TEST(TstDrbdFindings)
#include "tst_drbdfindings.moc"
