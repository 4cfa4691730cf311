// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/model/facts/corosync.h"
#include "core/model/facts/drbd9.h"
#include "core/model/facts/machine.h"
#include "core/model/facts/pacemaker.h"
#include "core/model/facts/proxmoxve.h"
#include "core/parse/corosync.h"
#include "core/parse/procdrbd.h"
#include "core/parse/qm.h"
#include "core/parse/qmmigrate.h"

// The members that follow "format" in the document of each FORMAT. The keys are a public interface,
// see binomectl-parse(1): add, never rename.
namespace Ctl
{
// The same type as for cluster.conf, written with the terms of corosync.conf.
struct CorosyncConf {
    Core::ClusterConfig config;
};

// The state names of qm and QEMU; the unknown state has none.
inline constexpr std::array guestWords{"", "stopped", "running", "paused", "io-error"};

inline std::optional<qint64> kib(const std::optional<Core::Bytes> &bytes)
{
    return bytes ? std::optional<qint64>(bytes->value / 1024) : std::nullopt;
}

} // namespace Ctl
