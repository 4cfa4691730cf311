// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/paths.h"
#include "core/incidents/incidentfile.h"
#include "core/incidents/incidentsummary.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/openlab.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QJsonDocument>
#include <QSignalSpy>

#include <algorithm>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
Past storedPast()
{
    return readStoredHistory(stateFolder() + u"/history/lab.db"_s, 0).result().value_or(Past());
}

QList<IncidentRecord> storedLabIncidents()
{
    return IncidentFile(incidentsPath(u"lab"_s)).read().value_or(IncidentBatch()).records;
}

bool hasRestartedGuest(const IncidentRecord &record)
{
    return std::ranges::any_of(record.outages,
                               [](const IncidentOutage &outage) { return outage.until.isValid(); });
}

bool reportsCriticalIncident(QProcess &watch)
{
    while (watch.canReadLine()) {
        const QJsonDocument status = QJsonDocument::fromJson(watch.readLine());
        if (status[u"incident"_s][u"verdict"_s].toString() == u"bad"_s)
            return true;
    }
    return false;
}

QByteArray timelineIn(const QString &bundle)
{
    QProcess python;
    python.start(u"python3"_s,
                 {u"-c"_s,
                  u"import sys, zipfile\n"
                  "z = zipfile.ZipFile(sys.argv[1])\n"
                  "name = next(n for n in z.namelist() if n.endswith('timeline.txt'))\n"
                  "sys.stdout.buffer.write(z.read(name))"_s,
                  bundle});
    python.waitForFinished(30'000);
    return python.readAllStandardOutput();
}
} // namespace

// The history that `binomectl status --watch` records while no window is open.
class TstLabWatch : public QObject
{
    Q_OBJECT
private slots:
    void aFailoverIsShownAfterwardsByTheBundleAndTheWindow();
};

void TstLabWatch::aFailoverIsShownAfterwardsByTheBundleAndTheWindow()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const QString profile = lab.folder() + u"/profile.json"_s;
    QProcess watch;
    watch.start(program("binomectl"), {u"status"_s, profile, u"--watch"_s});
    QVERIFY(OpenLab::within([&] { return watch.canReadLine(); }));
    // Without its BMC, node1 cannot be fenced between two polls.
    QVERIFY2(lab.lab({u"do"_s, u"bmc-cut"_s, u"node1"_s}), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"power-cut"_s, u"node1"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return reportsCriticalIncident(watch); }));
    QVERIFY2(lab.lab({u"do"_s, u"bmc-heal"_s, u"node1"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::waitForLabState(
        [] { return std::ranges::any_of(storedLabIncidents(), hasRestartedGuest); }));
    QVERIFY2(lab.lab({u"boot"_s, u"node1"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::waitForLabState(
        [] { return std::ranges::any_of(storedLabIncidents(), deservesSummary); }));
    watch.kill(); // no chance to flush its files
    QVERIFY(watch.waitForFinished());
    const QList<PastNote> recorded = storedPast().notes;

    const QString bundle = lab.folder() + u"/bundle.zip"_s;
    ENDED(ctl({u"bundle"_s, profile, bundle}), 0);
    QVERIFY(ctl({u"status"_s, profile}).out.contains("node1"));
    QVERIFY2(storedPast().notes == recorded, "a one-shot command changed the history");

    QVERIFY(lab.open());
    const QSignalSpy failed(&lab.session(), &Session::historyFailed);
    lab.session().startHistoryStorage(); // as the GUI does
    const ClusterPast &past = lab.session().monitor().past();
    const ClusterMonitor &monitor = lab.session().monitor();
    QVERIFY(OpenLab::within([&] {
        return monitor.resolvedIncident()
            && past.log.events().size() > past.log.sessionEventCount();
    }));
    QVERIFY(failed.isEmpty());
    const IncidentRecord incident = monitor.resolvedIncident().value();
    QCOMPARE(incident.subject, u"node1"_s);
    QCOMPARE(incident.origin, IncidentOrigin::Observed);
    QVERIFY(!incident.outages.isEmpty());
    const auto lane = std::ranges::find(past.lanes.lanes(), machineSubject(NodeName(u"node1"_s)),
                                        &Lane::subject);
    QVERIFY(lane != past.lanes.lanes().end());
    QVERIFY(std::ranges::count(lane->spans, Tone::Bad, &Span::tone) > 0);

    const QByteArray timeline = timelineIn(bundle);
    bool lostNode1 = false;
    for (const TimedEvent &timed : past.log.events()) {
        if (!EventLog::isFromHistory(timed))
            continue;
        const Event &event = timed.event;
        lostNode1 = lostNode1 || (event.kind == EventKind::Membership && event.subject == u"node1");
        const QByteArray text = logText(event.text).toUtf8();
        QVERIFY2(timeline.contains(text),
                 QByteArray(text + "\nnot in\n" + timeline.right(700)).constData());
    }
    QVERIFY(lostNode1);
}

BINOME_TEST(TstLabWatch)
#include "tst_labwatch.moc"
