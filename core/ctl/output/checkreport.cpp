// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/checkreport.h"

#include "core/model/facts/membership.h"
#include "core/model/health/readerproblems.h"

#include <QRegularExpression>

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

CheckState checkStateOf(VerdictState state)
{
    switch (state) {
    case VerdictState::Ok:
        return CheckState::Ok;
    case VerdictState::Warning:
        return CheckState::Warning;
    case VerdictState::Bad:
        return CheckState::Critical;
    case VerdictState::Unknown:
        break;
    }
    return CheckState::Unknown;
}

QString nagiosStateName(CheckState state)
{
    static const QStringList words{u"OK"_s, u"WARNING"_s, u"CRITICAL"_s, u"UNKNOWN"_s};
    return words.at(int(state));
}

// A line break or "|" would start another field, and Checkmk expands "\n".
QString pluginText(QString text)
{
    return text.replace(u'|', u'/').replace(u'\\', u'/').simplified();
}

QString labelledItemText(const CheckItem &item)
{
    return pluginText(rendered(Message::tr("%1: %2", {MessageList{item.label}, item.text})));
}

QString countMetric(const QString &name, qsizetype count, qsizetype total)
{
    return u"%1=%2;;;0;%3"_s.arg(name).arg(count).arg(total);
}

QString verdictSentence(const Verdict &verdict)
{
    if (verdict.state == VerdictState::Ok || verdict.reason.isEmpty())
        return rendered(verdict.headline);
    return u"%1 (%2)"_s.arg(rendered(verdict.headline), rendered(verdict.reason));
}

QStringList guestMetrics(const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    const auto count = [&guests](GuestState state) {
        return std::ranges::count(guests, state, &GuestView::state);
    };
    if (guests.isEmpty() || count(GuestState::Unknown) > 0)
        return {};
    return {countMetric(u"guests_running"_s, count(GuestState::Running), guests.size())};
}

// A machine that is unreachable or cannot be queried is unknown, not down.
CheckItem machinesItem(const ClusterSnapshot &snapshot)
{
    QStringList problems;
    for (const Machine &machine : snapshot.machines) {
        if (canBeQueried(machine))
            continue;
        const Message why
            = machine.contact.error ? machine.contact.error->what : Message::tr("unreachable");
        problems << u"%1 (%2)"_s.arg(machine.name.text(), rendered(why));
    }
    const qsizetype total = snapshot.machines.size();
    return {.key = u"machines"_s,
            .name = u"Machines"_s,
            .label = Message::tr("Machines"),
            .state = problems.isEmpty() ? CheckState::Ok : CheckState::Unknown,
            .text
            = problems.isEmpty() ? rendered(Message::tr("all reachable")) : problems.join(u", "_s),
            .metrics = {countMetric(u"machines_reachable"_s, total - problems.size(), total)}};
}

// A problem with a known cause is reported through that cause, and an unresponsive node by
// machinesItem().
bool belongsInOtherItem(const Problem &problem)
{
    using enum ProblemKind;
    const bool isAboutContact = problem.kind == NodeSilent || problem.kind == NodeUnreachable
        || problem.kind == ClusterUnreachable || problem.kind == MachineUnreadable;
    return problem.verdict == VerdictKind::None && !problem.isAdvice() && !problem.isPassing
        && !problem.acceptance && problem.explainedBy.isEmpty() && !isAboutContact;
}

bool isQueriedNode(const Machine &machine)
{
    return machine.kind == MachineKind::Node && canBeQueried(machine);
}

// Advice changes no state, but "none found" would be untrue where Binôme could not look.
QStringList uncheckedParts(const Problems &problems)
{
    using enum ProblemKind;
    static const QList<ProblemKind> kinds{MachineUnreadable, DiskUnchecked,       RaidUnchecked,
                                          StorageUnchecked,  RedundancyUnchecked, BackupUnchecked,
                                          JobsUnknown};
    QStringList titles;
    for (const Problem &problem : problems) {
        if (problem.isAdvice() && !problem.acceptance && kinds.contains(problem.kind))
            titles << rendered(problem.title);
    }
    return titles;
}

