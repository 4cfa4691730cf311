// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/unuseddisk.h"

#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"
#include "core/setup/commonsettings.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QByteArray diskProbes()
{
    return nodeScript(u"disk-users.sh"_s).toUtf8() + nodeScript(u"probe-disk.sh"_s).toUtf8();
}

Message diskInUseText(const NodeName &node, const QString &device, const SurveyedDisk &disk)
{
    return Message::tr("%1 on %2 is not blank: %3. Choose another disk, or erase this one "
                       "completely if its data is no longer needed.",
                       {device, node.text(), disk.uses});
}

QString chosenDisk(const SetupState &state, const NodeName &node)
{
    return state.spec.node(node).settings[diskSetting()];
}
} // namespace

Message describeDiskUse(const QString &line)
{
    const QString kind = line.section(u' ', 0, 0);
    const QString detail = line.section(u' ', 1);
    if (kind == u"read-only")
        return Message::tr("it is read-only");
    if (kind == u"partition")
        return Message::tr("it has the partition %1", {detail});
    if (kind == u"holder" || kind == u"mount")
        return Message::tr("it is used as %1", {detail});
    if (kind == u"signature")
        return Message::tr("it has a signature of type %1", {detail});
    if (kind == u"file")
        return Message::tr("%1 refers to it", {detail});
    if (kind == u"lvm" || kind == u"zfs")
        return Message::tr("it belongs to %1", {kind.toUpper()});
    if (kind == u"process")
        return Message::tr("%1 has it open", {detail});
    if (kind == u"busy")
        return Message::tr("it cannot be opened exclusively");
    if (kind == u"data")
        return Message::tr("it contains data at byte %1", {detail});
    return Message::tr("the check with %1 failed", {detail});
}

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

QByteArray unusedDiskSurvey(const QString &device, const QString &root)
{
    if (device.isEmpty())
        return ":\n"; // callers put this part inside an "if"
    return "root=" + quoted(root) + "\ndevice=" + quoted(device) + '\n' + diskProbes();
}

QByteArray unusedDiskFunction()
{
    return "probeDisk() {\nroot= device=$1\n" + diskProbes() + "}\n";
}

SurveyedDisk surveyedDisk(const MachineSurvey &survey)
{
    SurveyedDisk disk{.device = survey.value("disk-device"),
                      .serial = survey.value("disk-serial").simplified().replace(u' ', u'_'),
                      .wwn = survey.value("disk-wwn"),
                      .model = survey.value("disk-model"),
                      .size = qint64(survey.value("disk-sectors").left(15).toULongLong()) * 512,
                      .sectorSize = survey.value("disk-sector-size").toInt(),
                      .uses = {}};
    for (const QString &line : survey.values("disk-use"))
        disk.uses << describeDiskUse(line);
    if (!survey.has("disk-probed"))
        disk.uses << Message::tr("the checks did not finish");
    return disk;
}

QString partitionOf(const QString &disk, int number)
{
    if (disk.startsWith(u"/dev/disk/"))
        return disk + u"-part"_s + QString::number(number);
    const bool endsWithDigit = !disk.isEmpty() && disk.back().isDigit();
    return disk + (endsWithDigit ? u"p"_s : QString()) + QString::number(number);
}

void listDisks(const SetupState &state, StageReport &report)
{
    for (const NodeName &node : state.spec.nodeNames()) {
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

QString warnOfOverwrite(const NodeName &node, const QString &device, const SurveyedDisk &disk,
                        ActionPlan &plan)
{
    if (disk.serial.isEmpty()) {
        warn(plan, "setup.disk.serial",
             Message::tr("%1 on %2 reports no serial number. Make sure that it is the right disk.",
                         {device, node.text()}));
        return node.text() + u':' + device;
    }
    warn(plan, "setup.disk.write",
         Message::tr("%1 on %2 will be overwritten (serial number %3).",
                     {device, node.text(), disk.serial}));
    return disk.serial;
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

Step withUnusedDiskCheck(const NodeName &node, const SurveyedDisk &confirmed, Step step,
                         const QString &root)
{
    Command probe = scriptCommand(u"exec 2>/dev/null\n"_s
                                  + QString::fromUtf8(unusedDiskSurvey(confirmed.device, root)));
    probe.shownAs = u"wipefs -n "_s + confirmed.device;
    probe.timeout = 2min;
    step.info.timeout += 2min;
    step.info.pointOfNoReturn = true;
    step.execute = [=, write = step.execute](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> output = runChecked(shell, node, probe);
        if (!output)
            return tl::unexpected(output.error());
        MachineSurvey survey;
        survey.facts = parseSurveyFacts(output->out);
        const SurveyedDisk found = surveyedDisk(survey);
        if (found.device != confirmed.device || found.serial != confirmed.serial
            || found.size != confirmed.size || found.sectorSize != confirmed.sectorSize)
            return refused(Message::tr("%1 on %2 is no longer the disk that was confirmed.",
                                       {confirmed.device, node.text()}));
        if (!found.uses.isEmpty())
            return refused(diskInUseText(node, confirmed.device, found));
        return write(shell);
    };
    return step;
}
} // namespace Core
