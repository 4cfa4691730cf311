// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "tests/corelab/openlab.h"
#include "tests/reconstruct/incidenttext.h"
#include "tests/testmain.h"

#include <QDir>
#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
bool waitForLabFact(OpenLab &lab, const QByteArray &fact)
{
    return OpenLab::waitForLabState(
        [&] { return lab.lab({u"facts"_s}) && lab.lastOutput().contains(fact); });
}

const QList<IncidentRecord> &storedIncidents(OpenLab &lab)
{
    return lab.session().monitor().incidents().records();
}

QList<IncidentRecord> incidentsOfType(OpenLab &lab, IncidentType type)
{
    QList<IncidentRecord> records = storedIncidents(lab);
    records.removeIf([type](const IncidentRecord &record) { return record.type != type; });
    return records;
}

// Reads the logs again and returns the errors.
QList<Error> readLogsAgain(OpenLab &lab)
{
    std::optional<QList<Error>> unread;
    lab.session().readLogs([&unread](const QList<Error> &errors) { unread = errors; });
    static_cast<void>(OpenLab::within([&] { return unread.has_value(); }));
    return unread.value_or(QList<Error>(3));
}

// Adds "Power Supply: input lost" to the event log of node1's BMC, as its firmware would.
bool recordPowerLoss(OpenLab &lab)
{
    const FenceDevice bmc = lab.snapshot()->configuration.value().fenceDevices.constFirst();
    QFile configuration(lab.folder() + u"/nodes/node2/etc/pve/cluster.conf"_s);
    if (!configuration.open(QIODevice::ReadOnly))
        return false;
    const QString password = QRegularExpression(u"passwd=\"([^\"]*)"_s)
                                 .match(QString::fromUtf8(configuration.readAll()))
                                 .captured(1);
    QProcess ipmitool;
    ipmitool.setEnvironment(QProcess::systemEnvironment() << u"IPMI_PASSWORD="_s + password);
    ipmitool.startCommand(u"ipmitool -I lanplus -C 3 -L operator -E -H %1 -p %2 -U %3 "
                          "raw 0x0a 0x44 0 0 2 0 0 0 0 0x20 0 4 8 0x31 0x6f 3 0xff 0xff"_s.arg(
                              bmc.address, QString::number(bmc.port.value_or(623)), bmc.login));
    return ipmitool.waitForFinished() && ipmitool.exitCode() == 0;
}
} // namespace

// The session reads the logs over real SSH and IPMI. The training cluster runs ten times as fast
// as its configured timeouts, so the accuracy of outages is checked in tests/reconstruct instead.
class TstLabMissedIncidents : public QObject
{
    Q_OBJECT
private slots:
    void init() { QDir(QFileInfo(incidentsPath(u"lab"_s)).path()).removeRecursively(); }

    void aFailoverWithTheConsoleClosedIsListedOnce()
    {
        OpenLab lab;
        QVERIFY2(lab.started(), lab.lastOutput().constData());
        QVERIFY(lab.lab({u"do"_s, u"clock"_s, u"node2"_s, u"10800"_s}));
        QVERIFY(lab.lab({u"power-cut"_s, u"node1"_s}));
        QVERIFY(waitForLabFact(lab, "100 running node2"));
        QVERIFY(waitForLabFact(lab, "101 running node2"));

        QVERIFY(lab.open());
        lab.session().startIncidentStorage();
        const auto failures = [&lab] { return incidentsOfType(lab, IncidentType::NodeFailure); };
        QVERIFY(OpenLab::within([&] { return failures().value(0).outages.size() >= 2; }));
        const IncidentRecord found = failures().constFirst();
        QCOMPARE(found.subject, u"node1"_s);
        const IncidentOutage *outage = firstWith(found.outages, &IncidentOutage::guest, u"100"_s);
        QVERIFY(outage && outage->until.isValid());
        QVERIFY(outage->until <= QDateTime::currentDateTimeUtc()); // not three hours ahead
        QCOMPARE(readLogsAgain(lab).size(), 1); // node1 is off

        QVERIFY(lab.lab({u"boot"_s, u"node1"_s}));
        QVERIFY(OpenLab::within([&] {
            const IncidentRecord record = failures().value(0);
            return record.until.isValid()
                && firstOf(record.timeline, [](const TimelineEntry &entry) {
                       return entry.machine == u"node1"_s && entry.source == u"corosync"_s;
                   });
        }));
        QCOMPARE(readLogsAgain(lab).size(), 0);
        QVERIFY2(failures().size() == 1, qPrintable(incidentsText(storedIncidents(lab))));
        QCOMPARE(failures().constFirst().id, found.id);
        const QList<TimelineEntry> timeline = failures().constFirst().timeline;
        QCOMPARE(std::ranges::count(timeline, u"fence node1 success"_s, &TimelineEntry::quote), 1);
    }

    void anObservedFailureGetsItsCauseFromTheBmc()
    {
        OpenLab lab;
        QVERIFY2(lab.up(), lab.lastOutput().constData());
        lab.session().startIncidentStorage();
        QVERIFY(lab.settled());
        QVERIFY(lab.lab({u"power-cut"_s, u"node1"_s}));
        QVERIFY(recordPowerLoss(lab));
        QVERIFY(waitForLabFact(lab, "100 running node2"));
        QVERIFY(lab.lab({u"boot"_s, u"node1"_s}));

        const auto failures = [&lab] { return incidentsOfType(lab, IncidentType::NodeFailure); };
        QVERIFY(OpenLab::within([&] { return failures().value(0).until.isValid(); }));
        QVERIFY(OpenLab::within([&] { return lab.bmc(u"node1"_s).known(); }));
        readLogsAgain(lab);
        QVERIFY2(failures().size() == 1, qPrintable(incidentsText(storedIncidents(lab))));
        const IncidentRecord record = failures().constFirst();
        QCOMPARE(record.origin, IncidentOrigin::Observed);
        QCOMPARE(logText(record.cause), u"node1 lost power."_s);
        QCOMPARE(record.causeEvidence.first().actor, Actor::Hardware);
    }
};

BINOME_TEST(TstLabMissedIncidents)
#include "tst_labmissedincidents.moc"
