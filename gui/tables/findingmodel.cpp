// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/findingmodel.h"

#include "gui/actions/actiontext.h"
#include "gui/base/words.h"

namespace Gui
{
namespace
{
QString reportersOf(const Core::Finding &finding)
{
    QStringList names;
    for (const Core::EvidenceRef &evidence : finding.evidence)
        names << evidence.machine.text();
    names.removeDuplicates();
    return names.join(QStringLiteral(", "));
}

Subject subject(const Core::Finding &finding)
{
    if (finding.id.startsWith(QStringLiteral("health.")))
        return {SubjectKind::Verdict, finding.id.mid(7)};
    if (finding.guest > 0)
        return guestSubject(finding.guest);
    if (!finding.about.isEmpty())
        return machineSubject(finding.about);
    return finding.evidence.isEmpty() ? Subject()
                                      : machineSubject(finding.evidence.first().machine);
}

QString sentenceOf(const Core::Finding &finding)
{
    const QString text = Core::rendered(finding.text);
    if (!finding.since)
        return text;
    const QString moment = Words::moment(finding.since->at);
    return finding.since->orEarlier ? FindingModel::tr("%1 (since at least %2)").arg(text, moment)
                                    : FindingModel::tr("%1 (since %2)").arg(text, moment);
}

// The identifier matches the output of binomectl, but explains nothing by itself.
QString withDetails(const Core::Finding &finding)
{
    QStringList lines{sentenceOf(finding)};
    if (!finding.reason.isEmpty())
        lines << Core::rendered(finding.reason);
    lines << FindingModel::tr("Check ID: %1").arg(finding.id);
    return lines.join(u'\n');
}
} // namespace

QStringList FindingModel::headings() const
{
    return {tr("Severity"), tr("Check result"), tr("Reported by")};
}

void FindingModel::show(const ClusterView &view, const ClusterSource &)
{
    QList<Row> rows;
    int number = 0;
    for (const Core::Finding &finding : view.health.findings) {
        rows << Row{QStringLiteral("%1/%2").arg(finding.id).arg(number++),
                    subject(finding),
                    {{ActionText::word(finding.severity), ActionText::tone(finding.severity), true,
                      false, -int(finding.severity)},
                     plainCell(withDetails(finding)),
                     plainCell(reportersOf(finding))}};
    }
    setRows(rows);
}
} // namespace Gui
