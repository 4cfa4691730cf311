// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/bmcreader.h"

#include <QJsonObject>

// Redfish resources as the records of a BmcReport (DMTF DSP2046). Pure.
namespace Core
{
QString identityOf(const QJsonObject &system); // manufacturer, model and serial number
SensorLine powerSupplyLine(const QJsonObject &supply);
QList<SensorLine> thermalLines(const QJsonObject &thermal); // its temperatures and fans
SelRecord logEntryRecord(const QJsonObject &entry);
// Of the paths of log services, the one that most likely holds hardware events. Empty: none.
QByteArray hardwareLogAmong(const QByteArrayList &paths);
} // namespace Core
