// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officepairs.h"

#include <QRegularExpression>

// How an operator of Office carries out the sentences that Binôme shows him.
namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
struct OfficeInstruction {
    const char *pattern; // a node that it names is the first capture
    const char *events; // NODE is that node, or else each node
    bool (*isNeeded)(const Office::Host &host);
};

constexpr std::array officeInstructions{
    OfficeInstruction{
        "(?:Repair|Restore|Check) the (?:cluster links?|cable|network|replication link)",
        "heal sync", [](const Office::Host &host) { return host.world().cut.contains("drbd"); }},
    OfficeInstruction{
        "(?:Repair|Restore|Check) the (?:cluster links?|cable|network)|and the network", "heal lan",
        [](const Office::Host &host) { return host.world().cut.contains("lan"); }},
    OfficeInstruction{"quorum server|restore its vote", "boot quorum",
                      [](const Office::Host &host) { return !host.world().quorum.mains; }},
    // The node stays off until a plan or a sentence powers it on.
    OfficeInstruction{"Check the power and the network of (?:(node\\d)|the site)|Check its power "
                      "supply|Find the cause, then power it on|power it on or reset it first",
                      "boot NODE; power-off NODE",
                      [](const Office::Host &host) { return !host.machine().mains; }},
    OfficeInstruction{"reconnect the missing disks", "clear-faults NODE",
                      [](const Office::Host &host) { return host.local().pool.suspended; }},
    OfficeInstruction{"(?:Fix|Find) the cause", "clear-faults NODE",
                      [](const Office::Host &host) { return !host.local().failingStarts.empty(); }},
};
} // namespace

QList<ManualStep> OfficePairs::stepsAskedBy(const QString &sentence, const Problem &)
{
    QStringList events;
    for (const OfficeInstruction &instruction : officeInstructions) {
        const auto match
            = QRegularExpression(QString::fromUtf8(instruction.pattern)).match(sentence);
        for (const Office::Host host : office().hosts()) {
            const QString name = nodeName(host.id()).text();
            const QString named = match.captured(1);
            if (match.hasMatch() && (named.isEmpty() || named == name)
                && instruction.isNeeded(host))
                events << QString::fromUtf8(instruction.events).replace(u"NODE"_s, name);
        }
    }
    for (const auto &[id, guest] : state().shared.guests) {
        if (sentence.contains(u"or replicate it to the other node")
            && !guest.unreplicatedDisks.empty())
            events << u"guest-replicate-disks %1"_s.arg(id);
    }
    events.removeDuplicates();
    QList<ManualStep> steps;
    if (!events.isEmpty())
        steps << ManualStep{.events = events.join(u"; ")};
    for (const int node : {1, 2}) {
        if (sentence.contains(u"Run “Start the whole cluster”"))
            steps << ManualStep{.plan = plan({VerbKind::ColdStart, nodeName(node)})};
    }
    return steps;
}
} // namespace Faults
