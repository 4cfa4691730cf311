// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/testedstep.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
Expected<void> awaitTest(Shell &shell, const StateTest &test, std::chrono::milliseconds end)
{
    for (std::chrono::milliseconds pause = 250ms;; pause = std::min(pause + 250ms, 2000ms)) {
        const Expected<CommandOutput> output = shell.run(test.on, test.command);
        if (output && output->exitCode == 0)
            return {};
        if (shell.clock().elapsed() >= end || !shell.sleepFor(pause))
            return conditionNotMetError(test.otherwise);
    }
}
} // namespace

Expected<void> awaitTests(Shell &shell, const QList<StateTest> &tests,
                          std::optional<std::chrono::seconds> limit)
{
    const auto end = limit ? shell.clock().elapsed() + *limit : std::chrono::milliseconds::max();
    for (const StateTest &test : tests) {
        if (Expected<void> passed = awaitTest(shell, test, end); !passed)
            return passed;
    }
    return {};
}

Command visibleScript(const char *script, const QStringList &arguments)
{
    Command command = shellCommand(script, arguments);
    command.shownAs = QString::fromUtf8(script);
    if (!arguments.isEmpty())
        command.shownAs.prepend(previewOf(commandLine(QStringList{u"set"_s, u"--"_s} + arguments))
                                + u'\n');
    return command;
}

Command commandLine(const QStringList &argv)
{
    return {.program = argv.first(), .arguments = argv.mid(1)};
}

QString previewOn(const NodeName &machine, const Command &command)
{
    return machine.text() + u"# "_s + previewOf(command);
}

Step selfVerifyingStep(StepInfo info, const std::function<Expected<void>(Shell &)> &run)
{
    return requireReply({std::move(info), run, [](Shell &) { return Expected<void>(); }});
}

Step stepWithStateTests(StepInfo info, const QList<MachineCommand> &commands,
                        const QList<StateTest> &tests)
{
    QStringList lines;
    for (const MachineCommand &command : commands)
        lines << previewOn(command.on, command.command);
    info.preview = lines.join(u'\n');
    const auto execute = [commands, timeout = info.timeout](Shell &shell) -> Expected<void> {
        for (MachineCommand command : commands) {
            command.command.timeout = timeout;
            if (Expected<void> done = runExpectingSuccess(shell, command.on, command.command);
                !done)
                return done;
        }
        return {};
    };
    return {std::move(info), execute, [tests](Shell &shell) { return awaitTests(shell, tests); }};
}
} // namespace Core
