// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/topology/facttree.h"
#include "gui/topology/topologyview.h"
#include "gui/topology/whatif.h"

#include <QFrame>

class QStackedWidget;
class QToolButton;

namespace Gui
{
// Shows the topology, the same facts as a tree, or a simulation. Its buttons float in the top
// corners, which the layout leaves free.
class TopologyPanel : public QFrame
{
    Q_OBJECT
public:
    TopologyPanel(const Theme &theme, Selection &selection, QWidget *parent = nullptr);

    void show(const ClusterView &view, const ClusterSource &source);
    void setTree(bool tree);
    bool isTree() const;
    void setWhatIf(bool on);
    bool isWhatIf() const;
    WhatIf &whatIf() { return *m_whatIf; }
    void focusTopologyView();
    void retranslate();
    bool showsAllGuestsAt(const QSize &size) const; // if the panel had that size
    TopologyScene &scene() { return *m_scene; }
    TopologyView &view() { return *m_view; }

signals:
    void treeModeChanged(bool tree);
    void whatIfChanged(bool on);
    void opened(const Gui::Subject &subject);

private:
    void updateButtons();
    QToolButton *makeLinkButton(const std::function<void()> &clicked);

    TopologyScene *m_scene;
    TopologyView *m_view;
    FactTree *m_tree;
    WhatIf *m_whatIf;
    QStackedWidget *m_pages;
    QToolButton *m_whatIfButton = nullptr;
    QToolButton *m_treeButton = nullptr;
    QToolButton *m_fitButton = nullptr;
    bool m_treeBefore = false; // whether the tree was shown before the simulation
};
} // namespace Gui
