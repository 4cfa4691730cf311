// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/nodecommands.h"

#include "core/parse/drbdadm.h"
#include "core/parse/lvm.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 mebibyte = 1 << 20;
constexpr qint64 pieceMiB = 1024;
constexpr qint64 pieceBytes = pieceMiB * mebibyte;
constexpr qint64 blockBytes = 4096;

// $2 is of=FILE and $7 is conv=FLAGS. A copy that dd could not complete is removed, so that it is
// not mistaken for a good one. A file that existed before the first piece is not removed, and dd
// refuses to overwrite it.
constexpr auto saveScript = R"script(umask 077
file=${2#of=}
case $7 in *excl*) if [ -e "$file" ] || [ -L "$file" ]; then exec dd "$@"; fi;; esac
dd "$@" && exit
status=$?
rm -f -- "$file"
exit "$status"
)script";

// $1 path, $2 whole mebibytes, $3 further blocks of 4 KiB, $4 input flags. The exit status is that
// of dd, so that a checksum of unreadable data is not mistaken for a result.
constexpr auto checksumScript = R"script(exec 3>&1
status=$({ { dd if="$1" bs=1M count="$2" $4 && dd if="$1" bs=4096 skip=$(($2 * 256)) count="$3" $4
 echo $? >&4; } | sha256sum >&3; } 4>&1)
exit "$status"
)script";

bool isDevice(const QString &path)
{
    return path.startsWith(u"/dev/");
}

Command copyChunkCommand(const CopyJob &job, qint64 piece)
{
    const QString offset = QString::number(piece * pieceMiB);
    const bool createsFile = piece == 0 && !isDevice(job.to);
    Command copy{u"dd"_s,
                 {u"if="_s + job.from.path, u"of="_s + job.to, u"bs=1M"_s,
                  u"count=%1"_s.arg(pieceMiB), u"skip="_s + offset, u"seek="_s + offset,
                  createsFile ? u"conv=excl,fsync"_s : u"conv=notrunc,fsync"_s}};
    if (isDevice(job.from.path))
        copy.arguments << u"iflag=direct"_s;
    if (!isDevice(job.to)) {
        const QString shown = (createsFile ? u"umask 077; "_s : QString()) + previewOf(copy);
        copy = shellCommand(saveScript, copy.arguments);
        copy.shownAs = shown;
    }
    copy.timeout = copyTimeout;
    return copy;
}

Command lvmCommand(const QString &program, const QStringList &arguments)
{
    Command command{program, arguments};
    command.timeout = lvmTimeout;
    return command;
}

Command lvmReportCommand(const QString &program, const QString &fields, const QStringList &groups)
{
    return lvmCommand(program,
                      QStringList{u"--noheadings"_s, u"--nosuffix"_s, u"--units"_s, u"b"_s,
                                  u"--separator"_s, u"|"_s, u"-o"_s, fields}
                          + groups);
}

tl::unexpected<Error> unexpectedOutput(const NodeName &node, const Command &command,
                                       const QByteArray &output)
{
    return failure(
        ErrorKind::ParseFailed,
        Message::tr("Unexpected output from “%1” on %2", {previewOf(command), node.text()}),
        QString::fromUtf8(output));
}
} // namespace

QString devicePath(const QString &volume)
{
    return u"/dev/"_s + volume;
}

QString copyPreview(const CopyJob &job)
{
    QString preview = previewOf(copyChunkCommand(job, 0));
    if (job.from.size.value > pieceBytes)
        preview += u'\n' + previewOf(copyChunkCommand(job, 1));
    if (job.from.size.value > 2 * pieceBytes)
        preview += u"\n…"_s;
    return preview;
}

Expected<void> runCopy(Shell &shell, const CopyJob &job,
                       const std::function<Expected<void>()> &afterPiece)
{
    const Bytes size = job.from.size;
    for (qint64 done = 0; done < size.value; done += pieceBytes) {
        shell.reportProgress({Message::tr("Copied %1 of %2", {Bytes{done}, size}),
                              double(done) / double(size.value)});
        Expected<void> copied
            = runExpectingSuccess(shell, job.from.node, copyChunkCommand(job, done / pieceBytes));
        if (copied && afterPiece)
            copied = afterPiece();
        if (!copied)
            return copied;
    }
    return {};
}

Expected<Bytes> fileSize(Shell &shell, const NodeName &node, const QString &file)
{
    return runChecked(shell, node, {u"stat"_s, {u"-c"_s, u"%s"_s, u"--"_s, file}})
        .map([](const CommandOutput &output) { return Bytes{output.out.trimmed().toLongLong()}; });
}

Expected<void> verifyCopySize(Shell &shell, const CopyJob &job)
{
    return fileSize(shell, job.from.node, job.to).and_then([&job](Bytes size) -> Expected<void> {
        if (size == job.from.size)
            return {};
        return conditionNotMetError(
            Message::tr("The copy %1 on %2 is incomplete: %3 instead of %4",
                        {job.to, job.from.node.text(), size, job.from.size}));
    });
}

