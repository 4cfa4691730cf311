// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPointer>
#include <QWidget>

namespace Gui
{
class ActionSheet;
class JobOutline;
class Theme;

// Hosts the action sheet in the window. It holds at most one sheet, so that only the visible plan
// can be confirmed, and is hidden while it is empty. For a job, it is the job page: all stages
// beside the sheet, in the place of the current page.
class SheetHost : public QWidget
{
    Q_OBJECT
public:
    SheetHost(const Theme &theme, QWidget *parent);
    void open(ActionSheet *sheet); // takes ownership, and closes the previous sheet
    ActionSheet *sheet() const;
    bool isJobPage() const { return m_isJobPage; }
    // Hides a dialog that would cover the sheet, and shows it again once the sheet is closed and
    // its action has ended.
    void suspend(QWidget &dialog);

signals:
    void jobPageChanged();

private:
    void arrange();
    void onSheetClosed();
    void resume();

    const Theme &m_theme;
    JobOutline *m_outline;
    bool m_isJobPage = false;
    QPointer<ActionSheet> m_sheet;
    QPointer<QWidget> m_previousFocus;
    QPointer<QWidget> m_suspended;
};
} // namespace Gui
