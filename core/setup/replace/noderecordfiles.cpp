// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/noderecordfiles.h"

#include "core/base/statefile.h"

#include <QDir>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 largestNodeRecord = 2 * 1024 * 1024;
} // namespace

QString nodeRecordsPath(const QString &cluster)
{
    return clusterStateFilePath(cluster, u"nodes"_s, u".d"_s);
}

QString asRecordFileName(const QString &text)
{
    return QString::fromLatin1(text.toUtf8().toPercentEncoding({}, "."));
}

QList<NodeRecord> nodeRecordsIn(const QString &folder, const NodeName &node)
{
    QList<NodeRecord> records;
    const QDir files(folder + u'/' + asRecordFileName(node.text()));
    for (const QFileInfo &file :
         files.entryInfoList({u"*.txt"_s}, QDir::Files, QDir::Time | QDir::Reversed)) {
        const QStringList parts = file.fileName().split(u'.');
        if (const QDate day = QDate::fromString(parts.first(), Qt::ISODate);
            day.isValid() && parts.size() == 3)
            records << NodeRecord{day, parts[1], file.filePath()};
    }
    std::ranges::stable_sort(records, std::ranges::less(), &NodeRecord::day);
    return records;
}

Expected<NodeConfiguration> readNodeRecord(const NodeRecord &record)
{
    QFile file(record.path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorKind::Storage,
                       Message::tr("%1: %2", {record.path, file.errorString()}));
    return parseNodeConfiguration(file.read(largestNodeRecord));
}
} // namespace Core
