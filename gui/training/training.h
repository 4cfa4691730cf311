// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/training/trainingowner.h"

#include <QObject>
#include <QProcess>

namespace Gui
{
// Starts the training cluster (`binome-lab up`) and tells the profile that opens it. One that runs
// already is used as it is, and left running unless its program died. Never waits.
class Training : public QObject
{
    Q_OBJECT
public:
    explicit Training(QObject *parent = nullptr);
    static QString program(); // empty: not installed
    static QString whyNot(); // why it is not live here, and what plays instead; else empty
    // Recordings that are part of the program. The first is for where the cluster is not live; the
    // others were made on the real cluster software.
    static constexpr QLatin1StringView failover{"failover"};
    static constexpr QLatin1StringView pacemaker{"pacemaker"};
    static constexpr QLatin1StringView proxmox{"proxmox"};
    static QString recordingOf(QLatin1StringView story);
    static bool isOurs(const QString &recording);
    static constexpr QLatin1StringView setup{"setup"}; // the argument of --demo for Start::Bare

    enum class Start : quint8 { Built, Bare }; // Bare: before its setup
    void start(Start start = Start::Built); // exactly one of ready() and failed() follows
    void stop(); // takes down what start() brought up; does not wait

signals:
    void ready(const QString &profile);
    void failed(const QString &sentence);

private:
    void run(const QStringList &arguments);
    void finished(int exitCode, QProcess::ExitStatus status);

    QProcess m_process;
    bool m_asked = false; // `status` was asked after `up` was refused
    Start m_start = Start::Built;
    bool m_ours = false;
    TrainingOwner m_owner;
};

// The line "profile PATH" of binome-lab's report; empty when there is none.
QString profileLine(const QString &report);
} // namespace Gui
