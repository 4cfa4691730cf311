// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <QJsonObject>

namespace Core
{
// The service on the watcher's machine.
struct WatcherState {
    int systemdVersion = 0;
    bool hasApt = true;
    bool isInstalled = false;
    bool needsUpgrade = false; // installed, but too old to report its status
    bool isEnabled = false;
    bool isRunning = false;
    // Content of watch.json, empty if it is missing; may hold secret URLs.
    QByteArray configurationText;
    QJsonObject configuration;
    QMap<QString, QString> clusterOfProfile; // by file name
    QJsonObject status; // see binomectl-watch(1); empty for a watcher of version 0.1.0
    bool isStatusCurrent = false; // the status was written by the running process
    QString log;

    // The index in "clusters", or -1 if not found.
    qsizetype indexOfCluster(const QString &name) const;
    bool watches(const QString &cluster) const;
    // Returns nullopt if unknown.
    std::optional<QStringList> unreachableMachinesOf(const QString &cluster) const;
};

// Returns the command that runs one action of resources/node/watcher.sh.
Command watcherCommand(const QStringList &arguments);
Command watcherSurveyCommand();
Expected<WatcherState> parseWatcherState(const CommandOutput &output);

struct WatcherFiles {
    QJsonObject configuration;
    QMap<QString, QByteArray> others = {}; // by name; empty content deletes the file
};
// `action` is "apply", "stop" or "test". The files are passed on standard input.
Command watcherFilesCommand(const QString &action, const WatcherState &before,
                            const WatcherFiles &files);

// A valid file name for a cluster or target, whatever characters its name contains.
QString watcherFileName(const QString &owner, const QString &suffix);

// Waits until the service runs and reaches these nodes of the cluster.
Expected<void> awaitWatcher(Shell &shell, const NodeName &machine, const QString &cluster = {},
                            const QList<NodeName> &nodes = {});
} // namespace Core
