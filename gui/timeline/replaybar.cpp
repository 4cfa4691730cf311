// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/timeline/replaybar.h"

#include "core/model/facts/firstof.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"

#include <QComboBox>
#include <QHelpEvent>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QSignalBlocker>
#include <QToolButton>
#include <QToolTip>

#include <array>
#include <cmath>

namespace Gui
{
using Milliseconds = std::chrono::milliseconds;

namespace
{
constexpr std::array speeds{0.5, 1.0, 2.0, 5.0, 10.0, 60.0, 300.0};
constexpr int normalSpeed = 1;
constexpr int handle = 6; // radius
constexpr int tenth = 100; // ms
constexpr int replayMarkSize = 12; // px; the marks are above the track
constexpr qsizetype eventsPerReplayTip = 8;

Milliseconds positionIn(const ReplayState &state, const Core::TimedEvent &event)
{
    return Milliseconds(state.started.msecsTo(event.at));
}
} // namespace

ReplaySlider::ReplaySlider(const Theme &theme, QWidget *parent)
    : QSlider(Qt::Horizontal, parent), m_theme(theme)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setSingleStep(10 * 1000 / tenth);
    setPageStep(60 * 1000 / tenth);
    connect(this, &QSlider::valueChanged, this, // keyboard input
            [this](int value) { emit seekRequested(Milliseconds(qint64(value) * tenth)); });
}

void ReplaySlider::show(const ReplayState &state)
{
    const bool sameEvents = state.events.size() == m_state.events.size()
        && (state.events.isEmpty() || state.events.isSharedWith(m_state.events));
    m_state = state;
    if (!sameEvents)
        placeMarks();
    const QSignalBlocker quiet(this);
    setRange(0, int(state.duration.count() / tenth));
    setValue(int(state.position.count() / tenth));
    update();
}

double ReplaySlider::xOf(Milliseconds position) const
{
    const double length = std::max<double>(1, double(m_state.duration.count()));
    return handle + double(position.count()) / length * (width() - 2 * handle);
}

void ReplaySlider::seekTo(double x)
{
    const double share = std::clamp((x - handle) / std::max(1, width() - 2 * handle), 0.0, 1.0);
    emit seekRequested(Milliseconds(qint64(share * double(m_state.duration.count()))));
}

void ReplaySlider::placeMarks()
{
    m_marks.clear();
    for (const Core::TimedEvent &timed : std::as_const(m_state.events)) {
        const double x = xOf(positionIn(m_state, timed));
        const Tone tone = toneOf(timed.event.severity);
        if (m_marks.isEmpty() || x - m_marks.last().x > replayMarkSize)
            m_marks << Mark{x, tone, {}};
        m_marks.last().tone = worse(m_marks.last().tone, tone);
        m_marks.last().events << timed;
    }
}

const ReplaySlider::Mark *ReplaySlider::markAt(const QPointF &position) const
{
    if (position.y() > replayMarkSize)
        return nullptr;
    return Core::firstOf(m_marks, [&position](const Mark &mark) {
        return std::abs(mark.x - position.x()) <= replayMarkSize / 2.0;
    });
}

QString ReplaySlider::toolTipOf(const Mark &mark)
{
    QStringList lines;
    for (const Core::TimedEvent &timed : mark.events.mid(0, eventsPerReplayTip))
        lines << Words::clock(timed.at) + u' ' + Core::rendered(timed.event.text);
    if (const qsizetype omitted = mark.events.size() - lines.size(); omitted > 0)
        lines << tr("%n more event(s)", nullptr, int(omitted));
    return lines.join(u'\n');
}

bool ReplaySlider::event(QEvent *event)
{
    if (event->type() == QEvent::Resize)
        placeMarks();
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        if (const Mark *mark = markAt(help->pos())) {
            QToolTip::showText(help->globalPos(), toolTipOf(*mark), this);
            return true;
        }
    }
    return QSlider::event(event);
}

void ReplaySlider::paintEvent(QPaintEvent *)
{
    const Tokens &colors = m_theme.colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double y = (height() + replayMarkSize) / 2.0;
    const QRectF track(handle, y - 3, width() - 2 * handle, 6);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.border);
    painter.drawRoundedRect(track, 3, 3);
    const double at = xOf(m_state.position);
    painter.setBrush(colors.link);
    painter.drawRoundedRect(QRectF(track.left(), track.top(), at - track.left(), 6), 3, 3);
    for (const auto &[from, to] : m_state.gaps) {
        const QRectF gap(xOf(from), y - 7, std::max(2.0, xOf(to) - xOf(from)), 14);
        painter.fillRect(gap, colors.panel);
        painter.fillRect(gap, hatch(colors));
    }
    painter.setBrush(colors.panel);
    painter.setPen(QPen(hasFocus() ? colors.focus : colors.link, hasFocus() ? 3 : 2));
    painter.drawEllipse(QPointF(at, y), handle, handle);
    for (const Mark &mark : std::as_const(m_marks))
        painter.drawPixmap(QPointF(std::round(mark.x - replayMarkSize / 2.0), 0),
                           tonePixmap(colors, mark.tone, replayMarkSize, devicePixelRatioF()));
}

