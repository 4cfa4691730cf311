// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/replicationreport.h"

#include "core/ctl/output/incidenttext.h"
#include "core/ctl/output/parsejsonzfs.h"
#include "core/ctl/output/statusjson.h"
#include "core/ctl/output/texttable.h"
#include "core/incidents/replicarestarts.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/replicationstatus.h"

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

using TextRows = QList<QStringList>;

QString replicatedGuestName(int id, const QList<GuestView> &guests)
{
    const GuestView *guest = firstWith(guests, &GuestView::id, id);
    return longGuestName(id, guest ? guest->name : VmName());
}

QString replicationSection(const Message &title, const MessageList &headings, TextRows rows)
{
    if (rows.isEmpty())
        return {};
    rows.prepend({});
    for (const Message &heading : headings)
        rows.first() << rendered(heading);
    return u'\n' + rendered(title) + u'\n' + textTable(rows, u"  "_s);
}

QString poolsSection(const ClusterSnapshot &snapshot)
{
    TextRows rows;
    for (const PoolStatus &status : poolsOf(snapshot)) {
        const std::optional<ZfsSpace> &space = status.pool.space;
        const bool known = space && status.state != PoolState::Unknown;
        rows << QStringList{status.node.text(),
                            status.pool.name,
                            rendered(poolStateName(status.state)),
                            known ? u"%1 %"_s.arg(usedPercentOf(*space)) : u"-"_s,
                            known ? sizeText(space->available) : u"-"_s,
                            rendered(status.verdict.reason).simplified()};
    }
    return replicationSection(Message::tr("ZFS pools:"),
                              {Message::tr("Node"), Message::tr("Pool"), Message::tr("State"),
                               Message::tr("Used"), Message::tr("Free"), Message::tr("Details")},
                              rows);
}

QString poolDisksSection(const ClusterSnapshot &snapshot)
{
    TextRows rows;
    for (const PoolStatus &status : poolsOf(snapshot)) {
        for (const ZfsDisk &disk : status.report ? status.report->disks : QList<ZfsDisk>())
            rows << QStringList{status.node.text(), status.pool.name, disk.name, disk.state,
                                u"%1 / %2 / %3"_s.arg(disk.readErrors)
                                    .arg(disk.writeErrors)
                                    .arg(disk.checksumErrors)};
    }
    return replicationSection(Message::tr("Disks of the pools:"),
                              {Message::tr("Node"), Message::tr("Pool"), Message::tr("Disk"),
                               Message::tr("State"),
                               Message::tr("Errors (read / write / checksum)")},
                              rows);
}

QString jobsSection(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    TextRows rows;
    for (const JobStatus &status : jobStatusesOf(snapshot)) {
        const auto age = status.ageAt(now);
        const auto duration = status.duration();
        const Message next = status.nextRunText(now);
        rows << QStringList{replicatedGuestName(status.job.guest, guests),
                            rendered(replicaStateName(status.graded.state)),
                            status.job.target.text(),
                            status.job.schedule,
                            age ? durationText(*age) : u"-"_s,
                            duration ? durationText(*duration) : u"-"_s,
                            next.isEmpty() ? u"-"_s : rendered(next),
                            rendered(status.details()).simplified()};
    }
    return replicationSection(Message::tr("Replication jobs:"),
                              {Message::tr("Guest"), Message::tr("State"), Message::tr("Target"),
                               Message::tr("Schedule"), Message::tr("Age"), Message::tr("Duration"),
                               Message::tr("Next run"), Message::tr("Details")},
                              rows);
}

QString volumesSection(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    TextRows rows;
    for (const JobStatus &status : jobStatusesOf(snapshot)) {
        for (const VolumeReplica &volume : status.graded.volumes) {
            const auto age = volume.ageAt(now);
            rows << QStringList{volume.volume,
                                rendered(volumeStateName(volume.state)),
                                volume.target.text(),
                                age ? durationText(*age) : u"-"_s,
                                volume.writtenSince ? sizeText(*volume.writtenSince) : u"-"_s,
                                volume.writtenOnTarget > Bytes() ? sizeText(*volume.writtenOnTarget)
                                                                 : u"-"_s};
        }
    }
    return replicationSection(Message::tr("Replicated volumes:"),
                              {Message::tr("Volume"), Message::tr("State"), Message::tr("Target"),
                               Message::tr("Age"), Message::tr("Written since"),
                               Message::tr("Only on target")},
                              rows);
}

QString unreplicatedSection(const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    TextRows rows;
    for (const UnreplicatedGuest &guest : unreplicatedGuestsOf(snapshot))
        rows << QStringList{replicatedGuestName(guest.guest, guests),
                            replicationSourceOf(guest.guest, snapshot).text(),
                            rendered(unreplicatedReason(guest)),
                            volumeNamesOf(guest).join(u", "_s)};
    return replicationSection(
        Message::tr("Not replicated:"),
        {Message::tr("Guest"), Message::tr("Node"), Message::tr("Reason"), Message::tr("Disks")},
        rows);
}

