// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/recordingfolder.h"

#include "core/base/paths.h"
#include "core/base/privatefile.h"
#include "core/base/wholefile.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr auto recordingSuffix = ".binrec"_L1;
constexpr auto thinnedSuffix = ".thin.binrec"_L1;
constexpr auto keptSuffix = ".json"_L1;
constexpr qint64 secondsBeforeMoment = 5 * 60;
constexpr qint64 secondsAfterMoment = 15 * 60;

// Cluster names may contain characters that file names cannot.
QString recordingPrefix(QString cluster)
{
    for (QChar &c : cluster) {
        if (!c.isLetterOrNumber() && c != u'-' && c != u'_')
            c = u'_';
    }
    return cluster;
}

struct RecordingName {
    QString prefix; // empty if the file was not named by the recorder
    QDateTime start;
};

RecordingName parseRecordingName(const QString &name)
{
    static const QRegularExpression pattern(
        uR"(^(.+)-(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)(-\d+)?(\.thin)?\.binrec$)"_s);
    const QRegularExpressionMatch match = pattern.match(name);
    const auto number = [&match](int group) { return match.capturedView(group).toInt(); };
    return {match.captured(1),
            QDateTime(QDate(number(2), number(3), number(4)),
                      QTime(number(5), number(6), number(7)), Qt::UTC)};
}

RecordingFile recordingFileOf(const QFileInfo &file, const QDateTime &start)
{
    return {file.filePath(), {start, file.lastModified().toUTC()}, file.size()};
}

// Uses only the file names, because reading the timestamps of a month of files would block the UI.
QList<std::pair<QDateTime, QString>> recordingsByStart(const QDir &folder, const QString &cluster)
{
    const QString prefix = recordingPrefix(cluster);
    QList<std::pair<QDateTime, QString>> found;
    for (const QString &name : folder.entryList(QDir::Files, QDir::NoSort)) {
        if (!name.startsWith(prefix))
            continue;
        if (const RecordingName parsed = parseRecordingName(name); parsed.prefix == prefix)
            found.emplace_back(parsed.start, folder.filePath(name));
    }
    std::ranges::sort(found);
    return found;
}
} // namespace

RecordedPeriod RecordedPeriod::around(const QDateTime &moment)
{
    return {moment.addSecs(-secondsBeforeMoment), moment.addSecs(secondsAfterMoment)};
}

QList<RecordedPeriod> periodsAround(QList<QDateTime> moments)
{
    moments.removeIf([](const QDateTime &moment) { return !moment.isValid(); });
    std::ranges::sort(moments);
    QList<RecordedPeriod> periods;
    for (const QDateTime &moment : std::as_const(moments)) {
        const RecordedPeriod period = RecordedPeriod::around(moment);
        if (!periods.isEmpty() && periods.last().overlaps(period))
            periods.last().until = period.until;
        else
            periods << period;
    }
    return periods;
}

bool RecordingFile::isThinned() const
{
    return path.endsWith(thinnedSuffix);
}

QString RecordingFile::thinnedPath() const
{
    return isThinned() ? path : path.chopped(recordingSuffix.size()) + thinnedSuffix;
}

QString RecordingFolder::standardPath()
{
    return stateFolder() + u"/recordings"_s;
}

QString RecordingFolder::unusedPath(const QString &cluster, const QDateTime &start) const
{
    const QString base
        = m_path + u'/' + recordingPrefix(cluster) + start.toUTC().toString(u"-yyyyMMdd-HHmmss"_s);
    QString path = base + recordingSuffix;
    for (int i = 2; QFile::exists(path); ++i)
        path = base + u'-' + QString::number(i) + recordingSuffix;
    return path;
}

QList<RecordingFile> RecordingFolder::files(const QString &cluster) const
{
    QList<RecordingFile> files;
    for (const auto &[start, path] : recordingsByStart(m_path, cluster))
        files << recordingFileOf(QFileInfo(path), start);
    return files;
}

QStringList RecordingFolder::filesAround(const QString &cluster, const QDateTime &moment) const
{
    const RecordedPeriod replayPeriod = RecordedPeriod::around(moment);
    const RecordedPeriod instant{moment.addSecs(-10), moment.addSecs(10)}; // writes are buffered
    const auto recordings = recordingsByStart(m_path, cluster);
    QStringList paths;
    bool recorded = false;
    for (auto next = recordings.crbegin(); next != recordings.crend(); ++next) {
        if (next->first > replayPeriod.until)
            continue;
        const RecordingFile file = recordingFileOf(QFileInfo(next->second), next->first);
        if (!file.period.overlaps(replayPeriod))
            break;
        paths.prepend(file.path);
        recorded = recorded || file.period.overlaps(instant);
    }
    return recorded ? paths : QStringList();
}

QString RecordingFolder::keptPeriodsPath(const QString &cluster) const
{
    return m_path + u"/kept/"_s + QString::fromLatin1(cluster.toUtf8().toPercentEncoding({}, "."))
        + keptSuffix;
}

Expected<void> RecordingFolder::keep(const QString &cluster,
                                     const QList<RecordedPeriod> &periods) const
{
    if (periods == keptPeriods(cluster))
        return {};
    QJsonArray array;
    for (const RecordedPeriod &period : periods)
        array << QJsonArray{period.from.toMSecsSinceEpoch(), period.until.toMSecsSinceEpoch()};
    const QString path = keptPeriodsPath(cluster);
    QDir().mkpath(QFileInfo(path).path());
    return writeAtomically(path, QJsonDocument(array).toJson(QJsonDocument::Compact), ownerOnly);
}

QList<RecordedPeriod> RecordingFolder::keptPeriods(const QString &cluster) const
{
    QFile file(keptPeriodsPath(cluster));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    QList<RecordedPeriod> periods;
    for (const QJsonValue period : QJsonDocument::fromJson(file.readAll()).array()) {
        periods << RecordedPeriod{QDateTime::fromMSecsSinceEpoch(period[0].toInteger(), Qt::UTC),
                                  QDateTime::fromMSecsSinceEpoch(period[1].toInteger(), Qt::UTC)};
    }
    return periods;
}

void RecordingFolder::prune(qint64 limit) const
{
    const QFileInfoList oldestFirst = QDir(m_path).entryInfoList(
        {u'*' + QString(recordingSuffix)}, QDir::Files, QDir::Time | QDir::Reversed);
    qint64 total = 0;
    for (const QFileInfo &file : oldestFirst)
        total += file.size();
    QHash<QString, QList<RecordedPeriod>> keptByPrefix;
    for (const QFileInfo &file : QDir(m_path + u"/kept"_s).entryInfoList(QDir::Files)) {
        const QString cluster
            = QString::fromUtf8(QByteArray::fromPercentEncoding(file.baseName().toLatin1()));
        keptByPrefix[recordingPrefix(cluster)] << keptPeriods(cluster);
    }
    for (const QFileInfo &file : oldestFirst) {
        if (total <= limit)
            return;
        const RecordingName name = parseRecordingName(file.fileName());
        const RecordedPeriod period = recordingFileOf(file, name.start).period;
        const bool needed = std::ranges::any_of(
            keptByPrefix.value(name.prefix),
            [&period](const RecordedPeriod &other) { return other.overlaps(period); });
        const qint64 bytes = file.size();
        if (!needed && QFile::remove(file.filePath()))
            total -= bytes;
    }
}
} // namespace Core
