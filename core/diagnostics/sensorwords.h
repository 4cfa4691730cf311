// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/sensorrecord.h"

#include <QHash>

namespace Core
{
// Words for what a BMC tells; English sources, translated when shown.
Message sensorTypeWord(quint8 type);

QString sensorUnitText(const SensorRecord &sensor); // "°C", "rpm"; empty: none that we name
Message selMeaning(const SelRecord &record); // what happened
// For display, of an entry of either protocol. `names`: of the sensors, by number.
QString eventSource(const SelRecord &record, const QHash<quint8, QString> &names);
QString eventText(const SelRecord &record);
// What the states of a discrete sensor say; empty: none is set.
QList<Message> stateWords(const SensorRecord &sensor, quint16 states);
// A state of a power supply, of a fan or of a machine that needs somebody (table 42-3).
SensorHealth healthOfStates(const SensorRecord &sensor, quint16 states);
} // namespace Core
