// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QLineEdit;
class QWidget;

namespace Gui
{
// Forwards Up, Down, Page Up and Page Down from a search field to its result list, while the field
// keeps the focus. Owned by the field; the list must outlive it.
class SearchKeys : public QObject
{
public:
    SearchKeys(QLineEdit &field, QWidget &list);

protected:
    bool eventFilter(QObject *field, QEvent *event) override;

private:
    QWidget &m_list;
};
} // namespace Gui
