// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/cibversions.h"
#include "core/model/facts/pacemaker.h"

#include <QByteArrayView>

// Parsers for Pacemaker's XML. If Pacemaker is not running, they return a value with its exit code.
namespace Core
{
// `crm_mon --output-as=xml -1`, or `crm_mon --as-xml -1` before Pacemaker 2.0.3.
Expected<PacemakerStatus> parseCrmMon(QByteArrayView text);
// The elements <rsc_location id="cli-prefer-..."> of cib.xml.
Expected<PacemakerPins> parsePacemakerPins(QByteArrayView text);
// `stonith_admin --history '*' --output-as=xml`.
Expected<FenceHistory> parseFenceHistory(QByteArrayView text);
// A line "at SECONDS FILE" for each version of Pacemaker's configuration, then "FILE:ELEMENT" for
// each potentially relevant setting in it. Disabled settings are ignored.
Expected<CibVersions> parseCibVersions(QByteArrayView text);
} // namespace Core
