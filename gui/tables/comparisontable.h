// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"
#include "gui/base/theme.h"

#include <QTableView>

namespace Gui
{
class ComparisonModel;

// Shows the rows of compareNodes(), with one column per node. Ctrl+C copies the whole table.
class ComparisonTable : public QTableView
{
    Q_OBJECT
public:
    static constexpr int titleWidth = 176; // before scaling

    explicit ComparisonTable(const Theme &theme, QWidget *parent = nullptr);

    void show(const QStringList &nodes, const QList<Row> &rows);
    QString asText() const; // separated by tabs

signals:
    void cellChosen(const QString &key, const QString &node); // by a click or Enter
    void contextMenuRequested(const QString &node, const QPoint &at); // `at` is a global position

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void choose(const QModelIndex &cell);

    const Theme &m_theme;
    ComparisonModel *m_model;
};
} // namespace Gui
