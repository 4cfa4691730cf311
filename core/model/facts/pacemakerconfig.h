// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/uncheckedsetting.h"

#include <QMap>
#include <QStringList>

// The resource settings in the CIB that crm_mon does not show. Contains no secrets.
namespace Core
{
// A primitive, a group, a clone or a bundle.
struct ConfiguredResource {
    QString parent = {}; // the group, clone or bundle that directly contains it
    QString agent = {}; // without class and provider: "VirtualDomain"; empty unless a primitive
    // The resources that must run for this one to run: those of its mandatory colocations and
    // orders, and the previous member of its group.
    QStringList needs = {};
    int promotedMax = 1;
    bool allowsMigration = false; // allow-migrate, which may be inherited
    QString drbdResource = {}; // the DRBD resource that it manages
    QStringList devices = {}; // the device of a file system, or the disks in a domain file
    QString server = {}; // the host that serves a network file system or an iSCSI target
    friend bool operator==(const ConfiguredResource &, const ConfiguredResource &) = default;
};

struct PacemakerConfig {
    QMap<QString, ConfiguredResource> resources; // by id
    UncheckedSettings unchecked = {};
    friend bool operator==(const PacemakerConfig &, const PacemakerConfig &) = default;
};
} // namespace Core
