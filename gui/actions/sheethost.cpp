// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/sheethost.h"

#include "gui/actions/actionrecord.h"
#include "gui/actions/actionsheet.h"
#include "gui/actions/joboutline.h"
#include "gui/base/widgets.h"

namespace Gui
{
SheetHost::SheetHost(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_outline(new JobOutline(theme))
{
    setLayout(hbox({m_outline}, 10));
    setFixedWidth(theme.scaled(ActionSheet::preferredWidth));
    m_outline->hide();
    hide();
}

void SheetHost::open(ActionSheet *sheet)
{
    if (m_sheet) {
        disconnect(m_sheet, nullptr, this, nullptr);
        m_sheet->close();
    } else {
        m_previousFocus = window()->focusWidget();
    }
    m_sheet = sheet;
    sheet->setAttribute(Qt::WA_DeleteOnClose);
    connect(sheet, &ActionSheet::closed, this, &SheetHost::onSheetClosed);
    connect(sheet, &ActionSheet::refreshed, this, &SheetHost::arrange);
    layout()->addWidget(sheet);
    m_outline->follow(*sheet);
    arrange();
    sheet->show();
    show();
    window()->activateWindow(); // the request may come from a detached page
    sheet->takeFocus();
}

void SheetHost::arrange()
{
    const bool showsJob = m_sheet && m_sheet->showsJob();
    if (std::exchange(m_isJobPage, showsJob) == showsJob)
        return;
    m_outline->setVisible(showsJob);
    setFixedWidth(m_theme.scaled(ActionSheet::preferredWidth));
    if (showsJob)
        setMaximumWidth(QWIDGETSIZE_MAX);
    emit jobPageChanged();
}

ActionSheet *SheetHost::sheet() const
{
    return m_sheet;
}

void SheetHost::suspend(QWidget &dialog)
{
    if (!m_sheet)
        return;
    m_suspended = &dialog;
    dialog.hide();
}

void SheetHost::onSheetClosed()
{
    const ActionRecord *action = m_sheet ? m_sheet->record() : nullptr;
    m_sheet = nullptr;
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    arrange();
    if (m_previousFocus && hadFocus)
        m_previousFocus->setFocus();
    hide();
    // Keep the dialog hidden until the action ends, or it would show the action as interrupted.
    if (action && action->running())
        connect(action, &ActionRecord::ended, this, &SheetHost::resume, Qt::UniqueConnection);
    else
        resume();
}

void SheetHost::resume()
{
    if (m_sheet)
        return;
    if (m_suspended)
        m_suspended->show();
    m_suspended = nullptr;
}
} // namespace Gui
