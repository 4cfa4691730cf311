// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/pacemakerconfig.h"
#include "core/model/facts/pacemakerfencer.h"
#include "core/model/facts/pacemakersimulation.h"

#include <QByteArrayView>

// Parsers for the scripts that query Pacemaker's scheduler and fencer. Their output consists of
// sections, each introduced by a line "== KIND [NODE]".
//
// A simulation section holds the lines of crm_simulate's transition summary, followed by crm_mon's
// XML for the resulting state.
namespace Core
{
// Sections: "basis" (crm_mon's XML), "node-loss NODE" and "network-loss NODE" (simulations).
// The loss of the queried node itself is its own view of it: alone, and without quorum.
Expected<PacemakerPredictions> parsePacemakerPredictions(QByteArrayView text);
// Sections: "basis", "change" and optionally "follow-up" (simulations).
Expected<PacemakerTrial> parsePacemakerTrial(QByteArrayView text);
// Sections: "cib" (selected lines of the CIB), "eligible NODE" (`stonith_admin --list NODE`) and
// "bmc" (an address).
Expected<PacemakerFencer> parsePacemakerFencer(QByteArrayView text);
// Further sections of the same output: "configuration" and "domain-disks"; see readCibResources().
// A recording may lack them, and then has no resources.
Expected<PacemakerConfig> parsePacemakerConfig(QByteArrayView text);
} // namespace Core
