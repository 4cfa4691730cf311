// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"

#include <QDeadlineTimer>

namespace Ctl
{
struct ActionOptions {
    bool plan = false; // print it and do nothing
    bool yes = false; // ask nothing
    bool json = false; // one document on stdout, text on stderr
    std::optional<QString> confirm; // given for what a person would type
    QString reason;
    QString cluster; // as the user named it, for the commands that a result suggests
    bool fencePaths = false; // by the command: the plan rests on them, and they are tried before it
    bool watcher = false; // by the command: the plan runs on the watcher's machine
    bool bypassesLock = false; // see Approval
    std::optional<std::chrono::seconds> longestWait; // for the first snapshot; none: toAct
    QDeadlineTimer until = QDeadlineTimer(QDeadlineTimer::Forever); // then it is given up
    // Printed when the action has ended: what is left to do.
    std::function<QString(const Core::ClusterSnapshot &)> epilogue;
};
// Takes `option` and the text behind it out of the arguments. False: there is none behind it.
bool takeText(QStringList &arguments, const QString &option, std::optional<QString> &text);
// Takes --plan, --yes, --json, --confirm TEXT and --reason TEXT out of the arguments. The exit code
// when they are wrong.
std::optional<int> takeActionOptions(QStringList &arguments, ActionOptions &options,
                                     const char *commandName);

// What was typed, or stands for it. Asks on the terminal unless --yes is given, which never
// overrides an interlock by itself: Refused, with what is missing. Cancelled: the person said no.
Core::Expected<Core::Approval> approvalOf(const Core::ActionPlan &plan,
                                          const ActionOptions &options);
} // namespace Ctl
