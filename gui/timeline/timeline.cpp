// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/timeline/timeline.h"

#include "gui/base/tabular.h"
#include "gui/base/words.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int titleWidth = 72;
constexpr int widestStep = 20;
constexpr int narrowestStep = 14;
constexpr int axisHeight = 20;
constexpr qreal right = 8;
constexpr std::chrono::seconds idleRepaintInterval{5}; // repaint interval while nothing changes

std::chrono::minutes gridStep(std::chrono::minutes range)
{
    using namespace std::chrono_literals;
    for (const auto step : {1min, 2min, 5min, 10min, 30min, 60min, 120min}) {
        if (range / step <= 8)
            return step;
    }
    return 240min;
}

int laneImportance(const Lane &lane, const QDateTime &since)
{
    Tone worst = Tone::Neutral;
    for (auto span = lane.spans.crbegin(); span != lane.spans.crend(); ++span) {
        worst = worse(worst, span->tone);
        if (worst == Tone::Bad || span->from <= since)
            break;
    }
    if (worst == Tone::Bad && lane.subject.kind == SubjectKind::Machine)
        return 4; // it explains the lanes of its guests
    if (worst == Tone::Bad)
        return lane.subject.kind == SubjectKind::Guest ? 3 : 2;
    return worst == Tone::Warning ? 1 : 0;
}
} // namespace

Timeline::Timeline(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void Timeline::show(const StateHistory *history, const QDateTime &now)
{
    const quint64 revision = history ? history->revision() : 0;
    const bool isUnchanged = history == m_history && revision == m_revision && m_now.isValid()
        && now >= m_now && now < m_now.addSecs(idleRepaintInterval.count());
    if (isUnchanged)
        return;
    m_history = history;
    m_revision = revision;
    m_now = now;
    update();
}

void Timeline::setRange(std::chrono::minutes range)
{
    m_range = range;
    update();
}

QRectF Timeline::axis() const
{
    return QRectF(rect()).adjusted(m_theme.scaled(titleWidth) + 16, 4, -right,
                                   -m_theme.scaled(axisHeight));
}

qreal Timeline::xOf(const QDateTime &time) const
{
    const qreal part = qreal(start().msecsTo(time)) / qreal(start().msecsTo(m_now));
    return axis().left() + std::clamp(part, 0.0, 1.0) * axis().width();
}

QList<Lane> Timeline::visibleLanes() const
{
    const QList<Lane> lanes = m_history ? m_history->lanes() : QList<Lane>();
    QList<std::pair<int, qsizetype>> ranked; // the most important first, then the earliest
    const QDateTime since = start();
    for (qsizetype i = 0; i < lanes.size(); ++i)
        ranked.emplaceBack(-laneImportance(lanes[i], since), i);
    std::ranges::sort(ranked);
    ranked.resize(visibleLaneCount());
    std::ranges::sort(ranked, {}, &std::pair<int, qsizetype>::second);
    QList<Lane> visible;
    for (const auto &[rank, index] : std::as_const(ranked))
        visible << lanes[index];
    return visible;
}

qsizetype Timeline::visibleLaneCount() const
{
    const auto room
        = std::max<qsizetype>(1, qsizetype(axis().height() / m_theme.scaled(narrowestStep)));
    return m_history ? std::min(m_history->lanes().size(), room) : 0;
}

qreal Timeline::laneStep() const
{
    const qreal lanes = qreal(visibleLaneCount());
    const qreal step = std::floor(axis().height() / std::max(1.0, lanes));
    return std::clamp<qreal>(step, m_theme.scaled(narrowestStep), m_theme.scaled(widestStep));
}

QRectF Timeline::laneRect(int index) const
{
    const qreal step = laneStep();
    return {axis().left(), axis().top() + step * index + 4, axis().width(), step - 8};
}

int Timeline::laneAt(const QPointF &position) const
{
    const int lane = int((position.y() - axis().top()) / laneStep());
    return lane >= 0 && lane < visibleLaneCount() ? lane : -1;
}

void Timeline::mousePressEvent(QMouseEvent *event)
{
    const int lane = laneAt(event->position());
    if (lane >= 0)
        emit picked(visibleLanes()[lane].subject);
}

bool Timeline::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    auto *help = static_cast<QHelpEvent *>(event);
    const int index = laneAt(help->pos());
    QString text;
    if (index >= 0) {
        const Lane lane = visibleLanes()[index];
        for (const Span &span : lane.spans) {
            if (xOf(span.from) <= help->pos().x())
                text = tr("%1: %2 since %3")
                           .arg(lane.title, toneDisplayName(span.tone), Words::clock(span.from));
        }
    }
    QToolTip::showText(help->globalPos(), text, this);
    return true;
}

