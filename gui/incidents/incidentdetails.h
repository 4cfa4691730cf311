// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "gui/base/subject.h"

#include <QHash>
#include <QWidget>

class QLineEdit;
class QPlainTextEdit;
class QScrollArea;

namespace Gui
{
class ChronologyModel;
class ClusterSource;
class IncidentHeader;
class IncidentLanes;
class IncidentTiles;
class TablePanel;
class Theme;

// One incident: its key figures, lanes and timeline, the evidence for the selected event, and a
// field for notes.
class IncidentDetails : public QWidget
{
    Q_OBJECT
public:
    explicit IncidentDetails(const Theme &theme, QWidget *parent = nullptr);

    void setIncident(const QString &cluster, const Core::IncidentRecord &incident,
                     ClusterSource &source);
    void refreshAges(ClusterSource &source); // updates the ages of an ongoing incident
    void clearNote();
    IncidentHeader &header() const { return *m_header; }

signals:
    void noteEntered(const QString &text);
    void replayRequested(const QStringList &files, const QDateTime &moment);

private:
    void showEvents();
    void showFigures(ClusterSource &source);
    void showSelectedEvent();
    int selectedRow() const; // -1 if no row is selected
    QDateTime replayMoment() const;
    QStringList replayFiles() const;

    // Events have no subject, so the window's selection is not used.
    Selection m_selection;
    IncidentHeader *m_header;
    IncidentTiles *m_tiles;
    IncidentLanes *m_lanes;
    ChronologyModel *m_events;
    TablePanel *m_table;
    QScrollArea *m_scroll = nullptr;
    QPlainTextEdit *m_evidence;
    QLineEdit *m_note;
    QString m_cluster;
    Core::IncidentRecord m_incident;
    QHash<std::pair<QString, QString>, QString> m_drafts; // unsent notes, by cluster and incident
};
} // namespace Gui
