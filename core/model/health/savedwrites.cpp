// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/savedwrites.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/problemtypes.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

Bytes SavedWrites::size() const
{
    Bytes sum;
    for (const ZfsSavedCopy &copy : copies)
        sum.value += copy.size.value;
    return sum;
}

QStringList SavedWrites::datasets() const
{
    QStringList names;
    for (const ZfsSavedCopy &copy : copies)
        names << copy.dataset;
    return names;
}

QList<SavedWrites> savedWritesOf(const ClusterSnapshot &snapshot)
{
    QList<SavedWrites> all;
    for (const Machine &node : snapshot.machines) {
        if (!node.zfsVolumes.value)
            continue;
        QMap<int, QList<ZfsSavedCopy>> byGuest;
        for (const ZfsSavedCopy &copy : node.zfsVolumes.value->savedCopies)
            byGuest[copy.guest] << copy;
        for (const auto &[guest, copies] : byGuest.asKeyValueRange())
            all << SavedWrites{node.name, guest, copies};
    }
    return all;
}

bool areWritesSaved(int guest, const Machine &node)
{
    const std::optional<ZfsVolumes> &listing = node.zfsVolumes.value;
    if (!listing || !firstWith(listing->savedCopies, &ZfsSavedCopy::guest, guest))
        return false;
    for (auto volume = listing->volumes.cbegin(); volume != listing->volumes.cend(); ++volume) {
        const auto isItsCopy = [&volume](const ZfsSavedCopy &copy) {
            return copy.volume == volume.key()
                && firstWith(*volume, &ReplicationSnapshot::takenAt, copy.replicatedAt);
        };
        const int owner = volume.key().section(u'/', -1).section(u'-', 1, 1).toInt();
        if (owner == guest && !volume->isEmpty()
            && std::ranges::none_of(listing->savedCopies, isItsCopy))
            return false;
    }
    return true;
}

Message savedWritesReadingAdvice(const SavedWrites &saved)
{
    const ZfsSavedCopy &newest
        = *std::ranges::max_element(saved.copies, std::ranges::less(), &ZfsSavedCopy::replicatedAt);
    const QList<Argument> place{saved.node.text(), newest.dataset};
    return newest.volume.section(u'/', -1).startsWith(u"subvol-")
        ? Message::tr("To read the files, run “zfs mount %2” on %1. Discard the copy when you no "
                      "longer need it",
                      place)
        : Message::tr("To read the disk, mount a partition of /dev/zvol/%2 read-only on %1. "
                      "Discard the copy when you no longer need it",
                      place);
}

Problems savedWritesProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const SavedWrites &saved : savedWritesOf(snapshot)) {
        const QString guest = QString::number(saved.guest);
        Problem problem = makeProblem(
            u"data.savedWrites"_s, guest + u'@' + saved.node.text(),
            Message::tr("%1 keeps its disks from before a failover, read-only (%2): %3",
                        {saved.node.text(), saved.size(), saved.datasets().join(u", ")}),
            machineOf(snapshot, saved.node).zfsVolumes.evidence);
        problem.title.args = {guest};
        problem.nextStep = savedWritesReadingAdvice(saved);
        problem.node = saved.node;
        problem.guest = saved.guest;
        problems << problem;
    }
    return problems;
}
} // namespace Core
