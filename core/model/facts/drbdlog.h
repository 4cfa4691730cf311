// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/drbd.h"

#include <QDateTime>
#include <QList>

#include <array>
#include <optional>

// A machine's DRBD history: kernel log lines and the generation identifiers in the metadata. They
// are the evidence for a split brain, which no DRBD state shows.
namespace Core
{
enum class DrbdLogKind : quint8 {
    SplitBrain, // detected and not resolved; "automatically solved" is SplitBrainSolved
    SplitBrainSolved,
    UnrelatedData,
    SecretMismatch, // the peer does not know the shared secret
    HandshakeSelf, // generation and dirty blocks of this side, at a handshake
    HandshakePeer, // the same for the peer, as it reported them
    Disconnecting, // requested by a user or a script
    ConnectionLost, // the network failed while connected, or the peer closed the connection
    Connected, // reconnected, or a resync started
    ResyncDone,
    VerifyDone,
    VerifyFound, // follows VerifyDone if the replicas differ
    VerifyBegan, // the verification starts at `sector`
    OutOfSync, // found by a verification: `sectors` of 512 bytes from `sector`
    VerifyAborted,
    DiskInDoubt, // the local disk became Consistent or Outdated, as after a boot without the peer
    Forced, // a person has declared the local disk UpToDate
};

// The side whose writes the after-sb policy discarded.
enum class PolicyLoser : quint8 { None, ThisNode, Peer };

struct DrbdLogEntry {
    DrbdLogKind kind = DrbdLogKind::Connected;
    QDateTime at; // UTC, by the machine's clock; invalid when the line has no time
    ResourceName resource; // empty if the release logs only the minor
    int minor = -1; // -1 where the line is about the whole connection (8.4)
    // In 4 KiB blocks. For a handshake: changed since the disconnection. For VerifyFound:
    // differing.
    std::optional<quint64> bits;
    std::optional<quint64> sector, sectors; // in 512-byte sectors
    Role peer = Role::Unknown; // for Disconnecting and ConnectionLost: the peer's previous role
    QString text; // without the prefix
    int line = 0; // 1-based line number in the output
    quint64 generation = 0; // for a handshake: the current UUID without the role bit
    PolicyLoser policyLoser = PolicyLoser::None; // only set for SplitBrainSolved
    friend bool operator==(const DrbdLogEntry &, const DrbdLogEntry &) = default;
};
struct DrbdLog {
    QList<DrbdLogEntry> entries; // oldest first
    friend bool operator==(const DrbdLog &, const DrbdLog &) = default;
};
// Returns the entries for one resource. Older releases identify it by its minor.
QList<DrbdLogEntry> logEntriesForResource(const ResourceName &resource, int minor,
                                          const DrbdLog &log);
std::optional<Bytes> outOfSyncBytesOf(const DrbdLogEntry &entry); // converts `bits` to bytes

// The current, bitmap and two history UUIDs (drbdmeta(8)). The lowest bit means "was Primary" and
// is not part of the identity.
struct DrbdGeneration {
    ResourceName resource;
    int volume = 0;
    std::array<quint64, 4> uuids{};
    friend bool operator==(const DrbdGeneration &, const DrbdGeneration &) = default;
};
constexpr quint64 withoutRoleBit(quint64 uuid)
{
    return uuid & ~quint64(1);
}
struct DrbdGenerations {
    QList<DrbdGeneration> list;
    friend bool operator==(const DrbdGenerations &, const DrbdGenerations &) = default;
};

// How the data of two sides are related, by DRBD's own comparison (drbd_uuid_compare, 8.3.13).
enum class Ancestry : quint8 {
    Unknown, // one side has never been used
    Same,
    FirstIsNewer, // the second holds an earlier generation of the first
    SecondIsNewer,
    Diverged, // both changed since a common generation: split brain
    Unrelated, // no common generation
};
Ancestry generationRelation(const DrbdGeneration &first, const DrbdGeneration &second);
} // namespace Core
