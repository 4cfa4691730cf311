// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/incidents/incidentrecord.h"

namespace Gui
{
// Writes the report in the format that the file's suffix names. Unlike that of binomectl, a PDF
// shows any alphabet that this computer has a font for. `now` is UTC.
Core::Expected<void> writeReport(const QString &path, const QString &cluster,
                                 const Core::IncidentRecord &incident, const QDateTime &now);
} // namespace Gui
