// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/savedcopies.h"
#include "tests/histories/dice.h"
#include "tests/histories/operator.h"
#include "tests/histories/randomhistory.h"
#include "tests/testmain.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

using namespace Histories;
using namespace Qt::StringLiterals;

namespace
{
enum class Job : std::uint8_t { Repair, RepairOfIdleSide, Restore };
constexpr std::array jobNames{"repair", "repair of an idle side", "restore"};
enum class StepFault : std::uint8_t {
    CutLink,
    DeadNode,
    FailingCommand,
    StrayWrite,
    KilledConsole
};
constexpr std::array faultNames{"cut link", "dead node", "failing command", "stray write",
                                "killed console"};

// One action on r1 with one fault. Guest 100 runs on node1, which is kept, and guest 101 on node2.
class FaultTrial
{
public:
    FaultTrial(Job job, StepFault fault, int step, quint64 seed)
        : m_job(job), m_fault(fault), m_step(step), m_dice(seed * 1000 + quint64(step)),
          m_random(seed)
    {
        prepare(Dice(seed));
    }

    // Returns an empty string if the trial passes.
    QString run()
    {
        history().beforeStep = [this](int index, const Core::StepInfo &step) {
            m_safeState = step.safeState;
            if (index == m_step)
                inject(step);
        };
        const bool done = perform().kind == Core::OutcomeKind::Done;
        if (QString faults = history().faults(); !faults.isEmpty())
            return faults;
        if (!done && !m_injected)
            return u"the action fails without a fault"_s;
        if (!done && !followSafeState())
            return u"the safe state is missing, or its command fails: "_s + m_safeState.command;
        if (done || m_commandsUntilFault) // the fault needs no further cleanup
            return history().faults();
        if (!m_deadNode.isEmpty()) {
            history().applyHistoryEvent(u"boot "_s + m_deadNode);
            history().pass(300);
        }
        return m_random.settle() ? history().faults()
                                 : u"the operator could not settle the cluster"_s;
    }
    bool wasInjected() const { return m_injected; }
    History &history() { return m_random.history(); }

private:
    void prepare(Dice dice)
    {
        QStringList events{u"service-migrate 101 node2"_s,
                           u"volume-create node1 drbd1vg/backup 1"_s};
        if (dice.chance(50))
            events << u"guest-add-disk 101 r1 1"_s;
        if (dice.chance(50))
            events << u"drbd-release node1 84"_s << u"drbd-release node2 84"_s;
        if (m_job == Job::RepairOfIdleSide)
            events << u"set guest-write-rate 101:0"_s;
        for (const QString &event : events << u"cut drbd"_s << u"heal drbd"_s) {
            history().applyHistoryEvent(event);
            history().pass(20);
        }
        if (m_job == Job::Restore)
            repair(history(), {u"r1"_s});
    }

    Core::Outcome perform()
    {
        history().disturbance = [this](const Core::Command &) {
            if (!m_commandsUntilFault || (*m_commandsUntilFault)-- != 0)
                return CommandFault::None;
            return m_fault == StepFault::KilledConsole ? CommandFault::Killed : CommandFault::Fails;
        };
        if (m_job == Job::Restore)
            return restore(history(), {.owner = {.guest = 101}, .node = nodeName(2)});
        return repair(history(), {u"r1"_s});
    }

    void inject(const Core::StepInfo &step)
    {
        m_injected = true;
        history().log(u"  fault at “%1”"_s.arg(logText(step.title)));
        switch (m_fault) {
        case StepFault::CutLink:
            history().applyHistoryEvent(u"cut drbd"_s);
            history().pass(m_dice.chance(70) ? 15 : 0); // DRBD takes a while to notice
            break;
        case StepFault::DeadNode:
            m_deadNode = m_dice.node();
            history().applyHistoryEvent(u"kill "_s + m_deadNode);
            break;
        case StepFault::StrayWrite:
            writeOutsideGuests();
            break;
        case StepFault::FailingCommand:
        case StepFault::KilledConsole:
            m_commandsUntilFault = m_dice.chance(50) ? 0 : m_dice.below(6);
            break;
        }
    }

    void writeOutsideGuests()
    {
        const QString node = m_job == Job::Restore ? m_dice.node() : u"node2"_s;
        for (const QString &name : {u"backup"_s, u"vm-100-disk-1"_s, u"vm-101-disk-1"_s}) {
            const QString volume = u"%1 drbd1vg/%2"_s.arg(node, name);
            if (m_dice.chance(75) && history().applyHistoryEvent(u"volume-mount "_s + volume)) {
                history().applyHistoryEvent(u"volume-write %1 64"_s.arg(volume));
                history().applyHistoryEvent(u"volume-unmount "_s + volume);
            }
        }
        history().pass(2);
    }

    // After a transient fault, the suggested command must complete the action.
    bool followSafeState()
    {
        if (m_safeState.text.isEmpty())
            return false;
        if (!m_commandsUntilFault)
            return true;
        if (m_safeState.command.contains(u" finish "))
            return Core::unfinishedRepairs(*history().snapshot()).isEmpty()
                || finish(history(), u"r1"_s).kind == Core::OutcomeKind::Done;
        if (m_safeState.command.contains(u" restore "))
            return perform().kind == Core::OutcomeKind::Done;
        return m_job == Job::Restore || Lab::runsOn(*history().world().guest(101), 2);
    }

    Job m_job;
    StepFault m_fault;
    int m_step;
    Dice m_dice;
    RandomHistory m_random;
    bool m_injected = false;
    std::optional<int> m_commandsUntilFault;
    QString m_deadNode;
    Core::SafeState m_safeState; // the safe state of the latest step
};
} // namespace

// Injects each fault at each step, under the rules in oracle.h. BINOME_HISTORY=SEED varies the
// disks, the node, the volumes and the command that a fault hits.
class TstRepairFaults : public QObject
{
    Q_OBJECT
private slots:
    void aFaultAtAnyStepLosesNothing_data()
    {
        QTest::addColumn<int>("job");
        QTest::addColumn<int>("fault");
        for (size_t job = 0; job < jobNames.size(); ++job) {
            for (size_t fault = 0; fault < faultNames.size(); ++fault) {
                // Repairing an idle side differs only in the data that is saved.
                if (Job(job) == Job::RepairOfIdleSide && StepFault(fault) != StepFault::StrayWrite)
                    continue;
                QTest::addRow("%s, %s", jobNames.at(job), faultNames.at(fault))
                    << int(job) << int(fault);
            }
        }
    }

    void aFaultAtAnyStepLosesNothing()
    {
        QFETCH(const int, job);
        QFETCH(const int, fault);
        const quint64 seed = std::max(qEnvironmentVariable("BINOME_HISTORY").toULongLong(), 1ULL);
        int failed = 0;
        int step = 0;
        for (bool injected = true; injected; ++step) {
            FaultTrial trial(static_cast<Job>(job), static_cast<StepFault>(fault), step, seed);
            const QString faults = trial.run();
            injected = trial.wasInjected();
            if (faults.isEmpty())
                continue;
            qWarning().noquote() << u"step %1: %2"_s.arg(step + 1).arg(faults);
            if (++failed == 1)
                qInfo().noquote() << trial.history().logAsText();
        }
        QCOMPARE(failed, 0);
        QVERIFY(step > 10);
    }
};

BINOME_TEST(TstRepairFaults)
#include "tst_repairfaults.moc"
