// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/sleepinhibitor.h"

#include "core/base/message.h"

#include <QFile>
#include <QLoggingCategory>

#include <array>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <vector>

namespace Core
{
namespace
{
Q_LOGGING_CATEGORY(lcPower, "binome.power", QtInfoMsg)

bool hasSystemBus()
{
    const QByteArray address = qgetenv("DBUS_SYSTEM_BUS_ADDRESS");
    if (address.isEmpty())
        return QFile::exists(QStringLiteral("/run/dbus/system_bus_socket"));
    return address.startsWith("unix:");
}

// Returns 0 or an errno value. QProcess is not used, because its destructor waits for the child.
int spawnSystemdInhibit(int input, pid_t &child)
{
    QByteArrayList words{"systemd-inhibit",
                         "--what=sleep:handle-lid-switch",
                         "--mode=block",
                         "--who=Binôme",
                         "--why="
                             + rendered(Message::tr("An action is running on a cluster")).toUtf8(),
                         "cat"};
    std::vector<char *> arguments;
    arguments.reserve(size_t(words.size()) + 1);
    for (QByteArray &word : words)
        arguments.push_back(word.data());
    arguments.push_back(nullptr);

    posix_spawn_file_actions_t files;
    ::posix_spawn_file_actions_init(&files);
    ::posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
    ::posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    ::posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
    // Without a terminal, the child survives Ctrl+C and cannot prompt for a password.
    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
    const int error
        = ::posix_spawnp(&child, arguments.front(), &files, &attributes, arguments.data(), environ);
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
    return error;
}
} // namespace

// systemd-inhibit holds logind's lock while `cat` reads a pipe that only this process keeps open.
struct SleepInhibitor::Request {
    pid_t child;
    int pipe;
};

SleepInhibitor::SleepInhibitor()
{
    std::array<int, 2> ends{};
    if (!hasSystemBus() || ::pipe2(ends.data(), O_CLOEXEC) != 0)
        return;
    pid_t child = 0;
    const int error = spawnSystemdInhibit(ends[0], child);
    ::close(ends[0]);
    if (error == 0) {
        m_request = std::make_unique<Request>(Request{.child = child, .pipe = ends[1]});
        return;
    }
    ::close(ends[1]);
    if (error != ENOENT)
        qCWarning(lcPower) << "Cannot start systemd-inhibit:" << qt_error_string(error);
}

SleepInhibitor::~SleepInhibitor()
{
    if (!m_request)
        return;
    const pid_t child = m_request->child;
    if (::waitpid(child, nullptr, WNOHANG) == 0) {
        ::kill(child, SIGKILL); // it may still be waiting for logind
        std::thread([child] { ::waitpid(child, nullptr, 0); }).detach();
    } else {
        qCInfo(lcPower) << "Sleep was not blocked during the action: logind refused or is absent";
    }
    ::close(m_request->pipe);
}
} // namespace Core
