// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"
#include "gui/base/theme.h"

#include <QPointer>
#include <QWidget>

class QPlainTextEdit;
class QToolButton;

namespace Gui
{
// The output of an action's commands. It is folded at first, and hidden while there is none.
class ActionOutput : public QWidget
{
    Q_OBJECT
public:
    explicit ActionOutput(const Theme &theme, QWidget *parent = nullptr);
    void follow(const ActionRecord *record); // null clears it

private:
    void append(const OutputLine &line);
    void updateFold();

    const Theme &m_theme;
    QPointer<const ActionRecord> m_record;
    QToolButton *m_fold;
    QPlainTextEdit *m_text;
    int m_step = -1; // the step that wrote the last line
};
} // namespace Gui
