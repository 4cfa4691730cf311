// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/job.h"

namespace Core
{
using namespace Qt::StringLiterals;

QString Job::id() const
{
    return file.endsWith(u".json") ? file.section(u'/', -1).chopped(5) : intent.jobId();
}

QString sharedRecordFile(const JobIntent &job)
{
    switch (job.kind) {
    case JobKind::Drill:
    case JobKind::Setup:
    case JobKind::DiskReplacement:
    case JobKind::Restore:
        return u"/var/lib/binome/jobs/%1.json"_s.arg(job.jobId());
    case JobKind::ClusterStop: // a node that has stopped cannot be told to remove its record
        return u"/var/run/binome-lease/%1.json"_s.arg(job.jobId());
    case JobKind::Action:
    case JobKind::Repair:
    case JobKind::Update:
    case JobKind::PowerFailure:
        break;
    }
    return {};
}
} // namespace Core
