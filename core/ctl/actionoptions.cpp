// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/actionoptions.h"

#include "core/action/engine/approval.h"
#include "core/action/safety/copyguard.h"
#include "core/base/terminal.h"
#include "core/ctl/console.h"

namespace Ctl
{
using namespace Core;

namespace
{
// Reads a line from the terminal; empty at end of input.
QString promptForLine(const Message &question)
{
    writeToTerminal(stderr, printable(rendered(question) + u' '));
    return readTerminalLine(stdin);
}

// Returns nothing if --yes is not enough.
std::optional<QString> automaticConfirmation(const ActionPlan &plan)
{
    const bool overrides = plan.needs == UserRole::Administrator
        && plan.confirmation.kind == ConfirmationKind::TypeName;
    if (overrides || plan.confirmation.stopsService || losesWrites(plan))
        return std::nullopt;
    return plan.confirmation.expected;
}

std::optional<QString> promptForConfirmation(const ActionPlan &plan)
{
    if (plan.confirmation.kind == ConfirmationKind::TypeName)
        return promptForLine(Message::tr("Type %1 to confirm:", {plan.confirmation.expected}));
    const bool asks = std::any_of(plan.steps.cbegin(), plan.steps.cend(),
                                  [](const Step &step) { return step.info.pointOfNoReturn; });
    const QString yes = rendered(Message::tr("yes"));
    if (asks && promptForLine(Message::tr("Type “%1” to confirm:", {yes})) != yes)
        return std::nullopt;
    return QString();
}
} // namespace

QList<Option> withActionOptions(const QList<Option> &commandOptions)
{
    return commandOptions
        + QList{planOption, yesOption, confirmOption, reasonOption, verbosePlanOption, jsonOption};
}

ActionOptions actionOptionsOf(const CommandLine &line)
{
    ActionOptions options;
    options.plan = line.has(planOption);
    options.yes = line.has(yesOption);
    options.json = line.has(jsonOption);
    options.verbosity = line.has(verbosePlanOption) ? Verbosity::Verbose : Verbosity::Normal;
    options.confirm = line.values(confirmOption);
    options.reason = line.value(reasonOption).value_or(QString());
    options.cluster = line.operands().value(0);
    return options;
}

Expected<Approval> obtainApproval(const ActionPlan &plan, const ActionOptions &options)
{
    Approval approval{{}, options.reason};
    if (!options.yes && plan.confirmation.reason && approval.reason.isEmpty())
        approval.reason = promptForLine(Message::tr("Reason for this action:"));
    std::optional<QString> typed;
    if (plan.confirmation.kind == ConfirmationKind::TypeName && !options.confirm.isEmpty())
        typed = options.confirm.contains(plan.confirmation.expected) ? plan.confirmation.expected
                                                                     : options.confirm.last();
    if (!typed)
        typed = options.yes ? automaticConfirmation(plan) : promptForConfirmation(plan);
    if (typed) {
        approval.typed = *typed;
        // The engine checks the name, but accepts most plans without a reason.
        const std::optional<Error> approvalProblem = approvalError(plan.confirmation, approval);
        if (approvalProblem && plan.confirmation.reason && approval.reason.trimmed().isEmpty())
            return tl::unexpected(*approvalProblem);
        return approval;
    }
    if (!options.yes)
        return failure(ErrorKind::Cancelled, Message::tr("Cancelled"));
    if (losesWrites(plan))
        return failure(ErrorKind::Refused,
                       Message::tr("This action can lose writes, so --yes is not enough. "
                                   "Add --confirm \"%1\"",
                                   {plan.confirmation.expected}));
    if (plan.needs != UserRole::Administrator)
        return failure(ErrorKind::Refused,
                       Message::tr("This action leaves a service stopped, so --yes is not enough. "
                                   "Add --confirm \"%1\"",
                                   {plan.confirmation.expected}));
    if (!requiredConfirmation(plan).reason)
        return failure(ErrorKind::Refused,
                       Message::tr("This action requires a typed confirmation, so --yes is not "
                                   "enough. Add --confirm \"%1\"",
                                   {plan.confirmation.expected}));
    return failure(ErrorKind::Refused,
                   Message::tr("This action overrides a cluster safeguard, so --yes is not enough. "
                               "Add --confirm \"%1\"",
                               {plan.confirmation.expected}));
}
} // namespace Ctl
