// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QList>
#include <QMap>
#include <QStringList>

#include <optional>

namespace Core
{
// One option from a configuration file. A bare flag ("no-disk-flushes;") has an empty value.
// Multiple words are joined by one space, and quotes are removed.
struct DrbdSetting {
    QString value;
    QString file;
    int line = 0; // line number in that file, from 1
    friend bool operator==(const DrbdSetting &, const DrbdSetting &) = default;
};

// One volume of a resource on one host ("on NODE { ... }").
struct DrbdHost {
    NodeName node; // for "floating", the address
    int volume = 0;
    QString device; // "/dev/drbd0"; empty when only a minor is given
    int minor = -1; // explicit, or derived from the device
    QString disk;
    QString metaDisk;
    QString address; // address:port; the address family is omitted for ipv4
    friend bool operator==(const DrbdHost &, const DrbdHost &) = default;
};

// A resource with its effective settings: the resource's own settings override those of "common".
// Keys are "SECTION/OPTION" ("net/after-sb-0pri", "handlers/split-brain"). "protocol", which 8.3
// has outside any section, is always "net/protocol". Sections inside a host or volume are prefixed:
// "on alpha/disk/size", "volume 1/disk/resync-rate".
struct DrbdResourceConfig {
    ResourceName name;
    QMap<QString, DrbdSetting> settings;
    QList<DrbdHost> hosts; // by node in file order, then by volume
    bool sharedSecret = false; // a secret is set; it is never stored
    friend bool operator==(const DrbdResourceConfig &, const DrbdResourceConfig &) = default;
};

// The contents of /etc/drbd.conf and its included files on one machine.
struct DrbdConfig {
    QStringList files; // in reading order
    QStringList missing; // included by name but not found
    QList<DrbdResourceConfig> resources; // in file order
    friend bool operator==(const DrbdConfig &, const DrbdConfig &) = default;
};

// These return null if the resource or the option does not exist.
const DrbdResourceConfig *resourceNamed(const DrbdConfig &config, const ResourceName &name);
const DrbdSetting *settingOf(const DrbdResourceConfig &resource, const QString &key);
// Whether a flag is set: present without a value, or with "yes" (8.4).
bool isSet(const DrbdResourceConfig &resource, const QString &key);
// Parses a drbd.conf(5) rate: a number with K, M or G (powers of 1024), or KiB without a suffix.
// Returns nullopt if it is invalid.
std::optional<Bytes> drbdRate(const QString &value);
} // namespace Core
