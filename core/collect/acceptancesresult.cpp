// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/acceptancesresult.h"

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr QStringView acceptancesProbeName = u"acceptances";
} // namespace

std::optional<ProbeResult> acceptancesResult(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    QString text;
    for (const QString &id : snapshot.acceptedRisks)
        text += u"risk "_s + id + u'\n';
    for (const QString &id : snapshot.acceptedSettings)
        text += u"setting "_s + id + u'\n';
    if (text.isEmpty() || snapshot.machines.isEmpty())
        return std::nullopt;
    return ProbeResult{.machine = snapshot.machines.firstKey(),
                       .probe = ProbeId(acceptancesProbeName.toString()),
                       .output = text.toUtf8(),
                       .at = now};
}

std::optional<Patch> acceptancesPatch(const ProbeResult &result)
{
    if (result.probe.text() != acceptancesProbeName)
        return std::nullopt;
    AcceptedRisksFact risks;
    AcceptedSettingsFact settings;
    for (const QString &line : QString::fromUtf8(result.output).split(u'\n', Qt::SkipEmptyParts))
        (line.startsWith(u"risk ") ? risks.ids : settings.settings) << line.section(u' ', 1);
    return Patch{.observer = Workstation(), .facts = {risks, settings}};
}
} // namespace Core
