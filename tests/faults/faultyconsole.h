// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/store/outcome.h"
#include "tests/fakecluster/shellenvironment.h"
#include "tests/faults/faultycluster.h"

namespace Faults
{
enum class FaultKind : quint8 { Events, FailingCommand, KilledConsole, LostReply, Cancel };

struct Fault {
    int step = -1; // -1: no fault
    FaultKind kind = FaultKind::Events;
    QString events = {}; // for FaultyCluster::play()
    bool midway = false; // inject the fault during the step instead of before it
};

struct ActionResult {
    Core::Outcome outcome;
    QList<Core::Finding> notes = {};

    bool reportsSafeState() const;
    QString text() const; // all text shown to the user
};

// Whether the text tells its reader that recent writes are lost.
bool warnsOfLoss(const QString &text);
QString lossWarningsOf(const Core::ActionPlan &plan);

// The engine's environment for one plan with one fault, in virtual time.
class FaultyConsole : public Core::Shell, private Testing::ShellEnvironment
{
public:
    explicit FaultyConsole(FaultyCluster &cluster, Fault fault = {});
    ActionResult runPlan(const Core::ActionPlan &plan);
    ActionResult runJob(const Core::ActionPlan &plan); // also publishes it on the nodes

    Core::Expected<Core::CommandOutput> run(const Core::NodeName &on,
                                            const Core::Command &command) override;
    bool sent() const override { return m_sent; }
    Core::Expected<Core::PowerState> power(const Core::BmcRoute &of) override;
    Core::Expected<void> setPower(const Core::BmcRoute &of, Core::PowerState wanted) override;
    Core::Expected<void> order(const Core::BmcRoute &of, Core::BmcOperation order) override;
    Core::SnapshotPtr freshSnapshot() override { return m_cluster.snapshot(); }
    bool sleepFor(std::chrono::milliseconds time) override;
    const Core::Clock &clock() const override { return m_cluster.clock(); }
    void reportFinding(const Core::Finding &finding) override { note(finding); }
    void reportProgress(const Core::StepProgress &) override { }

    std::function<void()> beforeFault = [] {};

private:
    std::unique_ptr<Core::Shell> openShell(const Core::ShellRequest &request) override;
    Core::Expected<void> stepBegan(int index, const Core::StepInfo &step) override;

    Core::Expected<void> sendToBmc(const Core::BmcRoute &of,
                                   const std::function<void(int node)> &command);
    Core::Expected<void> confirmLease(int index, const Core::StepInfo &next) override;
    ActionResult resultOf(const Core::Outcome &outcome);
    void renewLease();
    bool losesReply();
    void injectFault();

    FaultyCluster &m_cluster;
    const Fault m_fault;
    Lab::Time m_began{0};
    Lab::Time m_deadline{0};
    bool m_faultIsDue = false;
    bool m_nextCommandFails = false;
    bool m_nextReplyIsLost = false;
    std::optional<Lab::Time> m_renewedAt; // set while a job runs
    bool m_sent = false;
    int m_shellsOfStep = 0;
};
} // namespace Faults
