// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/checkreport.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/monitor/clustermonitor.h"
#include "core/watch/announcer.h"
#include "core/watch/clustermetrics.h"
#include "tests/reconstruct/generatednight.h"
#include "tests/reconstruct/incidenttext.h"
#include "tests/testmain.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using Testing::GeneratedNight;
using Watch::Alert;
using Watch::AlertEvent;

namespace
{
// Durations in seconds.
constexpr qint64 shortestAnnouncedOutage = 70; // the training cluster's token timeout is 54
constexpr qint64 recoversWithin = 200;
constexpr qint64 measurementTolerance = 5;

// The watcher's components, driven by the polls and the clock of a generated night.
class NightWatcher
{
public:
    void watch(const GeneratedNight &night, qsizetype restartAt)
    {
        for (qsizetype index = 0; index < night.polls.size(); ++index) {
            const GeneratedNight::Poll &poll = night.polls[index];
            while (m_monitor && m_now.addSecs(1) < poll.at) {
                m_now = m_now.addSecs(1);
                show(m_monitor->view().snapshot);
            }
            m_now = poll.at;
            if (index == 0 || index == restartAt)
                start();
            show(poll.snapshot);
            compareViews();
        }
    }
    IncidentStore &store() { return m_monitor->incidents(); }

    QList<Alert> alerts;
    QStringList complaints;

private:
    void start()
    {
        m_monitor.reset();
        m_announcer.reset();
        m_outbox.reset();
        m_outbox = std::make_unique<Watch::Outbox>(m_folder.filePath(u"alerts.db"_s),
                                                   QStringList{u"mail"_s});
        QVERIFY(m_outbox->open());
        m_announcer = std::make_unique<Watch::Announcer>(u"duo"_s, *m_outbox, m_now);
        m_monitor = std::make_unique<ClusterMonitor>(
            std::make_shared<const ClusterSnapshot>(), [this] { return m_now; },
            [](const EvidenceRef &) { return std::optional(std::chrono::milliseconds(0)); });
        QSignalSpy loaded(&store(), &IncidentStore::loaded);
        store().open(m_folder.filePath(u"incidents.db"_s));
        QVERIFY(loaded.wait(60'000));
    }

    void show(const SnapshotPtr &snapshot)
    {
        const SnapshotPtr previous = m_monitor->view().snapshot;
        m_monitor->update(snapshot,
                          previous == snapshot ? QList<Event>() : diff(*previous, *snapshot));
        alerts << m_announcer->update(store().records(), m_now);
    }

    // `check`, the banner and the metrics must not contradict the verdicts.
    void compareViews()
    {
        const ClusterView &view = m_monitor->view();
        Watch::MetricSet metrics;
        Watch::addProblemMetrics(metrics, u"duo"_s, m_monitor->problems(), {});
        const QList<Ctl::CheckItem> checks = Ctl::checkItems(*view.snapshot, view.health);
        bool isAllGood = true;
        for (const auto &[name, verdict] : {std::pair("service", view.health.service),
                                            {"data", view.health.data},
                                            {"failover", view.health.nextFailure}}) {
            const bool isGood = verdict.state == VerdictState::Ok;
            const Ctl::CheckItem *check
                = firstWith(checks, &Ctl::CheckItem::key, QLatin1StringView(name));
            const bool hasSample = metrics.text().contains("verdict=\"" + QByteArray(name) + '"');
            if (hasSample == isGood || (check->state == Ctl::CheckState::Ok) != isGood)
                complaints << u"%1: the views of %2 differ"_s.arg(Testing::timeText(m_now),
                                                                  QLatin1StringView(name));
            isAllGood = isAllGood && isGood;
        }
        if (const auto leading = m_monitor->leadingProblem();
            leading && isAllGood && leading->problem.state == VerdictState::Bad)
            complaints << u"%1: a red banner above good verdicts"_s.arg(Testing::timeText(m_now));
    }

    QTemporaryDir m_folder;
    QDateTime m_now;
    std::unique_ptr<Watch::Outbox> m_outbox;
    std::unique_ptr<Watch::Announcer> m_announcer;
    std::unique_ptr<ClusterMonitor> m_monitor;
};

bool isAnnouncedDuring(const QList<Alert> &alerts, const QDateTime &from, const QDateTime &until)
{
    return std::ranges::any_of(alerts, [&](const Alert &alert) {
        return alert.event != AlertEvent::Ended && alert.at >= from && alert.at <= until;
    });
}

QStringList alertMismatches(const GeneratedNight &night, const QList<Alert> &alerts)
{
    QStringList complaints;
    for (const GeneratedNight::Episode &episode : night.episodes) {
        if (episode.isFault && !isAnnouncedDuring(alerts, episode.from, episode.repaired))
            complaints << u"no alert for %1 at %2"_s.arg(episode.name,
                                                         Testing::timeText(episode.from));
    }
    for (const GeneratedNight::Outage &outage : night.outages) {
        if (outage.from.secsTo(outage.until) >= shortestAnnouncedOutage
            && !isAnnouncedDuring(alerts, outage.from, outage.until))
            complaints << u"no alert for the outage of %1 at %2"_s.arg(
                outage.guest, Testing::timeText(outage.from));
    }
    QMap<QString, int> open; // by incident
    for (const Alert &alert : alerts) {
        const bool hasFault = std::ranges::any_of(night.episodes, [&alert](const auto &episode) {
            const QDateTime last = alert.event == AlertEvent::Opened
                ? episode.settled
                : episode.settled.addSecs(recoversWithin);
            return episode.isFault && episode.from <= alert.at && alert.at <= last;
        });
        if (!hasFault)
            complaints << u"false alert: "_s + alert.title;
        open[alert.incident]
            += int(alert.event == AlertEvent::Opened) - int(alert.event == AlertEvent::Ended);
    }
    for (const auto &[incident, count] : open.asKeyValueRange()) {
        if (count != 0)
            complaints << u"incident %1 was not opened and ended once"_s.arg(incident);
    }
    return complaints;
}

// Maps a phrase in an incident's title or cause to the faults that justify it.
const QMap<QString, QStringList> faultsByPhrase{
    {u"power"_s, {u"blackout"_s, u"quorum"_s}},
    {u"quorum server"_s, {u"quorum"_s, u"iscsi"_s, u"network"_s}},
    {u"disk of"_s, {u"disk"_s}},
    {u"unexpectedly"_s, {}},
    {u"both were running"_s, {u"network"_s}},
    {u"administrator"_s, {}},
    {u"orderly"_s, {}}};
const QStringList nodeLosses{u"reset"_s, u"hang"_s, u"blackout"_s, u"network"_s};

QStringList causeMismatches(const GeneratedNight &night, const IncidentRecord &record)
{
    const auto happened = [&](const QStringList &troubles, const QString &node = {}) {
        return std::ranges::any_of(night.episodes, [&](const GeneratedNight::Episode &episode) {
            return troubles.contains(episode.name) && (node.isEmpty() || node == episode.node)
                && episode.from <= record.until
                && record.from <= episode.settled.addSecs(recoversWithin);
        });
    };
    const QString statement = logText(record.title) + u": "_s + logText(record.cause);
    QStringList complaints;
    for (const auto &[claim, troubles] : faultsByPhrase.asKeyValueRange()) {
        if (statement.contains(claim, Qt::CaseInsensitive) && !happened(troubles))
            complaints << u"wrong cause: "_s + statement;
    }
    const bool blamesNode
        = record.type == IncidentType::NodeFailure || record.type == IncidentType::FencingFailure;
    if (blamesNode && !happened(nodeLosses, record.subject))
        complaints << u"wrong node: "_s + statement;
    return complaints;
}

QStringList recordMismatches(const GeneratedNight &night, const QList<IncidentRecord> &records)
{
    const auto isNear = [](const QDateTime &a, const QDateTime &b) {
        return std::abs(a.secsTo(b)) <= measurementTolerance;
    };
    // A guest that starts on a node without a network serves its users only after the repair.
    const auto isEndOf = [&](const GeneratedNight::Outage &real, const QDateTime &end) {
        return isNear(real.until, end)
            || std::ranges::any_of(night.episodes, [&](const GeneratedNight::Episode &episode) {
                   return episode.name == u"network" && episode.node == real.startedOn
                       && episode.from <= real.until && real.until <= episode.repaired
                       && isNear(episode.repaired, end);
               });
    };
    QStringList complaints;
    for (const IncidentRecord &record : records) {
        if (record.dataLoss == DataLoss::Some || !record.until.isValid())
            complaints << logText(record.title) + u": open, or with data loss"_s;
        complaints << causeMismatches(night, record);
        for (const IncidentOutage &stated : record.outages) {
            const bool happened = std::ranges::any_of(night.outages, [&](const auto &real) {
                return real.guest == stated.guest && isNear(real.from, stated.from)
                    && (!stated.until.isValid() || isEndOf(real, stated.until));
            });
            if (!happened)
                complaints << u"wrong outage of %1 at %2"_s.arg(stated.guest,
                                                                Testing::timeText(stated.from));
        }
    }
    return complaints;
}

QString nightReport(const GeneratedNight &night, const QStringList &complaints,
                    const QList<IncidentRecord> &records, const QList<Alert> &alerts = {})
{
    QStringList lines = complaints + night.eventLog;
    for (const GeneratedNight::Outage &outage : night.outages)
        lines << u"really: %1 down %2 to %3"_s.arg(outage.guest, Testing::timeText(outage.from),
                                                   Testing::timeText(outage.until));
    for (const Alert &alert : alerts)
        lines << Testing::timeText(alert.at) + u' ' + alert.title;
    for (const QString &line : std::as_const(lines) + Testing::incidentsText(records).split(u'\n'))
        qInfo("%s", qPrintable(line));
    return complaints.join(u"; "_s);
}
} // namespace

// BINOME_NIGHTS=FIRST-LAST selects the seeds.
class TstGeneratedNights : public QObject
{
    Q_OBJECT
private slots:
    void alertsAndRecordsMatchWhatHappened_data()
    {
        QTest::addColumn<quint32>("seed");
        const QString range = qEnvironmentVariable("BINOME_NIGHTS", u"1-3"_s);
        for (quint32 seed = range.section(u'-', 0, 0).toUInt();
             seed <= range.section(u'-', -1).toUInt(); ++seed)
            QTest::addRow("night %u", seed) << seed;
    }

    void alertsAndRecordsMatchWhatHappened()
    {
        QFETCH(quint32, seed);
        const GeneratedNight night(seed);
        QStringList complaints = recordMismatches(night, night.logged);
        if (!complaints.isEmpty())
            QFAIL(qPrintable(nightReport(night, complaints << u"from the logs"_s, night.logged)));

        for (const qsizetype restartAt : {qsizetype(0), night.polls.size() / 2}) {
            NightWatcher watcher;
            watcher.watch(night, restartAt);
            watcher.store().merge(night.logged);
            const QList<IncidentRecord> records = watcher.store().records();
            complaints = watcher.complaints + alertMismatches(night, watcher.alerts)
                + recordMismatches(night, records);
            watcher.store().merge(night.logged);
            if (watcher.store().records() != records)
                complaints << u"reading the logs again changed an incident"_s;
            if (!complaints.isEmpty())
                QFAIL(qPrintable(nightReport(night,
                                             complaints << u"started at "_s
                                                     + Testing::timeText(night.polls[restartAt].at),
                                             records, watcher.alerts)));
        }
    }
};

BINOME_TEST(TstGeneratedNights)
#include "tst_generatednights.moc"
