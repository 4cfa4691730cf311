// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/replicationpanel.h"

#include "gui/base/switcher.h"
#include "gui/base/tablepage.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"
#include "gui/replication/curvepanel.h"
#include "gui/replication/drbdmodel.h"
#include "gui/replication/jobmodel.h"
#include "gui/replication/policymodel.h"
#include "gui/replication/resourcebuttons.h"
#include "gui/replication/resourceheadline.h"

#include <QFrame>
#include <QHeaderView>
#include <QLabel>
#include <QStackedWidget>

namespace Gui
{
namespace
{
constexpr int visibleResources = 4; // more would leave no room for the graphs
constexpr int resourceRowHeight = 34; // for the buttons

QFrame *replicationCard(QLayout *content)
{
    auto *card = new QFrame;
    card->setObjectName(QStringLiteral("panelCard"));
    card->setLayout(content);
    return card;
}
} // namespace

ReplicationPanel::ReplicationPanel(const Theme &theme, Selection &selection, QWidget *parent)
    : QWidget(parent), m_resources(new TablePage(theme, *new DrbdModel(this), selection, this)),
      m_buttons(new ResourceButtons(table())), m_switcher(new Switcher(Policies + 1, this)),
      m_jobs(new TablePage(theme, *new JobModel(this), selection, this)),
      m_curves(new CurvePanel(theme, this)),
      m_policies(new TablePage(theme, *new PolicyModel(this), selection, this)),
      m_pages(new QStackedWidget(this)), m_title(textLabel({}, "title")), m_figures(textLabel()),
      m_note(textLabel({}, "muted"))
{
    table().verticalHeader()->setDefaultSectionSize(resourceRowHeight);
    table().setFillingColumn(DrbdModel::State);
    m_resources->setCompact(visibleResources);
    m_policies->table().setFillingColumn(PolicyModel::Effect);
    m_figures->setFont(theme.font(TextSize::Body, true));
    buildCards();
    connect(m_buttons, &ResourceButtons::planRequested, this, &ReplicationPanel::planRequested);
    connect(m_buttons, &ResourceButtons::repairRequested, this, &ReplicationPanel::repairRequested);
    connect(m_curves, &CurvePanel::viewChanged, this, &ReplicationPanel::updateHeadline);
    connect(m_switcher, &Switcher::chosen, this, [this](int page) { showPage(Page(page)); });
    connect(&selection, &Selection::changed, this, [this](const Subject &subject) {
        if (subject.kind == SubjectKind::Resource)
            m_curves->showResource(subject.id);
    });
    retranslate();
}

void ReplicationPanel::buildCards()
{
    for (QWidget *page : std::initializer_list<QWidget *>{m_jobs, m_curves, m_policies})
        m_pages->addWidget(page);
    m_title->setWordWrap(false);
    m_figures->setWordWrap(false);
    m_figures->setObjectName(QStringLiteral("resyncFigures"));
    m_note->setObjectName(QStringLiteral("resyncNote"));
    QLayout *headline = inRow({m_title, m_figures, {m_note, 1}, m_switcher}, 16, {8, 0, 0, 0});
    m_resourceCard = replicationCard(inColumn({m_resources}, 0, {8, 4, 8, 4}));
    QFrame *lower = replicationCard(inColumn({headline, {m_pages, 1}}, 4, {8, 8, 8, 4}));
    setLayout(inColumn({m_resourceCard, {lower, 1}}, 10));
}

TablePanel &ReplicationPanel::table()
{
    return m_resources->table();
}

TablePanel &ReplicationPanel::jobs()
{
    return m_jobs->table();
}

void ReplicationPanel::show(const ClusterView &view, const ClusterSource &source,
                            const EventLog *log)
{
    const bool otherLayout = &source != m_source || hasDrbd() == view.replication.isEmpty();
    m_view = view;
    m_source = &source;
    m_curves->setSource(&source, log);
    m_curves->updateResyncs(view);
    if (otherLayout)
        showPage(hasDrbd() ? Curves : Jobs);
    if (isVisible())
        fillTables();
}

void ReplicationPanel::clear()
{
    m_source = nullptr;
    m_curves->setSource(nullptr, nullptr);
}

void ReplicationPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    fillTables();
}

void ReplicationPanel::fillTables()
{
    if (!m_source)
        return;
    for (const TablePage *page : {m_resources, m_jobs, m_policies})
        page->table().rows().show(m_view, *m_source);
    m_buttons->show(m_view);
    arrange();
}

void ReplicationPanel::arrange()
{
    m_resourceCard->setVisible(hasDrbd());
    m_switcher->setOffered(Jobs, !hasDrbd() || jobs().rows().rowCount() > 0);
    m_switcher->setOffered(Policies, hasDrbd());
    setFocusProxy(hasDrbd() ? m_resources : m_pages->currentWidget());
    jobs().setEmptyText(
        m_view.health.data.applies
            ? tr("No replication data.\nResources and jobs appear here once a node reports them. "
                 "If nothing appears, check the connections on the Machines page.")
            : tr("This cluster has no DRBD resource and no ZFS replication job.\nThat is normal "
                 "with shared storage. Guests on local disks need replication to fail over."));
    updateHeadline();
}

void ReplicationPanel::showPage(Page page)
{
    m_switcher->choose(page);
    m_pages->setCurrentIndex(page);
    if (page == Curves && !hasDrbd()) // the other graphs are about DRBD
        m_curves->showGroup(CurveGroup::Interfaces);
    arrange();
}

ReplicationPanel::Page ReplicationPanel::page() const
{
    return Page(m_pages->currentIndex());
}

void ReplicationPanel::updateHeadline()
{
    const Core::ReplicationView *resource = page() == Curves && m_source
        ? resourceOf(m_view, Core::ResourceName(m_curves->subject()))
        : nullptr;
    const ResourceHeadline headline
        = resource ? headlineOf(*resource, m_view, *m_source) : ResourceHeadline();
    const QStringList titles{tr("Replication jobs"), tr("Graphs"), tr("DRBD policies")};
    m_title->setText(resource ? resource->name.text() : titles[page()]);
    m_figures->setText(headline.figures);
    m_figures->setVisible(!headline.figures.isEmpty());
    m_note->setText(headline.note);
}

void ReplicationPanel::retranslate()
{
    for (const TablePage *page : {m_resources, m_jobs, m_policies})
        page->table().rows().retranslate();
    m_switcher->setTexts({tr("Jobs"), tr("Graphs"), tr("Policies")});
    m_curves->retranslate();
    table().setAccessibleName(tr("DRBD resources"));
    jobs().setAccessibleName(tr("Replication jobs"));
    m_policies->table().setAccessibleName(tr("DRBD policies"));
    m_policies->table().setEmptyText(tr("The DRBD configuration has not been read.\nIf it does not "
                                        "appear, check the connections on the Machines page."));
    arrange();
    fillTables();
}
} // namespace Gui
