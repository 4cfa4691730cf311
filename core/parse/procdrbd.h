// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/drbd.h"

#include <QByteArrayView>

#include <array>

// /proc/drbd of DRBD 0.7 to 8.4 and the header-only file of DRBD 9 (drbd_proc.c of each release).
namespace Core
{
// A word or flag group as DRBD printed it, kept even if it is unknown. The longest known one has 14
// characters. Empty if it was not printed.
struct DrbdWord {
    std::array<char, 16> text{};
    bool isEmpty() const { return text[0] == '\0'; }
    QByteArrayView view() const { return QByteArrayView(text.data()); }
    friend bool operator==(const DrbdWord &, const DrbdWord &) = default;
};

struct ProcDrbdDevice {
    int minor = 0;
    DrbdWord connection; // if "Unconfigured", the following fields are absent
    DrbdWord localRole;
    DrbdWord peerRole;
    DrbdWord localDisk;
    DrbdWord peerDisk; // not printed by 0.7
    std::optional<char> protocol; // A, B, C; none without a network configuration
    DrbdWord flags; // four characters in 8.0, five in 8.3.1, six since 8.3.9
    DrbdCounters counters;
    std::optional<SyncProgress> progress; // the running resync or verify
    LineRange lines;
    friend bool operator==(const ProcDrbdDevice &, const ProcDrbdDevice &) = default;
};

struct ProcDrbd {
    QString version; // "8.3.13", "8.4.11-1"; empty when the header line is missing
    std::optional<int> api;
    std::optional<int> protoMin;
    std::optional<int> protoMax; // the same as protoMin where DRBD printed one number
    bool stub = false; // DRBD 9, which does not list its resources here
    QList<ProcDrbdDevice> devices; // by ascending minor
    friend bool operator==(const ProcDrbd &, const ProcDrbd &) = default;
};

// Skips lines before the header or the first device, such as a prompt or the title of `watch`.
// Fails with ParseFailed if neither follows, for a line that no release prints, and above
// maximumRows devices.
Expected<ProcDrbd> parseProcDrbd(QByteArrayView text);

// Converts the file to the model's types. A word that no known release prints becomes Unknown.
DrbdStatus drbdStatus(const ProcDrbd &file);
Expected<DrbdStatus> parseDrbdStatus(QByteArrayView text);
} // namespace Core
