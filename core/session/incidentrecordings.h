// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace Core
{
class IncidentStore;
class Recorder;

// Makes the recorder keep the recordings needed to replay the start, the end and each event of
// every stored incident, for as long as both exist. Call it before the store is opened.
void retainIncidentRecordings(const IncidentStore &incidents, Recorder &recorder);
} // namespace Core
