// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "tests/fakecluster/fakereach.h"

#include <QTest>

// Helpers that run action steps on simulated machines and record the results.
namespace ActionTests
{
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

inline const NodeName node1(u"node1"_s);
inline const NodeName node2(u"node2"_s);
// Time limit in ms for a test that hangs.
inline constexpr int patience = 20'000;

inline Command shell(const QString &script, const QStringList &words = {})
{
    Command command;
    command.program = u"sh"_s;
    command.arguments = QStringList{u"-c"_s, script, u"sh"_s} + words;
    return command;
}

inline Expected<void> ok(Shell &)
{
    return {};
}

inline Expected<void> doneBy(const Expected<CommandOutput> &output)
{
    if (!output)
        return tl::unexpected(output.error());
    if (output->exitCode != 0)
        return failure(ErrorKind::CommandFailed, message("the command failed"));
    return {};
}

inline Step step(const QString &preview, std::function<Expected<void>(Shell &)> execute,
                 std::function<Expected<void>(Shell &)> verify = ok)
{
    Step one{.info = {.copies = CopyEffects::none()}};
    one.info.title = message("a step");
    one.info.preview = preview;
    one.execute = std::move(execute);
    one.verify = std::move(verify);
    return one;
}

inline Step shellScriptStep(const QString &script)
{
    return step(script, [script](Shell &sh) { return doneBy(sh.run(node1, shell(script))); });
}

inline Step pointOfNoReturn(Step one)
{
    one.info.pointOfNoReturn = true;
    return one;
}

// A runner, its machines, and the signals of one run.
struct Rig {
    Rig() : runner(reach)
    {
        plan.title = message("do it");
        plan.touches = {node1};
        plan.confirmation = {ConfirmationKind::TypeName, u"node1"_s, false};
    }

    ActionRunPtr start(const Approval &approval = {u"node1"_s, {}})
    {
        const ActionRunPtr run = runner.run(
            [this](const ClusterSnapshot &) {
                ++planned;
                return planned <= replanLimit ? again.value_or(plan) : plan;
            },
            plan, approval);
        QObject::connect(run.get(), &ActionRun::output, &runner,
                         [this](int at, const QString &line) {
                             lines << line;
                             outputAt << at;
                         });
        QObject::connect(run.get(), &ActionRun::stepBegan, &runner,
                         [this](int at) { begun << at; });
        QObject::connect(run.get(), &ActionRun::stepEnded, &runner,
                         [this](int at) { ended << at; });
        QObject::connect(run.get(), &ActionRun::changed, &runner,
                         [this](const ActionPlan &now) { changes << now.title; });
        QObject::connect(run.get(), &ActionRun::finished, &runner,
                         [this](const Outcome &) { ++finished; });
        return run;
    }
    static bool waitForRunEnd(const ActionRunPtr &run)
    {
        return QTest::qWaitFor([&] { return run->outcome().has_value(); }, patience);
    }

    FakeReach reach{{node1, node2}};
    ActionPlan plan;
    // If set, replanning returns this plan instead of `plan`.
    std::optional<ActionPlan> again;
    // The number of replans that return `again`.
    int replanLimit = 1000;
    int planned = 0;
    QStringList lines;
    QList<int> outputAt, begun, ended;
    QList<Message> changes;
    int finished = 0;
    ActionRunner runner;
};
} // namespace ActionTests
