// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/impactview.h"

#include "gui/actions/endstateview.h"

namespace Gui
{
ImpactView::ImpactView(const Theme &theme, QWidget *parent) : QLabel(parent), m_theme(theme)
{
    setObjectName(QStringLiteral("impact"));
    setTextFormat(Qt::RichText);
    setWordWrap(true);
}

void ImpactView::show(const QList<PlanText::ImpactRow> &rows, bool resources)
{
    const Tokens &colors = m_theme.colors();
    const QString rule = QStringLiteral("border-bottom: 1px solid %1").arg(colors.border.name());
    QString html = QStringLiteral("<table width='100%' cellspacing='0' cellpadding='5' "
                                  "style='border-collapse: collapse'>");
    html += QStringLiteral("<tr style='color: %1; font-size: %5px; font-weight: 600'>"
                           "<td width='30%' style='%2'>%3</td>"
                           "<td colspan='2' style='%2'>%4</td></tr>")
                .arg(colors.muted.name(), rule, resources ? tr("Resource") : tr("Guest"),
                     tr("Impact"))
                .arg(m_theme.font(TextSize::Small).pixelSize());
    for (const PlanText::ImpactRow &row : rows) {
        // Names come from the nodes, so they are escaped.
        html += QStringLiteral("<tr><td style='%1'>%2</td>"
                               "<td width='14' style='%1; padding-right: 0; padding-top: 6px'>%3"
                               "</td><td width='64%' style='%1'>%4</td></tr>")
                    .arg(rule, row.guests.toHtmlEscaped(),
                         toneSignHtml(colors, row.tone, devicePixelRatioF()),
                         row.impact.toHtmlEscaped());
    }
    setText(html + QStringLiteral("</table>"));
}
} // namespace Gui