void Timeline::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (!m_history || !m_now.isValid())
        return;
    paintGrid(painter);
    painter.setFont(m_theme.font(TextSize::Small));
    int index = 0;
    const QList<Lane> lanes = visibleLanes();
    for (const Lane &lane : lanes) {
        const QRectF rect = laneRect(index++);
        painter.setPen(m_theme.colors().muted);
        drawTabular(painter, QRectF(8, rect.top() - 4, m_theme.scaled(titleWidth), laneStep()),
                    Qt::AlignRight | Qt::AlignVCenter, lane.title);
        paintLane(painter, lane, rect);
    }
    if (const qsizetype more = m_history->lanes().size() - lanes.size(); more > 0) {
        painter.setPen(m_theme.colors().muted);
        drawTabular(painter, QRectF(8, axis().bottom() + 4, m_theme.scaled(titleWidth), 16),
                    Qt::AlignRight | Qt::AlignVCenter, tr("%n more", nullptr, int(more)));
    }
    paintNow(painter);
}

void Timeline::paintGrid(QPainter &painter) const
{
    const Tokens &c = m_theme.colors();
    const qint64 step = std::chrono::seconds(gridStep(m_range)).count();
    qint64 at = (start().toSecsSinceEpoch() / step + 1) * step;
    painter.setFont(m_theme.font(TextSize::Small));
    for (; at <= m_now.toSecsSinceEpoch(); at += step) {
        const QDateTime time = QDateTime::fromSecsSinceEpoch(at, Qt::UTC);
        const qreal x = std::round(xOf(time)) + 0.5;
        painter.setPen(QPen(c.border, 1));
        painter.drawLine(QPointF(x, axis().top()), QPointF(x, axis().bottom()));
        if (axis().right() - x < 60 || x - axis().left() < 16 || time.secsTo(m_now) < 60)
            continue; // it would overlap or repeat "now", or overlap the titles
        painter.setPen(c.muted);
        drawTabular(painter, QRectF(x - 32, axis().bottom() + 4, 64, 16),
                    Qt::AlignHCenter | Qt::AlignVCenter, Words::clockMinutes(time));
    }
}

void Timeline::paintLane(QPainter &painter, const Lane &lane, const QRectF &rect) const
{
    const Tokens &c = m_theme.colors();
    for (qsizetype i = 0; i < lane.spans.size(); ++i) {
        const QDateTime end = i + 1 < lane.spans.size() ? lane.spans[i + 1].from : m_now;
        if (end <= start())
            continue;
        const qreal from = xOf(lane.spans[i].from);
        const qreal to = std::max(xOf(end), from + 2); // keeps short spans visible
        const QRectF span(from, rect.top(), to - from, rect.height());
        const Tone tone = lane.spans[i].tone;
        painter.setPen(Qt::NoPen);
        painter.setBrush(tone == Tone::Unknown ? QBrush(c.unknownFill) : QBrush(toneMark(c, tone)));
        // The height also shows the tone: bad spans are taller.
        const qreal grow = tone == Tone::Bad ? 2 : tone == Tone::Warning ? 0 : -1;
        painter.drawRoundedRect(span.adjusted(0, -grow, 0, grow), 2, 2);
        if (tone == Tone::Unknown) {
            painter.setBrush(hatch(c));
            painter.drawRoundedRect(span.adjusted(0, 1, 0, -1), 2, 2);
        }
    }
}

void Timeline::paintNow(QPainter &painter) const
{
    const Tokens &c = m_theme.colors();
    const qreal x = axis().right();
    painter.setPen(QPen(c.text, 1.5));
    painter.drawLine(QPointF(x, axis().top()), QPointF(x, axis().bottom()));
    painter.setBrush(c.text);
    painter.setPen(Qt::NoPen);
    painter.drawEllipse(QPointF(x, axis().top()), 3.5, 3.5);
    painter.setPen(c.text);
    painter.setFont(m_theme.font(TextSize::Small));
    drawTabular(painter, QRectF(x - 60, axis().bottom() + 4, 64, 16),
                Qt::AlignRight | Qt::AlignVCenter, Words::clockMinutes(m_now));
}
} // namespace Gui
