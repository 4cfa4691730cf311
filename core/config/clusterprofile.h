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
    QString identityFile; // empty: agent, then the default keys
    QString knownHostsFile; // empty: Binôme's own file
    QString rootPrefix; // prefix of absolute paths there; empty on a real machine
    Elevation elevation = Elevation::None;
    QString jumpHost; // name of another machine of the profile or "user@host:port"; empty: direct
    bool legacyAlgorithms = false; // OpenSSH 6.0-era host: SHA-1 signatures and old key exchanges
    // "login@address:port" of its BMC, if the cluster's configuration names none. May be empty.
    QString bmc;
    // The user's names for its power supplies and network switches, separated by commas.
    QString supply;
    QString networkSwitch;
    QString bmcSupply; // power supply of its BMC; empty: same as the machine
    QString bmcSwitch;
    QJsonObject unknown; // keys of a newer release, kept when written back
    // The host in the OpenSSH configuration whose proxy and keys apply; empty: it is not read.
    QString sshAlias = {};
    // The address of the alias when it was stored. The alias is this machine's own if that is
    // still `address`; the other machines only borrow its settings.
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
    QString watcherData = {}; // its BINOME_DATA; empty: that of the systemd service
    friend bool operator==(const ClusterProfile &, const ClusterProfile &) = default;
};

const ProfileMachine *machineCalled(const QList<ProfileMachine> &machines, const QString &name);

// Unknown keys are kept. ParseFailed, with the position. Refused: a newer formatVersion, which this
// release must not overwrite, or a misspelt jump host.
Expected<ClusterProfile> profileFromJson(const QByteArray &json);
struct CheckedProfile {
    ClusterProfile profile;
    MessageList warnings; // unknown and duplicate keys
};
Expected<CheckedProfile> checkProfile(const QByteArray &json);
QByteArray toJson(const ClusterProfile &profile);

// The first value in a profile that could not be read back after saving.
struct ProfileFault {
    qsizetype machine = -1; // -1: in the profile itself
    QString key; // as in the file
    Message why; // its first argument is the key, which a form may replace with the value
};
std::optional<ProfileFault> faultIn(const ClusterProfile &profile);
} // namespace Core
