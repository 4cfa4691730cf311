// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/recording.h"
#include "core/store/recordingfolder.h"

namespace Core
{
// Appends a later recording, without the records that overlap. Does nothing if it belongs to
// another cluster or to other machines.
void appendRecording(Recording &recording, const Recording &later);

// Keeps every record within the given periods. Elsewhere, keeps the state every ten minutes and at
// each change of a machine's connection state.
Recording thinnedRecording(const Recording &recording, const QList<RecordedPeriod> &kept);

// Replaces the file by its thinned form. After an error the file is unchanged.
Expected<void> thinFile(const RecordingFolder &folder, const RecordingFile &file);
} // namespace Core
