// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/matrixmodel.h"

#include "gui/base/words.h"

#include <algorithm>

namespace Gui
{
namespace
{
constexpr qsizetype namesInToolTip = 30;

void sortByOutcome(QList<Scenario> &scenarios, qsizetype guest, Qt::SortOrder order)
{
    const auto isWorse = [guest](const Scenario &a, const Scenario &b) {
        const Tone second = impactTone(b.impact(guest));
        return worse(impactTone(a.impact(guest)), second) != second;
    };
    std::ranges::stable_sort(scenarios, [&](const Scenario &a, const Scenario &b) {
        return order == Qt::AscendingOrder ? isWorse(a, b) : isWorse(b, a);
    });
}
} // namespace

QList<MatrixModel::Column> MatrixModel::columnsOf(const MatrixContent &content)
{
    const QList<Core::GuestFate> guests = content.scenarios.value(0).prediction.guests;
    Column shown;
    for (qsizetype guest = 0; guest < guests.size(); ++guest) {
        if (matchesFilter(guests[guest], content.filter))
            shown << guest;
    }
    const bool grouped = shown.size() > maxUngroupedGuests;
    QList<Column> columns;
    for (const qsizetype guest : std::as_const(shown)) {
        const auto alike = std::ranges::find_if(columns, [&](const Column &column) {
            return grouped && std::ranges::all_of(content.scenarios, [&](const Scenario &row) {
                       return row.impact(guest) == row.impact(column.first());
                   });
        });
        if (alike == columns.end())
            columns << Column{guest};
        else
            *alike << guest;
    }
    return columns.isEmpty() ? QList<Column>{Column()} : columns;
}

void MatrixModel::setContent(MatrixContent content)
{
    const QList<Column> columns = columnsOf(content);
    if (const Column sorted = columns.value(content.sortColumn); !sorted.isEmpty())
        sortByOutcome(content.scenarios, sorted.first(), content.sortOrder);
    if (content == m_content)
        return;
    const bool sameShape = columns.size() == m_columns.size()
        && std::ranges::equal(content.scenarios, m_content.scenarios, &Scenario::isSameFailure);
    if (!sameShape)
        beginResetModel();
    m_content = std::move(content);
    m_columns = columns;
    if (sameShape)
        retranslate();
    else
        endResetModel();
}

qsizetype MatrixModel::guestCount() const
{
    return m_content.scenarios.value(0).prediction.guests.size();
}

void MatrixModel::retranslate()
{
    if (rowCount() == 0)
        return;
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    emit headerDataChanged(Qt::Vertical, 0, rowCount() - 1);
    emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

int MatrixModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_content.scenarios.size());
}

int MatrixModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_columns.size());
}

QVariant MatrixModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid() || m_columns[index.column()].isEmpty())
        return {};
    const Scenario &scenario = m_content.scenarios[index.row()];
    const Column &column = m_columns[index.column()];
    switch (role) {
    case Qt::DisplayRole:
        return cellText(scenario, column);
    case Qt::AccessibleTextRole:
        return Words::joined({scenario.title(), columnTitle(column), cellText(scenario, column)});
    case Qt::ToolTipRole:
        return cellToolTip(scenario, column);
    case MatrixToneRole:
        return int(impactTone(scenario.impact(column.first())));
    default:
        return {};
    }
}

QString MatrixModel::cellText(const Scenario &scenario, const Column &column) const
{
    const GuestImpact impact = scenario.impact(column.first());
    if (m_content.checking && impactTone(impact) == Tone::Unknown)
        return tr("Checking…");
    return impactText(impact, scenario.outage());
}

// The guests of a column share an outcome, but not always its reason.
QString MatrixModel::cellToolTip(const Scenario &scenario, const Column &column) const
{
    const Core::Message &reason = scenario.prediction.guests[column.first()].why;
    const bool shared = std::ranges::all_of(
        column, [&](qsizetype guest) { return scenario.prediction.guests[guest].why == reason; });
    return Words::joined({cellText(scenario, column), shared ? Core::rendered(reason) : QString()});
}

QVariant MatrixModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (section < 0 || section >= (orientation == Qt::Vertical ? rowCount() : columnCount()))
        return {};
    if (orientation == Qt::Vertical)
        return rowHeader(m_content.scenarios[section], role);
    if (role == Qt::DisplayRole)
        return columnTitle(m_columns[section]);
    if (role == Qt::ToolTipRole)
        return guestNames(m_columns[section], namesInToolTip);
    return {};
}

QVariant MatrixModel::rowHeader(const Scenario &scenario, int role) const
{
    QString badge;
    if (scenario.prediction.designRisk)
        badge = scenario.prediction.accepted ? tr("Accepted") : tr("Design risk");
    else if (scenario.lastSeen.isValid())
        badge = (scenario.failedThen ? tr("Failed: %1") : tr("Last: %1"))
                    .arg(QLocale().toString(scenario.lastSeen, QLocale::ShortFormat));
    switch (role) {
    case Qt::DisplayRole:
        return scenario.title();
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole:
        return Words::joined(
            {scenario.title(),
             scenario.prediction.designRisk ? QString() : toneDisplayName(scenario.tone()), badge});
    case MatrixToneRole:
        return int(scenario.tone());
    case BadgeRole:
        return badge;
    case BadgeToneRole: // a past failure stays red, whatever is predicted now
        return int(scenario.failedThen && !scenario.prediction.designRisk ? Tone::Bad
                                                                          : scenario.tone());
    default:
        return {};
    }
}

QString MatrixModel::columnTitle(const Column &column) const
{
    const int count = int(column.size());
    if (m_content.scenarios.isEmpty()) // the first prediction has not ended
        return tr("Checking…");
    if (count == 0 && guestCount() > 0)
        return tr("No match for the filter");
    if (count == 0)
        return m_content.resources ? tr("No running resource found") : tr("No running guest found");
    if (count == 1)
        return guestNames(column, 1);
    const QString names = guestNames(column, 2);
    return m_content.resources ? tr("%n resource(s): %1", nullptr, count).arg(names)
                               : tr("%n guest(s): %1", nullptr, count).arg(names);
}

QString MatrixModel::guestNames(const Column &column, qsizetype most) const
{
    QStringList names;
    for (const qsizetype guest : column.mid(0, most))
        names << m_content.scenarios.constFirst().prediction.guests[guest].name;
    if (column.size() > most)
        names << QStringLiteral("…");
    return names.join(u", ");
}
} // namespace Gui
