// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/watcherstate.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTimer>

#include <optional>

namespace Gui
{
// Runs the real watcher (`binomectl watch`) on the training cluster, in a temporary folder. Its one
// target appends each alert to a file there. Main thread.
class TrainingWatcher : public QObject
{
    Q_OBJECT
public:
    explicit TrainingWatcher(QObject *parent = nullptr);
    ~TrainingWatcher() override;

    // Does nothing if it already runs, or if binomectl is not installed.
    void start(const QString &cluster, const QString &profile);
    void stop();

signals:
    // `alertFile` is where the alerts go. The state is unset once the watcher has been stopped.
    void stateRead(const std::optional<Core::WatcherState> &state, const QString &alertFile);

private:
    QString alertFile() const;
    void readState();

    std::optional<QTemporaryDir> m_folder;
    Core::WatcherState m_state;
    QProcess m_process;
    QTimer m_poll;
};
} // namespace Gui
