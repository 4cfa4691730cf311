// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QList>
#include <QStringList>

namespace Core
{
enum class CopyEffectKind : quint8 {
    Erases, // destroys, overwrites or gives up the node's copy
    Starts, // guests start on the node, or migrate to it
    StartsWaiting, // HA may start there the guests that run nowhere
    Evacuates, // the node stops in order, and HA starts its guests on the peer
    FailsOver, // the same after a fence or a power command, which must stay possible
    Reconnects, // the replication resumes between the nodes as they are
    Returns, // the node boots or rejoins, and the replication resumes
    Demotes, // the node next connects as a Secondary, as it does after a restart
    Replicates, // a ZFS job or a migration overwrites the copy on the node without the guest
    Pauses, // ZFS jobs no longer run by themselves
    Protects, // saves the node's writes, or keeps the replication from erasing them
};

// The volumes that an effect applies to: those that are named, and those of these guests. Empty
// means all of them.
struct CopyScope {
    QStringList volumes = {}; // as in VolumeCopies::volume; "r1" includes "r1/1"
    QList<int> guests = {};
    friend bool operator==(const CopyScope &, const CopyScope &) = default;
};

struct CopyEffect {
    CopyEffectKind kind = CopyEffectKind::Erases;
    NodeName node = {}; // empty means either node
    CopyScope scope = {};
    friend bool operator==(const CopyEffect &, const CopyEffect &) = default;
};

// What a step does to the copies of replicated volumes, directly or by letting the cluster do it.
// There is no default value, so that a step without a declaration does not compile.
class CopyEffects
{
public:
    static CopyEffects none() { return CopyEffects(QList<CopyEffect>()); }
    static CopyEffects erases(const NodeName &node, const CopyScope &scope = {});
    static CopyEffects starts(const QList<int> &guests, const NodeName &on);
    static CopyEffects promotes(const QString &volume, const NodeName &on);
    static CopyEffects demotes(const QString &volume, const NodeName &on);
    static CopyEffects startsWaiting(const NodeName &on = {});
    static CopyEffects evacuates(const NodeName &node);
    static CopyEffects failsOver(const NodeName &node);
    static CopyEffects reconnects(const CopyScope &scope = {});
    static CopyEffects returns(const NodeName &node);
    static CopyEffects restarts(const NodeName &node) { return evacuates(node) + returns(node); }
    static CopyEffects resets(const NodeName &node) { return failsOver(node) + returns(node); }
    static CopyEffects replicates(const QList<int> &guests);
    static CopyEffects pauses(const QList<int> &guests);
    static CopyEffects protects(const NodeName &node, const CopyScope &scope = {});

    const QList<CopyEffect> &all() const { return m_effects; }
    friend CopyEffects operator+(const CopyEffects &first, const CopyEffects &second)
    {
        return CopyEffects(first.m_effects + second.m_effects);
    }
    friend bool operator==(const CopyEffects &, const CopyEffects &) = default;

private:
    explicit CopyEffects(QList<CopyEffect> effects) : m_effects(std::move(effects)) { }
    static CopyEffects only(const CopyEffect &effect) { return CopyEffects(QList{effect}); }

    QList<CopyEffect> m_effects;
};
} // namespace Core
