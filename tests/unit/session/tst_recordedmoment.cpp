// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/replay.h"
#include "core/session/recordedmoment.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/testmain.h"

#include <QBuffer>
#include <QTest>

using namespace Core;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
const NodeName alpha(u"alpha"_s);
const NodeName beta(u"beta"_s);
const QByteArray secret = "Tr0ub&dor";
const QByteArray sum = QByteArray("5e").repeated(32);
const QByteArray otherSum = QByteArray("a7").repeated(32);

Probe probe(const QString &id)
{
    Probe probe;
    probe.id = ProbeId(id);
    return probe;
}

// A store that observes two reachable nodes.
struct ObservedStoreFixture {
    ObservedStoreFixture()
    {
        Machine one;
        one.name = alpha;
        Machine other;
        other.name = beta;
        store.reset(u"pair"_s, {one, other});
        for (const NodeName &node : {alpha, beta})
            contact(node, {ContactState::Connected, clock.now(), {}});
    }
    void contact(const NodeName &node, const Contact &contact)
    {
        store.apply({{node, Observer(Workstation()), {ContactFact{contact}}}});
    }
    void answer(const NodeName &node, const QString &id, const QByteArray &output)
    {
        ProbeResult result;
        result.machine = node;
        result.probe = ProbeId(id);
        result.output = output;
        result.at = clock.now();
        store.setEvidence(result, {result.at, 0ms, 750ms, false});
        asked << MachineProbe{node, probe(id)};
    }
    std::shared_ptr<const Recording> recordCurrentMoment() const
    {
        QByteArray bytes = recordingOf(captureMoment(store, asked, clock), {secret, sum, otherSum},
                                       {sum, otherSum});
        QBuffer file(&bytes);
        file.open(QIODevice::ReadOnly);
        return std::make_shared<const Recording>(readRecording(file).value_or(Recording()));
    }

    Testing::FakeClock clock;
    SnapshotStore store{clock};
    QList<MachineProbe> asked;
};

const QByteArray drbd = "version: 8.3.13 (api:88/proto:86-96)\n"
                        " 1: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r-----\n"
                        "    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:b oos:0\n";
} // namespace

// The snapshot that goes into the diagnostic bundle.
class TstRecordedMoment : public QObject
{
    Q_OBJECT
private slots:
    void theSnapshotIsCompleteBeforePlaybackStarts()
    {
        ObservedStoreFixture seen;
        seen.answer(alpha, u"drbd"_s, drbd);
        seen.clock.advance(40s);
        seen.answer(beta, u"drbd"_s, drbd);
        Replay replay(seen.recordCurrentMoment()); // playback has not started
        const SnapshotPtr shown = replay.store().current();
        for (const NodeName &node : {alpha, beta}) {
            QVERIFY(shown->machines[node].drbd.known());
            QCOMPARE(shown->machines[node].contact.state, ContactState::Connected);
        }
        QCOMPARE(replay.clock().now(), seen.clock.now());
        QCOMPARE(replay.store().age({alpha, ProbeId(u"drbd"_s), 0, 0}),
                 std::optional<std::chrono::milliseconds>(40s));
    }

    void overdueProbesStayOverdue()
    {
        ObservedStoreFixture seen;
        seen.answer(alpha, u"drbd"_s, drbd);
        seen.store.updateLastSeen(alpha, ProbeId(u"drbd"_s), {seen.clock.now(), 0ms, 750ms, true});
        Replay replay(seen.recordCurrentMoment());
        const Machine shown = replay.store().current()->machines[alpha];
        QVERIFY(shown.drbd.value);
        QVERIFY(!shown.drbd.known());
    }

    void theRecordingContainsNoSecret()
    {
        const QString word = QString::fromUtf8(secret);
        ObservedStoreFixture seen;
        seen.answer(alpha, u"log"_s, "the agent failed with " + secret + " twice");
        const Message inner = message("%1", {word});
        seen.contact(beta,
                     {ContactState::Refused, seen.clock.now(),
                      Error{ErrorKind::AuthRefused, message("%1 %2", {word, MessageList{inner}}),
                            u"it said "_s + word}});
        const auto recording = seen.recordCurrentMoment();
        QCOMPARE(recording->records.size(), 3);
        for (const Record &record : recording->records) {
            if (const auto *answer = std::get_if<ProbeResult>(&record.what)) {
                QCOMPARE(answer->output, QByteArray("the agent failed with *** twice"));
            } else if (const auto &error = std::get<RecordedContact>(record.what).contact.error) {
                QCOMPARE(logText(error->what), u"*** ***"_s);
                QCOMPARE(error->detail, u"it said ***"_s);
            }
        }
    }

    // The checksum of a whole file would allow guessing its password. A difference between two
    // checksums must still show, because it is a finding.
    void maskedChecksumsStillDiffer()
    {
        ObservedStoreFixture seen;
        seen.answer(alpha, u"clusterconf-sum"_s, sum + "  /etc/pve/cluster.conf\n");
        seen.answer(beta, u"clusterconf-sum"_s, otherSum + "  /etc/pve/cluster.conf\n");
        Replay replay(seen.recordCurrentMoment());
        const auto machines = replay.store().current()->machines;
        QVERIFY(machines[alpha].configFile.known() && machines[beta].configFile.known());
        const QByteArray one = machines[alpha].configFile.value->sha256;
        const QByteArray other = machines[beta].configFile.value->sha256;
        QVERIFY(one != other);
        QVERIFY(one != sum && other != otherSum);
    }
};

BINOME_TEST(TstRecordedMoment)
#include "tst_recordedmoment.moc"
