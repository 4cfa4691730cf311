// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/nodeconfiguration.h"

// The format of resources/node/node-configuration.sh and of the daily records. Each item is a line
// "KIND NAME", followed by its text with a tab before each line. The last line is "end".
namespace Core
{
Expected<NodeConfiguration> parseNodeConfiguration(QByteArrayView text);
QByteArray nodeConfigurationText(const NodeConfiguration &configuration);
} // namespace Core
