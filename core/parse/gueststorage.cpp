// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/gueststorage.h"

#include "core/model/facts/firstof.h"
#include "core/parse/guestfiles.h"
#include "core/parse/pvesections.h"
#include "core/parse/serveraddress.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype longestPath = 4096; // bytes

QString shortenedPath(QByteArrayView word)
{
    return QString::fromUtf8(word.first(std::min(word.size(), longestPath)));
}

// Returns 100 for "nodes/node1/qemu-server/100.conf".
std::optional<int> guestIdOfPath(QByteArrayView file)
{
    const qsizetype slash = file.lastIndexOf('/');
    const QByteArrayView name = file.sliced(slash + 1);
    if (slash < 0 || !name.endsWith(".conf"))
        return std::nullopt;
    const std::optional<int> id = number<int>(name.chopped(5));
    return id && *id > 0 ? id : std::nullopt;
}

// A QEMU drive or a container's mount point.
bool isVolume(QByteArrayView key)
{
    return isDrive(key) || key == QByteArrayView("rootfs")
        || (key.startsWith("mp") && number<int>(key.sliced(2)));
}

// The options of a drive or mount point. The volume may come anywhere, with or without its key.
struct DriveOptions {
    QByteArrayView volume;
    bool shared = false;
    bool skipsReplication = false;
};

DriveOptions driveOptionsOf(QByteArrayView text)
{
    DriveOptions drive;
    for (Cursor cursor(text); !cursor.rest().isEmpty(); cursor.skip(',')) {
        const QByteArrayView option = withoutBlanks(cursor.until(','));
        const qsizetype equals = option.indexOf('=');
        const QByteArrayView key = option.first(std::max<qsizetype>(equals, 0));
        const QByteArrayView value = option.sliced(equals + 1);
        const bool isOff = isOneOf(value, "0|no|off|false");
        const bool isBareVolume = equals < 0 || key.contains('/') || key.contains(':');
        if (isBareVolume && drive.volume.isEmpty())
            drive.volume = option;
        else if (isOneOf(key, "file|volume"))
            drive.volume = value;
        else if (key == QByteArrayView("shared"))
            drive.shared = !isOff;
        else if ((key == QByteArrayView("replicate") && isOff)
                 || option == QByteArrayView("media=cdrom"))
            drive.skipsReplication = true;
    }
    return drive;
}

void takeDrive(QList<GuestDisk> &disks, int guest, const KeyValue &drive, int line)
{
    const DriveOptions options = driveOptionsOf(drive.value);
    const QByteArrayView volume = options.volume;
    if (volume.isEmpty() || volume == QByteArrayView("none"))
        return;
    GuestDisk disk{guest, shortenedPath(drive.key), {}, shortenedPath(volume), line};
    const qsizetype colon = volume[0] == '/' ? -1 : volume.indexOf(':');
    if (colon > 0) {
        disk.storage = shortenedPath(volume.first(colon));
        disk.volume = shortenedPath(volume.sliced(colon + 1));
    }
    // For a container, the "shared" option applies only to a bind mount or a device.
    disk.markedShared = options.shared && (isDrive(drive.key) || disk.storage.isEmpty());
    disk.skipsReplication = options.skipsReplication;
    disks << disk;
}

// The volumes that a migration includes besides the disks (qemu-server, QemuServer.pm,
// foreach_volid).
void takeExtraVolume(GuestStorage &found, int guest, QByteArrayView line, int number,
                     QByteArrayView section)
{
    const qsizetype known = found.kept.size();
    if (const std::optional<KeyValue> pair = keyValue(line);
        pair && (isVolume(pair->key) || pair->key == QByteArrayView("vmstate")))
        takeDrive(found.kept, guest, *pair, number);
    if (found.kept.size() > known)
        found.kept.last().inSnapshot = !beginsWithOneOf(section, "[PENDING]|[pve:|[special:");
}

void takeGuestLine(GuestStorage &found, int guest, QByteArrayView line, int number)
{
    GuestSettings &settings = found.settings[guest];
    const std::optional<KeyValue> pair = keyValue(line);
    if (!pair)
        return;
    const bool isHostDrive
        = Cursor(pair->value).until(',') == QByteArrayView("cdrom"); // counts as a device
    if (isVolume(pair->key) && !isHostDrive)
        takeDrive(found.disks, guest, *pair, number);
    else if (pair->key.startsWith("unused"))
        takeDrive(found.kept, guest, *pair, number);
    takeSetting(settings, *pair, number);
}

struct GuestFileLine {
    QByteArrayView text;
    int number = 0;
};
struct GuestFileSections {
    QList<GuestFileLine> current;
    QList<GuestFileLine> pending;
};

// A pending line replaces the current one. "delete: net1,!scsi1" lists the keys to remove.
GuestStartup withPendingLines(int guest, const GuestFileSections &file)
{
    QSet<QByteArray> replaced;
    for (const GuestFileLine &line : file.pending) {
        const std::optional<KeyValue> pair = keyValue(line.text);
        if (!pair)
            continue;
        replaced << pair->key.toByteArray();
        if (pair->key != QByteArrayView("delete"))
            continue;
        for (const QByteArray &key : pair->value.toByteArray().replace('!', "").split(','))
            replaced << key.trimmed();
    }
    GuestStorage merged;
    for (const GuestFileLine &line : file.current) {
        if (const auto pair = keyValue(line.text);
            pair && !replaced.contains(pair->key.toByteArray()))
            takeGuestLine(merged, guest, line.text, line.number);
    }
    for (const GuestFileLine &line : file.pending)
        takeGuestLine(merged, guest, line.text, line.number);
    return {merged.disks, merged.settings.value(guest)};
}

