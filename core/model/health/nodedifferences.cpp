// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/nodedifferences.h"

#include "core/base/linediff.h"
#include "core/base/shortlist.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/newsystem.h"
#include "core/model/health/problem.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qsizetype diffLinesInProblem = 4;

QStringList bridgesOfDefinitions(const NodeConfiguration &configuration)
{
    static const QRegularExpression source(uR"(<source [^>]*bridge=['"]([^'"]+))"_s);
    QStringList bridges;
    for (const QString &definition : configuration.items.value(ConfigurationKind::Guest)) {
        for (const QRegularExpressionMatch &found : source.globalMatch(definition))
            bridges << found.captured(1);
    }
    return bridges;
}

QString withoutIndentation(QString text)
{
    static const QRegularExpression indentation(u"^[ \\t]+"_s, QRegularExpression::MultilineOption);
    return text.remove(indentation);
}

// What only one node reports is no difference, except for a bridge that a definition uses. The
// bridges of Proxmox VE's guests are part of the failover prediction.
void addDifferences(QList<NodeDifference> &found, ConfigurationKind kind,
                    const NodeFact<NodeConfiguration> &first,
                    const NodeFact<NodeConfiguration> &second)
{
    const NodeConfiguration::Texts left = first.reported.items.value(kind);
    const NodeConfiguration::Texts right = second.reported.items.value(kind);
    QStringList names = left.keys();
    names.removeIf([&right](const QString &name) { return !right.contains(name); });
    if (kind == ConfigurationKind::Bridge)
        names << bridgesOfDefinitions(first.reported) << bridgesOfDefinitions(second.reported);
    names.removeDuplicates();
    for (const QString &name : std::as_const(names)) {
        if (left.value(name) == right.value(name))
            continue;
        const std::array texts{withoutIndentation(left.value(name)),
                               withoutIndentation(right.value(name))};
        if (texts[0] != texts[1])
            found << NodeDifference{kind, name, {first.machine.name, second.machine.name}, texts};
    }
}

Message differenceText(const NodeDifference &difference)
{
    for (const size_t side : {0U, 1U}) {
        if (difference.texts.at(side).isEmpty())
            return Message::tr("it is missing on %1, where the guests that need it cannot start",
                               {difference.nodes.at(side).text()});
    }
    const QStringList lines = difference.diff();
    return Message::tr("a guest may fail or change after a failover: %1",
                       {lines.mid(0, diffLinesInProblem).join(u" · ")
                        + (lines.size() > diffLinesInProblem ? u" …"_s : QString())});
}
} // namespace

QStringList NodeDifference::diff() const
{
    QStringList lines;
    const auto add = [&](size_t side, int first, int count) {
        for (const QStringView line : linesOf(texts.at(side)).mid(first, count))
            lines << nodes.at(side).text() + u": "_s + line.toString();
    };
    for (const LineHunk &hunk : lineDiff(texts[0], texts[1])) {
        add(0, hunk.before, hunk.beforeCount);
        add(1, hunk.after, hunk.afterCount);
    }
    return lines;
}

std::optional<QList<NodeDifference>> nodeDifferencesOf(const ClusterSnapshot &snapshot)
{
    std::vector<NodeFact<NodeConfiguration>> nodes;
    for (const auto &node : reportsOfFact(snapshot, &Machine::nodeConfiguration)) {
        if (node.machine.kind == MachineKind::Node && !hasNewSystem(node.machine, snapshot))
            nodes.push_back(node);
    }
    if (nodes.size() != 2)
        return std::nullopt;
    QList<NodeDifference> found;
    using enum ConfigurationKind;
    for (const ConfigurationKind kind : {Guest, Bridge, Package})
        addDifferences(found, kind, nodes.front(), nodes.back());
    return found;
}

Problems nodeDifferenceProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    QStringList packages;
    for (const NodeDifference &difference :
         nodeDifferencesOf(snapshot).value_or(QList<NodeDifference>())) {
        if (difference.kind == ConfigurationKind::Package) {
            packages << u"%1 (%2)"_s.arg(difference.name, difference.diff().join(u", "));
            continue;
        }
        problems << makeProblem(ProblemKind::NodesDiffer, difference.name,
                                differenceText(difference));
        problems.last().nextStep = Message::tr(
            "Make it the same on both nodes. To see the whole difference, run “binomectl node "
            "CLUSTER compare”");
    }
    if (!packages.isEmpty()) {
        problems << makeProblem(ProblemKind::PackagesDiffer, {},
                                Message::tr("a live migration to the older versions may fail: %1",
                                            {shortList(packages)}));
        problems.last().nextStep = Message::tr("Update both nodes");
    }
    for (Problem &problem : problems) {
        for (const auto &node : reportsOfFact(snapshot, &Machine::nodeConfiguration))
            problem.evidence << node.evidence;
    }
    return problems;
}
} // namespace Core
