// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/setup/survey.h"
#include "tests/place.h"

#include <QFile>

// Surveys of the real Debian 12 machines of tests/realpair/tst_setup.sh, at five moments of their
// setup: "bare", "installed", "cluster", "fenced" and "complete".
namespace SetupSample
{
inline const Core::NodeName n1(QStringLiteral("n1"));
inline const Core::NodeName n2(QStringLiteral("n2"));
inline const Core::NodeName qs(QStringLiteral("qs"));

inline QByteArray profileText()
{
    return R"({"formatVersion": 1, "name": "bare", "role": "administrator", "machines": [
{"name": "n1", "address": "192.0.2.1", "bmc": "fence@192.0.2.11", "identityFile": "/keys/admin",
 "setup": {"replicationAddress": "198.51.100.1/24", "replicationInterface": "cross"}},
{"name": "n2", "address": "192.0.2.2", "bmc": "fence@192.0.2.12",
 "setup": {"replicationAddress": "198.51.100.2/24", "replicationInterface": "cross"}},
{"name": "qs", "kind": "quorumServer", "address": "192.0.2.3"}]})";
}

inline Core::ClusterProfile profile()
{
    return Core::profileFromJson(profileText()).value();
}

inline QByteArray captured(const char *moment, const Core::NodeName &machine)
{
    QFile file(Testing::source(QStringLiteral("tests/unit/setup/surveys/%1-%2.txt")
                                   .arg(QLatin1StringView(moment), machine.text())));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline Core::SetupState state(const char *moment)
{
    Core::SetupState state{Core::setupSpecOf(profile()).value()};
    for (const Core::NodeName &machine : state.spec.machines())
        state.add(machine, Core::CommandOutput{.exitCode = 0, .out = captured(moment, machine)},
                  QDateTime::fromSecsSinceEpoch(0));
    return state;
}

// Answers each survey from the captures, and records the plans that are confirmed.
class Machines : public Core::ActionSource
{
public:
    explicit Machines(const char *at) : moment(at) { }

    Core::ActionRunPtr run(Core::Planner, Core::ActionPlan shown, Core::Approval) override
    {
        confirmed << shown;
        return std::make_shared<Core::ActionRun>(shown);
    }

    QFuture<Core::Expected<Core::CommandOutput>> answer(const Core::PlanQuery &query) override
    {
        if (query.on == unreachable)
            return ActionSource::answer(query);
        return QtFuture::makeReadyFuture(Core::Expected<Core::CommandOutput>(
            Core::CommandOutput{.exitCode = 0, .out = captured(moment, query.on)}));
    }

    const char *moment;
    Core::NodeName unreachable;
    QList<Core::ActionPlan> confirmed;
};

// Two connected nodes without any cluster software.
inline Core::ClusterSnapshot snapshot()
{
    Core::ClusterSnapshot bare;
    bare.clusterName = profile().name;
    for (const Core::NodeName &name : {n1, n2}) {
        Core::Machine &machine = bare.machines[name];
        machine.name = name;
        machine.contact.state = Core::ContactState::Connected;
        machine.providers << QStringLiteral("network");
    }
    return bare;
}
} // namespace SetupSample
