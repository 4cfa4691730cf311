// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologypanel.h"

#include "gui/base/widgets.h"
#include "gui/base/words.h"

#include <QGridLayout>
#include <QStackedWidget>
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr int topologyMargin = 3;
} // namespace

TopologyPanel::TopologyPanel(const Theme &theme, Selection &selection, QWidget *parent)
    : QFrame(parent), m_scene(new TopologyScene(theme, this)),
      m_view(new TopologyView(*m_scene, this)), m_tree(new FactTree(theme, selection, this)),
      m_whatIf(new WhatIf(theme, this)), m_pages(new QStackedWidget(this))
{
    setObjectName(QStringLiteral("panelCard"));
    m_pages->addWidget(m_view);
    m_pages->addWidget(m_tree);
    m_pages->addWidget(m_whatIf);
    m_whatIfButton = makeLinkButton([this] { setWhatIf(true); });
    m_treeButton = makeLinkButton([this] { setTree(!isTree()); });
    m_fitButton = makeLinkButton([this] { m_view->fit(); });
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(QMargins() + topologyMargin);
    grid->addWidget(m_pages, 0, 0);
    grid->addLayout(hbox({m_whatIfButton}, 0, {4, 4, 0, 0}), 0, 0, Qt::AlignTop | Qt::AlignLeft);
    grid->addLayout(hbox({m_fitButton, m_treeButton}, 0, {0, 4, 12, 0}), 0, 0,
                    Qt::AlignTop | Qt::AlignRight);
    connect(m_scene, &TopologyScene::picked, &selection, &Selection::select);
    connect(m_scene, &TopologyScene::opened, this, &TopologyPanel::opened);
    connect(&selection, &Selection::changed, m_scene, &TopologyScene::setSelectedSubject);
    connect(m_whatIf, &WhatIf::endRequested, this, [this] { setWhatIf(false); });
    connect(m_pages, &QStackedWidget::currentChanged, this, [this] {
        if (isTree()) // it is not kept up to date while it is hidden
            m_tree->show(m_scene->cards(), m_scene->links());
    });
    connect(m_view, &TopologyView::zoomChanged, this, &TopologyPanel::updateButtons);
    retranslate();
}

QToolButton *TopologyPanel::makeLinkButton(const std::function<void()> &clicked)
{
    QToolButton *button = linkButton(this);
    connect(button, &QToolButton::clicked, this, clicked);
    return button;
}

void TopologyPanel::show(const ClusterView &view, const ClusterSource &source)
{
    if (m_scene->show(view, source) && isTree())
        m_tree->show(m_scene->cards(), m_scene->links());
    if (isWhatIf())
        m_whatIf->show(view, source);
}

bool TopologyPanel::showsAllGuestsAt(const QSize &size) const
{
    // The panel and the view each have a border of one pixel.
    const int frame = 2 * (topologyMargin + 2);
    return allGuestsFit(m_scene->cards(),
                        QSizeF(size - QSize(frame, frame)) / m_scene->textScale());
}

void TopologyPanel::setTree(bool tree)
{
    if (tree == isTree() || isWhatIf())
        return;
    m_pages->setCurrentIndex(tree ? 1 : 0);
    retranslate();
    emit treeModeChanged(tree);
}

bool TopologyPanel::isTree() const
{
    return m_pages->currentIndex() == 1;
}

void TopologyPanel::setWhatIf(bool on)
{
    if (on == isWhatIf())
        return;
    m_treeBefore = on ? isTree() : m_treeBefore;
    m_pages->setCurrentIndex(on ? 2 : m_treeBefore ? 1 : 0);
    if (on)
        m_whatIf->begin(m_scene->moved());
    else
        m_whatIf->end();
    updateButtons();
    emit whatIfChanged(on);
    focusTopologyView();
}

bool TopologyPanel::isWhatIf() const
{
    return m_pages->currentWidget() == m_whatIf;
}

void TopologyPanel::focusTopologyView()
{
    m_pages->currentWidget()->setFocus();
}

void TopologyPanel::updateButtons()
{
    const bool showsTopology = m_pages->currentWidget() == m_view;
    m_whatIfButton->setVisible(showsTopology);
    m_treeButton->setVisible(!isWhatIf());
    m_fitButton->setVisible(showsTopology && !qFuzzyCompare(m_view->zoom(), 1));
    m_fitButton->setText(Words::percent(m_view->zoom() * 100));
}

void TopologyPanel::retranslate()
{
    m_whatIfButton->setText(tr("Simulate…"));
    m_whatIfButton->setToolTip(tr("Simulate a failure (Ctrl+I)"));
    m_whatIf->retranslate();
    m_treeButton->setText(isTree() ? tr("Diagram") : tr("Tree"));
    m_treeButton->setToolTip(tr("Switch between diagram and tree (Ctrl+T)"));
    m_fitButton->setToolTip(tr("Reset the zoom (Ctrl+0)"));
    m_view->setAccessibleName(tr("Topology diagram. Press Ctrl+T for the tree view."));
    m_tree->retranslate();
    m_scene->restyle(); // the cards translate some text as they paint
    updateButtons();
}
} // namespace Gui
