// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/bmc.h"

namespace Core
{
// Reads ProfileMachine::bmc: "login@host[:port]", whose protocol is detected, or
// "redfish://login@host[:port][/redfish/v1/Systems/ID]".
BmcAddress bmcAddressOf(const QString &written);
BmcEndpoint bmcEndpointOf(const QString &written);
// The Redfish address of the same BMC: port 443, unless a port was specified.
BmcAddress toRedfishAddress(BmcAddress address);
} // namespace Core
