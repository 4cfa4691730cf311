// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/endstateview.h"

#include "core/action/verbs/endstatetext.h"
#include "gui/base/statusstyle.h"

#include <QBuffer>

namespace Gui
{
namespace
{
constexpr int verdictSignSize = 14;

// Names come from the nodes, so every text is escaped.
QString rowHtml(const QString &subject, const QString &now, const QString &sign,
                const QString &afterwards)
{
    return QStringLiteral("<tr><td width='24%'>%1</td><td width='34%'>%2</td><td "
                          "width='18'>%3</td><td>%4</td></tr>")
        .arg(subject.toHtmlEscaped(), now.toHtmlEscaped(), sign, afterwards.toHtmlEscaped());
}
} // namespace

QString toneSignHtml(const Tokens &colors, Tone tone, qreal pixelRatio)
{
    QBuffer png;
    tonePixmap(colors, tone, verdictSignSize, pixelRatio).save(&png, "PNG");
    return QStringLiteral("<img width='%1' height='%1' src='data:image/png;base64,%2'>")
        .arg(verdictSignSize)
        .arg(QString::fromLatin1(png.data().toBase64()));
}

EndStateView::EndStateView(const Theme &theme, QWidget *parent) : QLabel(parent), m_theme(theme)
{
    setObjectName(QStringLiteral("endState"));
    setTextFormat(Qt::RichText);
    setWordWrap(true);
}

void EndStateView::show(const Core::EndState &end)
{
    QString rows
        = rowHtml({}, EndStateView::tr("Now"), {}, EndStateView::tr("After"))
              .replace(QStringLiteral("<tr>"), QStringLiteral("<tr style='font-weight: 600'>"));
    for (const Core::EndStateRow &row : Core::endStateRows(end)) {
        QString sign;
        if (row.state != Core::VerdictState::Unknown)
            sign = toneSignHtml(m_theme.colors(), toneOf(row.state), devicePixelRatioF());
        rows += rowHtml(Core::rendered(row.subject), Core::rendered(row.before), sign,
                        Core::rendered(row.after));
    }
    setText(QStringLiteral("<table width='100%' cellspacing='2'>") + rows
            + QStringLiteral("</table>"));
}
} // namespace Gui