Command checksumCommand(const DataSource &source)
{
    Command command = shellCommand(checksumScript,
                                   {source.path, QString::number(source.size.value / mebibyte),
                                    QString::number(source.size.value % mebibyte / blockBytes),
                                    isDevice(source.path) ? u"iflag=direct"_s : QString()});
    command.shownAs = previewOf({u"dd"_s, {u"if="_s + source.path}}) + u" | sha256sum"_s;
    command.timeout = copyTimeout;
    return command;
}

Expected<QString> checksumOf(Shell &shell, const DataSource &source)
{
    static const QRegularExpression digest(uR"(\A[0-9a-f]{64}\b)"_s);
    shell.reportProgress({Message::tr("Computing the checksum of %1 (%2) on %3",
                                      {source.path, source.size, source.node.text()}),
                          std::nullopt});
    const Command command = checksumCommand(source);
    const Expected<CommandOutput> output = runChecked(shell, source.node, command);
    if (!output)
        return tl::unexpected(output.error());
    const QRegularExpressionMatch match = digest.match(QString::fromLatin1(output->out));
    if (!match.hasMatch())
        return unexpectedOutput(source.node, command, output->out + output->err);
    return match.captured();
}

Command listVolumesCommand(const QStringList &groups)
{
    return lvmReportCommand(u"lvs"_s, u"lv_name,vg_name,lv_size,lv_attr,vg_seqno"_s, groups);
}

Expected<LogicalVolumes> listVolumes(Shell &shell, const NodeName &node, const QStringList &groups)
{
    return runChecked(shell, node, listVolumesCommand(groups))
        .and_then([](const CommandOutput &output) { return parseLvs(output.out); });
}

Command listGroupsCommand(const QStringList &groups)
{
    return lvmReportCommand(u"vgs"_s, u"vg_name,vg_size,vg_free,vg_attr,vg_seqno"_s, groups);
}

Expected<VolumeGroups> listGroups(Shell &shell, const NodeName &node, const QStringList &groups)
{
    return runChecked(shell, node, listGroupsCommand(groups))
        .and_then([](const CommandOutput &output) { return parseVgs(output.out); });
}

Command activateCommand(const QString &volume)
{
    return lvmCommand(u"lvchange"_s, {u"-ay"_s, volume});
}

Command deactivateCommand(const QString &volume)
{
    return lvmCommand(u"lvchange"_s, {u"-an"_s, volume});
}

// Proxmox VE recognises a guest's volumes by their tag. -Zn avoids a prompt about old signatures.
Command createVolumeCommand(const QString &volume, Bytes size, int guest)
{
    QStringList args{u"-Zn"_s, u"-n"_s, volume.section(u'/', 1), u"-L"_s,
                     u"%1k"_s.arg(size.value / 1024)};
    if (guest > 0)
        args << u"--addtag"_s << u"pve-vm-%1"_s.arg(guest);
    return {u"lvcreate"_s, args << volume.section(u'/', 0, 0)};
}

Command extendVolumeCommand(const QString &volume, Bytes size)
{
    return {u"lvextend"_s, {u"-L"_s, u"%1k"_s.arg(size.value / 1024), volume}};
}

Expected<QString> checksumOfVolume(Shell &shell, const NodeName &node, const LogicalVolume &volume)
{
    const QString path = pathOf(volume);
    const DataSource source{node, devicePath(path), volume.size};
    if (isActive(volume))
        return checksumOf(shell, source);
    Expected<QString> checksum
        = runExpectingSuccess(shell, node, activateCommand(path)).and_then([&] {
              return checksumOf(shell, source);
          });
    // LVM refuses if a guest has opened the volume meanwhile, and then it must stay active.
    static_cast<void>(shell.run(node, deactivateCommand(path)));
    return checksum;
}

Expected<QString> backingDevice(Shell &shell, const DrbdSide &side, const ResourceName &resource,
                                int minor)
{
    const Expected<CommandOutput> shown
        = runChecked(shell, side.node, showCommand(side, resource, minor));
    if (!shown)
        return tl::unexpected(shown.error());
    const QString device = backingDiskOfMinor(minor, shown->out);
    if (device.isEmpty())
        return refused(Message::tr("%1 does not report the backing disk of drbd%2",
                                   {side.node.text(), QString::number(minor)}));
    return device;
}

Command generationsCommand(const ResourceName &resource)
{
    return {u"drbdadm"_s, {u"get-gi"_s, resource.text()}};
}

Expected<QList<quint64>> currentGenerations(Shell &shell, const NodeName &node,
                                            const ResourceName &resource)
{
    static const QRegularExpression current(uR"(^\s*([0-9A-Fa-f]{16}):[0-9A-Fa-f]{16}:)"_s,
                                            QRegularExpression::MultilineOption);
    const Command command = generationsCommand(resource);
    const Expected<CommandOutput> output = runChecked(shell, node, command);
    if (!output)
        return tl::unexpected(output.error());
    QList<quint64> generations;
    for (const QRegularExpressionMatch &match :
         current.globalMatch(QString::fromLatin1(output->out)))
        generations << withoutRoleBit(match.captured(1).toULongLong(nullptr, 16));
    if (generations.isEmpty())
        return unexpectedOutput(node, command, output->out);
    return generations;
}
} // namespace Core
