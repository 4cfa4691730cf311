// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/guestfiles.h"

#include <QMap>

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype longestWord = 512; // bytes

QString truncatedWord(QByteArrayView word)
{
    return QString::fromUtf8(word.first(std::min(word.size(), longestWord)));
}

// For example, "usb0" matches the kind "usb".
bool isNumberedKey(std::initializer_list<QByteArrayView> kinds, QByteArrayView key)
{
    return std::any_of(kinds.begin(), kinds.end(), [key](QByteArrayView kind) {
        return key.startsWith(kind) && number<int>(key.sliced(kind.size()));
    });
}

// Whether one of the comma-separated options starts with one of `words`.
bool hasOption(QByteArrayView options, QByteArrayView words)
{
    for (Cursor cursor(options); !cursor.rest().isEmpty(); cursor.skip(',')) {
        if (beginsWithOneOf(withoutBlanks(cursor.until(',')).toByteArray().toLower(), words))
            return true;
    }
    return false;
}

// The devices that qm checks before a migration, and the host's CD drive. A USB port for SPICE is
// not a host device.
bool isDeviceSetting(const KeyValue &pair)
{
    if (isNumberedKey({"usb"}, pair.key))
        return !hasOption(pair.value, "spice|host=spice");
    if (isNumberedKey({"hostpci", "serial", "parallel"}, pair.key)
        || pair.key == QByteArrayView("ivshmem"))
        return true;
    return isDrive(pair.key) && Cursor(pair.value).until(',') == QByteArrayView("cdrom");
}

void takeDeviceSetting(GuestSettings &guest, const KeyValue &pair, int line)
{
    if (guest.devices.size() + guest.serialSockets.size() >= maximumRows)
        return;
    if (pair.key.startsWith("serial") && pair.value == QByteArrayView("socket")) {
        guest.deviceLine = guest.deviceLine == 0 ? line : guest.deviceLine;
        guest.serialSockets << truncatedWord(pair.key);
        return;
    }
    guest.deviceLine = guest.devices.isEmpty() ? line : guest.deviceLine;
    guest.devices << truncatedWord(pair.key);
    if (hasOption(pair.value, "mapping="))
        guest.mappedDevices << truncatedWord(pair.key);
}

// "virtio=52:54:00:4B:0A:01,bridge=vmbr0". A card without a bridge uses NAT behind the node's
// address.
QByteArrayView bridgeOf(const KeyValue &pair)
{
    constexpr QByteArrayView key("bridge=");
    if (!pair.key.startsWith("net") || !number<int>(pair.key.sliced(3)))
        return {};
    for (Cursor cursor(pair.value); !cursor.rest().isEmpty(); cursor.skip(',')) {
        const QByteArrayView option = cursor.until(',');
        if (option.startsWith(key))
            return option.sliced(key.size());
    }
    return {};
}

// "name=eth0,bridge=vmbr0,ip=192.0.2.3/24". Only a static address has a prefix length.
void takeAddresses(GuestSettings &guest, const KeyValue &pair)
{
    if (!isNumberedKey({"net", "ipconfig"}, pair.key))
        return;
    for (Cursor cursor(pair.value); !cursor.rest().isEmpty(); cursor.skip(',')) {
        Cursor option(cursor.until(','));
        if ((option.skip("ip=") || option.skip("ip6=")) && option.rest().contains('/')
            && guest.addresses.size() < maximumRows)
            guest.addresses << truncatedWord(option.until('/'));
    }
}

// "2048", or "current=2048" since Proxmox VE 8.1.
std::optional<qint64> memoryMibOf(QByteArrayView value)
{
    Cursor cursor(value);
    cursor.skipPast("current=");
    return number<qint64>(cursor.until(','));
}

// "MemTotal:       32768000 kB"
std::optional<Bytes> sizeOf(QByteArrayView value)
{
    Cursor cursor(value);
    const std::optional<qint64> kib = cursor.number<qint64>();
    cursor.skipBlanks();
    if (!kib || *kib < 0 || *kib > (1LL << 50) || cursor.rest() != QByteArrayView("kB"))
        return std::nullopt;
    return fromKiB(*kib);
}
} // namespace

bool isDrive(QByteArrayView key)
{
    return isNumberedKey({"ide", "sata", "scsi", "virtio", "efidisk", "tpmstate"}, key);
}

void takeSetting(GuestSettings &guest, const KeyValue &pair, int line)
{
    takeAddresses(guest, pair);
    if (pair.key == QByteArrayView("memory")) {
        const std::optional<qint64> mib = memoryMibOf(pair.value);
        if (!mib || *mib <= 0 || *mib >= (1LL << 40))
            return;
        guest.memory = Bytes{*mib * 1024 * 1024};
        guest.memoryLine = line;
    } else if (isOneOf(pair.key, "name|hostname")) {
        guest.name = VmName(truncatedWord(pair.value));
    } else if (pair.key == QByteArrayView("template")) {
        guest.isTemplate = isOneOf(pair.value, "1|on|yes|true");
    } else if (pair.key == QByteArrayView("cpu")) {
        guest.cpu = truncatedWord(pair.value);
        guest.cpuLine = line;
    } else if (pair.key == QByteArrayView("lock")) {
        guest.lock = truncatedWord(pair.value);
        guest.lockLine = line;
    } else if (const QByteArrayView bridge = bridgeOf(pair);
               !bridge.isEmpty() && guest.bridges.size() < maximumRows) {
        guest.bridges << truncatedWord(bridge);
    } else if (isDeviceSetting(pair)) {
        takeDeviceSetting(guest, pair, line);
    }
}

