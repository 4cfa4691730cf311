// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/bmc.h"
#include "core/bmc/httpschannel.h"

namespace Core
{
enum class RequestEffect : quint8 {
    Harmless, // a query, a login or a logout
    Command, // must not be executed twice
};

// Follows up to three redirects to Redfish paths of the same BMC, and passes any other redirect to
// `done`. A command follows only a 307 or 308 that adds or removes the final slash, because another
// redirect can be the result of a command that was executed.
void sendFollowingRedirects(HttpsChannel &channel, const BmcAddress &bmc,
                            const HttpRequest &request, const HttpsChannel::Handler &done,
                            RequestEffect effect = RequestEffect::Harmless);
} // namespace Core
