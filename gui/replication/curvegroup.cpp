// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvegroup.h"

#include "core/base/message.h"
#include "core/model/health/clusterview.h"
#include "core/model/health/replicationjob.h"
#include "gui/base/words.h"

#include <QCollator>
#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace Gui
{
namespace
{
struct GroupText {
    Q_DECLARE_TR_FUNCTIONS(Gui::Curves)
};
using Core::Quantity;
using Core::SeriesKey;

// The Okabe-Ito palette. Hues that are too pale for a white background are darkened.
constexpr std::array<QRgb, 7> onLight{0x0072b2, 0xd55e00, 0x00805d, 0xb0568a,
                                      0xa66f00, 0x2b7fb0, 0x4d4d4d};
constexpr std::array<QRgb, 7> onDark{0x56b4e9, 0xe69f00, 0x00b383, 0xcc79a7,
                                     0xf0e442, 0xff7f2a, 0xc8c8c8};
constexpr std::array styles{Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine};

// In the order of CurveGroup.
struct GroupRow {
    const char *name;
    CurveUnit unit;
};
constexpr std::array<GroupRow, curveGroupCount> groups{{
    {QT_TRANSLATE_NOOP("Gui::Curves", "Out of sync"), CurveUnit::Bytes},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Resync rate"), CurveUnit::BytesPerSecond},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Replication traffic"), CurveUnit::BytesPerSecond},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Disk I/O"), CurveUnit::BytesPerSecond},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Open requests"), CurveUnit::Requests},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Activity log"), CurveUnit::WritesPerSecond},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Network interfaces"), CurveUnit::BytesPerSecond},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Replica age"), CurveUnit::Seconds},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Transfer time"), CurveUnit::Seconds},
    {QT_TRANSLATE_NOOP("Gui::Curves", "Resilver progress"), CurveUnit::Percent},
}};

// The main quantity of each group comes first.
struct QuantityRow {
    Quantity quantity;
    CurveGroup group;
    const char *name;
};
constexpr std::array<QuantityRow, 16> quantities{{
    {Quantity::OutOfSync, CurveGroup::OutOfSync, QT_TRANSLATE_NOOP("Gui::Curves", "out of sync")},
    {Quantity::ResyncRate, CurveGroup::ResyncRate, QT_TRANSLATE_NOOP("Gui::Curves", "current")},
    {Quantity::ResyncAverage, CurveGroup::ResyncRate, QT_TRANSLATE_NOOP("Gui::Curves", "average")},
    {Quantity::ResyncWanted, CurveGroup::ResyncRate, QT_TRANSLATE_NOOP("Gui::Curves", "target")},
    {Quantity::NetworkSent, CurveGroup::Network, QT_TRANSLATE_NOOP("Gui::Curves", "sent")},
    {Quantity::NetworkReceived, CurveGroup::Network, QT_TRANSLATE_NOOP("Gui::Curves", "received")},
    {Quantity::DiskWritten, CurveGroup::Disk, QT_TRANSLATE_NOOP("Gui::Curves", "written")},
    {Quantity::DiskRead, CurveGroup::Disk, QT_TRANSLATE_NOOP("Gui::Curves", "read")},
    {Quantity::Pending, CurveGroup::Requests, QT_TRANSLATE_NOOP("Gui::Curves", "pending")},
    {Quantity::Unacknowledged, CurveGroup::Requests,
     QT_TRANSLATE_NOOP("Gui::Curves", "unacknowledged")},
    {Quantity::ActivityLogWrites, CurveGroup::ActivityLog,
     QT_TRANSLATE_NOOP("Gui::Curves", "log writes")},
    {Quantity::InterfaceSent, CurveGroup::Interfaces, QT_TRANSLATE_NOOP("Gui::Curves", "sent")},
    {Quantity::InterfaceReceived, CurveGroup::Interfaces,
     QT_TRANSLATE_NOOP("Gui::Curves", "received")},
    {Quantity::ReplicaAge, CurveGroup::ReplicaAge, QT_TRANSLATE_NOOP("Gui::Curves", "Replica age")},
    {Quantity::TransferTime, CurveGroup::TransferTime,
     QT_TRANSLATE_NOOP("Gui::Curves", "Transfer time")},
    {Quantity::ResilverProgress, CurveGroup::Resilver,
     QT_TRANSLATE_NOOP("Gui::Curves", "Resilver progress")},
}};

QString quantityName(Quantity quantity)
{
    const auto row
        = std::find_if(quantities.begin(), quantities.end(), [&](const QuantityRow &candidate) {
              return candidate.quantity == quantity;
          });
    return row == quantities.end() ? QString() : GroupText::tr(row->name);
}

template <typename T, typename F>
QList<T> distinctSeriesValues(const QList<SeriesKey> &series, F of)
{
    QList<T> found;
    for (const SeriesKey &key : series) {
        if (!found.contains(of(key)))
            found << of(key);
    }
    return found;
}

QString countText(double value)
{
    return QLocale().toString(value, 'f', value < 10 && value != std::floor(value) ? 1 : 0);
}
} // namespace

