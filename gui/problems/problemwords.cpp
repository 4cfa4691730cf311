// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/problems/problemwords.h"

#include "core/action/safety/verbcommand.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/vm.h"
#include "gui/base/words.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
struct ProblemWords {
    Q_DECLARE_TR_FUNCTIONS(Gui::ProblemWords)
};

bool concernsFailover(const Core::Problem &problem)
{
    return problem.verdict == Core::VerdictKind::Failover
        || problem.kind == Core::ProblemKind::DesignRisk;
}
} // namespace

ProblemGroup groupOf(const Core::Problem &problem)
{
    if (concernsFailover(problem))
        return ProblemGroup::NextFailure;
    return problem.isAdvice() ? ProblemGroup::Advice : ProblemGroup::Now;
}

QString groupTitle(ProblemGroup group)
{
    switch (group) {
    case ProblemGroup::Now:
        return ProblemWords::tr("Now");
    case ProblemGroup::NextFailure:
        return ProblemWords::tr("At the next failure");
    case ProblemGroup::Advice:
        break;
    }
    return ProblemWords::tr("Advice");
}

void insertClusterName(Core::Problem &problem, const QString &cluster)
{
    for (Core::Message *text :
         {&problem.title, &problem.cause, &problem.consequence, &problem.nextStep}) {
        const QString original = Core::rendered(*text);
        if (const QString named = Core::withClusterName(original, cluster); named != original)
            *text = Core::message("%1", {named});
    }
}

QString problemTitle(const Core::Problem &problem)
{
    const QString title = Core::rendered(problem.title);
    // These titles get a prefix instead of a capital, because many begin with the name of an option
    // or a daemon.
    if (problem.kind == Core::ProblemKind::ConfigurationWarning)
        return ProblemWords::tr("Configuration: %1").arg(title);
    return title;
}

Tone problemTone(const Core::Problem &problem)
{
    if (problem.kind == Core::ProblemKind::DesignRisk && !problem.acceptance)
        return Tone::Warning; // as on the Failover page
    return problem.isAdvice() ? Tone::Neutral : toneOf(problem.state);
}

Subject problemSubject(const Core::Problem &problem)
{
    if (problem.guest > 0)
        return guestSubject(problem.guest);
    if (!problem.resource.isEmpty())
        return resourceSubject(problem.resource);
    return problem.node.isEmpty() ? Subject() : machineSubject(problem.node);
}

QString problemAge(const Core::Problem &problem, const QDateTime &now)
{
    using namespace std::chrono;
    if (problem.kind == Core::ProblemKind::DesignRisk)
        return ProblemWords::tr("By design");
    // Advice has no meaningful age: it would only be the time since the cluster was opened.
    if (problem.isAdvice() || !problem.since || !problem.since->at.isValid())
        return {};
    const seconds age(problem.since->at.secsTo(now));
    if (age < seconds(10)) // such ages would be formatted with tenths
        return problem.since->orEarlier ? QString() : ProblemWords::tr("New");
    seconds shown = age < hours(1) ? floor<minutes>(age) : floor<hours>(age);
    if (age < minutes(2)) // such ages are formatted in seconds
        shown = age;
    const QString text = Core::durationText(shown);
    return problem.since->orEarlier ? ProblemWords::tr("%1 or more").arg(text) : text;
}

QString acceptanceSentence(const Core::Acceptance &acceptance)
{
    if (!acceptance.at.isValid())
        return ProblemWords::tr("Accepted in the profile");
    if (!acceptance.until.isValid())
        return ProblemWords::tr("Accepted by %1: %2").arg(acceptance.author, acceptance.reason);
    return ProblemWords::tr("Accepted by %1 until %2: %3")
        .arg(acceptance.author, Words::moment(acceptance.until), acceptance.reason);
}

namespace
{
QString guestRemedyText(const Core::Problem &problem)
{
    if (problem.remedy == Core::Remedy::Unfreeze)
        return ProblemWords::tr("Unfreeze…");
    // The number of a Pacemaker resource means nothing to users.
    const bool hasId = !Core::isIdFromGuestName(problem.guest);
    if (problem.remedy == Core::Remedy::Migrate)
        return hasId ? ProblemWords::tr("Migrate %1…").arg(problem.guest)
                     : ProblemWords::tr("Migrate…");
    return hasId ? ProblemWords::tr("Reset %1…").arg(problem.guest) : ProblemWords::tr("Clean up…");
}

QString copyRemedyText(const Core::Problem &problem)
{
    if (problem.remedy == Core::Remedy::StartOlderCopy)
        return ProblemWords::tr("Start from the older copy…");
    if (problem.remedy == Core::Remedy::TakeOver)
        return ProblemWords::tr("Take over…");
    if (problem.remedy == Core::Remedy::DisableGuest)
        return ProblemWords::tr("Keep it stopped…");
    if (problem.remedy == Core::Remedy::Disconnect)
        return ProblemWords::tr("Disconnect %1…").arg(problem.resource.text());
    if (problem.remedy == Core::Remedy::Demote)
        return ProblemWords::tr("Make %1 Secondary…").arg(problem.resource.text());
    return ProblemWords::tr("Make %1 Primary…").arg(problem.resource.text());
}
} // namespace

