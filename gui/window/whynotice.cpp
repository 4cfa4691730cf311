// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/whynotice.h"

#include <QAccessible>
#include <QPainter>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int widestNotice = 560;
constexpr int bottomOffset = 48; // the status bar and a margin
constexpr std::chrono::milliseconds minReadingTime{4000};
constexpr std::chrono::milliseconds readingTimePerCharacter{60};
} // namespace

WhyNotice::WhyNotice(const Theme &theme, QWidget &window)
    : ActionNotice(theme, &window), m_theme(theme)
{
    setObjectName(QStringLiteral("whyNotice"));
    m_hideTimer.setSingleShot(true);
    connect(&m_hideTimer, &QTimer::timeout, this, &QWidget::hide);
}

void WhyNotice::showRefusal(const QString &refusedAction, const QString &reason)
{
    show(Tone::Warning, refusedAction, reason);
    const QSize room = parentWidget()->size();
    const int width = std::min(widestNotice, room.width() - bottomOffset);
    const int height = std::max(heightForWidth(width), minimumSizeHint().height());
    setGeometry((room.width() - width) / 2, room.height() - height - bottomOffset, width, height);
    raise();
    m_hideTimer.start(minReadingTime + readingTimePerCharacter * reason.size());
    QAccessibleEvent alertEvent(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alertEvent);
}

void WhyNotice::paintEvent(QPaintEvent *event)
{
    ActionNotice::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_theme.colors().warningMark, 1));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
}
} // namespace Gui
