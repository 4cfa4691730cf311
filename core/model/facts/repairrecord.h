// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/statewords.h"
#include "core/model/facts/vm.h"

#include <QDateTime>
#include <QMap>
#include <QStringList>

#include <optional>

// The state of a split-brain repair. It is stored on both nodes, so that every console sees
// unfinished work and saved copies.
namespace Core
{
constexpr auto repairRecordFolder = "/var/lib/binome";
// Baseline of a volume that the kept side does not have.
constexpr QStringView absentVolume = u"absent";

enum class RepairStage : quint8 {
    Started, // nothing has been overwritten, and the copies are incomplete
    Saved, // the copies are complete
    Discarding, // the discarded side is Outdated, and the resync may have begun
    Verified, // both sides are in sync; roles and guests may still need restoring
    Finished,
};
template <>
inline constexpr auto enumWords<RepairStage> = std::array{"started", "saved", "discarding",
                                                          "verified", "finished"};

// Where a guest wrote during the split.
enum class WriteOrigin : quint8 { Unknown, DiscardedSide, KeptSide };
template <>
inline constexpr auto enumWords<WriteOrigin> = std::array{"unknown", "discarded", "kept"};

struct SavedVolume {
    QString path; // "GROUP/VOLUME", or "drbd1" for a whole disk
    Bytes size;
    QString file; // the copy on the discarded node; empty if the volume was not saved
    QString checksum = {}; // SHA-256 of the file; empty if unknown
    QString baseline = {}; // SHA-256 of the volume as the repair left it; empty if unknown
    // Where a restore saved the version that it replaces, and that version's SHA-256.
    QString replacedFile = {};
    QString replacedChecksum = {};
    bool mixed = false; // a restore of this volume began but did not finish
    friend bool operator==(const SavedVolume &, const SavedVolume &) = default;
};

// A guest, or else a volume or resource that belongs to no known guest.
struct CopyOwner {
    int guest = 0;
    QString name = {};
    QString text() const { return guest > 0 ? shortGuestName(guest, VmName(name)) : name; }
    // A guest's name is only for display, and is not stored.
    friend bool operator==(const CopyOwner &a, const CopyOwner &b)
    {
        return a.guest == b.guest && (a.guest > 0 || a.name == b.name);
    }
};

// One owner's volumes from the discarded side, until they are restored or dropped.
struct SavedCopy {
    CopyOwner owner;
    WriteOrigin origin = WriteOrigin::Unknown;
    QList<SavedVolume> volumes = {};
    // The guest's latest start on each node and its latest HA transition when the copy was saved,
    // in seconds since the epoch. A later value means that the guest has run since.
    QMap<NodeName, qint64> lastStarts = {};
    qint64 lastTransition = 0;
    bool superseded = false; // the volumes were written after the repair
    bool restoring = false; // a restore began writing and has not ended
    bool unreplicated = false; // it was restored while the peer had no usable disk
    // Like lastStarts, at the time when `restoring` was set.
    QMap<NodeName, qint64> startsAtRestore = {};
    QStringList disks = {}; // all of the guest's disks, as "STORAGE:VOLUME"; empty if unknown
    friend bool operator==(const SavedCopy &, const SavedCopy &) = default;
};

struct StoppedGuest {
    int id = 0;
    bool highlyAvailable = false;
    NodeName on; // the node on which it is restarted
    friend bool operator==(const StoppedGuest &, const StoppedGuest &) = default;
};

struct RepairRecord {
    ResourceName resource;
    int number = 0; // 1-based, counted per resource
    int revision = 0; // where the nodes disagree, the higher one is current
    RepairStage stage = RepairStage::Started;
    NodeName discarded = {};
    NodeName kept = {};
    QDateTime splitAt = {}; // invalid if unknown
    QDateTime savedAt = {};
    // The parameters of the request, kept so that the repair can be resumed.
    QString folder = {};
    QStringList alsoSaved = {};
    QStringList givenUp = {};
    bool wholeDisks = false;

    QList<StoppedGuest> stopped = {};
    QList<NodeName> demoted = {};
    QList<SavedCopy> copies = {};
    // The discarded side's current UUIDs, without the role bit. They identify this split brain.
    QList<quint64> generations = {};
    QList<quint64> keptGenerations = {};
    std::optional<quint64> writtenKiB
        = {}; // the discarded side's counter when the copies were taken
    QMap<QString, QString> keptChecksums = {}; // by volume, from before the discard
    // The write counter and the guests' latest starts, used to explain a later checksum difference.
    std::optional<quint64> keptWrittenKiB = {};
    QMap<int, QMap<NodeName, qint64>> keptStarts = {};
    bool keptChanged = false; // the verification failed, and no user has acknowledged it
    friend bool operator==(const RepairRecord &, const RepairRecord &) = default;
};
using RepairRecords = QList<RepairRecord>;
} // namespace Core
