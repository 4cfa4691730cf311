// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/bmc/ipmitool.h"
#include "core/model/facts/machine.h"

#include <chrono>

namespace Core
{
// Slows the polling of a BMC that refuses an IPMI password which has never worked, such as a
// mistyped one. Refused logins can lock the account that the cluster needs for fencing.
class LoginBackoff
{
public:
    void record(const FenceLogin &login, const Expected<PowerState> &result);
    bool isActive() const { return m_refusals > 0; }
    // The shortest time until the next periodic query; zero unless isActive().
    std::chrono::milliseconds pause() const;

private:
    int m_refusals = 0;
    bool m_hasWorked = false;
};
} // namespace Core
