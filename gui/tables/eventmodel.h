// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/eventlog.h"
#include "gui/base/rowmodel.h"

namespace Gui
{
// One row per event, newest first.
class EventModel : public RowModel
{
    Q_OBJECT
public:
    enum Column { Time, Event, ReportedBy };

    explicit EventModel(QObject *parent = nullptr);
    // The log must outlive its use here; null: none. show() reads it again.
    void setLog(const EventLog *log);
    void show(const ClusterView &view, const ClusterSource &source) override;

protected:
    QStringList headings() const override;

private:
    void refill();

    const EventLog *m_log = nullptr;
    QList<TimedEvent> m_shown; // in the order of the rows; empty: render them all again
    QDate m_today;
};
} // namespace Gui