QList<CurveGroup> curveGroupsOf(const Core::ClusterView &view)
{
    QList<CurveGroup> offered;
    for (int i = 0; !view.replication.isEmpty() && isDrbdCurveGroup(CurveGroup(i)); ++i)
        offered << CurveGroup(i);
    offered << CurveGroup::Interfaces;
    if (!Core::replicationJobsOf(*view.snapshot).isEmpty())
        offered << CurveGroup::ReplicaAge << CurveGroup::TransferTime;
    if (std::ranges::any_of(view.snapshot->machines, [](const Core::Machine &machine) {
            return machine.zfsReports.value && !machine.zfsReports.value->isEmpty();
        }))
        offered << CurveGroup::Resilver;
    return offered;
}

QString curveGroupName(CurveGroup group)
{
    return GroupText::tr(groups[size_t(group)].name);
}

QList<Quantity> quantitiesOf(CurveGroup group)
{
    QList<Quantity> found;
    for (const QuantityRow &row : quantities) {
        if (row.group == group)
            found << row.quantity;
    }
    return found;
}

CurveUnit unitOf(CurveGroup group)
{
    return groups[size_t(group)].unit;
}

QString formatGraphValue(CurveUnit unit, double value)
{
    switch (unit) {
    case CurveUnit::Bytes:
        return Core::sizeText({qint64(value)});
    case CurveUnit::BytesPerSecond:
        return Core::rateText({value});
    case CurveUnit::Requests:
        return countText(value);
    case CurveUnit::WritesPerSecond:
        return GroupText::tr("%1/s").arg(countText(value));
    case CurveUnit::Seconds:
        return Core::durationText(std::chrono::seconds(qint64(value)));
    case CurveUnit::Percent:
        return Words::percent(value);
    }
    return {};
}

QString formatAxisValue(CurveUnit unit, double value)
{
    if (unit == CurveUnit::Seconds && value == 0)
        return countText(value);
    static const QRegularExpression zeroDecimal(QStringLiteral("[.,]0(?=[\\s\\x{a0}\\x{202f}])"));
    return formatGraphValue(unit, value).remove(zeroDecimal);
}

QStringList subjectsOf(CurveGroup group, const QList<SeriesKey> &known)
{
    const QList<Quantity> drawn = quantitiesOf(group);
    QStringList subjects;
    for (const SeriesKey &key : known) {
        if (drawn.contains(key.quantity) && !subjects.contains(key.subject))
            subjects << key.subject;
    }
    QCollator order{QLocale(QLocale::English)}; // the C locale has no numeric order
    order.setNumericMode(true);
    std::sort(subjects.begin(), subjects.end(), order);
    return subjects;
}

QList<SeriesKey> seriesOf(CurveGroup group, const QString &subject, const QList<SeriesKey> &known)
{
    if (isGuestCurveGroup(group) && subject.isEmpty()) {
        const Quantity highest = group == CurveGroup::ReplicaAge ? Quantity::OldestReplicaAge
                                                                 : Quantity::LongestTransferTime;
        QList<SeriesKey> perNode = known;
        perNode.removeIf([highest](const SeriesKey &key) { return key.quantity != highest; });
        return perNode;
    }
    QList<Quantity> drawn = quantitiesOf(group);
    if (subject.isEmpty())
        drawn = {drawn.first()};
    QList<SeriesKey> found;
    for (const QString &candidate :
         subject.isEmpty() ? subjectsOf(group, known) : QStringList{subject}) {
        for (const SeriesKey &key : known) {
            if (key.subject == candidate && drawn.contains(key.quantity))
                found << key;
        }
    }
    return found;
}

// With several subjects, each subject has its own colour. With one subject, each quantity has its
// own, or each node if there is only one quantity. The line style distinguishes nodes, and series
// whose colours repeat.
QList<CurveStyle> curveStyles(const QList<SeriesKey> &series, bool dark)
{
    const auto subjects
        = distinctSeriesValues<QString>(series, [](const SeriesKey &key) { return key.subject; });
    const auto nodes = distinctSeriesValues<QString>(
        series, [](const SeriesKey &key) { return key.node.text(); });
    const auto drawn
        = distinctSeriesValues<Quantity>(series, [](const SeriesKey &key) { return key.quantity; });
    const std::array<QRgb, 7> &colors = dark ? onDark : onLight;
    QList<CurveStyle> seriesStyles;
    for (const SeriesKey &key : series) {
        const qsizetype node = nodes.indexOf(key.node.text());
        const qsizetype hue = subjects.size() > 1 ? subjects.indexOf(key.subject)
            : drawn.size() > 1                    ? drawn.indexOf(key.quantity)
                                                  : node;
        const qsizetype round = hue / qsizetype(colors.size());
        QStringList name{key.subject, key.node.text()};
        if (drawn.size() > 1)
            name << quantityName(key.quantity);
        if (subjects.size() == 1)
            name.removeFirst();
        seriesStyles << CurveStyle{name.join(QStringLiteral(", ")),
                                   QColor::fromRgb(colors[size_t(hue) % colors.size()]),
                                   styles[size_t(node + 2 * round) % styles.size()]};
    }
    return seriesStyles;
}
} // namespace Gui
