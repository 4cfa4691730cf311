// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionoutput.h"

#include "gui/actions/actiontext.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>

namespace Gui
{
ActionOutput::ActionOutput(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_fold(linkButton()), m_text(makeOutputTextEdit(theme))
{
    m_text->setMaximumBlockCount(2000);
    m_text->setMaximumHeight(theme.scaled(140));
    m_fold->setObjectName(QStringLiteral("outputFold"));
    m_fold->setCheckable(true);
    m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setLayout(vbox({m_fold, m_text}, 4));
    connect(m_fold, &QToolButton::toggled, this, &ActionOutput::updateFold);
    connect(&theme, &Theme::changed, this, &ActionOutput::updateFold);
    whenLanguageChanges(this, [this] { updateFold(); });
    hide();
}

void ActionOutput::updateFold()
{
    m_fold->setText(tr("Command output"));
    m_fold->setIcon(tintedIcon(m_fold->isChecked() ? QStringLiteral(":/icons/chevron-down.svg")
                                                   : QStringLiteral(":/icons/chevron-right.svg"),
                               m_theme.colors().muted));
    m_text->setAccessibleName(m_fold->text());
    m_text->setVisible(m_fold->isChecked());
    m_text->verticalScrollBar()->setValue(m_text->verticalScrollBar()->maximum());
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
