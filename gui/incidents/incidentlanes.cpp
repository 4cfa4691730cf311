// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/incidentlanes.h"

#include "core/incidents/incidentguests.h"
#include "core/incidents/replicarestarts.h"
#include "core/report/keyfigures.h"
#include "gui/base/tabular.h"
#include "gui/base/words.h"

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int barStep = 19; // px, like the sizes below
constexpr int barGap = 8;
constexpr qreal widestBarText = 140;
constexpr qreal widestBarDuration = 260; // it may include the age of the data
constexpr int timeLabelWidth = 110;

bool hasProblemBetween(const Core::Lane &lane, const QDateTime &from, const QDateTime &until)
{
    for (qsizetype i = 0; i < lane.spans.size(); ++i) {
        const Core::Span &span = lane.spans[i];
        const bool endedBefore = i + 1 < lane.spans.size() && lane.spans[i + 1].from <= from;
        if (!endedBefore && span.from < until
            && (span.tone == Tone::Bad || span.tone == Tone::Warning))
            return true;
    }
    return false;
}
} // namespace

IncidentLanes::IncidentLanes(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_step(theme.scaled(barStep))
{
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void IncidentLanes::setIncident(const Core::IncidentRecord &incident,
                                const QList<Core::Lane> &observed, const QDateTime &now)
{
    QDateTime first = incident.from;
    QDateTime last = incident.until.isValid() ? incident.until : now;
    for (const Core::IncidentOutage &outage : incident.outages) {
        first = std::min(first, outage.from);
        last = outage.until.isValid() ? std::max(last, outage.until) : last;
    }
    const qint64 margin = std::max<qint64>(2000, first.msecsTo(last) / 12);
    m_from = first.addMSecs(-margin);
    m_until = std::max(last, std::min(last.addMSecs(margin), now));

    m_bars = {{tr("Incident"),
               {{m_from, Tone::Neutral},
                {incident.from, incident.planned ? Tone::Warning : toneOf(incident.severity)}}}};
    if (incident.until.isValid())
        m_bars.first().spans << Core::Span{incident.until, Tone::Neutral};
    addObservedLanes(incident, observed);
    addGuests(incident, now);

    QStringList outages;
    for (const Bar &bar : std::as_const(m_bars)) {
        if (!bar.duration.isEmpty())
            outages << tr("%1: %2").arg(bar.title, bar.duration);
    }
    setAccessibleName(tr("Outages"));
    setAccessibleDescription(outages.join(u'\n'));
    setFixedHeight(int(qreal(m_bars.size() + 1) * m_step));
    update();
}

void IncidentLanes::addObservedLanes(const Core::IncidentRecord &incident,
                                     const QList<Core::Lane> &observed)
{
    const QDateTime until = incident.until.isValid() ? incident.until : m_until;
    for (const Core::Lane &lane : observed) {
        if (lane.subject.kind == Core::SubjectKind::Guest
            || !hasProblemBetween(lane, incident.from, until))
            continue;
        m_bars << Bar{lane.title, lane.spans};
        if (lane.spans.first().from > m_from)
            m_bars.last().spans.prepend({m_from, Tone::Unknown});
    }
}

void IncidentLanes::addGuests(const Core::IncidentRecord &incident, const QDateTime &now)
{
    QList<Core::IncidentOutage> outages = incident.outages;
    std::ranges::stable_sort(outages, {}, &Core::IncidentOutage::from);
    QMap<QString, QList<Core::IncidentOutage>> byGuest;
    for (const Core::IncidentOutage &outage : std::as_const(outages))
        byGuest[outage.guest] << outage;
    for (const QList<Core::IncidentOutage> &ofGuest : std::as_const(byGuest)) {
        Bar bar{Core::guestTitle(incident, ofGuest.first().guest), {{m_from, Tone::Ok}}};
        for (const Core::IncidentOutage &outage : ofGuest) {
            bar.spans << Core::Span{outage.from, Tone::Bad};
            if (outage.until.isValid())
                bar.spans << Core::Span{outage.until, Tone::Ok};
            else if (incident.until.isValid())
                bar.spans << Core::Span{incident.until, Tone::Unknown};
        }
        bar.duration = ofGuest.size() > 1
            ? tr("%n outage(s)", nullptr, int(ofGuest.size()))
            : Core::rendered(Core::outageDuration(ofGuest.first(), incident, now));
        if (const auto age = Core::dataAgeOf(ofGuest.last()))
            bar.duration = tr("%1, data %2 old").arg(bar.duration, Core::durationText(*age));
        m_bars << bar;
    }
}

// Returns the area between the titles on the left and the durations on the right.
QRectF IncidentLanes::axis() const
{
    const QFont small = m_theme.font(TextSize::Small);
    const auto widest = [&](QString Bar::*text, qreal limit) {
        qreal width = 0;
        for (const Bar &bar : m_bars)
            width = std::max(width, tabularWidth(small, bar.*text));
        return std::min(width + 1, limit) + barGap;
    };
    return QRectF(rect()).adjusted(widest(&Bar::title, widestBarText), 0,
                                   -widest(&Bar::duration, widestBarDuration), -m_step);
}

qreal IncidentLanes::xOf(const QDateTime &time, const QRectF &axis) const
{
    const qreal length = qreal(std::max<qint64>(1, m_from.msecsTo(m_until)));
    return axis.left() + std::clamp(qreal(m_from.msecsTo(time)) / length, 0.0, 1.0) * axis.width();
}

void IncidentLanes::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setFont(m_theme.font(TextSize::Small));
    painter.setPen(m_theme.colors().muted);
    const QRectF bars = axis();
    qreal top = 0;
    for (const Bar &bar : std::as_const(m_bars)) {
        drawTabular(painter, {0, top, bars.left() - barGap, m_step},
                    Qt::AlignLeft | Qt::AlignVCenter, bar.title);
        drawTabular(painter, {bars.right() + barGap, top, width() - bars.right() - barGap, m_step},
                    Qt::AlignRight | Qt::AlignVCenter, bar.duration);
        paintBar(painter, bar, {bars.left(), top + 3, bars.width(), m_step - 6});
        top += m_step;
    }
    paintTimes(painter, bars);
}

void IncidentLanes::paintBar(QPainter &painter, const Bar &bar, const QRectF &rect) const
{
    const Tokens &colors = m_theme.colors();
    for (qsizetype i = 0; i < bar.spans.size(); ++i) {
        const Core::Span &span = bar.spans[i];
        const QDateTime end = i + 1 < bar.spans.size() ? bar.spans[i + 1].from : m_until;
        if (end <= m_from || span.from > m_until)
            continue;
        const qreal left = xOf(span.from, rect);
        // The height shows the tone too, for readers who cannot tell the colours apart.
        const qreal inset = span.tone == Tone::Bad ? 0 : span.tone == Tone::Warning ? 2 : 4;
        const QRectF area(left, rect.top() + inset, std::max(2.0, xOf(end, rect) - left),
                          rect.height() - 2 * inset);
        if (span.tone == Tone::Unknown)
            painter.fillRect(area, hatch(colors));
        else if (span.tone == Tone::Neutral)
            painter.fillRect(area, colors.border);
        else
            painter.fillRect(area, toneMark(colors, span.tone));
    }
}

void IncidentLanes::paintTimes(QPainter &painter, const QRectF &axis) const
{
    const qint64 seconds = m_from.secsTo(m_until);
    const int intervals = std::clamp(int(axis.width()) / (2 * timeLabelWidth), 1, 3);
    for (int i = 0; i <= intervals; ++i) {
        const QDateTime time = m_from.addSecs(seconds * i / intervals);
        QString text = Words::clockMinutes(time);
        if (seconds < 1200)
            text = Words::clock(time);
        else if (seconds > 43'200)
            text = Words::moment(time);
        Qt::Alignment alignment = Qt::AlignHCenter;
        if (i == 0 || i == intervals)
            alignment = i == 0 ? Qt::AlignLeft : Qt::AlignRight;
        const qreal left = std::max(
            axis.left(),
            std::min(xOf(time, axis) - timeLabelWidth / 2.0, axis.right() - timeLabelWidth));
        drawTabular(painter, {left, axis.bottom(), timeLabelWidth, m_step},
                    alignment | Qt::AlignVCenter, text);
    }
}
} // namespace Gui
