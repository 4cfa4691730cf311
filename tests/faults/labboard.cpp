// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/labboard.h"

#include "core/action/engine/leasescript.h"
#include "core/model/facts/jobjson.h"
#include "tests/faults/labprobes.h"

namespace Faults
{
using namespace Core;

LabBoard::Files &LabBoard::filesOf(int node)
{
    Files &files = m_files[node];
    if (const int boot = m_simulation.world().node(node).boots; boot != files.boot) {
        files = {.boot = boot, .records = files.records};
        files.records.removeIf([](QMap<QString, QByteArray>::iterator record) {
            return record.key().startsWith(u"/var/run");
        });
    }
    return files;
}

void LabBoard::onReachableNodes(const std::function<void(Files &)> &change)
{
    for (const int node : {1, 2}) {
        if (isReachable(m_simulation.world(), node))
            change(filesOf(node));
    }
}

Expected<void> LabBoard::storeRecord(const QString &file, const Job &job)
{
    onReachableNodes([&](Files &files) { files.records.insert(file, jobText(job)); });
    return {};
}

Expected<void> LabBoard::removeRecord(const QString &file)
{
    onReachableNodes([&](Files &files) { files.records.remove(file); });
    return {};
}

void LabBoard::renewLease()
{
    onReachableNodes([this, action = jobText(m_job)](Files &files) {
        files.leaseEnd = m_simulation.queue().now() + leaseDuration;
        files.lease = m_job.intent.run.toUtf8() + " 0 " + m_job.owner.toUtf8();
        files.action = action;
    });
}

void LabBoard::releaseLease()
{
    onReachableNodes([this](Files &files) {
        if (std::exchange(files.leaseEnd, {}) != Lab::Time())
            files.action = jobText(m_job);
    });
}

std::string LabBoard::probeOutput(int node)
{
    const Files &files = filesOf(node);
    QByteArray output;
    if (m_simulation.queue().now() < files.leaseEnd)
        output += "lease " + files.lease + '\n';
    if (!files.action.isEmpty())
        output += "action " + files.action + '\n';
    for (const auto &[file, text] : files.records.asKeyValueRange())
        output += "record " + file.toUtf8() + '\t' + text + '\n';
    return output.toStdString();
}
} // namespace Faults
