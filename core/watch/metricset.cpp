// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/metricset.h"

#include <QByteArrayList>

namespace Watch
{
void MetricSet::set(const Gauge &gauge, const Labels &labels, qint64 value)
{
    QByteArrayList pairs;
    for (const auto &[name, text] : labels) {
        QByteArray escaped = text.toUtf8();
        escaped.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
        if (!escaped.isEmpty()) // Prometheus treats an empty label as absent
            pairs << QByteArray(name) + "=\"" + escaped + '"';
    }
    Family &family = m_families[gauge.name];
    family.help = gauge.help;
    family.samples.insert(pairs.isEmpty() ? QByteArray() : QByteArray('{' + pairs.join(',') + '}'),
                          value);
}

QByteArray MetricSet::text() const
{
    QByteArray text;
    for (const auto &[name, family] : m_families.asKeyValueRange()) {
        text += "# HELP " + name + ' ' + family.help + "\n# TYPE " + name + " gauge\n";
        for (const auto &[labels, value] : family.samples.asKeyValueRange())
            text += name + labels + ' ' + QByteArray::number(value) + '\n';
    }
    return text;
}
} // namespace Watch
