// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QMap>
#include <QStringList>

#include <optional>

// Pacemaker's fencing configuration, and the report of one node's fencer. Contains no secrets.
namespace Core
{
struct StonithDevice {
    QString id;
    QString agent; // "fence_ipmilan"
    QMap<QString, QString> parameters; // host lists, delays and the address
    friend bool operator==(const StonithDevice &, const StonithDevice &) = default;
};

// Levels are tried in order. All devices of one level must succeed.
struct FencingLevel {
    QString target; // a node's name
    QString targetPattern;
    QString targetAttribute;
    QStringList devices;
    friend bool operator==(const FencingLevel &, const FencingLevel &) = default;
};

struct PacemakerFencer {
    QList<StonithDevice> devices;
    QList<FencingLevel> levels;
    // By target: the devices that this node can use. No entry if the fencer did not answer.
    QMap<NodeName, QStringList> eligible;
    bool watchdogFencing = false; // SBD resets a lost node within a known time
    // This member and the next two hold raw CIB values. Empty means zero.
    QString watchdogTimeout;
    QString priorityDelay;
    QString transitionDelay;
    QString ownBmcAddress; // read in-band on the node; empty if unavailable
    QString fenceTimeout; // raw stonith-timeout; empty for the default
    friend bool operator==(const PacemakerFencer &, const PacemakerFencer &) = default;
};
} // namespace Core
