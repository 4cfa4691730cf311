// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QString>

namespace Watch
{
struct Gauge {
    const char *name;
    const char *help;
};
using Labels = QList<std::pair<const char *, QString>>;

// Collects samples and writes them in Prometheus's text format.
class MetricSet
{
public:
    // A later sample with the same labels replaces the earlier one.
    void set(const Gauge &gauge, const Labels &labels, qint64 value);
    QByteArray text() const;

private:
    struct Family {
        const char *help = "";
        QMap<QByteArray, qint64> samples; // by their labels
    };
    QMap<QByteArray, Family> m_families;
};
} // namespace Watch
