// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/vm.h"
#include "tests/testmain.h"
#include "tests/unit/blockerrows.h"
#include "tests/unit/cablepair.h"
#include "tests/unit/pacemakerpair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using PacemakerPair::n1;
using PacemakerPair::n2;
using PacemakerPair::Outputs;

namespace
{
std::function<void(Outputs &)> replacing(const QByteArray &before, const QByteArray &after)
{
    return [=](Outputs &outputs) { outputs.replace(before, after); };
}

const auto standbyOfN2 = replacing(R"(id="2" online="true" standby="false")",
                                   R"(id="2" online="true" standby="true")");

Verb verbOnResource(VerbKind kind, const QString &resource, const NodeName &target = {})
{
    return {.kind = kind, .target = target, .vmid = idFromGuestName(resource)};
}

// The cable was out, so vm2 has written only to n1, which has now lost power.
ClusterSnapshot withCopyOfVm2OnN2(const QByteArray &disk)
{
    using namespace CablePair;
    Outputs outputs = outputsWith(Cable::Pulled);
    outputs.replace(activeResource("vm2", "ocf:heartbeat:VirtualDomain", "Started", "n1"),
                    "<resource id='vm2' resource_agent='ocf:heartbeat:VirtualDomain' "
                    "role='Stopped' active='false' managed='true' failed='false'/>");
    outputs.replace(R"(name="n1" id="1" online="true")", R"(name="n1" id="1" online="false")");
    outputs.replace("Secondary/Unknown ds:UpToDate", "Secondary/Unknown ds:" + disk);
    outputs.byNode[n1].clear();
    ClusterSnapshot snapshot = outputs.snapshot();
    snapshot.machines[n1].contact.state = ContactState::Lost;
    return snapshot;
}

// All resources move from one node to the other. The nodes are given by their ids.
QByteArray drainTrial(const QByteArray &from, const QByteArray &to)
{
    const QByteArray healthy = PacemakerPair::captured(u"healthy.crm-mon"_s);
    const auto entry = [](const QByteArray &id, const char *rest) -> QByteArray {
        return "name=\"n" + id + "\" id=\"" + id + "\" " + rest;
    };
    QByteArray drained = healthy;
    drained.replace(entry(from, "cached"), entry(to, "cached"));
    drained.replace(entry(from, R"(online="true" standby="false")"),
                    entry(from, R"(online="true" standby="true")"));
    return "== basis\n" + healthy + "== change\n" + drained;
}

// Answers the surveys of both nodes, the trials of both drains, and the trial of the whole update.
ActionPlan updateWithSimulation(int exitCode, const QByteArray &trial)
{
    const QByteArray survey = "running 6.1.0\nboot 6.1.0\nmanager apt-get\n"
                              "Inst vim [9.0] (9.1 Debian:12 [amd64])\nend\n";
    ActionPlan plan = planVerb({VerbKind::UpdateNodes, n1}, Outputs().snapshot());
    const auto answer = [&plan](int status, const QByteArray &output) {
        if (const std::optional<PlanQuery> query = plan.query)
            plan = query->complete(CommandOutput{.exitCode = status, .out = output});
    };
    for (const QByteArray &output : {survey, survey, drainTrial("1", "2"), drainTrial("2", "1")})
        answer(0, output);
    answer(exitCode, trial);
    return plan;
}
} // namespace

class TstPacemakerBlockers : public QObject
{
    Q_OBJECT
private slots:
    void actionsOnNodes_data()
    {
        addBlockerColumns();
        BlockerRows(Outputs(), {VerbKind::Fence, n2})
            .add("fencing.off", "stonith is disabled",
                 replacing(R"(stonith-enabled="true")", R"(stonith-enabled="false")"));
        BlockerRows(Outputs(), {VerbKind::StopBoth, n1})
            .add("services.stay", "unmanaged resources",
                 replacing(R"(managed="true")", R"(managed="false")"));
        const BlockerRows standby(Outputs(), {VerbKind::Maintenance, n2});
        standby.add("node.maintenance", "already in standby", standbyOfN2);
        standby.add("service.manager", "Pacemaker is stopped", [](Outputs &outputs) {
            for (auto &ofNode : outputs.byNode)
                ofNode.remove(u"crm-mon"_s);
        });
        BlockerRows(Outputs(), {VerbKind::DrillPowerLoss, n2})
            .add("drill.standby", "the node is in standby", standbyOfN2);
        const QByteArray trial = PacemakerPair::captured(u"move-nfs.trial"_s);
        const ActionPlan update = updateWithSimulation(0, trial);
        addBlockerRow("update.simulation", "crm_simulate fails", update,
                      updateWithSimulation(1, {}));
        addBlockerRow("update.simulation", "its output is cut short", update,
                      updateWithSimulation(0, trial.first(trial.size() / 2)));
        addBlockerRow("update.simulation", "its last state is missing", update,
                      updateWithSimulation(0, trial.first(trial.indexOf("== follow-up"))));
    }
    void actionsOnNodes() { verifyBlockerRow(); }

    void actionsOnResources_data()
    {
        addBlockerColumns();
        BlockerRows(Outputs(), verbOnResource(VerbKind::Migrate, u"app"_s, n2))
            .add("service.there", "to its own node",
                 verbOnResource(VerbKind::Migrate, u"app"_s, n1));
        const QByteArray ban
            = R"(<ban id="cli-ban-app-on-n2" resource="app" node="n2" weight="-1000000"/>)";
        BlockerRows(Outputs().replace("<bans>", "<bans>" + ban),
                    verbOnResource(VerbKind::ClearBans, u"app"_s))
            .add("service.free", "no ban", replacing(ban, {}));
        const Verb start = verbOnResource(VerbKind::EnableService, u"vm2"_s);
        addBlockerRow("older.none", "the survivor has lost its disk",
                      planVerb(start, withCopyOfVm2OnN2("UpToDate")),
                      planVerb(start, withCopyOfVm2OnN2("Diskless")));
    }
    void actionsOnResources() { verifyBlockerRow(); }
};

BINOME_TEST(TstPacemakerBlockers)
#include "tst_pacemakerblockers.moc"