Expected<GuestSettings> parseGuestSettings(QByteArrayView text)
{
    GuestSettings guest;
    bool any = false;
    Lines lines(text);
    while (lines.next() && !lines.line().startsWith('[')) {
        const std::optional<KeyValue> pair = keyValue(lines.line());
        any = any || pair;
        if (pair)
            takeSetting(guest, *pair, 0);
    }
    if (!any)
        return lines.failure(1, Message::tr("the settings of a guest"));
    return guest;
}

namespace
{
// The ZFS cache gives up memory on demand, down to its minimum size, but the kernel counts it as
// used. Its statistics have the form "size 4 1073741824".
Bytes reclaimableArcIn(QByteArrayView text)
{
    qint64 size = 0;
    std::optional<qint64> minimum;
    for (Lines lines(text); lines.nextNonBlank();) {
        Cursor cursor = lines.cursor();
        cursor.skipBlanks();
        const QByteArrayView name = cursor.word();
        cursor.skipBlanks();
        cursor.digits();
        cursor.skipBlanks();
        const std::optional<qint64> bytes = cursor.number<qint64>();
        if (!bytes || *bytes < 0 || *bytes > (1LL << 60))
            continue;
        if (name == QByteArrayView("size"))
            size = *bytes;
        else if (name == QByteArrayView("c_min"))
            minimum = bytes;
    }
    return {minimum ? std::max<qint64>(0, size - *minimum) : 0};
}
} // namespace

Expected<Capacity> parseCapacity(QByteArrayView text)
{
    QMap<QByteArray, Bytes> memory;
    Capacity capacity;
    Lines lines(text);
    while (lines.next()) {
        const std::optional<KeyValue> pair = keyValue(lines.line());
        if (!pair)
            continue;
        const std::optional<Bytes> size = sizeOf(pair->value);
        if (pair->key == QByteArrayView("model name") && capacity.processor.isEmpty())
            capacity.processor = truncatedWord(pair->value).simplified();
        else if (!size && isOneOf(pair->key, "MemFree|MemAvailable|Buffers|Cached"))
            return lines.failure(pair->valueColumn, Message::tr("an amount of memory in kB"));
        else if (size && memory.size() < maximumRows)
            memory.insert(pair->key.toByteArray(), *size);
    }
    if (!memory.contains("MemFree"))
        return lines.failure(1, Message::tr("the lines of /proc/meminfo"));
    const Bytes counted{memory["MemFree"].value + memory["Buffers"].value + memory["Cached"].value};
    capacity.freeMemory = memory.value("MemAvailable", counted);
    capacity.freeMemory.value += reclaimableArcIn(text).value;
    if (memory.contains("MemTotal") && capacity.freeMemory < memory["MemTotal"])
        capacity.usedMemory = Bytes{memory["MemTotal"].value - capacity.freeMemory.value};
    return capacity;
}

namespace
{
constexpr qsizetype macLength = 17; // "52:54:00:4B:0A:01"

// Returns nullopt if the line is not a network card, or the card has no MAC address.
std::optional<std::pair<int, QByteArray>> guestAndMacAddress(QByteArrayView line)
{
    Cursor cursor(line);
    const std::optional<int> guest = cursor.number<int>();
    if (!guest || !cursor.skip(".conf:net") || !cursor.skipPast("="))
        return std::nullopt;
    const QByteArrayView mac = cursor.until(',');
    return mac.size() == macLength ? std::optional(std::pair(*guest, mac.toByteArray().toLower()))
                                   : std::nullopt;
}

// "192.168.1.20     0x1         0x2         52:54:00:4b:0a:01     *        vmbr0"
void takeNeighbour(QMap<QByteArray, QString> &neighbours, Cursor cursor)
{
    const QByteArrayView address = cursor.word();
    QByteArrayView mac;
    for (int field = 0; field < 3; ++field) { // hardware type, flags, the address itself
        cursor.skipBlanks();
        mac = cursor.word();
    }
    if (mac.size() == macLength && neighbours.size() < maximumRows)
        neighbours.insert(mac.toByteArray().toLower(), QString::fromLatin1(address));
}
} // namespace

QMap<int, QString> parseGuestAddresses(QByteArrayView text)
{
    QMap<int, QByteArray> cards; // the first network card of each guest
    QMap<QByteArray, QString> neighbours;
    for (Lines lines(text); lines.next();) {
        const auto card = guestAndMacAddress(lines.line());
        if (card && !cards.contains(card->first) && cards.size() < maximumRows)
            cards.insert(card->first, card->second);
        else if (!card)
            takeNeighbour(neighbours, lines.cursor());
    }
    QMap<int, QString> addresses;
    for (auto card = cards.cbegin(); card != cards.cend(); ++card) {
        if (neighbours.contains(*card))
            addresses.insert(card.key(), neighbours[*card]);
    }
    return addresses;
}
} // namespace Core
