// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/inspector.h"

#include <QWidget>

#include <functional>

class QBoxLayout;

namespace Gui
{
class ComparisonTable;
class MachineHeading;

// The nodes side by side, each below its actions, and then the quorum server.
class NodesPage : public QWidget
{
    Q_OBJECT
public:
    using ActionsOf = std::function<QList<InspectorAction>(const Subject &machine)>;

    NodesPage(const Theme &theme, Selection &selection, QWidget *parent = nullptr);

    void show(const QList<CardFacts> &cards, const ClusterView &view, const ClusterSource &source);
    void setActions(const ActionsOf &actionsOf); // does nothing while the page is hidden
    ComparisonTable &table() const { return *m_table; }

signals:
    void shown();
    void menuRequested(const Gui::Subject &machine, const QPoint &at); // `at` is a global position
    void logRequested(const Core::NodeName &node);
    void sensorsRequested(const Core::NodeName &node);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void showHeadings(QList<MachineHeading *> &headings, const QList<CardFacts> &cards,
                      QBoxLayout &layout);

    const Theme &m_theme;
    Selection &m_selection;
    ComparisonTable *m_table;
    QBoxLayout *m_nodeRow;
    QBoxLayout *m_serverRows;
    QWidget *m_serverCard;
    QList<MachineHeading *> m_nodes;
    QList<MachineHeading *> m_servers;
};
} // namespace Gui
