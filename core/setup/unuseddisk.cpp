// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/unuseddisk.h"

#include "core/action/steps/steps.h"
#include "core/setup/commonsettings.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString chosenDisk(const SetupState &state, const NodeName &node)
{
    return state.spec.node(node).settings[diskSetting()];
}
} // namespace

void checkUnusedDisk(const NodeName &node, const QString &device, const SurveyedDisk &disk,
                     StageReport &report)
{
    if (device.isEmpty())
        report.block("setup.disk.missing", Message::tr("Enter the disk of %1.", {node.text()}));
    else if (disk.device.isEmpty())
        report.block("setup.disk.missing",
                     Message::tr("%1 has no disk named %2.", {node.text(), device}));
    else if (!disk.uses.isEmpty())
        report.block("setup.disk.used", diskInUseText(node, device, disk));
    else
        report.note("setup.disk.unused",
                    Message::tr("%1 on %2 (%3, serial number %4) is not in use, has no partitions "
                                "or signatures, and all sampled blocks are empty.",
                                {device, node.text(), Bytes{disk.size},
                                 disk.serial.isEmpty() ? u"?"_s : disk.serial}));
}

SurveyedDisk surveyedDisk(const MachineSurvey &survey)
{
    return surveyedDisk(survey.facts);
}

void listDisks(const SetupState &state, StageReport &report)
{
    listDisks(state, state.spec.nodeNames(), report);
}

void listDisks(const SetupState &state, const QList<NodeName> &nodes, StageReport &report)
{
    for (const NodeName &node : nodes) {
        if (state.of(node).has("disk-probed"))
            continue;
        MessageList disks;
        for (const QString &line : state.of(node).values("disk-listed"))
            disks << Message::tr(
                "%1 (%2)",
                {u"/dev/"_s + line.section(u' ', 0, 0), Bytes{line.section(u' ', 1).toLongLong()}});
        if (!disks.isEmpty())
            report.note("setup.disk.list", Message::tr("Disks of %1: %2", {node.text(), disks}));
    }
}

void checkUnusedDisks(const SetupState &state, const QList<NodeName> &nodes, StageReport &report)
{
    for (const NodeName &node : nodes)
        checkUnusedDisk(node, chosenDisk(state, node), surveyedDisk(state.of(node)), report);
    if (nodes.size() < 2 || report.isBlocked())
        return;
    const SurveyedDisk first = surveyedDisk(state.of(nodes[0]));
    const SurveyedDisk second = surveyedDisk(state.of(nodes[1]));
    if (!first.wwn.isEmpty() && first.wwn == second.wwn)
        report.block("setup.disk.shared",
                     Message::tr("Both nodes see the same disk (WWN %1). Replication requires a "
                                 "separate disk in each node.",
                                 {first.wwn}));
    if (first.size != second.size)
        report.warn("setup.disk.sizes",
                    Message::tr("The disks differ in size. Only %1 can be replicated.",
                                {Bytes{std::min(first.size, second.size)}}));
}

void checkSectorSizes(const QMap<NodeName, int> &sizes, StageReport &report)
{
    if (sizes.first() != 0 && sizes.last() != 0 && sizes.first() != sizes.last())
        report.block("setup.disk.sectors",
                     Message::tr("The disk of %1 has %2-byte sectors, but the disk of %3 has "
                                 "%4-byte sectors. DRBD requires the same logical sector size. "
                                 "Choose another disk, or reformat the blank one.",
                                 {sizes.firstKey().text(), QString::number(sizes.first()),
                                  sizes.lastKey().text(), QString::number(sizes.last())}));
}

void confirmWithSerials(const SetupState &state, const QList<NodeName> &nodes, ActionPlan &plan)
{
    QStringList serials;
    for (const NodeName &node : nodes)
        serials << warnOfOverwrite(node, chosenDisk(state, node), surveyedDisk(state.of(node)),
                                   plan);
    plan.confirmation = {ConfirmationKind::TypeName, serials.join(u' '), false};
}

StageConfirmations diskConfirmations(const SetupState &state, const QList<NodeName> &nodes)
{
    if (nodes.isEmpty())
        return {};
    ActionPlan plan;
    confirmWithSerials(state, nodes, plan);
    return {{plan.confirmation.expected}};
}

Step withUnusedDiskCheck(const SetupState &state, const NodeName &node, Step step,
                         const QString &root)
{
    return withUnusedDiskCheck(node, surveyedDisk(state.of(node)), std::move(step), root);
}

} // namespace Core
