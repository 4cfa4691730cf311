// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/powermodel.h"

#include "gui/base/words.h"

namespace Gui
{
namespace
{
Cell powerCell(const Core::Observed<Core::BmcState> &view)
{
    const Core::PowerState power = view.value ? view.value->power : Core::PowerState::Unknown;
    const Tone tone = !view.known() || power == Core::PowerState::Unknown ? Tone::Unknown
        : power == Core::PowerState::On                                   ? Tone::Ok
                                                                          : Tone::Bad;
    return {Words::power(view), tone, true, false, {}};
}

Cell ageCell(const Core::EvidenceRef &evidence, const ClusterSource &source)
{
    const auto age = source.age(evidence);
    return {age ? Words::ago(*age) : QString(), Tone::Neutral, false, true,
            age ? QVariant(qlonglong(age->count() / 1000)) : QVariant()};
}

// A fence agent on the same path would have the same latency. After an error, the time is only the
// timeout.
Cell latencyCell(const Core::Observed<Core::BmcState> &view, const ClusterSource &source)
{
    const auto took = source.evidence(view.evidence).duration;
    const bool measured = view.known() && took.count() > 0;
    return {measured ? Core::durationText(took) : QString(), Tone::Neutral, false, true,
            measured ? QVariant(qlonglong(took.count())) : QVariant()};
}

QString fenceAgentsText(const ClusterView &view, const Core::NodeName &node)
{
    if (!view.snapshot->configuration)
        return {};
    QStringList agents;
    for (const Core::ConfiguredNode &configured : view.snapshot->configuration->nodes) {
        if (configured.name != node)
            continue;
        for (const Core::FenceMethod &method : configured.methods) {
            for (const Core::FenceDeviceUse &use : method.devices)
                agents << use.name;
        }
    }
    return agents.join(QStringLiteral(", "));
}
} // namespace

QStringList PowerModel::headings() const
{
    return {tr("BMC of"),        tr("Checked from"), tr("Power"), tr("Last check"),
            tr("Response time"), tr("Fence device"), tr("Error")};
}

void PowerModel::show(const ClusterView &view, const ClusterSource &source)
{
    QList<Row> rows;
    for (const Core::Machine &machine : view.snapshot->machines) {
        for (auto it = machine.bmc.cbegin(); it != machine.bmc.cend(); ++it) {
            const QString observer = Words::observer(it.key());
            rows << Row{machine.name.text() + u'/' + observer,
                        machineSubject(machine.name),
                        {plainCell(machine.name.text()), plainCell(observer), powerCell(*it),
                         ageCell(it->evidence, source), latencyCell(*it, source),
                         plainCell(fenceAgentsText(view, machine.name)),
                         plainCell(it->error ? Core::rendered(it->error->what) : QString())}};
        }
    }
    setRows(rows);
}
} // namespace Gui
