// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QFrame>

class QLabel;

namespace Gui
{
// An icon, a headline and a sentence on the background colour of their tone.
class ActionNotice : public QFrame
{
    Q_OBJECT
public:
    explicit ActionNotice(const Theme &theme, QWidget *parent = nullptr);
    void show(Tone tone, const QString &headline, const QString &sentence);
    void addButton(QWidget *button); // at the right edge
    void clear(); // also hides it
    void setSuppressed(bool suppressed); // keeps it hidden, whatever it has to show
    Tone tone() const { return m_tone; }
    QString headline() const;
    QString sentence() const;

protected:
    void paintEvent(QPaintEvent *) override;

private:
    const Theme &m_theme;
    Tone m_tone = Tone::Neutral;
    bool m_isSuppressed = false;
    QLabel *m_sign;
    QLabel *m_headline;
    QLabel *m_sentence;
};
} // namespace Gui
