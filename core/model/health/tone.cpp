// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/tone.h"

#include <algorithm>
#include <array>

namespace Core
{
Tone toneOf(VerdictState state)
{
    // In the order of VerdictState.
    static constexpr Tone tones[] = {Tone::Unknown, Tone::Ok, Tone::Warning, Tone::Bad};
    return tones[int(state)];
}

Tone guestTone(const GuestView &guest)
{
    if (runsTwice(guest))
        return Tone::Bad;
    if (isHalted(guest.state) || guest.isSuspended)
        return Tone::Bad;
    if (guest.service && guest.service->state == ServiceState::Failed)
        return Tone::Bad;
    if (guest.mayRunTwice)
        return Tone::Unknown;
    if (guest.state == GuestState::Running)
        return guest.service && guest.service->frozen ? Tone::Warning : Tone::Ok;
    if (guest.state == GuestState::Unknown || guest.ownerLost)
        return Tone::Unknown;
    if (!shouldRun(guest))
        return Tone::Neutral;
    return guest.offByCommand ? Tone::Warning : Tone::Bad;
}

Tone worse(Tone a, Tone b)
{
    static constexpr std::array worstFirst{Tone::Bad, Tone::Warning, Tone::Unknown, Tone::Ok,
                                           Tone::Neutral};
    return std::ranges::find(worstFirst, a) <= std::ranges::find(worstFirst, b) ? a : b;
}
} // namespace Core
