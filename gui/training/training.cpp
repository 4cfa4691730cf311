// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/training.h"

#include "core/base/paths.h"
#include "core/config/clusterprofile.h"
#include "core/config/profilefile.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QOperatingSystemVersion>
#include <QStandardPaths>

#include <utility>

namespace Gui
{
namespace
{
// Only the profile of a cluster that started bare has setup settings.
bool hasSetupSettings(const QString &profile)
{
    const auto loaded = Core::loadProfile(profile);
    return loaded && loaded->profile.unknown.contains(u"setup");
}
} // namespace

QString profileLine(const QString &report)
{
    const QString mark = QStringLiteral("profile ");
    for (const QString &line : report.split(u'\n')) {
        if (line.startsWith(mark))
            return line.mid(mark.size()).trimmed();
    }
    return {};
}

Training::Training(const QString &labProgram, QObject *parent)
    : QObject(parent), m_owner(Core::stateFolder())
{
    m_process.setProgram(labProgram);
    connect(&m_process, &QProcess::finished, this, &Training::finished);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            emit failed(
                tr("The training cluster could not be started: %1").arg(m_process.errorString()));
    });
}

QString Training::program()
{
    const QString name = QStringLiteral("binome-lab");
    const QFileInfo beside(QCoreApplication::applicationDirPath() + u'/' + name);
    return beside.isExecutable() ? beside.filePath() : QStandardPaths::findExecutable(name);
}

QString Training::disabledReason(Start start)
{
    if (!program().isEmpty())
        return {};
    if (start == Start::Office)
        return tr("This training cluster requires Linux and binome-lab, so a recording of Proxmox "
                  "VE 9 plays instead.");
    if (QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows)
        return tr("The live training cluster requires Linux, so a recording plays instead: node1 "
                  "loses power, and node2 fences it and restarts its guests.");
    return tr(
        "The live training cluster is not installed (binome-lab was not found), so a recording "
        "plays instead: node1 loses power, and node2 fences it and restarts its guests.");
}

QString Training::trainingRecordingPath(QLatin1StringView recordingName)
{
    return QStringLiteral(":/training/%1.binrec").arg(recordingName);
}

bool Training::isTrainingRecording(const QString &recording)
{
    return recording.startsWith(QStringLiteral(":/training/"));
}

QString Training::fallbackRecordingPath(Start start)
{
    return trainingRecordingPath(start == Start::Office ? proxmox : failover);
}

Training::Start Training::startForDemo(const QString &argument)
{
    if (argument == u"office")
        return Start::Office;
    return argument == u"setup" ? Start::Bare : Start::Built;
}

LabCluster Training::clusterOf(Start start)
{
    return start == Start::Office ? LabCluster::Office : LabCluster::Article;
}

void Training::start(Start start)
{
    if (m_process.state() != QProcess::NotRunning)
        return;
    m_start = start;
    if (m_process.program().isEmpty())
        emit failed(disabledReason(start));
    else
        launch();
}

void Training::launch()
{
    QStringList arguments{QStringLiteral("up")};
    if (m_start == Start::Bare)
        arguments << QStringLiteral("--bare");
    if (m_start == Start::Office)
        arguments << QStringLiteral("--office");
    run(Phase::Starting, arguments);
}

void Training::run(Phase phase, const QStringList &arguments)
{
    m_phase = phase;
    m_process.setArguments(arguments);
    m_process.start(QIODevice::ReadOnly);
}

void Training::finished(int exitCode, QProcess::ExitStatus status)
{
    const bool good = status == QProcess::NormalExit && exitCode == 0;
    const QByteArray output = m_process.readAllStandardOutput();
    switch (m_phase) {
    case Phase::Starting:
        if (const QString path = profileLine(QString::fromUtf8(output)); good && !path.isEmpty()) {
            m_owner.begin(path);
            m_ours = true;
            emit ready(path, m_start);
        } else { // it may already be running
            m_startError = QString::fromUtf8(m_process.readAllStandardError()).trimmed();
            run(Phase::Inspecting, {QStringLiteral("status"), QStringLiteral("--json")});
        }
        break;
    case Phase::Inspecting:
        if (const auto running = parseLabStatus(output); good && running)
            useRunningCluster(*running);
        else
            emit failed(tr("The training cluster could not be started: %1").arg(m_startError));
        break;
    case Phase::Replacing:
        launch();
        break;
    }
}

void Training::useRunningCluster(const LabTruth &running)
{
    const QString path = running.folder + QStringLiteral("/profile.json");
    m_ours = m_ours || m_owner.takeOver(path);
    if (running.cluster == clusterOf(m_start)
        && (m_start != Start::Bare || hasSetupSettings(path))) {
        emit ready(path, m_start);
    } else if (std::exchange(m_ours, false)) {
        m_owner.end();
        run(Phase::Replacing, {QStringLiteral("down")});
    } else {
        emit failed(tr("Another training cluster is already running. Close its window or run "
                       "“binome-lab down”, then try again."));
    }
}

void Training::stop()
{
    if (!std::exchange(m_ours, false))
        return;
    QProcess::startDetached(m_process.program(), {QStringLiteral("down")});
    m_owner.end();
}
} // namespace Gui
