// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/jobplans.h"
#include "tests/testmain.h"
#include "tests/unit/blockerrows.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Both nodes report one job.
struct PairWithJob {
    PvePair pair;
    Job job{.intent = {JobKind::Drill}, .title = message("a job")};

    ClusterSnapshot snapshot() const
    {
        Job record = job;
        record.file = sharedRecordFile(job.intent);
        NodeJobs jobs{.records = {record}};
        if (job.state == JobState::Running)
            jobs = {.action = job, .records = {}};
        ClusterSnapshot now = pair.snapshot();
        for (const NodeName &node : {pve1, pve2})
            now.machines[node].jobs.value = jobs;
        return now;
    }
};
} // namespace

class TstJobBlockers : public QObject
{
    Q_OBJECT
private slots:
    void resumption_data()
    {
        addBlockerColumns();
        const PairWithJob drill;
        const BlockerRows rows(drill, std::bind_front(planJobResumption, drill.job.intent.jobId()));
        rows.add("job.none", "another job",
                 [](PairWithJob &cluster) { cluster.job.intent.kind = JobKind::Restore; });
        rows.add("job.running", "its console is still at work",
                 [](PairWithJob &cluster) { cluster.job.state = JobState::Running; });
        rows.add("job.unreadable", "its record is damaged",
                 [](PairWithJob &cluster) { cluster.job.state = JobState::Unreadable; });
        rows.add("job.vote", "the quorum server is still disconnected",
                 [](PairWithJob &cluster) { cluster.pair.thirdVote = "A,NV,NMW"; });

        PairWithJob setup;
        setup.job.intent = {JobKind::Setup, u"fencing"_s};
        addBlockerRow("job.elsewhere", "a stage needs its own planner",
                      planJobAbandonment(u"setup-fencing"_s, setup.snapshot()),
                      planJobResumption(u"setup-fencing"_s, setup.snapshot()));
    }
    void resumption() { verifyBlockerRow(); }
};

BINOME_TEST(TstJobBlockers)
#include "tst_jobblockers.moc"
