// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QByteArrayView>
#include <QMap>
#include <QStringList>

// The output of the script that reads a node's packages and kernels before and during an update.
namespace Core
{
struct PackageChange {
    QString name;
    QString from; // empty for a new package
    QString to; // empty for a removed package
    friend bool operator==(const PackageChange &, const PackageChange &) = default;
};

using KernelModules = QMap<QString, QString>; // version by name; a version may be empty

struct BootKernel {
    QString release;
    KernelModules modules = {};
};

struct PackageSurvey {
    QString manager; // "apt-get", "dnf", "zypper", or empty
    QByteArray record; // the progress of an unfinished update, if any
    bool upgrading = false; // packages are not listed during an upgrade
    std::optional<std::chrono::seconds> listsAge;
    bool lacksProxmoxSource = false; // on Proxmox VE, no package list offers pve-manager
    std::optional<std::chrono::seconds> proxmoxListAge; // time since the list was published
    QList<PackageChange> changes; // by name
    QStringList unconfigured; // dpkg has not finished installing them
    QString aptError; // why the changes are unknown
    QString runningKernel;
    QList<BootKernel> bootKernels; // the kernels that may boot next, most likely first
    KernelModules loadedModules; // only DRBD and ZFS
    bool rebootRequested = false;
    QMap<QString, Bytes> freeSpace; // by path

    bool needsReboot() const;
};

// Parses one fact per line, and the "Inst" and "Remv" lines of `apt-get --simulate`. The last line
// is "end".
Expected<PackageSurvey> parsePackageSurvey(QByteArrayView text);
} // namespace Core
