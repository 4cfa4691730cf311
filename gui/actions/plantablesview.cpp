// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/plantablesview.h"

namespace Gui
{
namespace
{
constexpr qsizetype planTableRowsAtFirst = 8;

// Cells come from the nodes, so they are escaped.
QString planTableRowHtml(const QList<Core::Message> &cells, const QString &style)
{
    QString html = QStringLiteral("<tr>");
    for (const Core::Message &cell : cells)
        html += QStringLiteral("<td style='%1'>%2</td>")
                    .arg(style, Core::rendered(cell).toHtmlEscaped());
    return html + QStringLiteral("</tr>");
}
} // namespace

PlanTablesView::PlanTablesView(const Theme &theme, QWidget *parent) : QLabel(parent), m_theme(theme)
{
    setObjectName(QStringLiteral("planTables"));
    setTextFormat(Qt::RichText);
    setWordWrap(true);
    connect(this, &QLabel::linkActivated, this, [this] {
        m_showsAllRows = true;
        show(m_tables);
    });
    setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
}

void PlanTablesView::show(const QList<Core::PlanTable> &tables)
{
    m_tables = tables;
    QString html;
    for (const Core::PlanTable &table : tables)
        html += tableHtml(table);
    setText(html);
}

QString PlanTablesView::tableHtml(const Core::PlanTable &table) const
{
    const Tokens &colors = m_theme.colors();
    const QString cell = QStringLiteral("border-bottom: 1px solid %1").arg(colors.border.name());
    const QString heading = cell
        + QStringLiteral("; color: %1; font-size: %2px; font-weight: 600")
              .arg(colors.muted.name())
              .arg(m_theme.font(TextSize::Small).pixelSize());
    QString html = QStringLiteral("<p style='font-weight: 600; margin-bottom: 2px'>%1</p><table "
                                  "width='100%' cellspacing='0' cellpadding='5' "
                                  "style='border-collapse: collapse'>")
                       .arg(Core::rendered(table.title).toHtmlEscaped())
        + planTableRowHtml(table.columns, heading);
    const auto rows = m_showsAllRows ? table.rows : table.rows.mid(0, planTableRowsAtFirst);
    for (const QList<Core::Message> &row : rows)
        html += planTableRowHtml(row, cell);
    html += QStringLiteral("</table>");
    if (rows.size() < table.rows.size())
        html += QStringLiteral("<p style='margin-top: 4px'><a href='all'>%1</a></p>")
                    .arg(tr("Show all (%1)").arg(table.rows.size()));
    return html;
}
} // namespace Gui
