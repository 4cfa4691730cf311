// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/store/journal.h"
#include "tests/corelab/ctlrun.h"
#include "tests/place.h"

namespace Testing
{
// Runs binomectl as a second console, so that a test can stop it in the middle of an action.
class MidwayConsole
{
public:
    MidwayConsole(const OpenLab &lab, const QStringList &words)
    {
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        m_process.start(Testing::program("binomectl"), actionArguments(lab, words));
    }
    ~MidwayConsole() { killProcess(); }
    bool waitForConsoleOutput(const QByteArray &line) // waits until the output contains it
    {
        return OpenLab::within([&] {
                   m_output += m_process.readAll();
                   return m_output.contains(line) || m_process.state() == QProcess::NotRunning;
               })
            && m_output.contains(line);
    }
    bool killProcess() // SIGKILL; false if it had already exited
    {
        m_process.kill(); // SIGKILL
        m_process.waitForFinished(30'000);
        return m_process.state() == QProcess::NotRunning
            && m_process.exitStatus() == QProcess::CrashExit;
    }
    // Sends SIGINT and returns the exit code.
    int interruptAndWait()
    {
        QProcess::execute(QStringLiteral("kill"),
                          {QStringLiteral("-INT"), QString::number(m_process.processId())});
        const bool ended = m_process.waitForFinished(60'000);
        m_output += m_process.readAll();
        return ended && m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }
    const QByteArray &lastOutput() const { return m_output; }

private:
    QProcess m_process;
    QByteArray m_output;
};

// Waits until the newest audit log entry records the cluster state found at startup, and returns
// it.
inline std::optional<Core::JournalEntry> waitForRecheckedEntry(OpenLab &lab)
{
    std::optional<Core::JournalEntry> found;
    static_cast<void>(OpenLab::within([&] {
        auto entries = lab.session().journal().entries();
        if (!OpenLab::within([&] { return entries.isFinished(); }) || !entries.result()
            || entries.result()->isEmpty())
            return false;
        const Core::JournalEntry newest = entries.result()->first();
        if (newest.foundAtStart && !newest.lines.isEmpty()
            && newest.lines.constLast().event == Core::JournalEvent::Note)
            found = newest;
        return found.has_value();
    }));
    return found;
}
} // namespace Testing
