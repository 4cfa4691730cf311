// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/taskline.h"

#include "gui/actions/actiontext.h"
#include "gui/base/words.h"

#include <QPainter>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int taskIconSize = 16;
constexpr int taskGap = 10;
constexpr int taskBarWidth = 120;
constexpr int taskBarHeight = 6;
constexpr int progressTextWidth = 300;
constexpr int taskLineHeight = 24;
} // namespace

TaskLine::TaskLine(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
}

void TaskLine::setContent(const Content &content)
{
    m_content = content;
    setAccessibleName(Words::joined({content.title, content.detail}));
    setToolTip(ActionText::plainToolTip(accessibleName()));
    updateGeometry();
    update();
}

const QFont &TaskLine::titleFont() const
{
    return m_theme.font(TextSize::Small, m_content.kind != Kind::Idle);
}

int TaskLine::titleWidth() const
{
    return QFontMetrics(titleFont()).horizontalAdvance(m_content.title) + 1;
}

QSize TaskLine::sizeHint() const
{
    int width = titleWidth();
    if (m_content.kind != Kind::Idle)
        width += taskIconSize + taskGap;
    if (m_content.kind == Kind::RunningElsewhere && m_content.fraction)
        width += taskGap + taskBarWidth;
    if (m_content.kind == Kind::Running) // fixed, so that the buttons beside it do not move
        width += taskGap + taskBarWidth + taskGap + progressTextWidth;
    else if (!m_content.detail.isEmpty())
        width += taskGap + 1
            + QFontMetrics(m_theme.font(TextSize::Small)).horizontalAdvance(m_content.detail);
    return {width, m_theme.scaled(taskLineHeight)};
}

QSize TaskLine::minimumSizeHint() const
{
    return {std::min(sizeHint().width(), 80), m_theme.scaled(taskLineHeight)};
}

void TaskLine::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Tokens &colors = m_theme.colors();
    const QRect icon(0, (height() - taskIconSize) / 2, taskIconSize, taskIconSize);
    QColor color = colors.muted;
    if (m_content.kind == Kind::Running || m_content.kind == Kind::RunningElsewhere) {
        color = colors.text;
        tintedIcon(QStringLiteral(":/icons/play.svg"), colors.link).paint(&painter, icon);
    } else if (m_content.kind == Kind::Unresolved) {
        color = colors.bad;
        paintToneIcon(painter, colors, Tone::Bad, icon);
    }
    int left = m_content.kind == Kind::Idle ? 0 : taskIconSize + taskGap;
    const auto drawText = [&](const QString &text, const QFont &font) {
        const int room = std::max(0, width() - left);
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QRect(left, 0, room, height()), Qt::AlignVCenter | Qt::TextSingleLine,
                         QFontMetrics(font).elidedText(text, Qt::ElideRight, room));
    };
    drawText(m_content.title, titleFont());
    left += titleWidth() + taskGap;
    if (m_content.fraction && left < width()) {
        paintBar(painter, left, *m_content.fraction);
        left += taskBarWidth + taskGap;
    }
    drawText(m_content.detail, m_theme.font(TextSize::Small));
}

void TaskLine::paintBar(QPainter &painter, int left, double fraction) const
{
    QRectF bar(left, (height() - taskBarHeight) / 2.0, std::min(taskBarWidth, width() - left),
               taskBarHeight);
    const qreal radius = taskBarHeight / 2.0;
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.colors().border);
    painter.drawRoundedRect(bar, radius, radius);
    bar.setWidth(bar.width() * std::clamp(fraction, 0.0, 1.0));
    painter.setBrush(m_theme.colors().link);
    painter.drawRoundedRect(bar, radius, radius);
}
} // namespace Gui
