// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/nodegauges.h"

#include "core/model/facts/freshfacts.h"
#include "gui/base/words.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace Gui
{
namespace
{
struct GaugeText {
    Q_DECLARE_TR_FUNCTIONS(Gui::NodeGauges)
};

constexpr double longestCpuInterval = 300; // seconds; a longer average is not a current value

// The capacity probe prints /sys/devices/system/cpu/online, such as "0-3,8". Returns 0 if absent.
int onlineCpuCount(const QByteArray &capacityOutput)
{
    static const QRegularExpression cpuList(QStringLiteral(R"(^\d{1,4}([-,]\d{1,4})*$)"),
                                            QRegularExpression::MultilineOption);
    const QString list = cpuList.match(QString::fromLatin1(capacityOutput)).captured();
    int count = 0;
    for (const QString &range : list.split(u',', Qt::SkipEmptyParts))
        count += range.section(u'-', -1).toInt() - range.section(u'-', 0, 0).toInt() + 1;
    return count;
}

GaugeFacts unknownGauge(const QString &name)
{
    return {name, QStringLiteral("–")};
}

GaugeFacts memoryGauge(const Core::Machine &node)
{
    const QString name = GaugeText::tr("RAM");
    const Core::Capacity *capacity = Core::freshFact(node, node.capacity);
    if (!capacity || !capacity->usedMemory)
        return unknownGauge(name);
    constexpr double gibibyte = 1 << 30;
    const double used = double(capacity->usedMemory->value) / gibibyte;
    const double total = used + double(capacity->freeMemory.value) / gibibyte;
    if (total <= 0)
        return unknownGauge(name);
    const int decimals = total < 10 ? 1 : 0;
    const QLocale locale;
    return {name,
            GaugeText::tr("%1 / %2 GiB")
                .arg(locale.toString(used, 'f', decimals), locale.toString(total, 'f', decimals)),
            std::round(used / total * 100) / 100}; // smaller changes do not repaint the card
}
} // namespace

QList<GaugeFacts> NodeGauges::update(const Core::Machine &node, const ClusterSource &source)
{
    if (m_source != &source) // another cluster may have nodes of the same names
        m_samples.clear();
    m_source = &source;
    GaugeFacts cpu = unknownGauge(GaugeText::tr("CPU"));
    cpu.fraction = cpuUsage(node, source);
    if (cpu.fraction)
        cpu.text = Words::percent(*cpu.fraction * 100);
    return {cpu, memoryGauge(node)};
}

std::optional<double> NodeGauges::cpuUsage(const Core::Machine &node, const ClusterSource &source)
{
    const QList<QByteArray> fields
        = source.evidence(node.uptime.evidence).output.simplified().split(' ');
    bool hasUptime = false;
    bool hasIdle = false;
    CpuSample sample{fields.value(0).toDouble(&hasUptime), fields.value(1).toDouble(&hasIdle)};
    if (!Core::freshFact(node, node.uptime) || !hasUptime || !hasIdle) {
        m_samples.remove(node.name);
        return std::nullopt;
    }
    const int cpus = onlineCpuCount(source.evidence(node.capacity.evidence).output);
    if (const auto last = m_samples.constFind(node.name); last != m_samples.cend()) {
        const double interval = sample.uptime - last->uptime;
        if (interval == 0)
            sample = *last;
        else if (interval > 0 && interval <= longestCpuInterval && sample.idle >= last->idle)
            sample.idleCpus = (sample.idle - last->idle) / interval;
    } else if (sample.uptime > 0 && sample.uptime <= longestCpuInterval) {
        // Shortly after a boot, use the average since boot.
        sample.idleCpus = sample.idle / sample.uptime;
        sample.isSinceBoot = true;
    }
    m_samples.insert(node.name, sample);
    // In a container, the idle time may be the host's, which has been counting for longer.
    if (!sample.idleCpus || cpus <= 0 || (sample.isSinceBoot && *sample.idleCpus > cpus))
        return std::nullopt;
    return std::round(std::clamp(1 - *sample.idleCpus / cpus, 0.0, 1.0) * 100) / 100;
}
} // namespace Gui
