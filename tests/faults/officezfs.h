// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "officetools/tools.h"

namespace Faults
{
// Imitates the scripts that save volumes and replace disks, on a node with a blank disk, sdc.
class OfficeZfs
{
public:
    explicit OfficeZfs(Lab::Office::Host host) : m_host(host) { }
    // Returns nullopt for any other command.
    std::optional<Lab::Answer> start(const Core::Command &command);

private:
    Lab::Answer zfs(const QString &arguments) const;
    Lab::Answer callForEach(const QString &function, const QStringList &datasets) const;
    QString valueOf(const QString &property, const QString &dataset) const;
    bool hasGuid(const QString &dataset, const QString &guid) const;
    bool isMarked(const QString &volume) const;
    QString measure(const QString &base) const;
    QString mark(const QString &volume) const;
    Lab::Answer save(const QString &volume, const QString &copy, const QString &guid) const;
    std::optional<Lab::Answer> runDiskScript(const QString &script, const QStringList &arguments);
    QString newDiskFacts() const;

    Lab::Office::Host m_host;
    QString m_tableGuid; // of sdc; empty while it is blank
    bool m_hasBootLoader = false;
};
} // namespace Faults