CheckItem otherProblemsItem(const ClusterSnapshot &snapshot, Problems problems)
{
    const QStringList unchecked = uncheckedParts(problems);
    problems.removeIf([](const Problem &problem) { return !belongsInOtherItem(problem); });
    CheckItem item{.key = u"other"_s,
                   .name = u"Other"_s,
                   .label = Message::tr("Other problems"),
                   .state = CheckState::Ok,
                   .text = rendered(Message::tr("none found"))};
    if (!problems.isEmpty()) {
        QStringList titles;
        for (const Problem &problem : std::as_const(problems))
            titles << rendered(problem.title);
        item.state = checkStateOf(problems.first().state); // the list is sorted
        item.text = titles.join(u", "_s);
    } else if (reachableNodeCount(snapshot) == 0) {
        item.state = CheckState::Unknown;
        item.text = rendered(Message::tr("no node is reachable"));
    } else if (std::ranges::none_of(snapshot.machines, isQueriedNode)) {
        item.state = CheckState::Unknown;
        item.text = rendered(Message::tr("no node can be queried"));
    } else if (!unchecked.isEmpty()) {
        item.text = unchecked.join(u", "_s);
    }
    return item;
}
} // namespace

QStringList checkKeys()
{
    QStringList keys;
    for (const CheckItem &item : checkItems({}, {}))
        keys << item.key;
    return keys;
}

QList<CheckItem> checkItems(const ClusterSnapshot &snapshot, const Health &health)
{
    const auto item = [](const QString &name, const Message &label, const Verdict &verdict) {
        return CheckItem{.key = name.toLower(),
                         .name = name,
                         .label = label,
                         .state = checkStateOf(verdict.state),
                         .text = verdictSentence(verdict)};
    };
    CheckItem service = item(u"Service"_s, Message::tr("Service"), health.service);
    service.metrics = guestMetrics(snapshot);
    return {service, item(u"Data"_s, Message::tr("Data"), health.data),
            item(u"Failover"_s, Message::tr("Failover"), health.nextFailure),
            machinesItem(snapshot), otherProblemsItem(snapshot, health.problems)};
}

CheckItem damagedProfileItem(const Message &why)
{
    return {.key = u"profile"_s,
            .name = u"Profile"_s,
            .label = Message::tr("Profile"),
            .state = CheckState::Warning,
            .text = rendered(why)};
}

CheckState worstCheckState(const QList<CheckItem> &items)
{
    for (const CheckState state :
         {CheckState::Critical, CheckState::Warning, CheckState::Unknown}) {
        if (std::ranges::count(items, state, &CheckItem::state) > 0)
            return state;
    }
    return CheckState::Ok;
}

QString nagiosText(const QList<CheckItem> &items)
{
    const CheckState worst = worstCheckState(items);
    QStringList summary;
    QStringList metrics;
    QString details;
    for (const CheckItem &item : items) {
        if (item.state == worst)
            summary << labelledItemText(item);
        metrics << item.metrics;
        details += u"[%1] %2\n"_s.arg(nagiosStateName(item.state), labelledItemText(item));
    }
    QString line = u"BINOME %1 - %2"_s.arg(nagiosStateName(worst), summary.join(u", "_s));
    if (!metrics.isEmpty())
        line += u" | "_s + metrics.join(u' ');
    return line + u'\n' + (items.size() > 1 ? details : QString());
}

QString nagiosUnknown(const QString &reason)
{
    return u"BINOME UNKNOWN - %1\n"_s.arg(pluginText(reason));
}

QString checkmkText(const QString &cluster, const QList<CheckItem> &items)
{
    static const QRegularExpression unsafe(u"[^\\p{L}\\p{N} ._-]"_s);
    const QString safeName = QString(cluster).replace(unsafe, u"_"_s);
    QString text;
    for (const CheckItem &item : items) {
        text += u"%1 \"Binome %2 %3\" %4 %5\n"_s.arg(
            QString::number(int(item.state)), safeName, item.name,
            item.metrics.isEmpty() ? u"-"_s : item.metrics.join(u'|'), pluginText(item.text));
    }
    return text;
}

QString checkmkUnknown(const QString &cluster, const QString &reason)
{
    QList<CheckItem> items = checkItems({}, {});
    for (CheckItem &item : items) {
        item.state = CheckState::Unknown;
        item.text = reason;
        item.metrics.clear();
    }
    return checkmkText(cluster, items);
}
} // namespace Ctl
