// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/finding.h"
#include "gui/base/theme.h"

#include <QWidget>

class QLabel;
class QListWidget;
class QListWidgetItem;
class QPushButton;

namespace Gui
{
// The check results of a cluster.conf, worst first. The explanation and the fix for the selected
// result are shown below the list.
class ConfFindings : public QWidget
{
    Q_OBJECT
public:
    explicit ConfFindings(const Theme &theme, QWidget *parent = nullptr);
    void show(const QList<Core::Finding> &findings); // keeps the selection
    void selectLine(int line); // selects the first result on that line
    // Selects the result with this text and focuses the list, now or at the next show().
    void reveal(const Core::Message &text);
    void fixWhenReady(const Core::Message &text); // applies its fix once the text is validated
    // Pass false if the text has changed since the check, or is read-only.
    void setFixable(bool fixable);
    const QList<Core::Finding> &findings() const { return m_findings; }
    QListWidget &list() { return *m_list; }
    QString summary() const; // "2 errors, 1 warning"

signals:
    void picked(const Core::TextSpan &span);
    void quickFixRequested(const Core::Fix &fix);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void retranslate();
    // `before` is the current content of the rows. If it is empty, all rows are refilled.
    void fill(const QList<Core::Finding> &before);
    void fillItem(QListWidgetItem &item, const Core::Finding &finding) const;
    void showDetail();
    void fitReasonLabel();
    void pick(int row);
    const Core::Finding *selected() const;

    const Theme &m_theme;
    QList<Core::Finding> m_findings;
    Core::Message m_pendingReveal;
    Core::Message m_pendingFix;
    bool m_fixApplied = false;
    bool m_fixable = false;
    QLabel *m_summary;
    QListWidget *m_list;
    QLabel *m_reason;
    QLabel *m_rule;
    QPushButton *m_fix;
};
} // namespace Gui
