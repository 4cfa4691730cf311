// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/activationrequest.h"
#include "core/action/steps/verbtable.h"
#include "core/model/prediction/clusterkind.h"
#include "core/provider/provider.h"

namespace Core
{
// The information that one node reports about the rest of its cluster.
struct Peers {
    ClusterConfig configuration;
    // Used if the configuration has no address for a node, or a less suitable one.
    QHash<NodeName, QString> addresses;
    QString quorumServer; // address of the quorum server; empty if absent or not reported
    QList<Message> notes; // shown to the user before confirming
    QMap<NodeName, QString> bmcs = {}; // from the fence devices, in the profile's format
    NodeName self = {}; // the reporting node; empty if the cluster software does not name it
};

// A complete cluster type: its behaviour and terms (ClusterKind), detection, probes and actions.
// Higher layers do not depend on its tools. Pure; any thread.
class Stack : public ClusterKind
{
public:
    using ClusterKind::ClusterKind;

    virtual QString platformName() const = 0; // never translated
    // The stack's providers, in addition to the generic ones. Stacks may share a provider.
    virtual QList<Provider> providers() const = 0;
    // Detects the stack from the ids of the providers found on one node.
    virtual bool matchesProviders(const QStringList &providers) const = 0;

    // Read-only POSIX shell commands; "$R" prefixes absolute paths. The first prints the
    // configuration. It prints nothing on another cluster type, and fails if the file exists but is
    // unreadable.
    virtual QByteArrayList peerQueries() const = 0;
    virtual Expected<Peers> parsePeers(const QByteArrayList &outputs) const = 0;

    // Returns the verb's planner, or null if the stack has no such action. Each step of a plan has
    // a command and a verification.
    virtual PlanOfVerb planOf(VerbKind verb) const = 0;
    // Plans the activation of a new configuration file.
    virtual ActionPlan planActivation(const ActivationRequest &request,
                                      const ClusterSnapshot &snapshot) const = 0;
    // The planner to use when a lack of quorum prevents activation. Null if activation is possible,
    // or if the stack has no alternative.
    virtual Planner rescue(const ActivationRequest &, const ClusterSnapshot &) const { return {}; }
};
} // namespace Core
