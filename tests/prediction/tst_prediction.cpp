// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/predictedoutage.h"
#include "core/model/prediction/failuremodel.h"
#include "core/model/prediction/nextfailure.h"
#include "scenario/catalog.h"
#include "scenario/player.h"
#include "scenario/virtualstage.h"
#include "tests/faults/articleprobes.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::string_literals;

// Queries the failure model just before each failure in the lab's scenarios, and compares its
// prediction with what the lab then does. The two are implemented independently.
class TstPrediction : public QObject
{
    Q_OBJECT
private slots:
    void cleanupTestCase();
    void outcomeMatchesPrediction_data();
    void outcomeMatchesPrediction();
    void anIncidentsRangeContainsTheTimeToTheStart();

private:
    int m_guests = 0;
    int m_unknown = 0;
};

namespace
{
constexpr Lab::Time failover{120'000}; // the longest failover time
constexpr Lab::Time aftermath{150'000};
constexpr Lab::Time settled{300'000}; // earlier failures are detected and recovered by then

// Excludes the loss of only the link between the nodes, or of one node's path to the disk. The
// model has no such failures.
QList<Failure> failuresOfCutLink(const QString &line)
{
    const NodeName end(line.section(u':', 1));
    if (line == u"drbd"_s)
        return {{FailureKind::ReplicationLink, {}}};
    if (line == u"lan:quorum"_s)
        return {{FailureKind::QuorumDisk, {}}};
    if (line.startsWith(u"lan:"))
        return {{FailureKind::Network, end}};
    return line.startsWith(u"ipmi:") ? QList{Failure{FailureKind::Bmc, end}} : QList<Failure>();
}

QList<Failure> failuresOf(const std::vector<std::string> &event)
{
    const auto word = [&event](std::size_t at) {
        return at < event.size() ? QString::fromStdString(event[at]) : QString();
    };
    const NodeName node(word(1));
    if (word(0) == u"cut"_s)
        return failuresOfCutLink(word(1));
    const bool power = word(0) == u"power-cut"_s;
    if (!power && word(0) != u"hang"_s && word(0) != u"kill"_s)
        return {};
    if (word(1) == u"quorum"_s)
        return {{FailureKind::QuorumDisk, {}}};
    QList<Failure> failures{{power ? FailureKind::PowerLoss : FailureKind::Hang, node}};
    if (word(2) == u"--with-bmc"_s)
        failures << Failure{FailureKind::Bmc, node};
    return failures;
}

Lab::Script scriptOf(const QByteArray &text)
{
    Lab::Script script;
    if (const auto wrong = Lab::parseScript(text.toStdString(), script))
        qFatal("%s", wrong->c_str());
    return script;
}

// The availability of a guest, measured from its users' side.
class Ping
{
public:
    void recordPingState(const Lab::Facts &facts, int guest, Lab::Time now)
    {
        answers = Lab::holds(facts, "ping " + std::to_string(guest) + " answers");
        if (answers)
            m_since = now;
        longest = std::max(longest, now - m_since);
    }
    bool answers = true;
    Lab::Time longest{0};

private:
    Lab::Time m_since{0};
};

bool fateMatchesPing(Fate fate, const Ping &ping)
{
    switch (fate) {
    case Fate::GoesOn:
        return ping.answers && ping.longest == Lab::Time{0};
    case Fate::Restarts:
    case Fate::RestartsOnOldData:
        return ping.answers && ping.longest > Lab::Time{0} && ping.longest <= failover;
    case Fate::Unprotected:
    case Fate::StaysDown:
        return !ping.answers || ping.longest > failover;
    case Fate::Unknown:
        break;
    }
    return true;
}
} // namespace

void TstPrediction::outcomeMatchesPrediction_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("step");
    for (const Lab::ScenarioText &one : Lab::scenarioTexts()) {
        if (one.name == "fence-ack-too-early"s) // the model cannot see the pending ack
            continue;
        const Lab::Script script = scriptOf(one.text);
        // If a scenario's outcome is random, it is still random at the next failure.
        for (std::size_t i = 0; i < script.steps.size() && !script.endDiffers; ++i) {
            const Lab::Step &step = script.steps[i];
            if (step.kind == Lab::Step::Kind::Event && !failuresOf(step.words).isEmpty())
                QTest::addRow("%s, line %d", one.name, step.line) << QByteArray(one.text) << int(i);
        }
    }
    for (const char *disk : {"node1 r1", "node1 r2", "node2 r1", "node2 r2"}) {
        for (const char *second : {"power-cut node1", "hang node2", "cut lan:node1", "cut drbd"}) {
            const QByteArray text = "title: Two faults\nrule: none\nat 5 disk-fail "_ba + disk
                + "\nat 10 " + second + "\nend 100 running node1\n"; // the end is not played
            QTest::addRow("disk-fail %s, then %s", disk, second)
                << text << int(scriptOf(text).steps.size()) - 1;
        }
    }
}

void TstPrediction::outcomeMatchesPrediction()
{
    QFETCH(const QByteArray, text);
    QFETCH(const int, step);
    Lab::Script script = scriptOf(text);
    const std::vector<std::string> event = script.steps[std::size_t(step)].words;
    script.steps.resize(std::size_t(step));
    script.ends.clear();
    Lab::VirtualStage stage(1);
    Lab::Player(stage).play(script);
    if (step > 0)
        stage.pass(stage.now() + settled, [] { return false; });

    const ClusterSnapshot snapshot = *Faults::articleProbes(stage.simulation()).poll();
    const QList<ReplicationView> copies = replicationOf(snapshot);
    const Prediction predictedOutcome = FailureModel(snapshot, copies).predict(failuresOf(event));
    QVERIFY(!stage.apply(event));
    QMap<int, Ping> pings;
    const Lab::Time began = stage.now();
    stage.pass(began + aftermath, [&] {
        for (const GuestFate &guest : predictedOutcome.guests)
            pings[guest.id].recordPingState(stage.facts(), guest.id, stage.now() - began);
        return false;
    });

    QStringList wrong;
    for (const GuestFate &guest : predictedOutcome.guests) {
        ++m_guests;
        m_unknown += guest.fate == Fate::Unknown ? 1 : 0;
        const Ping ping = pings[guest.id];
        if (!fateMatchesPing(guest.fate, ping))
            wrong << u"%1: predicted %2 (%3), but %4 after %5 s"_s.arg(guest.id)
                         .arg(QLatin1StringView(word(guest.fate)),
                              rendered(guest.why, QLocale::c()),
                              ping.answers ? u"it is reachable"_s : u"it is unreachable"_s)
                         .arg(double(ping.longest.count()) / 1000);
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
}

void TstPrediction::anIncidentsRangeContainsTheTimeToTheStart()
{
    for (const char *token : {"22000", "30000", "54000", "90000"}) {
        Lab::VirtualStage stage(1);
        QVERIFY(!stage.apply({"set", "token", token}));
        const std::vector<std::string> event{"power-cut", "node2"};
        const ClusterSnapshot snapshot = *Faults::articleProbes(stage.simulation()).poll();
        const QList<ReplicationView> copies = replicationOf(snapshot);
        const TimeRange range
            = predictedOutage(FailureModel(snapshot, copies).predict(failuresOf(event)), 102)
                  .value();
        QVERIFY(!stage.apply(event));
        const Lab::Time began = stage.now();
        stage.pass(began + aftermath,
                   [&] { return Lab::holds(stage.facts(), "102 booting node1"); });
        QCOMPARE_GE((stage.now() - began).count(), range.least.count());
        QCOMPARE_LE((stage.now() - began).count(), range.most.count());
    }
}

void TstPrediction::cleanupTestCase()
{
    qInfo("%d guest outcomes predicted, %d of them unknown", m_guests, m_unknown);
}

BINOME_TEST(TstPrediction)
#include "tst_prediction.moc"
