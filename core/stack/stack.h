// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/activationrequest.h"
#include "core/action/steps/verbtable.h"
#include "core/model/clusterkind.h"
#include "core/provider/provider.h"

namespace Core
{
// What one node tells of the rest of its cluster.
struct Peers {
    ClusterConfig configuration;
    QHash<NodeName, QString> addresses; // where the configuration has none, or worse ones
    QString quorumServer; // its address; empty: there is none, or nobody tells
    QList<Message> notes; // what a person should know before saying yes
};

// A kind of cluster, whole: what it does by itself and what its parts are called (ClusterKind), how
// it is recognised, what is read of it, and how it is acted on. Whatever is above knows no tool of
// it. Pure; any thread.
class Stack : public ClusterKind
{
public:
    using ClusterKind::ClusterKind;

    // Beside those that any machine may have. Kinds may share one.
    virtual QList<Provider> providers() const = 0;
    // By the ids of the providers that were found on one of its nodes.
    virtual bool runsWith(const QStringList &providers) const = 0;

    // Commands of a POSIX shell that only read; "$R" stands before absolute paths. The first one
    // prints the configuration: nothing on a machine of another kind, and it fails where the file
    // is there and cannot be read.
    virtual QByteArrayList peerQueries() const = 0;
    virtual Expected<Peers> peersIn(const QByteArrayList &answers) const = 0;

    // Each step of a plan has its command and what has to be seen afterwards. Null: this kind has
    // no such action.
    virtual PlanOfVerb planOf(VerbKind verb) const = 0;
    // A new file of the configuration, made the running one.
    virtual ActionPlan planActivation(const ActivationRequest &wish,
                                      const ClusterSnapshot &snapshot) const = 0;
    // The same where that way is closed for want of quorum; null: it is not, or there is no other.
    virtual Planner rescue(const ActivationRequest &, const ClusterSnapshot &) const { return {}; }
};
} // namespace Core
