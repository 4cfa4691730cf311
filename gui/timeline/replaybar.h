// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/replaycontrol.h"
#include "gui/base/theme.h"

#include <QFrame>
#include <QPointer>
#include <QSlider>

class QComboBox;
class QLabel;
class QPushButton;

namespace Gui
{
// A slider over a recording that also shows its gaps. Values are in tenths of a second.
class ReplaySlider : public QSlider
{
    Q_OBJECT
public:
    explicit ReplaySlider(const Theme &theme, QWidget *parent = nullptr);
    void show(const ReplayState &state);
    QSize sizeHint() const override { return {240, 28}; }

signals:
    void seekWanted(std::chrono::milliseconds position);

protected:
    void paintEvent(QPaintEvent *) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *) override { setSliderDown(false); }

private:
    double xOf(std::chrono::milliseconds position) const;
    void seekTo(double x);

    const Theme &m_theme;
    ReplayState m_state;
};

// Indicates that a read-only recording is shown, and has its playback controls.
class ReplayBar : public QFrame
{
    Q_OBJECT
public:
    explicit ReplayBar(const Theme &theme, QWidget *parent = nullptr);
    void setControl(ReplayControl *control); // null hides the bar

signals:
    void closeRequested();

private:
    void refresh();
    QString sentence(const ReplayState &state) const;

    QPointer<ReplayControl> m_control;
    QLabel *m_title;
    QLabel *m_note;
    QPushButton *m_play;
    QComboBox *m_speed;
    ReplaySlider *m_slider;
    QLabel *m_clock;
};
} // namespace Gui