// The first of several addresses stands for all. A volume group may be on the LUN of another
// storage.
QString serverOf(const PveSection &section, const QList<PveSection> &storages)
{
    const QString baseName = section.value("base").section(u':', 0, 0);
    const PveSection *base
        = baseName.isEmpty() ? nullptr : firstWith(storages, &PveSection::name, baseName);
    for (const char *key : {"server", "portal", "portals", "monhost"}) {
        if (const QStringList addresses = (base ? *base : section).list(key); !addresses.isEmpty())
            return hostInAddress(addresses.first());
    }
    return {};
}

// A server whose hardware address is that of a guest's network card is this guest.
void addServerAddresses(GuestSettings &guest, const QList<GuestFileLine> &lines,
                        const QList<KeyValue> &servers)
{
    for (const GuestFileLine &line : lines) {
        if (!line.text.startsWith("net"))
            continue;
        const QByteArray card = line.text.toByteArray().toLower();
        for (const KeyValue &server : servers) {
            if (card.contains('=' + server.value.toByteArray().toLower()))
                guest.addresses << shortenedPath(server.key);
        }
    }
}

Storage storageInSection(const PveSection &section, const QList<PveSection> &storages)
{
    return {.id = section.name,
            .type = section.type,
            .volumeGroup = section.value("vgname"),
            .shared = section.isTrue("shared"),
            .nodes = section.nodes(),
            .disabled = section.isTrue("disable"),
            .dataset = section.type == u"zfspool" ? section.value("pool") : QString(),
            .contents
            = section.value("content").replace(u' ', u',').split(u',', Qt::SkipEmptyParts),
            .controllers = section.value("controller").remove(u' ').split(u',', Qt::SkipEmptyParts),
            .server = serverOf(section, storages),
            .path = section.value("path")};
}

void takeReplicationJobs(GuestStorage &found, const QList<PveSection> &sections)
{
    for (const PveSection &section : sections) {
        GuestReplication job{.guest = section.name.section(u'-', 0, 0).toInt(), // "local: 100-0"
                             .target = NodeName(section.value("target")),
                             .disabled = section.isTrue("disable"),
                             .id = section.name,
                             .isOurs = section.value("comment").startsWith(u"binome-")};
        if (const QString schedule = section.value("schedule"); !schedule.isEmpty())
            job.schedule = schedule;
        (section.value("remove_job").isEmpty() ? found.copies : found.removedCopies) << job;
    }
}

void takeSections(GuestStorage &found, const QList<PveSection> &storages,
                  const QList<PveSection> &jobs)
{
    for (const PveSection &item : storages)
        found.storages << storageInSection(item, storages);
    takeReplicationJobs(found, jobs);
    found.unchecked = uncheckedSettingsIn(storages, QStringLiteral("storage"))
        + uncheckedSettingsIn(jobs, QStringLiteral("replication"));
}

// "192.0.2.9 bc:24:11:00:00:01"
void takeServerCard(QList<KeyValue> &servers, QByteArrayView line)
{
    constexpr qsizetype mostServers = 100; // each is compared with every network card
    constexpr qsizetype cardAddressSize = 17;
    const std::optional<KeyValue> server = keyValue(line, ' ');
    if (server && server->value.size() == cardAddressSize && servers.size() < mostServers)
        servers << *server;
}
} // namespace

Expected<GuestStorage> parseGuestStorage(QByteArrayView text)
{
    return parsed([&] {
        GuestStorage found;
        QList<PveSection> storages;
        QList<PveSection> copies;
        QList<KeyValue> servers;
        QMap<int, GuestFileSections> guestFiles;
        int inSection = 0; // the guest whose first snapshot or other section has been reached
        QByteArrayView section; // the header of that section
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(found.disks.size() + found.kept.size() + found.settings.size()
                        + storages.size() + copies.size());
            Cursor cursor = lines.cursor();
            if (cursor.skip("arp:")) {
                takeServerCard(servers, cursor.rest());
                continue;
            }
            const QByteArrayView file = cursor.until(':');
            const std::optional<int> guest = guestIdOfPath(file);
            const bool isStorageFile = file == QByteArrayView("storage.cfg");
            const bool isReplicationFile = file == QByteArrayView("replication.cfg");
            if ((!guest && !isStorageFile && !isReplicationFile) || !cursor.skip(':'))
                throw lines.failure(1,
                                    Message::tr("a line from storage.cfg or a guest configuration, "
                                                "prefixed with its file name"));
            const GuestFileLine line{cursor.rest(), lines.number()};
            if (isStorageFile || isReplicationFile) {
                takeLine(isStorageFile ? storages : copies, line.text);
            } else if (cursor.peek() == '[') {
                inSection = *guest;
                section = line.text;
            } else if (inSection != *guest) {
                takeGuestLine(found, *guest, line.text, line.number);
                guestFiles[*guest].current << line;
            } else {
                takeExtraVolume(found, *guest, line.text, line.number, section);
                if (beginsWithOneOf(section, "[PENDING]|[pve:pending]"))
                    guestFiles[*guest].pending << line;
            }
        }
        for (auto item = guestFiles.cbegin(); item != guestFiles.cend(); ++item) {
            if (!servers.isEmpty() && found.settings.contains(item.key()))
                addServerAddresses(found.settings[item.key()], item->current, servers);
            if (!item->pending.isEmpty())
                found.pending.insert(item.key(), withPendingLines(item.key(), *item));
        }
        takeSections(found, storages, copies);
        return found;
    });
}
} // namespace Core
