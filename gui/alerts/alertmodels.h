// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/alerttargets.h"
#include "gui/base/rowmodel.h"

namespace Gui
{
// Returns the watcher's status of a target ("error", "waiting" and "deliveredAt"), or an undefined
// value if there is none.
QJsonValue deliveryStatusOf(const Core::AlertTarget &target, const Core::WatcherState &watcher);
// The number of failing targets, or 1 if the watcher of this cluster has stopped.
qsizetype deliveryFaultCount(const Core::WatcherState &watcher, const QString &cluster);

// The watcher's targets, in the order of Core::alertTargetsOf().
class TargetModel : public RowModel
{
    Q_OBJECT
public:
    using RowModel::RowModel;
    void setWatcher(const Core::WatcherState &watcher);

protected:
    QStringList headings() const override;
};

// The alerts that are waiting, then those that were sent.
class SentAlertModel : public RowModel
{
    Q_OBJECT
public:
    enum Column { Time, Alert, Targets };
    using RowModel::RowModel;
    void setWatcher(const Core::WatcherState &watcher);

protected:
    QStringList headings() const override;
};
} // namespace Gui
