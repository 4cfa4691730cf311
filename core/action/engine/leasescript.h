// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"

#include <QDateTime>
#include <QString>

#include <chrono>

// The commands that manage the lease file on a node, and their output. See docs/actions.md.
namespace Core
{
constexpr std::chrono::seconds leaseDuration{60};
constexpr std::chrono::seconds leaseCommandTimeout{5};

struct LeaseHolder {
    QString key; // WORKSTATION-ACTION; a workstation may take over its own earlier lease
    QString owner; // "user@host", shown to other consoles
    QByteArray job = {}; // one line, stored beside the lease
};

enum class LeaseRequest : quint8 {
    Take, // succeeds unless another console has an unexpired lease
    Renew, // only if the lease file still has our key, expired or not
    RenewOrRestore, // also if a reboot has erased the lease and no console has taken it since
};
Command leaseCommand(const QString &path, const LeaseHolder &holder, LeaseRequest request);

enum class LeaseRelease : quint8 {
    Used, // the node records this console as the last holder
    Unused, // another node refused the lease, so the node keeps its previous holder
};
Command releaseCommand(const QString &path, const LeaseHolder &holder, LeaseRelease release);

struct LeaseReply {
    enum class Kind : quint8 {
        Failed, // the command did not run, or the lease file cannot be written
        Granted,
        Held, // Take: another console has the lease
        Lost, // Renew: another console took the lease, or the file was removed
        Erased, // Renew: the node has no record of any holder
    };
    Kind kind = Kind::Failed;
    QString owner; // Held and Lost: the other console; empty if unknown
    QDateTime since;
    // Set if the lease was granted, but another account controlled the folder in /var/lock.
    bool replacedFolder = false;
    // Set if the lease was granted outside /var/lock, where older releases do not find it.
    bool unshared = false;
};
LeaseReply parseLeaseReply(const QByteArray &output);
} // namespace Core
