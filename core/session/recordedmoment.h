// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/recording.h"
#include "core/collect/snapshotstore.h"
#include "core/diagnostics/bundle.h"

namespace Core
{
// The current content of a store, as a recording. All records are at time zero, so they show as
// soon as the recording is opened. The age of each result is preserved.
struct RecordedMoment {
    RecordingHeader header;
    QList<Record> records;
};

using MachineProbe = std::pair<NodeName, Probe>;
// The contacts, the acceptances, and each probe's last output, followed by a timeout if it is
// overdue. Main thread.
RecordedMoment captureMoment(const SnapshotStore &store,
                             const QList<MachineProbe> &machineProbeList, const Clock &clock);

// The output of each probe as text. The timeout of an overdue probe follows its last output.
QList<BundledText> probeOutputsOf(const QList<Record> &records);

// The redacted recording file. `sums` are checksums that would help to guess the secrets. They are
// replaced with placeholders, equal ones with the same placeholder. Any thread; slow.
QByteArray recordingOf(RecordedMoment moment, const QByteArrayList &secrets,
                       const QByteArrayList &sums);
} // namespace Core
