// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/plan/verbs.h"
#include "gui/base/clusterview.h"
#include "gui/base/eventlog.h"

#include <QPointer>
#include <QWidget>

class QFrame;
class QLabel;
class QPushButton;
class QStackedWidget;

namespace Gui
{
class CurvePanel;
class DataAgeModel;
class JobModel;
class ResourceButtons;
class Selection;
class Switcher;
class TablePage;
class TablePanel;
class Theme;

// The Replication page. The upper card lists the DRBD resources and the ZFS pools; the lower one
// has the replication jobs, graphs and policies.
class ReplicationPanel : public QWidget
{
    Q_OBJECT
public:
    // Pages of the lower card.
    enum Page { Jobs, Volumes, Unreplicated, LastFailover, Disks, Curves, Policies };

    ReplicationPanel(const Theme &theme, Selection &selection, QWidget *parent = nullptr);

    // The source and the log must outlive their use here. The log may be null.
    void show(const ClusterView &view, const ClusterSource &source, const EventLog *log,
              const QList<Core::IncidentRecord> &incidents = {});
    void clear(); // no cluster is open
    void showPage(Page page);
    Page page() const;
    void retranslate();

    CurvePanel &curves() { return *m_curves; }
    TablePanel &table(); // the table of DRBD resources
    TablePanel &jobs();
    TablePanel &volumes();
    TablePanel &pools();
    TablePanel &disks(); // the table of pool disks
    TablePanel &unreplicated();
    TablePanel &lastFailover();

signals:
    void planRequested(const Core::Verb &verb);
    void repairRequested(); // requests a split-brain repair
    void replacementRequested(); // requests the replacement of a failed disk

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildCards();
    void connectJobs();
    QList<TablePage *> tablePages() const;
    std::optional<Core::Verb> selectedJob();
    void fillTables();
    void arrange();
    void updateHeadline();
    bool hasDrbd() const { return !m_view.replication.isEmpty(); }

    ClusterView m_view;
    QPointer<const ClusterSource> m_source;
    TablePage *m_resources;
    ResourceButtons *m_buttons;
    Switcher *m_switcher;
    TablePage *m_pools;
    JobModel *m_jobModel;
    TablePage *m_jobs;
    QPushButton *m_replicate;
    TablePage *m_volumes;
    TablePage *m_unreplicated;
    DataAgeModel *m_dataAges;
    TablePage *m_lastFailover;
    TablePage *m_disks;
    CurvePanel *m_curves;
    TablePage *m_policies;
    QFrame *m_resourceCard = nullptr;
    QStackedWidget *m_pages;
    QLabel *m_title;
    QLabel *m_figures;
    QLabel *m_note;
};
} // namespace Gui
