// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/verbs.h"
#include "gui/base/clusterview.h"
#include "gui/base/eventlog.h"

#include <QPointer>
#include <QWidget>

class QFrame;
class QLabel;
class QStackedWidget;

namespace Gui
{
class CurvePanel;
class ResourceButtons;
class Selection;
class Switcher;
class TablePage;
class TablePanel;
class Theme;

// The Replication page: the DRBD resources above their graphs and policies. Without DRBD it lists
// the ZFS replication jobs, or explains why there are none.
class ReplicationPanel : public QWidget
{
    Q_OBJECT
public:
    enum Page { Jobs, Curves, Policies }; // of the lower card

    ReplicationPanel(const Theme &theme, Selection &selection, QWidget *parent = nullptr);

    // The source and the log must outlive their use here. The log may be null.
    void show(const ClusterView &view, const ClusterSource &source, const EventLog *log);
    void clear(); // no cluster is open
    void showPage(Page page);
    Page page() const;
    void retranslate();

    CurvePanel &curves() { return *m_curves; }
    TablePanel &table(); // of the DRBD resources
    TablePanel &jobs();

signals:
    void planRequested(const Core::Verb &verb);
    void repairRequested(); // of a split brain

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildCards();
    void fillTables();
    void arrange();
    void updateHeadline();
    bool hasDrbd() const { return !m_view.replication.isEmpty(); }

    ClusterView m_view;
    QPointer<const ClusterSource> m_source;
    TablePage *m_resources;
    ResourceButtons *m_buttons;
    Switcher *m_switcher;
    TablePage *m_jobs;
    CurvePanel *m_curves;
    TablePage *m_policies;
    QFrame *m_resourceCard = nullptr;
    QStackedWidget *m_pages;
    QLabel *m_title;
    QLabel *m_figures;
    QLabel *m_note;
};
} // namespace Gui
