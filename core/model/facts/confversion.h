// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/base/names.h"
#include "core/model/facts/statewords.h"

#include <QByteArray>
#include <QDateTime>
#include <QList>

#include <optional>

// The version history of cluster.conf. Contains no secrets.
namespace Core
{
// The locations of the file on a Proxmox VE 3 node.
enum class ConfPlace : quint8 {
    Committed, // /etc/pve/cluster.conf, identical on all connected nodes
    Local, // /etc/cluster/cluster.conf, the copy that the daemons of this node read
    Pending, // /etc/pve/cluster.conf.new: written, not activated
};
// The names used in files, in JSON and on the command line.
template <>
inline constexpr auto enumWords<ConfPlace> = std::array{"committed", "local", "pending"};
std::optional<ConfPlace> confPlaceOf(QStringView word);

// The redacted text of one version. No checksum of the original is stored: together with this text
// it could be used to test password guesses.
struct RedactedConf {
    // In the file's encoding, with "***" for each secret. Empty if the text cannot be stored.
    QByteArray text;
    qint64 bytes = 0; // size of the original file
    bool wellFormed = false;
    std::optional<quint32> number; // config_version; unset if missing or not a positive number
    friend bool operator==(const RedactedConf &, const RedactedConf &) = default;
};

// One observation of one location on one node.
struct ConfObservation {
    NodeName node;
    ConfPlace place = ConfPlace::Committed;
    QDateTime at; // UTC
    std::optional<RedactedConf> file; // unset if there is no file
};

// A user who activated the version with this program, or tried to.
struct ConfAuthor {
    QString user;
    QString host;
    QString reason;
    QDateTime at; // UTC
    friend bool operator==(const ConfAuthor &, const ConfAuthor &) = default;
};

// A period during which a version was at one location on one node.
struct ConfPeriod {
    NodeName node;
    ConfPlace place = ConfPlace::Committed;
    QDateTime from; // first seen there; UTC
    std::optional<QDateTime> until; // when a replacement was first seen; unset if still present
    friend bool operator==(const ConfPeriod &, const ConfPeriod &) = default;
};

struct ConfVersion {
    qint64 id = 0; // never reused; ascending in order of first sighting
    std::optional<quint32> number;
    qint64 bytes = 0;
    bool wellFormed = false;
    bool kept = false; // the text is stored; false for a non-text file
    QList<ConfPeriod> stays; // chronological; never empty
    QList<ConfAuthor> authors; // chronological; empty if not activated with this program

    QDateTime firstSeen() const { return stays.constFirst().from; }
    bool isAt(ConfPlace place) const; // whether any node is known to have it at that location
    friend bool operator==(const ConfVersion &, const ConfVersion &) = default;
};
using ConfVersions = QList<ConfVersion>; // the newest first

// The highest config_version that any node could have read, or 0. Pending versions that were never
// activated do not count.
quint32 highestNumber(const ConfVersions &versions);
// Finds a version by config_version ("12") or history id ("@5"). Fails with Refused if there is
// none, or if several match and not exactly one of them is well-formed.
Expected<ConfVersion> findConfVersion(const ConfVersions &versions, QStringView name);
} // namespace Core
