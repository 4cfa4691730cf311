// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvecommands.h"

#include "core/action/safety/safeguards.h"
#include "core/stack/pve/pveplan.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QString recordFolder = u"/etc/pve/binome/"_s;

constexpr auto uninterruptedScript = R"sh(since=$(date +%s)
systemd-run --quiet --wait --collect --unit=binome-setup "$@"; status=$?
journalctl --sync
journalctl --quiet --lines=20 --output=cat --since="@$since" _SYSTEMD_UNIT=binome-setup.service >&2
exit $status)sh";

// pmxcfs creates a file and writes its content in two transactions. An empty record counts as none.
constexpr auto recordScript = R"(mkdir -p /etc/pve/binome && echo "$2" >"/etc/pve/binome/$1")";
} // namespace

Step transientUnitStep(StepInfo info, const MachineCommand &command, const QList<StateTest> &tests)
{
    Command unit = shellCommand(uninterruptedScript,
                                QStringList{command.command.program} + command.command.arguments);
    unit.shownAs = previewOf(command.command);
    unit.timeout = info.timeout;
    Step step = stepWithStateTests(std::move(info), {command}, {});
    step.verify = [tests](Shell &shell) { return awaitTests(shell, tests, 5min); };
    step.execute = [on = command.on, unit, tests](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> output = runChecked(shell, on, unit);
        if (!output)
            return tl::unexpected(output.error());
        const Expected<void> reached = awaitTests(shell, tests, 2min);
        if (reached)
            return {};
        const QString text = QString::fromUtf8(output->err).trimmed();
        return failure(ErrorKind::CommandFailed,
                       Message::tr("%1 Last output: %2",
                                   {MessageList{reached.error().what}, text.section(u'\n', -1)}),
                       text);
    };
    return step;
}

Command pveRecordCommand(const QString &name, const QString &value)
{
    return visibleScript(recordScript, {name, value});
}

Step pveRecordStep(const SetupSpec &spec, const QString &name, const QString &value)
{
    const QString path = recordFolder + name;
    return stepWithStateTests(
        {.title = Message::tr("Record the result in /etc/pve"), .copies = CopyEffects::none()},
        {{spec.nodes[0].name, pveRecordCommand(name, value)}},
        {{spec.nodes[1].name, commandLine({u"test"_s, u"-s"_s, path}),
          Message::tr("%1 was not written. Check the quorum.", {path})}});
}

Step pveRecordOnStep(const Message &title, const NodeName &node, const QString &name,
                     const QString &value)
{
    const QString path = recordFolder + name;
    return stepWithStateTests({.title = title, .copies = CopyEffects::none()},
                              {{node, pveRecordCommand(name, value)}},
                              {{node, commandLine({u"test"_s, u"-s"_s, path}),
                                Message::tr("%1 was not written. Check the quorum.", {path})}});
}

Step pveDeleteRecordsStep(const SetupSpec &spec, const QStringList &names)
{
    QStringList paths;
    QList<StateTest> tests;
    for (const QString &name : names) {
        paths << recordFolder + name;
        tests.append({spec.nodes[1].name, commandLine({u"test"_s, u"!"_s, u"-e"_s, paths.last()}),
                      Message::tr("%1 was not removed. Check the quorum.", {paths.last()})});
    }
    return stepWithStateTests(
        {.title = Message::tr("Remove the stored setup status from the cluster"),
         .copies = CopyEffects::none()},
        {{spec.nodes[0].name, commandLine(QStringList{u"rm"_s, u"-f"_s} + paths)}}, tests);
}

void addPveAction(const Verb &verb, const ClusterSnapshot &snapshot, ActionPlan &plan)
{
    ActionPlan action = withSafeguards(pvePlannerFor(verb.kind)(verb, snapshot), snapshot);
    for (const Finding &finding : std::as_const(action.findings))
        addFinding(plan, finding);
    plan.title = action.title;
    plan.changes = action.changes;
    plan.confirmation = action.confirmation;
    plan.verb = action.verb;
    append(plan.steps, std::move(action.steps));
}
} // namespace Core
