// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/historyseries.h"

#include <QColor>
#include <QList>

namespace Core
{
struct ClusterView;
}

namespace Gui
{
// A set of quantities that are plotted on one axis.
enum class CurveGroup : quint8 {
    OutOfSync,
    ResyncRate,
    Network,
    Disk,
    Requests, // pending and unacknowledged
    ActivityLog,
    Interfaces, // per node, not per resource
    ReplicaAge, // for guests with a ZFS replication job
    TransferTime, // likewise
    Resilver, // per pool
};
constexpr int curveGroupCount = int(CurveGroup::Resilver) + 1;
enum class CurveUnit : quint8 {
    Bytes,
    BytesPerSecond,
    Requests,
    WritesPerSecond,
    Seconds,
    Percent
};

constexpr bool isDrbdCurveGroup(CurveGroup group)
{
    return group < CurveGroup::Interfaces;
}
constexpr bool isGuestCurveGroup(CurveGroup group)
{
    return group == CurveGroup::ReplicaAge || group == CurveGroup::TransferTime;
}
// Returns the groups that apply to the cluster.
QList<CurveGroup> curveGroupsOf(const Core::ClusterView &view);
QString curveGroupName(CurveGroup group);
QList<Core::Quantity> quantitiesOf(CurveGroup group); // the main quantity comes first
CurveUnit unitOf(CurveGroup group);
// "12.4 GiB", "42.1 MiB/s", "17", "3.5/s", in the current language.
QString formatGraphValue(CurveUnit unit, double value);
// Like formatGraphValue(), but without redundant decimals, for axis labels.
QString formatAxisValue(CurveUnit unit, double value);

// The subjects of a group's series, in natural order: r2 before r10.
QStringList subjectsOf(CurveGroup group, const QList<Core::SeriesKey> &known);
// The series to draw. An empty subject overlays the main quantities of all subjects. There may be
// too many guests for that, so the highest value on each node represents them.
QList<Core::SeriesKey> seriesOf(CurveGroup group, const QString &subject,
                                const QList<Core::SeriesKey> &known);

// The name and style of a series. The colours are from the Okabe-Ito palette and readable on the
// theme's panel. The line style differs too, so that colour is not required.
struct CurveStyle {
    QString name; // "r1, node2, sent"
    QColor color;
    Qt::PenStyle style = Qt::SolidLine;
    friend bool operator==(const CurveStyle &, const CurveStyle &) = default;
};
QList<CurveStyle> curveStyles(const QList<Core::SeriesKey> &series, bool dark);
} // namespace Gui
