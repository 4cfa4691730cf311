// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/proxmoxve.h"

#include <QByteArrayView>

// Parsers for the configuration of the HA stack and the state of its daemons.
namespace Core
{
// Returns the groups and the enabled rules in the concatenated files resources.cfg, groups.cfg
// (until release 8) and rules.cfg (from 9 on) of /etc/pve/ha.
QList<PveHaRule> parsePveHaRules(QByteArrayView text);
// The output of the HA probe: "now SECONDS", "stopped UNIT" for each HA daemon that is not running,
// then "FILE:LINE" for the files of /etc/pve/ha, each lrm_status, .members and the "ha:" line of
// datacenter.cfg.
Expected<PveHaStatus> parsePveHaFiles(QByteArrayView text);
} // namespace Core
