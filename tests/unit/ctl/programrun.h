// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/wholefile.h"
#include "core/config/profilefile.h"
#include "core/ctl/commandtable.h"

#include <QDir>
#include <QProcess>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

#include <cstdio>
#include <unistd.h>

namespace Testing
{
struct ProgramRun {
    int exit = -1;
    QString output; // stdout and stderr
};

// Runs binomectl in this process, which is much cheaper than starting it.
inline ProgramRun runInProcess(const QStringList &arguments)
{
    QTemporaryFile file;
    if (!file.open())
        return {};
    const auto redirect = [](int out, int err) {
        (void)std::fflush(nullptr);
        dup2(out, STDOUT_FILENO);
        dup2(err, STDERR_FILENO);
    };
    const int out = dup(STDOUT_FILENO);
    const int err = dup(STDERR_FILENO);
    redirect(file.handle(), file.handle());
    const int exit = Ctl::runProgram(arguments);
    redirect(out, err);
    close(out);
    close(err);
    QFile written(file.fileName());
    return {exit,
            written.open(QIODevice::ReadOnly) ? QString::fromUtf8(written.readAll()) : QString()};
}

// The saved cluster "c", whose nodes n1 and n2 refuse every connection, and a temporary working
// folder with the file a.conf.
class UnreachableCluster
{
public:
    UnreachableCluster()
    {
        QVERIFY(m_closedPort.bind(QHostAddress::LocalHost));
        Core::ClusterProfile profile{.name = QStringLiteral("c"),
                                     .role = Core::UserRole::Administrator};
        for (const char *name : {"n1", "n2"})
            profile.machines << Core::ProfileMachine{.name
                                                     = Core::NodeName(QString::fromLatin1(name)),
                                                     .address = QStringLiteral("127.0.0.1"),
                                                     .port = m_closedPort.localPort()};
        QVERIFY(Core::saveProfile(profile, Core::profilePath(profile.name)));
        QVERIFY(QDir::setCurrent(m_folder.path()));
        QVERIFY(Core::writeAtomically(QStringLiteral("a.conf"),
                                      "<cluster name='c' config_version='2'/>"));
    }
    ~UnreachableCluster() { QDir::setCurrent(m_formerFolder); }
    Q_DISABLE_COPY_MOVE(UnreachableCluster)

    // HOST stands for the address of the nodes.
    ProgramRun run(QString line) const
    {
        line.replace(QStringLiteral("HOST"),
                     QStringLiteral("127.0.0.1:%1").arg(m_closedPort.localPort()));
        return runInProcess(QProcess::splitCommand(line) << QStringLiteral("--lang=en"));
    }

private:
    QString m_formerFolder = QDir::currentPath();
    QTemporaryDir m_folder;
    QTcpSocket m_closedPort; // bound, but not listening
};
} // namespace Testing
