// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspector.h"

#include <QWidget>

class QPushButton;

namespace Gui
{
// The common actions on a machine or on the selected row of a table, and a menu with all of them.
// The last buttons are hidden where the width is short.
class RowButtons : public QWidget
{
    Q_OBJECT
public:
    explicit RowButtons(SubjectKind kind, QWidget *parent = nullptr);

    SubjectKind kind() const { return m_kind; }
    void setRowActions(const QList<InspectorAction> &actions); // empty if no row is selected
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

signals:
    void contextMenuRequested(const QPoint &at); // `at` is a global position

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showButtonsThatFit();

    const SubjectKind m_kind;
    QList<InspectorAction> m_actions;
    QList<QPushButton *> m_buttons; // reused, so that one keeps the focus
    QPushButton *m_more;
};
} // namespace Gui
