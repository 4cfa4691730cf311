// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/training/labtruth.h"
#include "gui/training/trainingowner.h"

#include <QObject>
#include <QProcess>

namespace Gui
{
// Starts a training cluster (`binome-lab up`) and reports its profile. Only one runs at a time. A
// cluster that is already running is reused, or replaced if it is of another kind and this program
// owns it. It is left running unless the program that started it has died. Never blocks.
class Training : public QObject
{
    Q_OBJECT
public:
    // Built and Bare are the Article cluster, which has not been set up yet if it is Bare.
    enum class Start : quint8 { Built, Bare, Office };

    explicit Training(const QString &labProgram = program(), QObject *parent = nullptr);
    static QString program(); // empty if binome-lab is not installed
    // Explains why the training cluster cannot run here and what is offered instead. Empty if it
    // can run.
    static QString disabledReason(Start start);
    // The built-in recordings. The last two were recorded on the real cluster software.
    static constexpr QLatin1StringView failover{"failover"};
    static constexpr QLatin1StringView pacemaker{"pacemaker"};
    static constexpr QLatin1StringView proxmox{"proxmox"};
    static QString trainingRecordingPath(QLatin1StringView recordingName);
    static bool isTrainingRecording(const QString &recording);
    static QString fallbackRecordingPath(Start start); // plays where the cluster cannot run
    static Start startForDemo(const QString &argument); // the argument of --demo
    static LabCluster clusterOf(Start start);

    void start(Start start); // exactly one of ready() and failed() follows
    // Stops the cluster that start() started, without waiting.
    void stop();

signals:
    void ready(const QString &profile, Gui::Training::Start start);
    void failed(const QString &sentence);

private:
    enum class Phase : quint8 { Starting, Inspecting, Replacing };

    void run(Phase phase, const QStringList &arguments);
    void launch();
    void useRunningCluster(const LabTruth &running);
    void finished(int exitCode, QProcess::ExitStatus status);

    QProcess m_process;
    Phase m_phase = Phase::Starting;
    QString m_startError; // why `up` was refused
    Start m_start = Start::Built;
    bool m_ours = false;
    TrainingOwner m_owner;
};

// The line "profile PATH" of binome-lab's report; empty when there is none.
QString profileLine(const QString &report);
} // namespace Gui
