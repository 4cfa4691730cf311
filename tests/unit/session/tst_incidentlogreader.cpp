// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/snapshotstore.h"
#include "core/diagnostics/machinetools.h"
#include "core/incidents/incidentrecord.h"
#include "core/incidents/incidentstore.h"
#include "core/session/incidentlogreader.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/fakecluster/fakereach.h"
#include "tests/testmain.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// The reader uses the tools only after a node failure.
class AbsentMachineTools : public MachineTools
{
public:
    std::unique_ptr<LogFollower> follow(const NodeName &, NodeLog) override { return {}; }
    QFuture<Expected<TaskLog>> taskLog(const NodeName &, const QString &) override { return {}; }
    Expected<QStringList> terminal(const NodeName &, const QString &) const override { return {}; }
    std::unique_ptr<GuestConsole> guestConsole(int, const NodeName &) override { return {}; }
    std::unique_ptr<BmcReader> bmcReader(const NodeName &) override { return {}; }
    std::optional<FenceDevice> profileBmc(const NodeName &) const override { return {}; }
    QFuture<BundleContent> gatherBundle(BundleKind) override { return {}; }
};

// A connected node with empty logs.
struct ReadNode {
    ReadNode()
    {
        Machine machine;
        machine.name = name;
        machine.contact.state = ContactState::Connected;
        snapshots.reset(u"pair"_s, {machine});
        reach.roots.insert(name, folder.path());
    }

    const NodeName name{u"n1"_s};
    Testing::FakeReach reach{QList<NodeName>{name}};
    Testing::FakeClock clock;
    SnapshotStore snapshots{clock};
    AbsentMachineTools tools;
    IncidentStore incidents;
    const QTemporaryDir folder;
    Journal auditLog{folder.filePath(u"journal.db"_s)};
    IncidentLogReader reader{IncidentLogReader::Parts{.reach = reach,
                                                      .tools = tools,
                                                      .snapshots = snapshots,
                                                      .incidents = incidents,
                                                      .clock = clock,
                                                      .auditLog = auditLog,
                                                      .cluster = u"pair"_s,
                                                      .settled = [] { return true; },
                                                      .redactor = [] { return Redactor(); }}};
};
} // namespace

class TstIncidentLogReader : public QObject
{
    Q_OBJECT
private slots:
    // A node that reboots within the token timeout is back before its guests are.
    void theLogsAreReadAgainShortlyAfterANodeHasReturned()
    {
        IncidentRecord reboot;
        reboot.type = IncidentType::NodeFailure;
        reboot.from = QDateTime::fromSecsSinceEpoch(1'800'000'000, Qt::UTC);
        reboot.until = reboot.from.addSecs(27);
        QVERIFY(IncidentLogReader::needsAnotherReading(reboot, reboot.until.addSecs(10)));
        QVERIFY(!IncidentLogReader::needsAnotherReading(reboot, reboot.until.addSecs(600)));
    }

    // A kernel error changes nothing that a poll would notice.
    void theLogsOfAQuietClusterAreReadRegularly()
    {
        ReadNode node;
        QSignalSpy finished(&node.reader, &IncidentLogReader::finished);
        auto *next = node.reader.findChild<QTimer *>();
        QVERIFY(next);
        node.reader.follow();
        for (int reading = 0; reading < 2; ++reading) {
            next->start(0ms);
            QVERIFY(finished.wait(60'000));
            QVERIFY(finished.last().first().value<QList<Error>>().isEmpty());
            QVERIFY(next->isActive());
            QCOMPARE(next->intervalAsDuration(), 5min);
        }
    }

    void unreadLogsAreRetriedAndReportedOnce()
    {
        ReadNode node;
        node.reach.transport(node.name)->setStreamLimit(0); // every command fails
        IncidentLogReader &reader = node.reader;
        QSignalSpy finished(&reader, &IncidentLogReader::finished);
        const QSignalSpy reported(&reader, &IncidentLogReader::readFailedRepeatedly);
        auto *retry = reader.findChild<QTimer *>();
        QVERIFY(retry);
        reader.follow();

        QList<int> pauses; // seconds
        QList<qsizetype> reports;
        for (int attempt = 0; attempt < 5; ++attempt) {
            QVERIFY(retry->isActive());
            retry->start(0ms);
            QVERIFY(finished.wait(60'000));
            pauses << retry->interval() / 1000;
            reports << reported.size();
        }
        QCOMPARE(pauses, (QList<int>{10, 20, 30, 900, 900}));
        QCOMPARE(reports, (QList<qsizetype>{0, 0, 0, 1, 1}));
    }
};

BINOME_TEST(TstIncidentLogReader)
#include "tst_incidentlogreader.moc"
