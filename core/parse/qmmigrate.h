// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/base/names.h"

#include <QByteArrayView>
#include <QList>

#include <chrono>
#include <optional>

namespace Core
{
// Problems: the migration reported errors, but the guest may be running on the target.
enum class MigrationResult : quint8 { Unknown, Ok, Aborted, Problems };

// One progress report of the memory transfer. Sent bytes add up over all rounds, so they may exceed
// the total.
struct MigrationProgress {
    Bytes transferred;
    Bytes total; // the size of the guest's memory
    std::optional<Bytes> remaining; // not reported since Proxmox VE 6.4
    // May decrease, because a guest dirties pages again. Returns nullopt if the total is unknown.
    std::optional<double> percent() const;
    friend bool operator==(const MigrationProgress &, const MigrationProgress &) = default;
};

struct Migration {
    MigrationResult result = MigrationResult::Unknown; // Unknown while the migration is running
    QString reason; // quoted from the log; empty if there is nothing to explain
    std::optional<std::chrono::seconds> duration;
    std::optional<std::chrono::milliseconds> downtime;
    QList<MigrationProgress> progress; // memory only, in log order
    friend bool operator==(const Migration &, const Migration &) = default;
};

// Parses the log of `qm migrate` or of its task (qemu-server, Proxmox VE 3 to 9). Fails with
// ParseFailed if no line belongs to such a log, or if a progress line is malformed. An incomplete
// last line is skipped.
Expected<Migration> parseQmMigrate(QByteArrayView text);
} // namespace Core
