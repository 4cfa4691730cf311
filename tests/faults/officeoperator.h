// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/corosync/updatescripts.h"
#include "core/stack/stacks.h"
#include "office/layout.h"
#include "tests/faults/faultyconsole.h"
#include "tests/faults/officecluster.h"

namespace Faults
{
// Runs plans on an Office cluster with few guests, and lists the changes that they request.
class OfficeOperator
{
public:
    // The guests are under HA. By default, VM 100 is on node1 and VM 103 on node2.
    explicit OfficeOperator(const std::set<int> &guests = {100, 103}) : cluster(1, layoutOf(guests))
    {
    }

    Core::ActionPlan plan(Core::VerbKind kind = Core::VerbKind::UpdateNodes)
    {
        Console console(*this, {});
        Core::ActionPlan made = Core::planVerb({kind, nodeName(1)}, *console.freshSnapshot());
        while (const std::optional<Core::PlanQuery> query = made.query)
            made = query->complete(console.run(query->on, query->command));
        return made;
    }

    // Returns what the user reads, or an empty text if the plan ends Done.
    QString run(const Core::ActionPlan &approved, const Fault &fault = {})
    {
        if (approved.blocked())
            return logText(approved.findings.first().text);
        const ActionResult result = resultOf(approved, fault);
        if (result.outcome.kind == Core::OutcomeKind::Done)
            return {};
        return QStringLiteral("not done: ") + result.text();
    }

    ActionResult resultOf(const Core::ActionPlan &approved, const Fault &fault = {})
    {
        return Console(*this, fault).runPlan(approved);
    }

    QString history() const { return changes.join(QStringLiteral(", ")); }

    OfficeCluster cluster;
    QStringList changes; // "node1 out", "node1 upgrade", "node1 reboot", "ct:200 stopped"
    int lostConnections = 0; // while an upgrade is being followed
    std::function<void(const Core::Command &)> beforeCommand;
    // For facts that the Office cluster does not simulate.
    std::function<void(const Core::NodeName &, QByteArray &)> editSurvey;
    std::function<void(Core::ClusterSnapshot &)> editSnapshot;

private:
    class Console : public FaultyConsole
    {
    public:
        Console(OfficeOperator &owner, const Fault &fault)
            : FaultyConsole(owner.cluster, fault), m_owner(owner)
        {
        }

        Core::Expected<Core::CommandOutput> run(const Core::NodeName &on,
                                                const Core::Command &command) override
        {
            if (command == Core::followUpgradeCommand() && m_owner.lostConnections-- > 0)
                return Core::failure(Core::ErrorKind::Unreachable,
                                     Core::message("connection lost"));
            if (m_owner.beforeCommand)
                m_owner.beforeCommand(command);
            Core::Expected<Core::CommandOutput> output = FaultyConsole::run(on, command);
            if (const QString change = changeBy(on, command); output && !change.isEmpty())
                m_owner.changes << change;
            if (output && m_owner.editSurvey && command == Core::packageSurveyCommand())
                m_owner.editSurvey(on, output->out);
            return output;
        }

        Core::SnapshotPtr freshSnapshot() override
        {
            Core::ClusterSnapshot now = *FaultyConsole::freshSnapshot();
            if (m_owner.editSnapshot)
                m_owner.editSnapshot(now);
            return std::make_shared<const Core::ClusterSnapshot>(std::move(now));
        }

    private:
        OfficeOperator &m_owner;
    };

    static QString changeBy(const Core::NodeName &on, const Core::Command &command)
    {
        using namespace Qt::StringLiterals;
        const QStringList &words = command.arguments;
        if (command == Core::startUpgradeCommand())
            return on.text() + u" upgrade"_s;
        if (command.program == u"shutdown")
            return on.text() + u" reboot"_s;
        if (words.contains(u"--state"))
            return words[1] + u' ' + words.last();
        if (words.contains(u"node-maintenance"))
            return words.last() + (words.contains(u"enable") ? u" out"_s : u" in"_s);
        return {};
    }

    static Office::SharedFiles layoutOf(const std::set<int> &guests)
    {
        Office::SharedFiles layout = officeLayoutWith(guests);
        for (const int guest : guests)
            layout.resources[guest] = Office::HaRequest::Started;
        return layout;
    }
};
} // namespace Faults
