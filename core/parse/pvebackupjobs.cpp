// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pvebackupjobs.h"

#include "core/parse/cursor.h"
#include "core/parse/nodeclock.h"
#include "core/parse/pvesections.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// "30 2 * * 1,6 root vzdump 100 101 --node pve1", in the form of jobs.cfg.
PveSection sectionOfCronLine(QByteArrayView line)
{
    enum Field : quint8 { Minute, Hour, Day, Month, Weekdays, User, Program, Arguments };
    static const QStringList dayNames = u"sun mon tue wed thu fri sat sun"_s.split(u' ');
    const QStringList words = QString::fromUtf8(line).remove(u'\'').simplified().split(u' ');
    QStringList days = words.value(Weekdays).split(u',');
    days.removeAll(u"*"_s);
    for (QString &day : days) {
        if (day.size() == 1)
            day = dayNames.value(day.front().digitValue(), day);
    }
    PveSection job{.type = u"vzdump"_s};
    if (words.value(Day) == u"*" && words.value(Month) == u"*") // Proxmox VE writes no other form
        job.values[u"schedule"_s]
            = u"%1 %2:%3"_s.arg(days.join(u','), words.value(Hour), words.value(Minute)).trimmed();
    QString key = u"vmid"_s;
    for (const QString &word : words.mid(Arguments)) {
        if (word.startsWith(u"--")) {
            key = word.mid(2);
            job.values.insert(key, {});
        } else {
            QString &value = job.values[key];
            value += value.isEmpty() ? word : QString(u',' + word);
        }
    }
    return job;
}

PveBackupJob backupJobOf(const PveSection &section, const QHash<QString, QString> &pools)
{
    PveBackupJob job{.schedule = section.value("schedule"), .node = section.value("node")};
    QStringList guests = section.list("vmid");
    if (const QString pool = section.value("pool"); !pool.isEmpty()) {
        guests = pools.value(pool).split(u',', Qt::SkipEmptyParts);
    } else if (guests.isEmpty()) {
        guests = section.list("exclude");
        job.coversAll = section.isTrue("all") || !guests.isEmpty();
    }
    for (const QString &guest : std::as_const(guests))
        job.guests << guest.toInt();
    return job;
}

// The format is that of PVE/Jobs.pm. A state that was stored for another schedule, or while the job
// was disabled, proves that the job has just changed.
std::optional<PveJobState> jobStateOf(const QJsonObject &json, const PveBackupJob &job)
{
    const auto timeOf = [](qint64 seconds) {
        return seconds > 0 && seconds <= std::numeric_limits<quint32>::max()
            ? QDateTime::fromSecsSinceEpoch(seconds, Qt::UTC)
            : QDateTime();
    };
    constexpr int startField = 4;
    const QString upid = json["upid"_L1].toString();
    PveJobState state{
        .at = timeOf(upid.isEmpty() ? json["time"_L1].toInteger()
                                    : upid.split(u':').value(startField).toLongLong(nullptr, 16)),
        .updated = timeOf(json["updated"_L1].toInteger())};
    if (!state.at.isValid())
        state.at = state.updated;
    if (!state.at.isValid())
        return std::nullopt;
    // On a node that has none of its guests, a job succeeds without a task.
    if (!upid.isEmpty() || json["msg"_L1].toString() == u"OK")
        state.last = PveJobState::Event::Started;
    else if (json["state"_L1].toString() != u"created")
        state.last = PveJobState::Event::FailedToStart;
    const QJsonObject config = json["config"_L1].toObject();
    if (config["schedule"_L1].toString(job.schedule) != job.schedule
        || config["enabled"_L1].toVariant().toString() == u"0")
        state.updated = job.fileChangedAt;
    return state;
}

// The script of release 1.0 does not name the files, so their latest change counts for all.
QDateTime changeTimeOf(const QString &file, const QHash<QString, quint32> &times)
{
    return QDateTime::fromSecsSinceEpoch(times.value(file, times.value(QString())), Qt::UTC);
}
} // namespace

Expected<PveBackupJobs> parsePveBackupJobs(QByteArrayView text)
{
    return parsed([&text] {
        PveBackupJobs found{.readAt = takeNodeClock(text)};
        QList<PveSection> sections;
        QHash<QString, QString> pools; // their guests, by name
        QHash<QString, quint32> changed; // by file
        QHash<QString, QJsonObject> states; // by file
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(sections.size() + pools.size() + changed.size() + states.size());
            Cursor cursor = lines.cursor();
            if (cursor.skip("jobs.cfg:")) {
                takeLine(sections, cursor.rest());
            } else if (cursor.skip("vzdump.cron:")) {
                sections << sectionOfCronLine(cursor.rest());
            } else if (cursor.skip("user.cfg:pool:")) { // NAME:COMMENT:GUESTS:STORAGES:
                const QString pool = QString::fromUtf8(cursor.rest());
                pools.insert(pool.section(u':', 0, 0), pool.section(u':', 2, 2));
            } else if (cursor.skip("changed:")) {
                const auto time = cursor.readRequired<quint32>();
                cursor.skip(':');
                quint32 &latest = changed[QString::fromUtf8(cursor.rest())];
                latest = std::max(latest, time);
            } else if (cursor.skip("state:")) {
                const QString file = QString::fromUtf8(cursor.until(':'));
                cursor.skip(':');
                states.insert(file, QJsonDocument::fromJson(cursor.rest().toByteArray()).object());
            } else {
                throw lines.failure(1, expectedLineMessage("jobs.cfg:"));
            }
        }
        for (const PveSection &section : std::as_const(sections)) {
            if (section.type != u"vzdump" || section.value("enabled") == u"0")
                continue;
            PveBackupJob job = backupJobOf(section, pools);
            job.id = section.name;
            job.fileChangedAt
                = changeTimeOf(job.id.isEmpty() ? u"vzdump.cron"_s : u"jobs.cfg"_s, changed);
            job.guestsChangedAt = job.fileChangedAt;
            if (!section.value("pool").isEmpty())
                job.guestsChangedAt
                    = std::max(job.fileChangedAt, changeTimeOf(u"user.cfg"_s, changed));
            job.state = jobStateOf(states.value(u"vzdump-%1.json"_s.arg(job.id)), job);
            found.jobs << job;
        }
        return found;
    });
}
} // namespace Core
