// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/copyeffects.h"

namespace Core
{
CopyEffects CopyEffects::erases(const NodeName &node, const CopyScope &scope)
{
    return only({CopyEffectKind::Erases, node, scope});
}

CopyEffects CopyEffects::starts(const QList<int> &guests, const NodeName &on)
{
    return guests.isEmpty() ? none() : only({CopyEffectKind::Starts, on, {.guests = guests}});
}

CopyEffects CopyEffects::promotes(const QString &volume, const NodeName &on)
{
    return only({CopyEffectKind::Starts, on, {.volumes = {volume}}});
}

CopyEffects CopyEffects::demotes(const QString &volume, const NodeName &on)
{
    return only({CopyEffectKind::Demotes, on, {.volumes = {volume}}});
}

CopyEffects CopyEffects::startsWaiting(const NodeName &on)
{
    return only({CopyEffectKind::StartsWaiting, on});
}

CopyEffects CopyEffects::evacuates(const NodeName &node)
{
    return only({CopyEffectKind::Evacuates, node});
}

CopyEffects CopyEffects::failsOver(const NodeName &node)
{
    return only({CopyEffectKind::FailsOver, node});
}

CopyEffects CopyEffects::reconnects(const CopyScope &scope)
{
    return only({.kind = CopyEffectKind::Reconnects, .scope = scope});
}

CopyEffects CopyEffects::returns(const NodeName &node)
{
    return only({CopyEffectKind::Returns, node});
}

CopyEffects CopyEffects::replicates(const QList<int> &guests)
{
    return guests.isEmpty() ? none() : only({CopyEffectKind::Replicates, {}, {.guests = guests}});
}

CopyEffects CopyEffects::pauses(const QList<int> &guests)
{
    return guests.isEmpty() ? none() : only({CopyEffectKind::Pauses, {}, {.guests = guests}});
}

CopyEffects CopyEffects::protects(const NodeName &node, const CopyScope &scope)
{
    return only({CopyEffectKind::Protects, node, scope});
}
} // namespace Core
