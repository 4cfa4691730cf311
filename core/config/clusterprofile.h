// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/plan/userrole.h"

#include <QJsonObject>
#include <QList>

namespace Core
{
enum class ProfileMachineKind : quint8 { Node, QuorumServer };
enum class Elevation : quint8 { None, Sudo }; // Sudo: `sudo -n`, for a login that is not root

// How to reach one machine. Never contains a secret.
struct ProfileMachine {
    NodeName name;
    ProfileMachineKind kind = ProfileMachineKind::Node;
    QString address;
    int port = 22;
    QString user = QStringLiteral("root");
    QString identityFile; // if empty, the agent and the default keys are used
    QString knownHostsFile; // if empty, Binôme's own file is used
    // Prefix for absolute paths on the machine; empty on a real machine.
    QString rootPrefix;
    Elevation elevation = Elevation::None;
    // Another machine of the profile, or "user@host:port". Empty for a direct connection.
    QString jumpHost;
    bool legacyAlgorithms = false; // OpenSSH 6.0-era host: SHA-1 signatures and old key exchanges
    // "login@address:port" of its BMC, if the cluster's configuration names none. May be empty.
    QString bmc;
    // The user's names for its power supplies and network switches, separated by commas.
    QString supply;
    QString networkSwitch;
    QString bmcSupply; // power supply of the BMC, if it differs from the machine's
    QString bmcSwitch;
    QJsonObject unknown; // unknown keys, preserved on saving
    // The Host entry of the OpenSSH configuration that supplies the proxy and keys. If empty, that
    // configuration is not read.
    QString sshAlias = {};
    // The alias's address when it was stored. If that still equals `address`, the alias refers to
    // this machine. The other machines only reuse its settings.
    QString sshAliasAddress = {};
    friend bool operator==(const ProfileMachine &, const ProfileMachine &) = default;
};

// The user's settings for a cluster: everything that cannot be read from the cluster itself.
struct ClusterProfile {
    QString name;
    QList<ProfileMachine> machines;
    bool ipmiFromWorkstation = true; // many BMC networks are closed to workstations
    UserRole role = UserRole::Viewer; // until the user chooses a role
    QJsonObject unknown;
    QStringList acceptedRisks = {}; // ids of the design risks that the user has accepted
    // The machine that runs `binomectl watch`: the name of one of `machines`, or "user@host:port".
    QString watcher = {};
    // The watcher's BINOME_DATA. If empty, that of the systemd service is used.
    QString watcherData = {};
    friend bool operator==(const ClusterProfile &, const ClusterProfile &) = default;
};

const ProfileMachine *findMachineByName(const QList<ProfileMachine> &machines, const QString &name);

// Unknown keys are kept. Fails with ParseFailed and the position for invalid input. Fails with
// Refused for a newer formatVersion, which this release must not overwrite, or for a misspelt jump
// host.
Expected<ClusterProfile> profileFromJson(const QByteArray &json);
struct CheckedProfile {
    ClusterProfile profile;
    MessageList warnings; // unknown and duplicate keys
};
Expected<CheckedProfile> checkProfile(const QByteArray &json);
QByteArray toJson(const ClusterProfile &profile);

// The first value in a profile that could not be read back after saving.
struct ProfileFault {
    qsizetype machine = -1; // -1 if the fault is not in a machine
    QString key; // as in the file
    Message why; // its first argument is the key, which a form may replace with the value
};
std::optional<ProfileFault> profileValidationError(const ClusterProfile &profile);
} // namespace Core