QString remedyText(const Core::Problem &problem)
{
    switch (problem.remedy) {
    case Core::Remedy::None:
        return {};
    case Core::Remedy::AckFence:
        return ProblemWords::tr("Confirm %1 is off…").arg(problem.node.text());
    case Core::Remedy::LowerVotes:
        return ProblemWords::tr("Force quorum on %1…").arg(problem.node.text());
    case Core::Remedy::PowerOn:
        return ProblemWords::tr("Power on %1…").arg(problem.node.text());
    case Core::Remedy::RestoreNode:
        return ProblemWords::tr("Restore redundancy…");
    case Core::Remedy::PauseReplication:
        return ProblemWords::tr("Pause replication…");
    case Core::Remedy::DiscardWrites:
        return ProblemWords::tr("Discard…");
    case Core::Remedy::ReplaceDisk:
        return ProblemWords::tr("Replace disk…");
    case Core::Remedy::PowerOff:
        return ProblemWords::tr("Power off %1…").arg(problem.node.text());
    case Core::Remedy::RestartDaemons:
        return ProblemWords::tr("Restart services…");
    case Core::Remedy::ResumeJob:
        return ProblemWords::tr("Resume…");
    case Core::Remedy::AbandonJob:
        return ProblemWords::tr("Abandon…");
    case Core::Remedy::RunDrill:
        return ProblemWords::tr("Run a drill…");
    case Core::Remedy::RepairSplitBrain:
        return ProblemWords::tr("Repair…");
    case Core::Remedy::ResetService:
    case Core::Remedy::Migrate:
    case Core::Remedy::Unfreeze:
        return guestRemedyText(problem);
    case Core::Remedy::StartGuest:
    case Core::Remedy::StartCluster:
        return ProblemWords::tr("Start…");
    case Core::Remedy::StartOlderCopy:
    case Core::Remedy::DisableGuest:
    case Core::Remedy::Disconnect:
    case Core::Remedy::Demote:
    case Core::Remedy::Promote:
    case Core::Remedy::TakeOver:
        return copyRemedyText(problem);
    case Core::Remedy::ClearConstraints:
        return ProblemWords::tr("Clear constraints…");
    case Core::Remedy::Replicate:
        return ProblemWords::tr("Replicate…");
    case Core::Remedy::AttachDisk:
        return ProblemWords::tr("Attach…");
    case Core::Remedy::RestoreVotes:
        return ProblemWords::tr("Restore the votes…");
    case Core::Remedy::JoinCluster:
        return ProblemWords::tr("Join…");
    case Core::Remedy::EndMaintenance:
    case Core::Remedy::ArmHa:
        return ProblemWords::tr("End maintenance…");
    }
    return {};
}

const Core::Problem &fixableMemberOf(const Core::ProblemRow &row)
{
    const Core::Problem *fixable = Core::firstOf(row.members, [](const Core::Problem &member) {
        return !primaryProblemFix(member).text.isEmpty();
    });
    return fixable ? *fixable : row.members.first();
}

ProblemFix primaryProblemFix(const Core::Problem &problem)
{
    if (problem.remedy != Core::Remedy::None)
        return {.text = remedyText(problem)};
    if (problem.kind == Core::ProblemKind::ConfigurationWarning
        && (!problem.nextStep.isEmpty() || problem.subject.startsWith(u"C05")))
        return {ProblemWords::tr("Fix…"), u"configuration"_s};
    if (problem.kind == Core::ProblemKind::NoWatcher)
        return {ProblemWords::tr("Set up alerts…"), u"setup"_s};
    if (!setupStageOf(problem).isEmpty())
        return {ProblemWords::tr("Fix…"), u"setup"_s};
    return {};
}

QString setupStageOf(const Core::Problem &problem)
{
    using enum Core::ProblemKind;
    constexpr std::array hostSettings{HandlerRace,       HandlerTooOld,      HandlerMissing,
                                      InterfaceShadowed, LibvirtStopsGuests, UnattendedUpgrades};
    if (problem.kind == Core::ProblemKind::SetupFailed)
        return problem.subject;
    if (problem.kind == Core::ProblemKind::NoWatcher)
        return u"alerts"_s;
    return std::ranges::count(hostSettings, problem.kind) > 0 ? u"host-settings"_s : QString();
}

QString nextStepText(const Core::Problem &problem)
{
    if (!problem.nextStep.isEmpty() || problem.kind != Core::ProblemKind::ConfigurationWarning
        || !primaryProblemFix(problem).text.isEmpty())
        return Core::rendered(problem.nextStep);
    const int line = problem.evidence.value(0).firstLine;
    if (line == 0)
        return ProblemWords::tr("Make this change on the Configuration page, then activate it");
    return ProblemWords::tr("Correct line %1 on the Configuration page, then activate the file")
        .arg(line);
}
} // namespace Gui
