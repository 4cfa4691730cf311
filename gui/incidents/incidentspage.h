// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/incidents/incidentrecord.h"

#include <QHash>
#include <QPointer>
#include <QWidget>

class QLabel;

namespace Gui
{
class ActionNotice;
class ClusterSource;
class IncidentDetails;
class IncidentList;
class Theme;

// The incidents of the current cluster, and the details of the selected one.
class IncidentsPage : public QWidget
{
    Q_OBJECT
public:
    explicit IncidentsPage(const Theme &theme, QWidget *parent = nullptr);
    ~IncidentsPage() override;

    void setCluster(const QString &name, ClusterSource *source); // `source` may be null
    void refreshAges();
    void select(const QString &id);
    void acknowledge(const QString &id);
    // Asks for a file name and exports the selected incident.
    void exportReport();

signals:
    void replayRequested(const QStringList &files, const QDateTime &moment);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void markStale();
    void updateIfStale();
    void showSelected();
    QString emptyText() const;
    std::optional<Core::IncidentRecord> selected() const;
    Core::IncidentNote makeUserNote(const QString &text) const;
    void addNote(const QString &text);
    void showError(const Core::Error &error);

    ActionNotice *m_problem;
    IncidentList *m_list;
    IncidentDetails *m_details;
    QLabel *m_empty;
    QString m_cluster;
    QPointer<ClusterSource> m_source;
    QMetaObject::Connection m_following;
    QString m_listedCluster;
    QHash<QString, QString> m_selections; // the selections of the other clusters, by cluster name
    QDate m_listedOn; // the label "Today" must be updated after midnight
    bool m_stale = true; // a hidden page is not updated
};
} // namespace Gui
