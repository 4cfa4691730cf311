// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/replicationpanel.h"

#include "core/model/health/poolhealth.h"
#include "gui/base/switcher.h"
#include "gui/base/tablepage.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"
#include "gui/replication/curvepanel.h"
#include "gui/replication/dataagemodel.h"
#include "gui/replication/drbdmodel.h"
#include "gui/replication/jobmodel.h"
#include "gui/replication/policymodel.h"
#include "gui/replication/pooldiskmodel.h"
#include "gui/replication/poolmodel.h"
#include "gui/replication/resourcebuttons.h"
#include "gui/replication/resourceheadline.h"
#include "gui/replication/unreplicatedmodel.h"
#include "gui/replication/volumemodel.h"

#include <QFrame>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>

namespace Gui
{
namespace
{
constexpr int visibleResources = 4; // more would leave no space for the graphs
constexpr int resourceRowHeight = 36; // for the buttons, and two lines in a narrow table

QFrame *replicationCard(QLayout *content)
{
    auto *card = new QFrame;
    card->setObjectName(QStringLiteral("panelCard"));
    card->setLayout(content);
    return card;
}

bool isResilvering(const ClusterView &view)
{
    return view.snapshot
        && std::ranges::any_of(Core::poolsOf(*view.snapshot), [](const Core::PoolStatus &pool) {
               return pool.report && pool.report->scan == Core::ZfsScan::Resilvering;
           });
}
} // namespace

ReplicationPanel::ReplicationPanel(const Theme &theme, Selection &selection, QWidget *parent)
    : QWidget(parent), m_resources(new TablePage(theme, *new DrbdModel(this), selection, this)),
      m_buttons(new ResourceButtons(table())), m_switcher(new Switcher(Policies + 1, this)),
      m_pools(new TablePage(theme, *new PoolModel(this), selection, this)),
      m_jobModel(new JobModel(this)), m_jobs(new TablePage(theme, *m_jobModel, selection, this)),
      m_replicate(new QPushButton),
      m_volumes(new TablePage(theme, *new VolumeModel(this), selection, this)),
      m_unreplicated(new TablePage(theme, *new UnreplicatedModel(this), selection, this)),
      m_dataAges(new DataAgeModel(this)),
      m_lastFailover(new TablePage(theme, *m_dataAges, selection, this)),
      m_disks(new TablePage(theme, *new PoolDiskModel(this), selection, this)),
      m_curves(new CurvePanel(theme, this)),
      m_policies(new TablePage(theme, *new PolicyModel(this), selection, this)),
      m_pages(new QStackedWidget(this)), m_title(textLabel({}, "title")), m_figures(textLabel()),
      m_note(textLabel({}, "muted"))
{
    table().verticalHeader()->setDefaultSectionSize(theme.scaled(resourceRowHeight));
    table().setStretchColumn(DrbdModel::State);
    m_resources->setCompact(visibleResources);
    m_pools->setCompact(visibleResources);
    volumes().setStretchColumn(VolumeModel::Volume);
    m_policies->table().setStretchColumn(PolicyModel::Effect);
    m_figures->setFont(theme.font(TextSize::Body, true));
    buildCards();
    connectJobs();
    connect(m_buttons, &ResourceButtons::planRequested, this, &ReplicationPanel::planRequested);
    connect(m_buttons, &ResourceButtons::repairRequested, this, &ReplicationPanel::repairRequested);
    connect(m_buttons, &ResourceButtons::replacementRequested, this,
            &ReplicationPanel::replacementRequested);
    connect(m_curves, &CurvePanel::viewChanged, this, &ReplicationPanel::updateHeadline);
    connect(m_switcher, &Switcher::chosen, this, [this](int page) { showPage(Page(page)); });
    connect(&selection, &Selection::changed, this, [this](const Subject &subject) {
        if (subject.kind == SubjectKind::Resource)
            m_curves->showResource(subject.id);
        else if (subject.kind == SubjectKind::Guest && isGuestCurveGroup(m_curves->group())
                 && m_jobModel->rowOf(subject) >= 0)
            m_curves->showSubject(subject.id);
    });
    retranslate();
}

void ReplicationPanel::buildCards()
{
    for (QWidget *page : std::initializer_list<QWidget *>{
             m_jobs, m_volumes, m_unreplicated, m_lastFailover, m_disks, m_curves, m_policies})
        m_pages->addWidget(page);
    m_title->setWordWrap(false);
    m_figures->setWordWrap(false);
    m_figures->setObjectName(QStringLiteral("resyncFigures"));
    m_note->setObjectName(QStringLiteral("resyncNote"));
    QLayout *headline = hbox({m_title, m_figures, {m_note, 1}, m_switcher}, 16, {8, 0, 0, 0});
    m_resourceCard = replicationCard(vbox({m_resources, m_pools}, 0, {8, 4, 8, 4}));
    QFrame *lower = replicationCard(vbox({headline, {m_pages, 1}}, 4, {8, 8, 8, 4}));
    setLayout(vbox({m_resourceCard, {lower, 1}}, 10));
}

void ReplicationPanel::connectJobs()
{
    m_jobs->addToBar(m_replicate);
    QWidget::setTabOrder(&jobs(), m_replicate);
    connect(jobs().selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this] { m_replicate->setEnabled(selectedJob().has_value()); });
    connect(m_replicate, &QPushButton::clicked, this, [this] {
        if (const std::optional<Core::Verb> verb = selectedJob())
            emit planRequested(*verb);
    });
}

std::optional<Core::Verb> ReplicationPanel::selectedJob()
{
    const QModelIndexList rows = jobs().selectionModel()->selectedRows();
    return rows.isEmpty() ? std::nullopt
                          : m_jobModel->replicationAt(jobs().sourceRow(rows.first().row()));
}

