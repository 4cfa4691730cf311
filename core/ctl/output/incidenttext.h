// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

#include <QJsonObject>

// The output of `binomectl incidents`, in the current language.
namespace Ctl
{
QString incidentListText(const QList<Core::IncidentRecord> &records);
QString incidentText(const Core::IncidentRecord &record);
// A table of the guests that restarted on a replica; empty if there is none.
QString dataAgesText(const Core::IncidentRecord &record);
// The stored form, with every message as a string.
QJsonObject incidentOutputJson(const Core::IncidentRecord &record);
} // namespace Ctl
