// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/linkfacts.h"

#include <QHash>
#include <QTreeView>

class QStandardItem;
class QStandardItemModel;

namespace Gui
{
// The topology as a tree, for the keyboard and screen readers.
class FactTree : public QTreeView
{
    Q_OBJECT
public:
    FactTree(const Theme &theme, Selection &selection, QWidget *parent = nullptr);
    void show(const QList<CardFacts> &cards, const QList<LinkFacts> &links);
    void retranslate();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void selectionChanged(const QItemSelection &selected,
                          const QItemSelection &deselected) override;

private:
    void fitColumns();
    struct Line {
        QString text;
        QString state;
        Tone tone = Tone::Neutral;
        Subject subject;
    };
    QStandardItem *branch(const QString &key, const Line &line);
    void fill(QStandardItem *parent, const QList<Line> &lines);
    void set(QStandardItem *first, QStandardItem *second, const Line &line);
    static QList<Line> linesOf(const CardFacts &card);
    void followSelection(const Subject &subject);

    Selection &m_selection;
    QStandardItemModel *m_model;
    QHash<QString, QStandardItem *> m_branches;
    QList<Core::NodeName> m_machines;
};
} // namespace Gui
