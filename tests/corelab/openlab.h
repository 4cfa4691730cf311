// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/config/profilefile.h"
#include "core/session/session.h"
#include "core/store/journal.h"
#include "tests/place.h"

#include <QDeadlineTimer>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace Testing
{
constexpr int labPatience = 300'000; // ms

// The timeout is generous: it only catches hangs. The benchmarks measure speed.
inline Core::Outcome outcomeOf(const Core::ActionRunPtr &run)
{
    static_cast<void>(QTest::qWaitFor([&] { return run->outcome().has_value(); }, labPatience));
    return run->outcome().value_or(Core::Outcome());
}

inline QByteArray describeLabOutcome(const Core::Outcome &outcome)
{
    QByteArray text = "outcome " + QByteArray::number(int(outcome.kind)) + " at step "
        + QByteArray::number(outcome.step);
    if (outcome.error)
        text += ' ' + logText(outcome.error->what).toUtf8() + ' ' + outcome.error->detail.toUtf8();
    return text;
}

inline QByteArray describePlanFindings(const Core::ActionPlan &plan)
{
    QStringList lines;
    for (const Core::Finding &finding : plan.findings)
        lines << finding.id + QStringLiteral(": ") + logText(finding.text);
    for (const Core::Step &step : plan.steps)
        lines << logText(step.info.title);
    return lines.join(u'\n').toUtf8();
}

// A cluster that is still settling may change a plan once. A second change fails the test.
constexpr int mostConfirmations = 2;

// tests/run.sh lists these lines at the end of a run.
inline void reportChangedPlan(const Core::ActionPlan &shown, const Core::ActionPlan &now)
{
    qInfo("PLAN CHANGED: %s\nfrom\n%s\nto\n%s", qUtf8Printable(logText(shown.title)),
          describePlanFindings(shown).constData(), describePlanFindings(now).constData());
}

// A product session on a lab with real sshd and ipmi_sim, at ten times real speed. The destructor
// closes both.
class OpenLab
{
public:
    ~OpenLab()
    {
        m_session.reset();
        lab({QStringLiteral("down")});
    }

    // Starts the lab and opens the session. On failure, lastOutput() has the reason.
    bool up(int bootSeconds = 20, int speed = 10) { return started(bootSeconds, speed) && open(); }
    bool started(int bootSeconds = 20, int speed = 10)
    {
        return lab({QStringLiteral("up"), QStringLiteral("--speed"), QString::number(speed),
                    QStringLiteral("--boot-time"), QString::number(bootSeconds)});
    }
    bool open()
    {
        const auto loaded = Core::loadProfile(folder() + QStringLiteral("/profile.json"));
        if (!loaded)
            return false;
        m_session = std::make_unique<Core::Session>(loaded->profile);
        m_session->actions().concludeUnfinished(); // as the GUI does
        m_session->open();
        return true;
    }
    void close() { m_session.reset(); }
    bool settled()
    {
        return within([this] { return m_session->settled(); }); // allows for a loaded machine
    }
    // Runs a lab command. Its output is available from lastOutput().
    bool lab(const QStringList &words)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(Testing::program("binome-lab"),
                      words + QStringList{QStringLiteral("--dir"), folder()});
        process.waitForFinished(30'000);
        m_output = process.readAll();
        return process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0;
    }
    QByteArray lastOutput() const { return m_output; }
    QString folder() const { return m_parent.path() + QStringLiteral("/lab"); }

    Core::Session &session() { return *m_session; }
    Core::SnapshotPtr snapshot() { return m_session->store().current(); }
    Core::Machine machine(const QString &name)
    {
        return snapshot()->machines.value(Core::NodeName(name));
    }
    Core::ContactState contact(const QString &name) { return machine(name).contact.state; }
    // Drops the connection to an unresponsive machine, like a user who does not wait for the TCP
    // timeout.
    bool dropStalledConnection(const QString &name)
    {
        const bool silent = within([&] { return contact(name) != Core::ContactState::Connected; });
        session().reconnect(Core::NodeName(name));
        return silent;
    }
    // This workstation's own view of the BMC of a node.
    Core::Observed<Core::BmcState> bmc(const QString &node)
    {
        return machine(node).bmc.value(Core::Observer(Core::Workstation()));
    }
    // The DRBD connection state of the first resource, as that node reports it.
    Core::DrbdConnection replication(const QString &node)
    {
        const auto drbd = machine(node).drbd.value.value_or(Core::DrbdStatus());
        if (drbd.resources.isEmpty() || drbd.resources.first().peers.isEmpty())
            return Core::DrbdConnection::Unknown;
        return drbd.resources.first().peers.first().connection;
    }
    // The timeout is generous: it only catches hangs. The benchmarks measure speed.
    static bool within(const std::function<bool()> &predicate)
    {
        return QTest::qWaitFor(predicate, labPatience);
    }
    // Like within(), but polls less often, for conditions that start a process such as a lab
    // command.
    static bool waitForLabState(const std::function<bool()> &predicate)
    {
        QDeadlineTimer rest(0);
        return within([&] {
            if (!rest.hasExpired())
                return false;
            const bool isSatisfied = predicate();
            rest.setRemainingTime(100);
            return isSatisfied;
        });
    }
    // Like within(), but refreshes all probes periodically, for values that are rarely polled.
    bool waitWithRefresh(const std::function<bool()> &predicate)
    {
        QDeadlineTimer refreshTimer(0);
        return within([&] {
            if (refreshTimer.hasExpired()) {
                session().refresh();
                refreshTimer.setRemainingTime(3000);
            }
            return predicate();
        });
    }

    Core::ActionRunPtr startNow(const Core::Planner &planner)
    {
        const Core::ActionPlan shown = planner(*snapshot());
        const Core::ActionRunPtr run = session().actions().run(
            planner, shown, {shown.confirmation.expected, QStringLiteral("test")});
        QObject::connect(run.get(), &Core::ActionRun::changed,
                         [shown](const auto &now) { reportChangedPlan(shown, now); });
        return run;
    }
    // Like a user, waits until nothing blocks the plan (a reading may have become too old), and
    // confirms a plan again if it has changed.
    Core::ActionRunPtr startAction(const Core::Planner &planner)
    {
        Core::ActionRunPtr run;
        for (int times = 0; times < mostConfirmations; ++times) {
            static_cast<void>(within([&] { return !planner(*snapshot()).blocked(); }));
            run = startNow(planner);
            static_cast<void>(
                within([&] { return run->outcome().has_value() || run->step() >= 0; }));
            if (!isStale(run->outcome()))
                break;
        }
        return run;
    }
    Core::Outcome done(const Core::Planner &planner) { return outcomeOf(startAction(planner)); }
    // Waits until the newest audit log entry has an outcome, and returns it.
    Core::JournalEntry waitForFinishedEntry()
    {
        Core::JournalEntry newest;
        static_cast<void>(within([&] {
            const auto entries = session().journal().entries(1).result();
            if (entries && !entries->isEmpty())
                newest = entries->first();
            return newest.outcome.has_value();
        }));
        return newest;
    }

private:
    static bool isStale(const std::optional<Core::Outcome> &outcome)
    {
        return outcome && outcome->kind == Core::OutcomeKind::Refused && outcome->error
            && outcome->error->kind == Core::ErrorKind::Stale;
    }

    QTemporaryDir m_parent;
    QByteArray m_output;
    std::unique_ptr<Core::Session> m_session;
};
} // namespace Testing

#define DONE(outcome)                                                                              \
    do {                                                                                           \
        const Core::Outcome end_ = (outcome);                                                      \
        QVERIFY2(end_.kind == Core::OutcomeKind::Done,                                             \
                 Testing::describeLabOutcome(end_).constData());                                   \
    } while (false)