QList<TablePage *> ReplicationPanel::tablePages() const
{
    return {m_resources,    m_pools,        m_jobs,  m_volumes,
            m_unreplicated, m_lastFailover, m_disks, m_policies};
}

TablePanel &ReplicationPanel::volumes()
{
    return m_volumes->table();
}

TablePanel &ReplicationPanel::pools()
{
    return m_pools->table();
}

TablePanel &ReplicationPanel::disks()
{
    return m_disks->table();
}

TablePanel &ReplicationPanel::unreplicated()
{
    return m_unreplicated->table();
}

TablePanel &ReplicationPanel::lastFailover()
{
    return m_lastFailover->table();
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
                            const EventLog *log, const QList<Core::IncidentRecord> &incidents)
{
    const bool otherLayout = &source != m_source || hasDrbd() == view.replication.isEmpty();
    m_view = view;
    m_source = &source;
    m_dataAges->setIncidents(incidents);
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
    for (const TablePage *page : tablePages())
        page->table().rows().show(m_view, *m_source);
    m_buttons->show(m_view);
    arrange();
}

void ReplicationPanel::arrange()
{
    const bool hasPools = pools().rows().rowCount() > 0;
    const bool hasJobs = m_jobModel->rowCount() > 0;
    const int withoutReplica = unreplicated().rows().rowCount();
    m_resources->setVisible(hasDrbd());
    m_pools->setVisible(hasPools);
    m_resourceCard->setVisible(hasDrbd() || hasPools);
    m_replicate->setVisible(hasJobs);
    m_replicate->setEnabled(selectedJob().has_value());
    m_switcher->setTexts({tr("Jobs"), tr("Volumes"), tr("Not replicated (%1)").arg(withoutReplica),
                          tr("Last failover"), tr("Disks"), tr("Graphs"), tr("Policies")});
    m_switcher->setChoiceVisible(Jobs, !hasDrbd() || hasJobs);
    m_switcher->setChoiceVisible(Volumes, volumes().rows().rowCount() > 0 || page() == Volumes);
    m_switcher->setChoiceVisible(Unreplicated, withoutReplica > 0 || page() == Unreplicated);
    m_switcher->setChoiceVisible(LastFailover,
                                 m_dataAges->rowCount() > 0 || page() == LastFailover);
    m_switcher->setChoiceVisible(Disks, hasPools || page() == Disks);
    m_switcher->setChoiceVisible(Policies, hasDrbd());
    setFocusProxy(hasDrbd() ? m_resources : m_pages->currentWidget());
    jobs().setEmptyText(
        m_view.health.data.applies
            ? tr("No replication data.\nResources and jobs appear here once a node reports them. "
                 "If nothing appears, check the connections on the Nodes and power page.")
            : tr("This cluster has no DRBD resource and no ZFS replication job.\nThat is normal "
                 "with shared storage. Guests on local disks need replication to fail over."));
    updateHeadline();
}

void ReplicationPanel::showPage(Page page)
{
    m_switcher->choose(page);
    m_pages->setCurrentIndex(page);
    if (page == Curves && !hasDrbd()) { // the other graphs are about DRBD
        const std::optional<Core::Verb> job = selectedJob();
        if (isResilvering(m_view))
            m_curves->showGroup(CurveGroup::Resilver);
        else
            m_curves->showGroup(m_jobModel->rowCount() > 0 ? CurveGroup::ReplicaAge
                                                           : CurveGroup::Interfaces);
        if (job && isGuestCurveGroup(m_curves->group()))
            m_curves->showSubject(QString::number(job->vmid));
    }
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
        = resource ? makeResourceHeadline(*resource, m_view, *m_source) : ResourceHeadline();
    const QStringList titles{tr("Replication jobs"), tr("Replicated volumes"), tr("Not replicated"),
                             tr("Last failover"),    tr("Disks of the pools"), tr("Graphs"),
                             tr("DRBD policies")};
    m_title->setText(resource ? resource->name.text() : titles[page()]);
    m_figures->setText(headline.figures);
    m_figures->setVisible(!headline.figures.isEmpty());
    m_note->setText(page() == Jobs || page() == LastFailover ? m_dataAges->summary()
                                                             : headline.note);
}

void ReplicationPanel::retranslate()
{
    for (const TablePage *page : tablePages())
        page->table().rows().retranslate();
    m_replicate->setText(tr("Replicate now…"));
    m_replicate->setToolTip(tr("Run the selected job now"));
    m_curves->retranslate();
    table().setAccessibleName(tr("DRBD resources"));
    jobs().setAccessibleName(tr("Replication jobs"));
    volumes().setAccessibleName(tr("Replicated volumes"));
    volumes().setEmptyText(tr("No node reports a replicated volume."));
    pools().setAccessibleName(tr("ZFS pools"));
    disks().setAccessibleName(tr("Disks of the pools"));
    disks().setEmptyText(tr("No disks are reported.\nThey cannot be read while a pool is suspended "
                            "or its node is unreachable."));
    unreplicated().setAccessibleName(tr("Not replicated"));
    unreplicated().setEmptyText(tr("No guest has a local disk without a replication job."));
    lastFailover().setAccessibleName(tr("Last failover"));
    lastFailover().setEmptyText(tr("No restart on a replica has been recorded."));
    m_policies->table().setAccessibleName(tr("DRBD policies"));
    m_policies->table().setEmptyText(
        tr("The DRBD configuration has not been read.\nIf it does not "
           "appear, check the connections on the Nodes and power page."));
    arrange();
    fillTables();
}
} // namespace Gui
