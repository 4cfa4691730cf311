// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "call.h"

#include "common/wire.h"
#include "output.h"

#include <signal.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdio>
#include <iostream>
#include <thread>

namespace Lab
{

namespace
{

volatile std::sig_atomic_t interrupted = 0;

// Like bash's read -p, shows the prompt only on a terminal.
std::string readPromptLine(const std::string &prompt)
{
    if (::isatty(STDIN_FILENO))
        std::fputs(prompt.c_str(), stderr);
    std::string line;
    std::getline(std::cin, line);
    return line;
}

// qm supervises a worker that does the work. A termination signal or a broken pipe on standard
// output ends the worker instead of qm. Source: RPCEnvironment.pm of PVE 3, fork_worker.
class WorkerMonitor
{
public:
    WorkerMonitor(const Place &place, bool inBlocks) : m_place(place), m_output(inBlocks) { }

    void trapSignals()
    {
        ::signal(SIGPIPE, SIG_IGN);
        for (const int signal : {SIGTERM, SIGINT, SIGQUIT})
            ::signal(signal, [](int) { interrupted = 1; });
        m_watchesSignals = true;
    }
    void take(const Reply &reply)
    {
        if (!m_broken && !m_output.print(reply.out))
            lose(reply.job);
        std::fputs(reply.err.c_str(), stderr);
        if (std::exchange(interrupted, 0) != 0 && m_watchesSignals)
            ask(m_place.folder, {"interrupt", reply.job, "received interrupt"});
    }
    int end(int exit) { return m_broken || !m_output.end() ? 255 : exit; }

private:
    void lose(const std::string &job)
    {
        m_broken = true;
        if (m_watchesSignals)
            ask(m_place.folder, {"interrupt", job, "broken pipe"});
    }

    const Place &m_place;
    Output m_output;
    bool m_watchesSignals = false;
    bool m_broken = false;
};

// Perl block-buffers its output, and qm does not turn that off.
bool printsInBlocks(const std::string &program)
{
    return program == "qm" && ::isatty(STDOUT_FILENO) == 0;
}

} // namespace

// A command that has to wait polls the supervisor twenty times a second.
int call(const Place &place, const std::string &program, const std::vector<std::string> &words)
{
    std::vector<std::string> request{"run", place.machine, program};
    request.insert(request.end(), words.begin(), words.end());
    WorkerMonitor watching(place, printsInBlocks(program));
    std::optional<Reply> reply = ask(place.folder, request);
    if (program == "qm" && reply && !reply->job.empty() && reply->prompt.empty())
        watching.trapSignals();
    while (reply && !reply->job.empty()) {
        watching.take(*reply);
        std::string line;
        if (reply->prompt.empty())
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
        else
            line = readPromptLine(reply->prompt);
        reply = ask(place.folder, {"go-on", reply->job, line});
    }
    if (!reply) {
        std::fprintf(stderr, "%s: no laboratory answers\n", program.c_str());
        return 126;
    }
    watching.take(*reply);
    return watching.end(reply->exit);
}

} // namespace Lab
