// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/watch/alert.h"

#include <atomic>

namespace Watch
{
// Limits one attempt to send.
struct SendLimits {
    std::chrono::seconds timeout;
    const std::atomic_bool &cancelled;
};

struct SendError : Core::Error {
    SendError(Core::Error error) : Core::Error(std::move(error)) { } // a plain failure

    // Replies often contain a request id, so the status in `detail` is compared if there is one.
    bool repeats(const std::optional<SendError> &earlier) const
    {
        return earlier && earlier->kind == kind
            && (detail.isEmpty() ? earlier->what == what : earlier->detail == detail);
    }

    std::chrono::seconds retryAfter{0}; // as the server requested
    // Set if some mail recipients need no further attempt. It lists the others, and may be empty.
    std::optional<QStringList> remainingRecipients;
};
using SendResult = tl::expected<void, SendError>;

// A destination of alerts.
class Target
{
public:
    virtual ~Target() = default;
    // Blocks; any thread. The error never contains a secret or a URL.
    virtual SendResult send(const Alert &alert, const SendLimits &limits) const = 0;
    // Identifies who receives the alerts. It may contain a secret.
    virtual QStringList destination() const = 0;
    // Whether the target forgets an open incident unless it is sent again regularly.
    virtual bool needsRefresh() const { return false; }
    // How long an incident must stay open at the target before it notifies anyone.
    virtual std::chrono::milliseconds notificationDelay() const { return {}; }
};

struct NamedTarget {
    QString name;
    std::shared_ptr<const Target> target;
    std::chrono::seconds timeout{15};
    bool onlyCritical = false;

    bool acceptsAlert(const Alert &alert) const
    {
        if (alert.type == failingTargetType && alert.subject == name)
            return false;
        const AlertAudience ownAudience
            = target->needsRefresh() ? AlertAudience::Tracking : AlertAudience::Reading;
        return (alert.audience == AlertAudience::All || alert.audience == ownAudience)
            && !(onlyCritical && alert.severity == severityCode(Core::VerdictState::Warning));
    }
};
} // namespace Watch
