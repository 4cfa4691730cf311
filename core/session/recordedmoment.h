// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/recording.h"
#include "core/collect/snapshotstore.h"

namespace Core
{
// What a store knows now, as a recording. All of it stands at the start, so that it is seen as soon
// as the recording is opened; how old each answer was is kept.
struct RecordedMoment {
    RecordingHeader header;
    QList<Record> records;
};

using AskedProbe = std::pair<NodeName, Probe>;
// The contacts, and the last output of each probe; behind it, that it is late. Main
// thread.
RecordedMoment momentOf(const SnapshotStore &store, const QList<AskedProbe> &asked,
                        const Clock &clock);

// The file, without the secrets. `sums` are checksums by which one could guess them: others stand
// in their place, alike where those were. Any thread; takes a while.
QByteArray recordingOf(RecordedMoment moment, const QByteArrayList &secrets,
                       const QByteArrayList &sums);
} // namespace Core
