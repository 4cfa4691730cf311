// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officezfs.h"

#include "tests/faults/officescripts.h"

using namespace Qt::StringLiterals;

namespace Faults
{
namespace
{
const QString savedSnapshot = u"@__replicate_binome-saved__"_s;
const QString snapshotOfCopy = u"@binome-saved"_s;

QString savedCopyOf(const QString &volume, const QString &time)
{
    return u"rpool/data/binome-saved/%1-%2"_s.arg(time, volume.section(u'/', -1));
}

Lab::Answer exitWith(bool succeeds)
{
    return {.exit = succeeds ? 0 : 1};
}
} // namespace

Lab::Answer OfficeZfs::zfs(const QString &arguments) const
{
    return Office::runCommand(m_host.cluster(), m_host.name(),
                              Lab::splitAt("zfs " + arguments.toStdString(), ' '));
}

QString OfficeZfs::valueOf(const QString &property, const QString &dataset) const
{
    return QString::fromStdString(zfs(u"get -Hp -o value %1 %2"_s.arg(property, dataset)).out)
        .trimmed();
}

bool OfficeZfs::hasGuid(const QString &dataset, const QString &guid) const
{
    const bool isCopy = dataset.contains(u"/binome-saved/");
    return !guid.isEmpty()
        && valueOf(u"guid"_s, dataset + (isCopy ? snapshotOfCopy : savedSnapshot)) == guid;
}

bool OfficeZfs::isMarked(const QString &volume) const
{
    return valueOf(u"written"_s + savedSnapshot, volume) == u"0";
}

Lab::Answer OfficeZfs::save(const QString &volume, const QString &copy, const QString &guid) const
{
    if (hasGuid(copy, guid))
        return {};
    if (!hasGuid(volume, guid))
        return Office::failed("overwritten before its copy", 1);
    if (!m_host.local().pool.saved)
        zfs(u"create rpool/data/binome-saved"_s);
    return zfs(u"recv "_s + copy + snapshotOfCopy);
}

QString OfficeZfs::measure(const QString &base) const
{
    const QString volume = base.section(u'@', 0, 0);
    const QString snapshot = volume + savedSnapshot;
    const bool isSaved = isMarked(volume)
        && hasGuid(savedCopyOf(volume, valueOf(u"creation"_s, snapshot)),
                   valueOf(u"guid"_s, snapshot));
    return u"volume %1 %2 %3 %4\n"_s.arg(
        base == volume ? u"-"_s : valueOf(u"written@"_s + base.section(u'@', 1), volume),
        isSaved ? u"0"_s : valueOf(u"referenced"_s, volume), valueOf(u"available"_s, volume),
        volume);
}

QString OfficeZfs::mark(const QString &volume) const
{
    const QString snapshot = volume + savedSnapshot;
    if (!isMarked(volume)) {
        zfs(u"destroy "_s + snapshot);
        zfs(u"snapshot "_s + snapshot);
    }
    return u"marked %1 %2 %3\n"_s.arg(volume, valueOf(u"creation"_s, snapshot),
                                      valueOf(u"guid"_s, snapshot));
}

Lab::Answer OfficeZfs::callForEach(const QString &function, const QStringList &datasets) const
{
    Lab::Answer all;
    for (const QString &dataset : datasets) {
        if (function == u"list_snapshots") {
            all.out
                += linesWith(zfs(u"list -o name "_s + dataset).out, {}, "volume ")
                + linesWith(
                       zfs(u"list -t snapshot -o name,guid -S createtxg -d 1 "_s + dataset).out,
                       "@__replicate_" + dataset.section(u'-', -3, -3).toStdString(), "snapshot ");
        } else if (function == u"measure") {
            all.out += measure(dataset).toStdString();
        } else if (function == u"mark") {
            all.out += mark(dataset).toStdString();
        } else if (function == u"discard") {
            const QString volume = u"rpool/data/"_s + dataset.section(u'/', -1).section(u'-', 1);
            if (hasGuid(volume, valueOf(u"guid"_s, dataset + snapshotOfCopy)))
                zfs(u"destroy "_s + volume + savedSnapshot);
            zfs(u"destroy -r "_s + dataset);
        } else if (zfs(u"list "_s + dataset).exit == 0) { // are_discarded
            all.exit = 1;
        }
    }
    return all;
}

QString OfficeZfs::newDiskFacts() const
{
    return u"disk-device /dev/sdc\ndisk-sectors 2000000000\ndisk-sector-size 512\ndisk-serial NEW1\n"_s
        + (m_tableGuid.isEmpty() ? QString() : u"disk-use partition sdc1\n"_s)
        + u"disk-probed yes\n"_s;
}

std::optional<Lab::Answer> OfficeZfs::runDiskScript(const QString &script,
                                                    const QStringList &arguments)
{
    const Office::Mirror mirror = m_host.local().pool.mirror;
    if (script.contains(u"surveyed yes")) {
        const QString second = mirror == Office::Mirror::Degraded
            ? u"4417202961503728115 UNAVAIL 0/0/0 4417202961503728115"_s
            : u"12 ONLINE 0/0/0 /dev/sdb3"_s;
        return Office::printed(
            u"vdev 0 rpool ONLINE 0/0/0 rpool\nvdev 1 10 ONLINE 0/0/0 mirror-0\nvdev 2 11 ONLINE "
            u"0/0/0 "
            u"/dev/sda3\n"
            "vdev 2 %1\nroot-pool yes\nmember /dev/sda3 /dev/sda 3 2 1900000000 512\n"
            "candidate /dev/sdc\ntable %2\n%3surveyed yes\n"_s
                .arg(second, m_tableGuid, newDiskFacts())
                .toStdString());
    }
    if (script.contains(u"disk-probed yes"))
        return Office::printed(newDiskFacts().toStdString());
    if (script.contains(u"proxmox-boot-uuids"))
        return exitWith(m_hasBootLoader);
    if (script.contains(u"zpool status -P"))
        return exitWith(mirror != Office::Mirror::Degraded);
    if (script.contains(u"--load-backup"))
        m_tableGuid = arguments.constLast();
    else if (script.contains(u"proxmox-boot-tool init"))
        m_hasBootLoader = !m_tableGuid.isEmpty();
    else
        return std::nullopt;
    return Lab::Answer();
}

std::optional<Lab::Answer> OfficeZfs::start(const Core::Command &command)
{
    if (command.program == u"test" && command.arguments.contains(u"/dev/sdc3"))
        return exitWith(!m_tableGuid.isEmpty());
    if (command.program == u"zpool" && command.arguments.contains(u"replace") && !m_hasBootLoader)
        qFatal("A disk without a boot loader joins rpool");
    if (command.program != u"sh")
        return std::nullopt;
    const QString script = command.arguments.value(1);
    const QStringList arguments = command.arguments.mid(3);
    if (!script.contains(u"copy_of()"))
        return runDiskScript(script, arguments);
    const QString function = script.section(u'\n', -1).section(u' ', 0, 0);
    if (function.endsWith(u"_guests")) { // release_guests has no arguments
        m_host.memory().heldGuests.clear();
        for (const QString &guest : arguments)
            m_host.memory().heldGuests.insert(guest.toInt());
        return Lab::Answer();
    }
    if (m_host.local().pool.suspended)
        return Office::failed("a pool is suspended", 1);
    const QString copy = savedCopyOf(arguments.value(0), arguments.value(1));
    if (function == u"save")
        return save(arguments.value(0), copy, arguments.value(2));
    return function == u"is_saved" ? exitWith(hasGuid(copy, arguments.value(2)))
                                   : callForEach(function, arguments);
}
} // namespace Faults
