// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/virtualfiles.h"

#include <QCryptographicHash>

#include <algorithm>

namespace Histories
{
using Core::CommandOutput;
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 pieceBytes = 1LL << 30;

CommandOutput success(const QByteArray &output = {})
{
    return {0, output, {}, {}};
}

CommandOutput failed(const QString &path, const char *reason)
{
    return {1, {}, path.toUtf8() + ": " + reason + '\n', {}};
}

CommandOutput missing(const QString &path)
{
    return failed(path, "No such file or directory");
}

QString operandOf(const QStringList &operands, const QString &name)
{
    for (const QString &operand : operands) {
        if (operand.startsWith(name + u'='))
            return operand.mid(name.size() + 1);
    }
    return {};
}

qsizetype piecesIn(qint64 bytes)
{
    return (bytes + pieceBytes - 1) / pieceBytes;
}

// dd is called with bs=1M count=1024.
qsizetype pieceOf(const QStringList &operands)
{
    return piecesIn(operandOf(operands, u"skip"_s).toLongLong() << 20);
}
} // namespace

std::optional<CommandOutput> VirtualFiles::run(int node, const Core::Command &command)
{
    const QStringList &words = command.arguments;
    if (command.program == u"sh")
        return runScript(node, command);
    if (command.program == u"dd")
        return copy(node, words);
    if (command.program == u"test")
        return test(node, words);
    if (command.program != u"stat")
        return std::nullopt;
    const std::optional<Image> file = imageAt(node, words.last());
    return file ? success(QByteArray::number(file->size) + '\n') : missing(words.last());
}

// "sh -c SCRIPT NAME ARGUMENT...". The scripts themselves run in tests/corelab.
std::optional<CommandOutput> VirtualFiles::runScript(int node, const Core::Command &command)
{
    const QString script = command.arguments.value(1);
    const QStringList arguments = command.arguments.mid(3);
    if (script.contains(u"exec dd"))
        return copy(node, arguments);
    // The lab stacks nothing but LVM on DRBD, and root is its only account.
    if (script.contains(u"/slaves/") || command.shownAs.startsWith(u"ls -ldn"))
        return success();
    if (script.contains(u"sha256sum"))
        return checksum(node, arguments.value(0),
                        (arguments.value(1).toLongLong() << 20)
                            + arguments.value(2).toLongLong() * 4096);
    if (arguments.value(0) == u"/var/lib/binome") {
        m_records[node][arguments.value(1)] = command.input;
        return success();
    }
    for (const Lab::Resource &resource : m_simulation.world().resources) {
        if (arguments.value(0) == u"/sys/block/drbd%1/size"_s.arg(resource.minor))
            return success(QByteArray::number(quint64(resource.sizeKiB) * 2) + '\n');
    }
    return std::nullopt;
}

// "! -e FILE" or "-w FOLDER".
CommandOutput VirtualFiles::test(int node, const QStringList &words) const
{
    const bool holds = words.first() == u"!" ? !m_copies.contains({node, words.last()})
                                             : !words.last().startsWith(u"/nowhere");
    return {holds ? 0 : 1, {}, {}, {}};
}

Lab::Resource *VirtualFiles::resourceAt(const QString &path)
{
    const std::string group = path.section(u'/', 2, 2).toStdString();
    for (Lab::Resource &resource : m_simulation.changeWorld().resources) {
        if (group == resource.volumeGroup || "/dev/" + group == resource.backingDisk)
            return &resource;
    }
    return nullptr;
}

std::optional<VirtualFiles::Image> VirtualFiles::imageAt(int node, const QString &path)
{
    if (const auto file = m_copies.constFind({node, path}); file != m_copies.cend())
        return *file;
    const Lab::Resource *const resource = resourceAt(path);
    if (!resource)
        return std::nullopt;
    const Lab::DrbdSide &side = resource->side(node);
    Image image;
    const std::string name = path.section(u'/', 3).toStdString();
    if (name.empty()) {
        image.size = qint64(resource->backingKiB()) * 1024;
        image.pieces.fill(Lab::markOf(side.group), piecesIn(image.size));
        for (const Lab::LogicalVolume &volume : side.group.volumes)
            image.volumes << volume.mark;
        image.complete = side.disk >= Lab::Disk::Outdated;
        return image;
    }
    const Lab::LogicalVolume *const volume = Lab::visibleVolumeGroup(*resource, node).find(name);
    if (!volume || !side.active.contains(name))
        return std::nullopt;
    image.size = qint64(volume->sizeKiB) * 1024;
    image.pieces.fill(volume->mark, piecesIn(image.size));
    image.volumes << volume->mark;
    return image;
}

CommandOutput VirtualFiles::copy(int node, const QStringList &operands)
{
    const QString from = operandOf(operands, u"if"_s);
    const std::optional<Image> source = imageAt(node, from);
    if (!source)
        return missing(from);
    if (pieceOf(operands) >= source->pieces.size())
        return success(); // dd copies nothing from beyond the end
    return operandOf(operands, u"of"_s).startsWith(u"/dev/") ? restore(node, *source, operands)
                                                             : save(node, *source, operands);
}

CommandOutput VirtualFiles::save(int node, const Image &device, const QStringList &operands)
{
    const QString path = operandOf(operands, u"of"_s);
    if (operandOf(operands, u"conv"_s).contains(u"excl") && m_copies.contains({node, path}))
        return failed(path, "File exists");
    const qsizetype piece = pieceOf(operands);
    Image &file = m_copies[{node, path}];
    file.pieces.resize(piece + 1);
    file.pieces[piece] = device.pieces[piece];
    file.size = std::min(device.size, (piece + 1) * pieceBytes);
    file.volumes = device.volumes;
    file.complete = device.complete && file.size == device.size;
    return success();
}

// Until its last piece is written, the volume has neither the old content nor the new one.
CommandOutput VirtualFiles::restore(int node, const Image &file, const QStringList &operands)
{
    const QString path = operandOf(operands, u"of"_s);
    const std::optional<Image> target = imageAt(node, path);
    if (!target)
        return missing(path);
    const qsizetype piece = pieceOf(operands);
    if (piece >= target->pieces.size())
        return failed(path, "No space left on device");
    if (onRestore)
        onRestore(path.section(u'/', 2).toStdString(), file.pieces.first());
    const bool whole = file.complete && file.isConsistent() && piece + 1 == file.pieces.size();
    m_simulation.replication().overwrite(*resourceAt(path), node,
                                         path.section(u'/', 3).toStdString(),
                                         whole ? file.pieces.first() : ++m_lastTornMark);
    return success();
}

CommandOutput VirtualFiles::checksum(int node, const QString &path, qint64 bytes)
{
    const std::optional<Image> image = imageAt(node, path);
    if (!image)
        return missing(path);
    const qint64 read = std::min(bytes, image->size);
    QByteArray data = QByteArray::number(read);
    for (const Mark piece : image->pieces.first(piecesIn(read)))
        data += ' ' + QByteArray::number(quint64(piece));
    return success(QCryptographicHash::hash(data, QCryptographicHash::Sha256).toHex() + "  -\n");
}

QList<Mark> VirtualFiles::savedContents(int node) const
{
    QList<Mark> contents;
    for (auto file = m_copies.cbegin(); file != m_copies.cend(); ++file) {
        if (file.key().first == node && file->complete && file->isConsistent())
            contents << file->volumes;
    }
    return contents;
}

QByteArray VirtualFiles::recordsOn(int node) const
{
    return m_records.value(node).values().join();
}
} // namespace Histories
