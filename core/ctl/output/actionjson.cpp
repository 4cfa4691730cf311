// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/actionjson.h"

#include "core/ctl/output/statusjson.h"

namespace Ctl
{
using namespace Core;

namespace
{
constexpr std::array roleWords{"observer", "operator", "administrator"};
constexpr std::array resultWords{"done",      "not-confirmed", "failed",
                                 "cancelled", "refused",       "unknown"};

void writeSafeState(JsonWriter &json, const SafeState &state)
{
    if (state.text.isEmpty())
        return json.null();
    json.object({{"state", rendered(state.text)}, {"command", orNull(state.command)}});
}

void writeStep(JsonWriter &json, const Step &step)
{
    json.object(
        {{"title", rendered(step.info.title)},
         {"command", step.info.preview},
         {"timeoutSeconds", step.info.timeout},
         {"pointOfNoReturn", step.info.pointOfNoReturn},
         {"effect", [&step](JsonWriter &to) { writeEffect(to, step.info.effect); }},
         {"safeState", [&step](JsonWriter &to) { writeSafeState(to, step.info.safeState); }}});
}

void writeCells(JsonWriter &json, const QList<Message> &cells)
{
    json.array(cells, [](JsonWriter &to, const Message &cell) { to.value(rendered(cell)); });
}

void writePlanTable(JsonWriter &json, const PlanTable &table)
{
    json.object({{"id", table.id},
                 {"title", rendered(table.title)},
                 {"columns", [&table](JsonWriter &to) { writeCells(to, table.columns); }},
                 {"rows", listOf(table.rows, writeCells)}});
}

void writeOutageRange(JsonWriter &json, const TimeRange &outage)
{
    using std::chrono::seconds;
    json.object({{"leastSeconds", std::chrono::floor<seconds>(outage.least)},
                 {"mostSeconds", std::chrono::ceil<seconds>(outage.most)}});
}

std::optional<bool> isPresent(Presence presence)
{
    return presence == Presence::Unpredicted ? std::nullopt
                                             : std::optional(presence == Presence::Present);
}

void writeGuestEndState(JsonWriter &json, const GuestEndState &guest)
{
    constexpr std::array changeWords{"unpredicted", "starts", "migrates", "restarts", "stops"};
    json.object({{"name", guest.name},
                 {"change",
                  guest.change ? stateKeyword(changeWords, *guest.change) : QStringLiteral("none")},
                 {"running", isPresent(guest.runs)},
                 {"node", orNull(guest.on)}});
}

void writeNodeEndState(JsonWriter &json, const NodeEndState &node)
{
    json.object({{"name", node.name}, {"member", isPresent(node.member)}});
}

void writeVerdictEndState(JsonWriter &json, const Verdict &verdict)
{
    json.object(
        {{"state", stateKeyword(verdictWords, verdict.state)},
         {"headline", rendered(verdict.headline)},
         {"reason",
          orNull(verdict.state == VerdictState::Ok ? QString() : rendered(verdict.reason))}});
}

void writeEndState(JsonWriter &json, const ActionPlan &plan, const EndState &end)
{
    constexpr std::array harmWords{"none", "pause", "outage", "down"};
    const Impact impact = plan.impact();
    json.object({{"harm", stateKeyword(harmWords, impact.harm)},
                 {"impact", rendered(impact.text)},
                 {"outage", orNull(plan.changes.outage, writeOutageRange)},
                 {"guests", listOf(end.guests, writeGuestEndState)},
                 {"nodes", listOf(end.nodes, writeNodeEndState)},
                 {"votes", end.voter.isEmpty() ? std::nullopt : std::optional(end.votes.left)},
                 {"service", orNull(end.service.after, writeVerdictEndState)},
                 {"data", orNull(end.data.after, writeVerdictEndState)},
                 {"nextFailure", orNull(end.failover.after, writeVerdictEndState)}});
}

void writePlan(JsonWriter &json, const ActionPlan &plan)
{
    json.members(
        {{"title", rendered(plan.title)},
         {"touches", plan.touches},
         {"blocked", plan.blocked()},
         {"needs", stateKeyword(roleWords, plan.needs)},
         {"confirmation",
          [&confirmation = plan.confirmation](JsonWriter &to) {
              to.object({{"type", orNull(confirmation.expected)}, {"reason", confirmation.reason}});
          }},
         {"findings", listOf(plan.findings, writeFinding)},
         {"tables", listOf(plan.tables, writePlanTable)},
         {"steps", listOf(plan.steps, writeStep)}});
}

QByteArray planDocumentWithMembers(const char *format, const QString &cluster,
                                   const ActionPlan &plan, const EndState &end,
                                   std::initializer_list<JsonWriter::Member> more)
{
    JsonWriter json;
    json.beginObject();
    json.members({{"format", format}, {"cluster", cluster}});
    writePlan(json, plan);
    json.key("endState");
    if (plan.blocked() || !plan.verb)
        json.null();
    else
        writeEndState(json, plan, end);
    json.members(more);
    json.endObject();
    return json.document();
}
} // namespace

void writeEffect(JsonWriter &json, const StepEffect &effect)
{
    if (effect.kind == EffectKind::Unknown)
        return json.null();
    json.object({{"kind", word(effect.kind)},
                 {"node", orNull(effect.node)},
                 {"vmid", effect.guest > 0 ? std::optional(effect.guest) : std::nullopt},
                 {"object", orNull(effect.object)},
                 {"file", orNull(effect.file)}});
}

void writeOutcome(JsonWriter &json, const Outcome &outcome)
{
    json.object({{"result", stateKeyword(resultWords, outcome.kind)},
                 {"message", orNull(rendered(outcome.result))}, // details of the result, if any
                 {"step", outcome.step < 0 ? std::nullopt : std::optional(outcome.step + 1)},
                 {"error", orNull(outcome.error, writeError)}});
}

QByteArray planDocument(const QString &cluster, const ActionPlan &plan, const EndState &end)
{
    return planDocumentWithMembers("plan", cluster, plan, end, {});
}

QByteArray actionDocument(const QString &cluster, const ActionPlan &plan, const EndState &end,
                          const QStringList &notes, const Outcome &outcome)
{
    return planDocumentWithMembers(
        "action", cluster, plan, end,
        {{"notes", notes}, {"outcome", [&](JsonWriter &to) { writeOutcome(to, outcome); }}});
}
} // namespace Ctl
