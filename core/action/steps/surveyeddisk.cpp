// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/surveyeddisk.h"

#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"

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
} // namespace

Message diskInUseText(const NodeName &node, const QString &device, const SurveyedDisk &disk)
{
    return Message::tr("%1 on %2 is not blank: %3. Choose another disk, or erase this one "
                       "completely if its data is no longer needed.",
                       {device, node.text(), disk.uses});
}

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

SurveyedDisk surveyedDisk(const SurveyFacts &facts)
{
    const auto value = [&facts](QStringView name) { return facts.value(name.toString()).value(0); };
    SurveyedDisk disk{.device = value(u"disk-device"),
                      .serial = value(u"disk-serial").simplified().replace(u' ', u'_'),
                      .wwn = value(u"disk-wwn"),
                      .model = value(u"disk-model"),
                      .size = qint64(value(u"disk-sectors").left(15).toULongLong()) * 512,
                      .sectorSize = value(u"disk-sector-size").toInt(),
                      .uses = {}};
    for (const QString &line : facts.value(u"disk-use"_s))
        disk.uses << describeDiskUse(line);
    if (!facts.contains(u"disk-probed"_s))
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
        const SurveyedDisk found = surveyedDisk(parseSurveyFacts(output->out));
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
