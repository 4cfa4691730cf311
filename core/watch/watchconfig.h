// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/watch/configsection.h"
#include "core/watch/transfer.h"

#include <QHostAddress>
#include <QMap>

namespace Watch
{
struct WatchedClusterConfig {
    Core::ClusterProfile profile; // always with the read-only role
    QStringList hostKeys = {}; // fingerprints of unknown or changed host keys to accept
    QString password = {}; // for the SSH login or its key
    QMap<Core::NodeName, QString> bmcPasswords = {};
};

struct HeartbeatConfig {
    Server server;
    std::chrono::seconds interval{60};
};

struct MetricsConfig {
    QHostAddress address = QHostAddress::LocalHost; // if null, no port is opened
    quint16 port = 9834;
    QString file = {};
};

// The configuration of `binomectl watch`, with the content of the files that it names.
struct WatchConfig {
    QString language; // empty if not set
    QList<WatchedClusterConfig> clusters;
    QList<NamedTarget> targets;
    std::optional<HeartbeatConfig> heartbeat;
    MetricsConfig metrics;
    Core::MessageList warnings; // unknown and duplicate keys, here and in the profiles
};

// Error::what names the key and contains no secret.
Core::Expected<WatchConfig> parseWatchConfig(const QByteArray &json, const ConfigFolders &folders);
Core::Expected<WatchConfig> loadWatchConfig(const QString &file);
} // namespace Watch
