// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/scenariosteps.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr qsizetype stepsShown = 12;
constexpr qsizetype guestsNamed = 3;

struct StepText {
    Q_DECLARE_TR_FUNCTIONS(Gui::ScenarioSteps)
};

QString namesOrCount(const QStringList &names, bool resources)
{
    const int count = int(names.size());
    if (count <= guestsNamed)
        return names.join(u", ");
    return resources ? StepText::tr("%n resource(s)", nullptr, count)
                     : StepText::tr("%n guest(s)", nullptr, count);
}

QString requirementName(Core::RequirementKind kind)
{
    switch (kind) {
    case Core::RequirementKind::Quorum:
        return StepText::tr("Quorum");
    case Core::RequirementKind::HaManager:
        return StepText::tr("HA manager");
    case Core::RequirementKind::Fencing:
        return StepText::tr("Fencing");
    case Core::RequirementKind::Placement:
        return StepText::tr("Placement");
    case Core::RequirementKind::Storage:
        return StepText::tr("Storage");
    case Core::RequirementKind::Network:
        return StepText::tr("Network and hardware");
    case Core::RequirementKind::Memory:
        break;
    }
    return StepText::tr("Memory");
}

QList<ScenarioStep> truncateStepList(QList<ScenarioStep> steps)
{
    const int more = int(steps.size() - stepsShown);
    if (more <= 0)
        return steps;
    steps.resize(stepsShown);
    steps << ScenarioStep{
        .text = StepText::tr("%n more line(s). Use the filter to see them.", nullptr, more)};
    return steps;
}

// Returns nullopt if the filter hides all of the step's guests.
std::optional<ScenarioStep> guestStep(const Scenario &scenario, const Core::Consequence &line,
                                      const QString &filter, bool resources)
{
    ScenarioStep step;
    QStringList names;
    Core::Consequence reason{.state = line.state};
    for (qsizetype i = 0; i < scenario.prediction.guests.size(); ++i) {
        const Core::GuestFate &guest = scenario.prediction.guests[i];
        if (!line.guests.contains(guest.id) || !matchesFilter(guest, filter))
            continue;
        names << guest.name;
        reason.text = guest.why;
        step.tone = worse(step.tone, impactTone(scenario.impact(i)));
    }
    if (names.isEmpty())
        return std::nullopt;
    step.text = StepText::tr("%1: %2").arg(namesOrCount(names, resources),
                                           Core::rendered(Core::sentenceOf(reason)));
    return step;
}

struct OpenRequirement {
    Core::Requirement requirement;
    QStringList guests;
};

QList<OpenRequirement> groupRequirements(const Scenario &scenario, const QString &filter)
{
    QList<OpenRequirement> groups;
    for (qsizetype i = 0; i < scenario.prediction.guests.size(); ++i) {
        const Core::GuestFate &guest = scenario.prediction.guests[i];
        if (!matchesFilter(guest, filter) || scenario.impacts[i] == GuestImpact::NotUnderHa)
            continue;
        for (const Core::Requirement &entry : guest.requirements) {
            if (entry.state == Core::RequirementState::Met)
                continue;
            const auto group = std::ranges::find_if(groups, [&entry](const OpenRequirement &other) {
                return other.requirement.kind == entry.kind && other.requirement.text == entry.text;
            });
            if (group == groups.end())
                groups << OpenRequirement{entry, {guest.name}};
            else
                group->guests << guest.name;
        }
    }
    return groups;
}

bool appliesToNode(Core::RequirementKind kind)
{
    using enum Core::RequirementKind;
    return kind == Quorum || kind == HaManager || kind == Fencing || kind == Memory;
}
} // namespace

QList<ScenarioStep> failureSequenceSteps(const Scenario &scenario, const QString &filter,
                                         bool resources)
{
    QList<ScenarioStep> steps;
    for (const Core::Consequence &line : scenario.prediction.timeline) {
        std::optional<ScenarioStep> step;
        if (line.turn == Core::Turn::Guests && !line.guests.isEmpty())
            step = guestStep(scenario, line, filter, resources);
        else
            step = {.tone = toneOf(line.state), .text = Core::rendered(Core::sentenceOf(line))};
        if (!step)
            continue;
        if (step->tone == Tone::Ok && scenario.staleEvidence)
            step->tone = Tone::Unknown;
        if (line.after)
            step->label = rangeText(*line.after);
        step->evidence = line.evidence;
        steps << *step;
    }
    return truncateStepList(steps);
}

QList<ScenarioStep> openRequirementsOf(const Scenario &scenario, const QString &filter,
                                       bool resources)
{
    QList<ScenarioStep> steps;
    if (scenario.staleEvidence)
        steps << ScenarioStep{StepText::tr("Evidence"),
                              Tone::Unknown,
                              StepText::tr("Not verified: the data is out of date"),
                              {*scenario.staleEvidence}};
    for (const auto &[requirement, guests] : groupRequirements(scenario, filter)) {
        const bool unchecked = requirement.state == Core::RequirementState::Unchecked;
        QString text = Core::rendered(requirement.text);
        if (!appliesToNode(requirement.kind))
            text = StepText::tr("%1 (%2)").arg(text, namesOrCount(guests, resources));
        steps << ScenarioStep{
            requirementName(requirement.kind), unchecked ? Tone::Unknown : Tone::Warning,
            (unchecked ? StepText::tr("Not verified: %1") : StepText::tr("Not met: %1")).arg(text),
            requirement.evidence};
    }
    return truncateStepList(steps);
}
} // namespace Gui