std::optional<qint64> wholeSeconds(const std::optional<std::chrono::milliseconds> &time)
{
    return time ? std::optional<qint64>(time->count() / 1000) : std::nullopt;
}

void writePoolStatus(JsonWriter &json, const PoolStatus &status)
{
    json.beginObject();
    json.member("node", status.node);
    writePoolMembers(
        json, status.state == PoolState::Unknown ? ZfsPool{.name = status.pool.name} : status.pool);
    json.members({{"state", word(status.state)}, {"holdsReplicas", status.holdsReplicas}});
    if (status.report)
        writeReportMembers(json, *status.report);
    json.endObject();
}

void writeJobStatus(JsonWriter &json, const JobStatus &status, const QDateTime &now)
{
    const std::optional<PveReplicationRun> &run = status.run;
    const auto writeVolume = [&now](JsonWriter &to, const VolumeReplica &volume) {
        to.object({{"volume", volume.volume},
                   {"target", volume.target},
                   {"state", word(volume.state)},
                   {"replicaAt", volume.takenAt.value_or(QDateTime()).toUTC()},
                   {"ageSeconds", wholeSeconds(volume.ageAt(now))},
                   {"writtenBytes", volume.writtenSince},
                   {"writtenOnTargetBytes", volume.writtenOnTarget}});
    };
    json.object({{"id", status.job.id},
                 {"vmid", status.job.guest},
                 {"source", orNull(status.source)},
                 {"target", status.job.target},
                 {"schedule", status.job.schedule},
                 {"state", word(status.graded.state)},
                 {"running", run ? std::optional(run->running) : std::nullopt},
                 {"replicaAt", status.replicaAt.value_or(QDateTime()).toUTC()},
                 {"ageSeconds", wholeSeconds(status.ageAt(now))},
                 {"durationSeconds", wholeSeconds(status.duration())},
                 {"nextRunAt", status.nextRun.value_or(QDateTime()).toUTC()},
                 {"failures", run ? std::optional(run->failures) : std::nullopt},
                 {"error", orNull(run ? run->error : QString())},
                 {"cause", orNull(run ? run->cause : QString())},
                 {"volumes", listOf(status.graded.volumes, writeVolume)}});
}

void writeUnreplicatedGuest(JsonWriter &json, const UnreplicatedGuest &guest)
{
    json.object(
        {{"vmid", guest.guest}, {"hasJob", guest.hasJob}, {"volumes", volumeNamesOf(guest)}});
}

void writeReplicaFailover(JsonWriter &json, const IncidentRecord *failover)
{
    if (!failover)
        return json.null();
    QList<IncidentOutage> outages = failover->outages;
    outages.removeIf([](const IncidentOutage &outage) { return !outage.replicaAt.isValid(); });
    const auto writeOutage = [](JsonWriter &to, const IncidentOutage &outage) {
        to.object({{"vmid", outage.guest.toInt()},
                   {"replicaAt", outage.replicaAt},
                   {"dataAgeSeconds", wholeSeconds(dataAgeOf(outage))}});
    };
    json.object({{"incident", failover->id},
                 {"at", failover->from},
                 {"vms", listOf(outages, writeOutage)}});
}
} // namespace

QString replicationText(const ClusterSnapshot &snapshot, const Verdict &data,
                        const IncidentRecord *failover, const QDateTime &now)
{
    QString text = rendered(data.headline) + u'\n' + poolsSection(snapshot)
        + poolDisksSection(snapshot) + jobsSection(snapshot, now) + volumesSection(snapshot, now)
        + unreplicatedSection(snapshot);
    if (failover)
        text += u'\n' + rendered(Message::tr("Last failover (%1):", {failover->from})) + u'\n'
            + dataAgesText(*failover);
    return text;
}

QByteArray replicationDocument(const ClusterSnapshot &snapshot, const Verdict &data,
                               const IncidentRecord *failover, const QDateTime &now)
{
    const QList<PoolStatus> pools = poolsOf(snapshot);
    const QList<JobStatus> jobs = jobStatusesOf(snapshot);
    const QList<UnreplicatedGuest> unreplicated = unreplicatedGuestsOf(snapshot);
    const auto writeJob
        = [&now](JsonWriter &to, const JobStatus &status) { writeJobStatus(to, status, now); };
    JsonWriter json;
    json.object(
        {{"format", "replication"},
         {"cluster", orNull(snapshot.clusterName)},
         {"at", now},
         {"verdict", stateKeyword(verdictWords, data.state)},
         {"pools", listOf(pools, writePoolStatus)},
         {"jobs", listOf(jobs, writeJob)},
         {"unreplicated", listOf(unreplicated, writeUnreplicatedGuest)},
         {"lastFailover", [failover](JsonWriter &to) { writeReplicaFailover(to, failover); }}});
    return json.document();
}
} // namespace Ctl
