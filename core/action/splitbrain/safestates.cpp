// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/safestates.h"

#include "core/action/steps/steps.h"

namespace Core
{
using namespace Qt::StringLiterals;

void declareSafeState(std::vector<Step> &steps, const SafeState &state)
{
    for (Step &step : steps) {
        if (step.info.safeState.text.isEmpty())
            step.info.safeState = state;
    }
}

QString splitBrainCommandLine(const QStringList &arguments)
{
    return previewOf({u"binomectl"_s, QStringList{u"split-brain"_s, u"CLUSTER"_s} + arguments});
}

SafeState nothingOverwrittenState()
{
    return {Message::tr("this action has overwritten no data and stopped no guest")};
}

SafeState repairFinishedState(const RepairRecord &record)
{
    const QString resource = record.resource.text();
    const QString command = splitBrainCommandLine({u"finish"_s, resource});
    if (record.stopped.isEmpty())
        return {Message::tr("the repair of %1 is finished", {resource}), command};
    const QString guests = listOf(
        record.stopped, [](const StoppedGuest &guest) { return QString::number(guest.id); });
    return {
        Message::tr("the repair of %1 is finished (until then, these guests may be stopped: %2)",
                    {resource, guests}),
        command};
}
} // namespace Core
