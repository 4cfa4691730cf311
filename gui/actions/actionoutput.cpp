// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionoutput.h"

#include "gui/actions/actiontext.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTimer>

namespace Gui
{
ActionOutput::ActionOutput(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_text(makeOutputTextEdit(theme))
{
    m_text->setMaximumBlockCount(2000);
    setLayout(vbox({m_text}));
    setMaximumHeight(120);
    whenLanguageChanges(this, [this] { m_text->setAccessibleName(tr("Command output")); });
    hide();
}

void ActionOutput::follow(const ActionRecord *record)
{
    if (m_record)
        disconnect(m_record, nullptr, this, nullptr);
    m_record = record;
    m_step = -1;
    m_text->clear();
    hide();
    if (!record)
        return;
    connect(record, &ActionRecord::outputAdded, this, &ActionOutput::append);
    for (const OutputLine &line : record->output())
        append(line);
}

void ActionOutput::append(const OutputLine &line)
{
    const std::vector<Core::Step> &steps = m_record->plan().steps;
    if (line.step != m_step && line.step >= 0 && line.step < int(steps.size()))
        m_text->appendPlainText(
            QStringLiteral("# ")
            + ActionText::numberedStepTitle(line.step, steps[size_t(line.step)].info.title));
    m_step = line.step;
    m_text->appendPlainText(line.text);
    show();
    QTimer::singleShot(0, this, [this] { // after the layout has settled
        const bool isBeingRead = m_text->hasFocus() || m_text->underMouse();
        if (!isBeingRead)
            m_text->verticalScrollBar()->setValue(m_text->verticalScrollBar()->maximum());
    });
}
} // namespace Gui
