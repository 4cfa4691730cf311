// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/machine.h"

#include <QByteArrayView>

// Parsers for cman_tool, and for `pvecm status` and `pvecm nodes` of Proxmox VE 2 and 3, which run
// it. Format: cman/cman_tool/main.c of cluster 3.0 to 3.2.
namespace Core
{
// `cman_tool status`. The only sign of lost quorum is "Activity blocked" after the quorum; the
// command still exits with 0. A stopped daemon shows in the exit status, which is not handled here.
Expected<QuorumState> parseCmanStatus(QByteArrayView text);

// `cman_tool nodes`, also with -a: every configured node, and the quorum disk as node 0.
Expected<Members> parseCmanNodes(QByteArrayView text);

// `cman_tool version`: returns the version of the running configuration. The first number in that
// line is the protocol version, never the package version.
Expected<int> parseCmanVersion(QByteArrayView text);
} // namespace Core
