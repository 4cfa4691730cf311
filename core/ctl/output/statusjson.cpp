// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/statusjson.h"

#include "core/ctl/commands/guestlist.h"
#include "core/ctl/commands/jobs.h"
#include "core/ctl/commands/problems.h"
#include "core/ctl/output/remedyword.h"
#include "core/ctl/output/statusfacts.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/jobs.h"
#include "core/model/health/statusfindings.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/designrisks.h"
#include "core/model/prediction/nextfailure.h"

namespace Ctl
{
using namespace Core;

namespace
{
constexpr std::array linkWords{"cluster-network", "replication", "ipmi", "iscsi", "third-vote"};
} // namespace

QString observerJsonName(const Observer &observer)
{
    const NodeName *node = std::get_if<NodeName>(&observer);
    return node ? node->text() : QStringLiteral("workstation");
}

void writeEvidence(JsonWriter &json, const EvidenceRef &evidence)
{
    json.object({{"machine", evidence.machine}, {"probe", evidence.probe}});
}

void writeError(JsonWriter &json, const Error &error)
{
    json.object({{"message", rendered(error.what)}, {"detail", orNull(error.detail)}});
}

void writeFinding(JsonWriter &json, const Finding &finding)
{
    json.object(
        {{"id", finding.id},
         {"severity", word(finding.severity)},
         {"message", rendered(finding.text)},
         {"source", orNull(finding.source)},
         {"evidence", listOf(finding.evidence, writeEvidence)},
         {"since", orNull(finding.since ? finding.since->at.toString(Qt::ISODate) : QString())},
         {"orEarlier", finding.since && finding.since->orEarlier}});
}

namespace
{
void writeVerdictMembers(JsonWriter &json, const Verdict &verdict)
{
    json.members({{"verdict", stateKeyword(verdictWords, verdict.state)},
                  {"headline", orNull(rendered(verdict.headline))},
                  {"reason", orNull(rendered(verdict.reason))},
                  {"applies", verdict.applies}});
}

void writeVerdict(JsonWriter &json, const Verdict &verdict)
{
    json.beginObject();
    writeVerdictMembers(json, verdict);
    json.endObject();
}

std::optional<qint64> secondsOf(const std::optional<TimeRange> &range,
                                std::chrono::milliseconds TimeRange::*end)
{
    return range ? std::optional<qint64>(((*range).*end).count() / 1000) : std::nullopt;
}

void writeConsequence(JsonWriter &json, const Consequence &line)
{
    json.object({{"verdict", stateKeyword(verdictWords, line.state)},
                 {"message", rendered(line.text)},
                 {"fromSeconds", secondsOf(line.after, &TimeRange::least)},
                 {"toSeconds", secondsOf(line.after, &TimeRange::most)},
                 {"source", orNull(line.rule)},
                 {"evidence", listOf(line.evidence, writeEvidence)}});
}

void writeRequirement(JsonWriter &json, const Requirement &requirement)
{
    json.object({{"kind", word(requirement.kind)},
                 {"state", word(requirement.state)},
                 {"message", rendered(requirement.text)},
                 {"evidence", listOf(requirement.evidence, writeEvidence)}});
}

void writePredictedGuestOutcome(JsonWriter &json, const GuestFate &guest)
{
    json.object({{"vmid", guest.id},
                 {"name", guest.name},
                 {"fate", word(guest.fate)},
                 {"requirements", listOf(guest.requirements, writeRequirement)}});
}

void writePrediction(JsonWriter &json, const Prediction &prediction)
{
    json.beginObject();
    json.member("failures", listOf(prediction.failures, [](JsonWriter &to, const Failure &failure) {
                    to.object({{"kind", word(failure.kind)}, {"node", orNull(failure.node)}});
                }));
    if (!prediction.shared.isEmpty())
        json.member("shared", prediction.shared);
    json.members({{"verdict", stateKeyword(verdictWords, prediction.state)},
                  {"outcome", orNull(rendered(outcomeSummary(prediction)))},
                  {"timeline", listOf(prediction.timeline, writeConsequence)},
                  {"vms", listOf(prediction.guests, writePredictedGuestOutcome)}});
    if (prediction.designRisk)
        json.member("designRisk", riskId(prediction.failures));
    if (prediction.accepted)
        json.member("accepted", true);
    json.endObject();
}

void writeLinkEnd(JsonWriter &json, const LinkEnd &end)
{
    json.object({{"up", end.up},
                 {"carrier", end.carrier},
                 {"interface", orNull(end.interface)},
                 {"address", orNull(end.address)},
                 {"speedMbit", end.speedMbit}});
}

void writeLink(JsonWriter &json, const Link &link, const SnapshotStore &store)
{
    json.object({{"kind", stateKeyword(linkWords, link.kind)},
                 {"a", link.a},
                 {"b", link.b},
                 {"resource", orNull(link.resource)},
                 {"verdict", stateKeyword(verdictWords, stateOf(link, *store.current()))},
                 {"ends", listOfEntries(link.ends, [&](JsonWriter &to, auto end) {
                      writeFact(to, end.key(), *end, store, writeLinkEnd);
                  })}});
}

auto textFactWriter(const QString &text, const EvidenceRef &evidence, const SnapshotStore &store)
{
    Observed<QString> fact{orNull(text), {}, evidence};
    return [fact, &store](JsonWriter &json) {
        writeFact(json, Observer(fact.evidence.machine), fact, store,
                  [](JsonWriter &to, const QString &value) { to.value(value); });
    };
}

void writeServices(JsonWriter &json, const SnapshotStore &store)
{
    EvidenceRef evidence;
    const HaStatus *ha = mostReliableHaStatus(*store.current(), &evidence);
    json.array(ha ? ha->services : QList<HaService>(), [&](JsonWriter &to, const HaService &item) {
        const auto name
            = [](const std::optional<NodeName> &node) { return node ? node->text() : QString(); };
        to.object({{"name", item.name},
                   {"state", textFactWriter(word(item), evidence, store)},
                   {"owner", textFactWriter(name(item.owner), evidence, store)},
                   {"lastOwner", textFactWriter(name(item.lastOwner), evidence, store)}});
    });
}

void writeResources(JsonWriter &json, const ClusterSnapshot &snapshot)
{
    PacemakerStatus status;
    EvidenceRef evidence;
    if (mostReliableHaStatus(snapshot, &evidence))
        status = machineOf(snapshot, evidence.machine).pacemaker.value.value_or(PacemakerStatus());
    json.array(status.resources, [&status](JsonWriter &to, const PacemakerResource &resource) {
        QList<PacemakerFailCount> counts = status.failCounts;
        counts.removeIf(
            [&](const PacemakerFailCount &item) { return item.resource != baseId(resource.id); });
        const auto writeCount = [](JsonWriter &list, const PacemakerFailCount &item) {
            list.object(
                {{"node", item.node}, {"count", item.count}, {"bansNode", item.bansNode()}});
        };
        to.object({{"id", resource.id},
                   {"agent", resource.agent},
                   {"parent", orNull(resource.top)},
                   {"parentKind", orNull(word(resource.topKind))},
                   {"role", orNull(word(resource.role))},
                   {"nodes", resource.nodes},
                   {"managed", resource.managed},
                   {"failed", resource.failed},
                   {"failCounts", listOf(counts, writeCount)}});
    });
}

void writeGuests(JsonWriter &json, const SnapshotStore &store, const QDateTime &at)
{
    const GuestList list(*store.current(), at);
    json.array(list.guests(), [&](JsonWriter &to, const GuestView &guest) {
        const QString state = stateKeyword(guestWords, guest.state);
        to.beginObject();
        to.members({{"vmid", guest.id},
                    {"name", orNull(guest.name)},
                    {"highlyAvailable", guest.highlyAvailable},
                    {"home", orNull(guest.home)},
                    {"hosts", guest.hosts},
                    {"movingTo", orNull(guest.movingTo)},
                    {"mayRunTwice", guest.mayRunTwice},
                    {"ownerLost", guest.ownerLost},
                    {"state", textFactWriter(state, guest.evidence.value(0), store)}});
        list.writeDetails(to, guest);
        to.endObject();
    });
}

void writeVerdicts(JsonWriter &json, const Health &health, const ClusterSnapshot &snapshot)
{
    json.beginObject();
    json.members({{"service", [&](JsonWriter &to) { writeVerdict(to, health.service); }},
                  {"data", [&](JsonWriter &to) { writeVerdict(to, health.data); }}});
    json.key("nextFailure");
    json.beginObject();
    writeVerdictMembers(json, health.nextFailure);
    json.members({{"foretold", listOf(health.failures, writePrediction)},
                  {"designRisks", listOf(health.designRisks, writePrediction)},
                  {"pairs",
                   listOf(harmfulFailurePairs(health.failures, snapshot, replicationOf(snapshot)),
                          writePrediction)}});
    json.endObject();
    json.endObject();
}

void writeUrgentProblem(JsonWriter &json, const Problem &problem)
{
    json.object({{"verdict", stateKeyword(verdictWords, problem.state)},
                 {"what", rendered(problem.summary)},
                 {"next", orNull(rendered(problem.nextStep))},
                 {"remedy", orNull(remedyWord(problem.remedy))},
                 {"node", orNull(problem.node)},
                 {"resource", orNull(problem.resource)},
                 {"vmid", problem.guest > 0 ? std::optional(problem.guest) : std::nullopt}});
}
} // namespace

QByteArray statusDocument(const SnapshotStore &store, const Health &health,
                          const Problems &problems, const QDateTime &at, JsonWriter::Layout layout)
{
    const ClusterSnapshot &snapshot = *store.current();
    // Passes the store to each writer, for the additional data that it holds.
    const auto withStore = [&store](auto write) {
        return [&store, write](JsonWriter &to, const auto &item) { write(to, item, store); };
    };
    JsonWriter json(layout);
    json.object(
        {{"format", "status"},
         {"cluster", orNull(snapshot.clusterName)},
         {"at", at},
         {"verdicts", [&](JsonWriter &to) { writeVerdicts(to, health, snapshot); }},
         {"incident",
          [&](JsonWriter &to) { to.value(orNull(urgentProblem(problems), writeUrgentProblem)); }},
         {"problems", listOf(problems, problemWriter(snapshot))},
         {"jobs", [&](JsonWriter &to) { to.value(listOf(jobsOf(snapshot), writeJob)); }},
         {"machines", listOf(snapshot.machines, withStore(writeMachine))},
         {"links", listOf(snapshot.links, withStore(writeLink))},
         {"services", [&](JsonWriter &to) { writeServices(to, store); }},
         {"resources", [&](JsonWriter &to) { writeResources(to, snapshot); }},
         {"vms", [&](JsonWriter &to) { writeGuests(to, store, at); }},
         {"findings", listOf(statusFindingsOf(health, snapshot), writeFinding)}});
    return json.document();
}
} // namespace Ctl
