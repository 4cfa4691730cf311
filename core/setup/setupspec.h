// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/base/names.h"
#include "core/config/clusterprofile.h"
#include "core/setup/setting.h"

#include <QMap>

// The specification of the cluster that setup builds. It is stored under the "setup" keys of the
// profile and of each machine, so a profile is also a setup file. It contains no secrets.
namespace Core
{
// The values of the stages' settings, by key.
struct SettingValues {
    QMap<QString, QString> given;

    // Returns the default if the setting has no value.
    QString operator[](const Setting &setting) const;
};

struct SetupNode {
    NodeName name;
    QString clusterAddress; // address of corosync's link 0; defaults to the SSH address
    QString replicationAddress; // address of link 1; empty without a second link
    int replicationPrefix = 24;
    QString replicationInterface; // empty if the address is configured manually
    QString bmcHost; // empty if not given
    int bmcPort = 623;
    QString bmcUser;
    QString bmcGuid; // for a server that cannot report it; hexadecimal
    SettingValues settings;
};

struct SetupSpec {
    QString clusterName; // corosync's cluster name
    QList<SetupNode> nodes; // exactly two
    NodeName quorumServer; // empty if there is no quorum server
    QString quorumAddress; // the address at which the nodes reach the quorum server
    int ipmiCipher = 3;
    QString platform; // for the runbook when no node was surveyed; may be empty
    SettingValues settings;
    QMap<NodeName, QString> trainingRoots; // the folder of each machine; empty on real machines
    ClusterProfile profile; // the watcher gets a copy of this profile

    // Empty if the profile names no watcher.
    NodeName watcher() const { return NodeName(profile.watcher); }
    bool isTraining() const { return !trainingRoots.isEmpty(); }
    QList<NodeName> nodeNames() const { return {nodes[0].name, nodes[1].name}; }
    QList<NodeName> machines() const;
    const SetupNode &node(const NodeName &name) const { return nodes[nodes[0].name != name]; }
    const SetupNode &peerOf(const NodeName &name) const { return nodes[nodes[0].name == name]; }
    bool hasReplicationLink() const { return !nodes[0].replicationAddress.isEmpty(); }
};

// Fails with ParseFailed, naming the invalid key, or with Refused if the profile is not a pair of
// nodes.
Expected<SetupSpec> setupSpecOf(const ClusterProfile &profile);

// A value under "setup" in the `unknown` keys of a profile or a machine. An empty one is removed.
QString setupValue(const QJsonObject &owner, const QString &key);
void setSetupValue(QJsonObject &owner, const QString &key, const QJsonValue &value);

// Adds or changes the quorum server, written as [user@]host[:port]. An empty text removes it.
void setQuorumServer(ClusterProfile &profile, const QString &written);
// A copy of the profile for building another cluster, without this workstation's paths and
// preferences.
ClusterProfile exportedSetup(ClusterProfile profile);
} // namespace Core
