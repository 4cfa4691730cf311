// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/trainingwatcher.h"

#include "core/base/wholefile.h"
#include "core/config/safefile.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLocale>
#include <QStandardPaths>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
constexpr std::chrono::seconds watcherPollInterval{2};
constexpr qsizetype watcherLogKept = 20'000; // characters

QString watcherProgram()
{
    const QString name = u"binomectl"_s;
    const QFileInfo beside(QCoreApplication::applicationDirPath() + u'/' + name);
    return beside.isExecutable() ? beside.filePath() : QStandardPaths::findExecutable(name);
}

QJsonObject sampleConfiguration(const QString &profile, const QString &alertFile)
{
    const QJsonObject target{
        {u"type"_s, u"command"_s},
        {u"name"_s, u"sample"_s},
        {u"command"_s, QJsonArray{QStandardPaths::findExecutable(u"tee"_s), u"-a"_s, alertFile}}};
    return {{u"language"_s, QLocale().language() == QLocale::French ? u"fr"_s : u"en"_s},
            {u"clusters"_s, QJsonArray{QJsonObject{{u"profile"_s, profile}}}},
            {u"targets"_s, QJsonArray{target}}};
}
} // namespace

TrainingWatcher::TrainingWatcher(QObject *parent) : QObject(parent)
{
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    connect(&m_poll, &QTimer::timeout, this, &TrainingWatcher::readState);
}

TrainingWatcher::~TrainingWatcher()
{
    m_process.close();
}

QString TrainingWatcher::alertFile() const
{
    return m_folder ? m_folder->filePath(u"alerts.txt"_s) : QString();
}

void TrainingWatcher::start(const QString &cluster, const QString &profile)
{
    const QString program = watcherProgram();
    if (m_folder || program.isEmpty())
        return;
    const QTemporaryDir &folder = m_folder.emplace();
    m_state = {.configuration = sampleConfiguration(profile, alertFile()),
               .clusterOfProfile = {{QFileInfo(profile).fileName(), cluster}}};
    const QString file = folder.filePath(u"watch.json"_s);
    if (const auto written
        = Core::writeAtomically(file, QJsonDocument(m_state.configuration).toJson(),
                                QFileDevice::ReadOwner | QFileDevice::WriteOwner);
        written) {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"BINOME_DATA"_s, folder.path());
        m_process.setProcessEnvironment(environment);
        // The watcher must not outlive a window that crashes.
        m_process.start(u"setpriv"_s, {u"--pdeathsig"_s, u"KILL"_s, program, u"watch"_s, file},
                        QIODevice::ReadOnly);
    } else {
        m_state.log = Core::rendered(written.error().what);
    }
    m_poll.start(watcherPollInterval);
    readState();
}

void TrainingWatcher::stop()
{
    if (!m_folder)
        return;
    m_poll.stop();
    m_process.close();
    m_folder.reset();
    emit stateRead(std::nullopt, {});
}

void TrainingWatcher::readState()
{
    if (!m_folder)
        return;
    m_state.isRunning = m_process.state() != QProcess::NotRunning;
    if (m_process.isOpen())
        m_state.log
            = QString(m_state.log + QString::fromUtf8(m_process.readAll())).right(watcherLogKept);
    const auto status = Core::readSmallFile(m_folder->filePath(u"state/watch-status.json"_s));
    m_state.status = QJsonDocument::fromJson(status.value_or(QByteArray())).object();
    m_state.isStatusCurrent = !m_state.status.isEmpty();
    emit stateRead(m_state, alertFile());
}
} // namespace Gui
