// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/risk.h"

#include "core/base/terminal.h"
#include "core/base/username.h"
#include "core/config/profilefile.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/incidentsources.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/pollonce.h"
#include "core/ctl/storedincidents.h"
#include "core/incidents/acceptances.h"
#include "core/model/prediction/designrisks.h"

namespace Ctl
{
using namespace Core;

namespace
{
int printRisks(Session &session, bool json)
{
    if (const std::optional<int> refused = refuseUnreachable(*session.store().current()))
        return *refused;
    loadStoredIncidents(session);
    const QList<Prediction> risks = session.monitor().view().health.designRisks;
    if (json) {
        const auto writeRisk = [](JsonWriter &to, const Prediction &risk) {
            to.object({{"id", riskId(risk.failures)},
                       {"accepted", risk.accepted},
                       {"failure", rendered(sentenceOf(risk))},
                       {"outcome", orNull(rendered(outcomeSummary(risk)))}});
        };
        JsonWriter document;
        document.object({{"format", "risks"}, {"risks", listOf(risks, writeRisk)}});
        writeToTerminal(stdout, document.document());
        return Done;
    }
    for (const Prediction &risk : risks) {
        const QString id = riskId(risk.failures);
        printMessage(risk.accepted ? Message::tr("Risk %1 is accepted.", {id})
                                   : Message::tr("Risk %1 is open.", {id}));
        printToStdout(QStringLiteral("  %1\n  %2\n")
                          .arg(rendered(sentenceOf(risk)), rendered(outcomeSummary(risk))));
    }
    if (risks.isEmpty())
        printMessage(Message::tr("No design risk was found."));
    return Done;
}

int listRisks(const CommandLine &line)
{
    return pollWithBmcs(line.argument("CLUSTER"), "risk", [&line](Session &session) {
        return printRisks(session, line.has(jsonOption));
    });
}

int runRisk(const CommandLine &line)
{
    const QStringList &arguments = line.operands();
    const bool accept = arguments.value(1) == u"accept";
    if (arguments.size() != 3 || (!accept && arguments.at(1) != u"reopen"))
        return wrongUsage(Message::tr("expected a CLUSTER, accept or reopen, and an ID"), "risk");
    std::variant<ClusterProfile, int> loaded = loadProfileOrExitCode(arguments.at(0), "risk");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    auto &profile = std::get<ClusterProfile>(loaded);
    QList<NodeName> nodes;
    for (const ProfileMachine &machine : std::as_const(profile.machines)) {
        if (machine.kind == ProfileMachineKind::Node)
            nodes << machine.name;
    }
    const QString &id = arguments.at(2);
    const QStringList known = possibleRiskIds(nodes);
    if (!known.contains(id))
        return wrongUsage(Message::tr("unknown risk %1; expected one of: %2",
                                      {id, known.join(QStringLiteral(", "))}),
                          "risk");
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const Acceptance acceptance{.problem = problemIdOfRisk(id),
                                .at = now,
                                .author = userName(),
                                .reason = QStringLiteral("binomectl risk")};
    if (const Expected<void> saved
        = storeDecisions(profile.name, {accept ? acceptance : revokedAcceptance(acceptance, now)});
        !saved)
        return ended(NotWell, saved.error().what);
    printMessage(accept ? Message::tr("Risk %1 is accepted.", {id})
                        : Message::tr("Risk %1 is open.", {id}));
    exchangeWithWatcher(profile); // a failure is reported, and the next exchange catches up
    return Done;
}
} // namespace

Subcommand riskSubcommand()
{
    return {.name = "risk",
            .run = runRisk,
            .summary = QT_TRANSLATE_NOOP("Core", "list design risks, and accept or reopen them"),
            .manual = "binomectl",
            .forms
            = {{"CLUSTER [list]", QT_TRANSLATE_NOOP("Core", "List the design risks and their IDs."),
                QList<Option>{jsonOption}, listRisks},
               {"CLUSTER accept ID",
                QT_TRANSLATE_NOOP(
                    "Core", "Keep the risk listed, but leave it out of the Failover verdict."),
                QList<Option>{}},
               {"CLUSTER reopen ID", QT_TRANSLATE_NOOP("Core", "Count the risk again."),
                QList<Option>{}}},
            .options = {jsonOption},
            .notes = QT_TRANSLATE_NOOP("Core", "The problems command can also record a reason."),
            .example = "risk production reopen ID"};
}
} // namespace Ctl
