// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/ctl/commandline.h"
#include "core/ctl/output/verbosity.h"

#include <QDeadlineTimer>

namespace Ctl
{
inline constexpr Option planOption{"--plan", "",
                                   QT_TRANSLATE_NOOP("Core", "Print the plan without running it.")};
inline constexpr Option yesOption{"--yes", "", QT_TRANSLATE_NOOP("Core", "Do not prompt.")};
inline constexpr Option confirmOption{
    "--confirm", "TEXT",
    QT_TRANSLATE_NOOP("Core",
                      "Give the confirmation text. Required with --yes if the plan overrides a "
                      "safeguard, overwrites data or leaves another service stopped. Repeat it for "
                      "several plans."),
    OptionKind::Repeatable};
inline constexpr Option reasonOption{"--reason", "TEXT",
                                     QT_TRANSLATE_NOOP("Core", "Record this reason.")};
inline constexpr Option verbosePlanOption{
    "--verbose", "",
    QT_TRANSLATE_NOOP("Core", "Also print the plan's rules, safe states and end state.")};
// Returns `commandOptions`, followed by the options shared by all commands that run a plan.
QList<Option> withActionOptions(const QList<Option> &commandOptions = {});

struct ActionOptions {
    bool plan = false;
    bool yes = false;
    bool json = false; // one document on stdout, text on stderr
    Verbosity verbosity = Verbosity::Normal;
    QStringList confirm; // if any is given, each typed confirmation must be among them
    QString reason;
    QString cluster; // as the user named it, for the commands that a result suggests
    bool fencePaths = false; // test the fence paths first, as the plan depends on them
    bool watcher = false; // the plan runs on the watcher's machine
    bool surveys = false; // planning takes long, so its progress is shown
    bool bypassesLock = false; // see Approval
    // If set, a local file that cannot be written is reported here, and does not stop the action.
    std::function<void(const Core::Message &)> onWriteFailure;
    // Timeout for the first snapshot. The default is actionWaitLimit.
    std::optional<std::chrono::seconds> longestWait;
    QDeadlineTimer until = QDeadlineTimer(QDeadlineTimer::Forever); // when the action is abandoned
    // Returns the remaining steps for the user, which are printed when the action has ended.
    std::function<QString(const Core::ClusterSnapshot &)> epilogue;
};
ActionOptions actionOptionsOf(const CommandLine &line); // the first operand is the cluster

// Prompts on the terminal unless --yes is given. Fails with Refused if --yes alone would override a
// safeguard, and with Cancelled if the user declines.
Core::Expected<Core::Approval> obtainApproval(const Core::ActionPlan &plan,
                                              const ActionOptions &options);
} // namespace Ctl
