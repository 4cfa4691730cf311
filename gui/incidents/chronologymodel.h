// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "gui/base/rowmodel.h"

namespace Gui
{
// The timeline of one incident, with its notes and its acknowledgement, oldest first. A long one is
// folded under its milestones.
class ChronologyModel : public RowModel
{
    Q_OBJECT
public:
    enum Column : quint8 { Time, Event, Source };

    using RowModel::RowModel;
    // Does nothing, because the timeline does not depend on the current snapshot.
    void show(const ClusterView &, const ClusterSource &) override { }
    void setIncident(const Core::IncidentRecord &incident);

    void toggle(int row); // folds or unfolds a milestone at the next setIncident()
    QDateTime timeAt(int row) const { return m_entries.value(row).at; }
    QString detailsAt(int row) const; // the whole text, the quoted evidence and the commands
    QList<int> secondaryColumns() const override { return {Source}; }

protected:
    QStringList headings() const override;

private:
    QList<Core::TimelineEntry> m_entries;
    QList<Core::TimelineEntry> m_causeEvidence;
    QList<Core::TimelineEntry> m_unfolded;
};
} // namespace Gui
