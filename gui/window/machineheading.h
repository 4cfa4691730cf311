// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"
#include "gui/inspector/cardfacts.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace Gui
{
class Badge;
class RowButtons;

// The name, state and actions of a machine. A node has its buttons below its name, and a quorum
// server at the end of its summary.
class MachineHeading : public QWidget
{
    Q_OBJECT
public:
    MachineHeading(const Theme &theme, Core::MachineKind kind, QWidget *parent = nullptr);

    void show(const CardFacts &card);
    void setSummary(const QString &text);
    const Subject &subject() const { return m_subject; }
    RowButtons &buttons() const { return *m_buttons; }

signals:
    void chosen(const Gui::Subject &machine); // its name was clicked

private:
    void showState();

    const Theme &m_theme;
    Subject m_subject;
    QString m_state;
    Tone m_tone = Tone::Neutral;
    QToolButton *m_name;
    Badge *m_badge;
    QLabel *m_summary = nullptr; // only for a quorum server
    RowButtons *m_buttons;
};
} // namespace Gui
