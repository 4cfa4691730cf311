// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// Steps that are verified by a command on the machine, for a state that no probe reports.
namespace Core
{
// A read-only command that succeeds once a machine is in the wanted state.
struct StateTest {
    NodeName on;
    Command command;
    Message otherwise;
};
// Repeats the tests until all have passed, or until the step or `limit` times out.
Expected<void> awaitTests(Shell &shell, const QList<StateTest> &tests,
                          std::optional<std::chrono::seconds> limit = {});

// A script that is shown verbatim in plans and logs, followed by its arguments.
Command visibleScript(const char *script, const QStringList &arguments = {});
Command commandLine(const QStringList &argv);
QString previewOn(const NodeName &machine, const Command &command); // "n1# command"

// A step that has verified its result when `run` returns.
Step selfVerifyingStep(StepInfo info, const std::function<Expected<void>(Shell &)> &run);

struct MachineCommand {
    NodeName on;
    Command command;
};
// Runs the commands in order, then waits for the tests.
Step stepWithStateTests(StepInfo info, const QList<MachineCommand> &commands,
                        const QList<StateTest> &tests);
} // namespace Core
