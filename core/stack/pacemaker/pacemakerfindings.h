// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/cibversions.h"
#include "core/model/pacemaker.h"

namespace Core
{
// What `crm_mon` calls well and is not: fencing that is off or cannot work, a mode that
// somebody forgot, what a move left behind, and a proof that is a person's word. `versions` tell
// since when. Pure.
QList<Finding> pacemakerFindings(const PacemakerStatus &status, const EvidenceRef &evidence,
                                 const CibVersions &versions = {});
QList<Finding> pinFindings(const PacemakerPins &pins, const EvidenceRef &evidence,
                           const CibVersions &versions = {});
} // namespace Core
