// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/verdictcell.h"

#include <QPainter>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int cellHeight = 36;
constexpr int cellPadding = 12;
constexpr int cellGap = 8;
constexpr int cellSign = 16;
constexpr int titleLeft = cellPadding + cellSign + cellGap;
constexpr int narrowestHeadline = 110;
constexpr int headlineFlags = Qt::AlignLeft | Qt::AlignVCenter | int(Qt::TextWordWrap);

int textWidth(const QFont &font, const QString &text)
{
    return QFontMetrics(font).horizontalAdvance(text) + 2; // the advance is rounded
}
} // namespace

VerdictCell::VerdictCell(const Theme &theme, QWidget *parent)
    : QAbstractButton(parent), m_theme(theme)
{
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Minimum);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void VerdictCell::setTitle(const QString &title)
{
    setText(title);
    updateAccessibleText();
    redraw();
}

void VerdictCell::show(const Core::Verdict &verdict)
{
    const Tone tone = verdict.applies ? toneOf(verdict.state) : Tone::Neutral;
    const QString headline = Core::rendered(verdict.headline);
    QString reason = Core::rendered(verdict.reason);
    if (headline.contains(reason))
        reason.clear();
    if (tone == m_tone && headline == m_headline && reason == m_reason)
        return;
    // The reason can contain an age that changes every second, and it is not drawn.
    const bool looksDifferent = tone != m_tone || headline != m_headline;
    m_tone = tone;
    m_headline = headline;
    m_reason = reason;
    updateAccessibleText();
    if (looksDifferent)
        redraw();
}

void VerdictCell::setActionHint(const QString &offer)
{
    if (offer == m_offer)
        return;
    m_offer = offer;
    updateAccessibleText();
    redraw();
}

void VerdictCell::updateAccessibleText()
{
    QString sentence
        = m_reason.isEmpty() ? m_headline : QStringLiteral("%1. %2").arg(m_headline, m_reason);
    if (!m_offer.isEmpty())
        sentence += QStringLiteral(" — ") + m_offer;
    setToolTip(sentence);
    setAccessibleName(QStringLiteral("%1: %2").arg(text(), toneDisplayName(m_tone)));
    setAccessibleDescription(sentence);
}

void VerdictCell::redraw()
{
    updateGeometry();
    update();
}

int VerdictCell::headlineLeft() const
{
    return titleLeft + textWidth(m_theme.font(TextSize::Body), text()) + cellGap;
}

int VerdictCell::headlineWidth(int cellWidth) const
{
    const int offer
        = m_offer.isEmpty() ? 0 : cellGap + textWidth(m_theme.font(TextSize::Body), m_offer);
    return cellWidth - headlineLeft() - offer - cellPadding;
}

QSize VerdictCell::sizeHint() const
{
    return {textWidth(m_theme.font(TextSize::Body, true), m_headline) - headlineWidth(0),
            m_theme.scaled(cellHeight)};
}

QSize VerdictCell::minimumSizeHint() const
{
    return {std::min(sizeHint().width(), narrowestHeadline - headlineWidth(0)),
            m_theme.scaled(cellHeight)};
}

int VerdictCell::heightForWidth(int width) const
{
    const QRect room(0, 0, std::max(headlineWidth(width), 1), QWIDGETSIZE_MAX);
    const QFontMetrics metrics(m_theme.font(TextSize::Body, true));
    return std::max(m_theme.scaled(cellHeight),
                    metrics.boundingRect(room, Qt::TextWordWrap, m_headline).height() + cellGap);
}

void VerdictCell::paintEvent(QPaintEvent *)
{
    const Tokens &colors = m_theme.colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(colors.focus, 2) : QPen(colors.border, 1));
    painter.setBrush(underMouse() ? colors.card : colors.panel);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
    paintToneIcon(painter, colors, m_tone,
                  QRectF(cellPadding, (height() - cellSign) / 2.0, cellSign, cellSign));

    const QRect line = rect().adjusted(titleLeft, 0, -cellPadding, 0);
    painter.setFont(m_theme.font(TextSize::Body));
    painter.setPen(colors.muted);
    painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter, text());
    painter.setPen(colors.link);
    painter.drawText(line, Qt::AlignRight | Qt::AlignVCenter, m_offer);
    painter.setFont(m_theme.font(TextSize::Body, true));
    painter.setPen(colors.text);
    painter.drawText(QRect(headlineLeft(), 0, headlineWidth(width()), height()), headlineFlags,
                     m_headline);
}
} // namespace Gui
