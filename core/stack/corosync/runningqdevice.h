// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/startupsettings.h"

#include <QByteArrayView>

// corosync-qdevice reports its main settings, which reveals a change made with another tool.
namespace Core
{
// `status` is the output of `corosync-qdevice-tool -s -v`, and `file` is corosync.conf. Returns
// nullopt if the file is invalid or has no quorum server.
std::optional<StartupSettings> runningQdeviceOf(QByteArrayView status, QByteArrayView file);
} // namespace Core
