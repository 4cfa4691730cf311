// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/reconstruct/capturedlogs.h"
#include "tests/reconstruct/incidenttext.h"

namespace Testing
{
// Each line is "NODE HH:MM:SS PROGRAM: TEXT", or "NODE HH:MM:SS" and one of the words below.
inline LoggedCluster clusterOfLines(const QString &lines)
{
    using namespace Qt::StringLiterals;
    const QMap<QString, QStringList> sequences{
        {u"BOOT"_s,
         {u"kernel: Linux version 6.1"_s,
          u"corosync[7]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"_s}},
        {u"JOIN"_s, {u"corosync[7]: [QUORUM] Members[2]: 1 2"_s}},
        {u"LOSS"_s,
         {u"corosync[7]: [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms)"_s,
          u"corosync[7]: [QUORUM] Members[1]: 1"_s}}};
    const QString start
        = u"a 01:00:00 BOOT|b 01:00:00 BOOT|a 01:00:20 JOIN|b 01:00:20 JOIN|"
          "a 01:01:00 pacemaker-controld[9]: notice: Result of start operation for web on a: ok|"_s;
    QMap<QString, QByteArray> logs;
    for (const QString &line : QString(start + lines).split(u'|', Qt::SkipEmptyParts)) {
        const QString node = line.section(u' ', 0, 0);
        const QString rest = line.section(u' ', 2);
        for (const QString &text : sequences.value(rest, {rest}))
            logs[node] += u"Dec 30 %1 %2 %3\n"_s.arg(line.section(u' ', 1, 1), node, text).toUtf8();
    }
    LoggedCluster cluster(u"a"_s, u"b"_s, {u"web"_s});
    for (const auto &[node, log] : logs.asKeyValueRange())
        cluster.read(node, log);
    return cluster;
}

inline QList<Core::IncidentRecord> incidentsOfLines(const QString &lines)
{
    return clusterOfLines(lines).incidents();
}

// The incidents and their outages in one line, without the evidence.
inline QString summaryOfLines(const QString &lines)
{
    QStringList found = incidentsText(incidentsOfLines(lines)).split(u'\n', Qt::SkipEmptyParts);
    found.removeIf(
        [](const QString &line) { return line.startsWith(u"  a ") || line.startsWith(u"  b "); });
    return found.join(u';').simplified();
}
} // namespace Testing