void ReplaySlider::mousePressEvent(QMouseEvent *event)
{
    if (const Mark *mark = markAt(event->position()))
        return emit seekRequested(positionIn(m_state, mark->events.first()));
    setSliderDown(true);
    seekTo(event->position().x());
}

void ReplaySlider::mouseMoveEvent(QMouseEvent *event)
{
    if (isSliderDown())
        seekTo(event->position().x());
}

ReplayBar::ReplayBar(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_title(new QLabel(this)), m_note(new QLabel(this)),
      m_play(new QPushButton(this)), m_speed(new QComboBox(this)),
      m_slider(new ReplaySlider(theme, this)), m_clock(new QLabel(this))
{
    setObjectName(QStringLiteral("replayBar"));
    m_title->setProperty("role", QStringLiteral("title"));
    m_note->setProperty("role", QStringLiteral("muted"));
    m_note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QToolButton *close = withText(linkButton(this), [] { return tr("Close the replay"); });
    connect(close, &QToolButton::clicked, this, &ReplayBar::closeRequested);
    m_play->setCheckable(true);
    m_play->setMinimumWidth(88);
    setLayout(vbox(
        {hbox({m_title, {m_note, 1}, close}, 16), hbox({m_play, m_speed, {m_slider, 1}, m_clock})},
        4, {16, 8, 16, 8}));
    connect(m_play, &QPushButton::clicked, this, [this](bool playing) {
        if (m_control)
            m_control->setPlaying(playing);
    });
    connect(m_speed, &QComboBox::activated, this, [this](int index) {
        if (m_control)
            m_control->setSpeed(speeds[size_t(index)]);
    });
    connect(m_slider, &ReplaySlider::seekRequested, this, [this](Milliseconds position) {
        if (m_control)
            m_control->seek(position);
    });
    whenLanguageChanges(this, [this] {
        m_speed->clear();
        for (const double speed : speeds)
            m_speed->addItem(tr("× %1").arg(QLocale().toString(speed)));
        m_speed->setAccessibleName(tr("Speed"));
        m_play->setAccessibleName(tr("Play"));
        m_slider->setAccessibleName(tr("Position in the recording"));
        m_slider->setToolTip(tr("Hatched areas were not recorded"));
        refresh();
    });
    hide();
}

void ReplayBar::setControl(ReplayControl *control)
{
    if (control == m_control)
        return;
    if (m_control)
        disconnect(m_control, nullptr, this, nullptr);
    m_control = control;
    setVisible(control != nullptr);
    if (control)
        connect(control, &ReplayControl::changed, this, &ReplayBar::refresh);
    refresh();
}

QString ReplayBar::sentence(const ReplayState &state) const
{
    QStringList parts{state.origin.isEmpty() ? tr("This is the past. Actions are not available.")
                                             : state.origin};
    if (!state.origin.isEmpty() && state.position >= state.duration)
        parts << tr("Play starts it again.");
    if (!state.complete)
        parts << tr("The recording is still being written, or was cut short.");
    if (!state.graphsReady)
        parts << tr("Computing the graphs…");
    return parts.join(u' ');
}

void ReplayBar::refresh()
{
    if (!m_control)
        return;
    const ReplayState state = m_control->state();
    m_title->setToolTip(state.file);
    m_note->setText(sentence(state));
    m_note->setToolTip(sentence(state));
    m_play->setChecked(state.playing);
    m_play->setText(state.playing ? tr("Pause") : tr("Play"));
    m_play->setAccessibleName(m_play->text());
    const auto speed = std::find(speeds.begin(), speeds.end(), state.speed);
    m_speed->setCurrentIndex(speed == speeds.end() ? normalSpeed : int(speed - speeds.begin()));
    m_slider->show(state);
    const QDateTime now = state.started.addMSecs(state.position.count());
    m_title->setText(tr("Replay of %1")
                         .arg(QLocale().toString(now.toLocalTime().date(), tr("d MMM yyyy")) + u' '
                              + Words::clock(now)));
    m_clock->setText(
        tr("%1 of %2").arg(Core::durationText(state.position), Core::durationText(state.duration)));
}
} // namespace Gui
