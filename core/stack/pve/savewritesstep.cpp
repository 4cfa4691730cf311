// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/savewritesstep.h"

#include "core/action/steps/steps.h"
#include "core/action/steps/testedstep.h"
#include "core/base/nodescript.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/replicationjob.h"
#include "core/parse/surveyfacts.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto longestLocalCopy = 24h;
constexpr Bytes spaceLeftAfterCopies{1LL << 30}; // a pool with less counts as full

Command savedWritesCommand(const QString &function, const QStringList &arguments,
                           const QString &shownAs)
{
    Command command
        = scriptCommand(nodeScript(u"zfs-saved-writes.sh"_s) + function + u" \"$@\""_s, arguments);
    command.shownAs = shownAs;
    command.timeout = 2min;
    return command;
}

QString copyPreviewOf(const QString &volume)
{
    return u"zfs snapshot %1@binome-saved; zfs send %1@binome-saved | zfs recv -u -o readonly=on "
           "%2/binome-saved/TIME-%3"_s.arg(volume, volume.section(u'/', 0, -2),
                                           volume.section(u'/', -1));
}

Expected<QStringList> askZfs(Shell &shell, const NodeName &node, const Command &command,
                             const QString &fact)
{
    return runChecked(shell, node, command).map([&fact](const CommandOutput &output) {
        return parseSurveyFacts(output.out).value(fact);
    });
}

// The newest replication snapshot that both nodes have of each volume. The next run rolls back to
// it.
Expected<QStringList> commonSnapshots(Shell &shell, const NodeName &node, const NodeName &owner,
                                      const QStringList &volumes)
{
    const Command list
        = savedWritesCommand(u"list_snapshots"_s, volumes, u"zfs list -t snapshot"_s);
    const Expected<QStringList> received = askZfs(shell, owner, list, u"snapshot"_s);
    if (!received)
        return received;
    return askZfs(shell, node, list, u"snapshot"_s).map([&received](const QStringList &sent) {
        QMap<QString, QString> byVolume;
        for (const QString &snapshot : sent) {
            if (const QString volume = snapshot.section(u'@', 0, 0);
                received->contains(snapshot) && !byVolume.contains(volume))
                byVolume.insert(volume, snapshot);
        }
        return byVolume.values();
    });
}

struct LeftVolume {
    QString dataset;
    QString replicatedAt; // in seconds
    Bytes written;
    Bytes spaceForCopy; // 0 if it has been saved
    Bytes available;
};

Expected<LeftVolume> parseLeftVolume(const QString &line)
{
    std::array<qint64, 3> sizes{};
    for (size_t field = 0; field < sizes.size(); ++field) {
        bool isNumber = false;
        sizes.at(field) = line.section(u' ', int(field), int(field)).left(18).toLongLong(&isNumber);
        if (!isNumber || sizes.at(field) < 0)
            return failure(ErrorKind::ParseFailed,
                           Message::tr("The machine sent an unexpected response"), line);
    }
    const QString snapshot = line.section(u' ', 3);
    return LeftVolume{.dataset = snapshot.section(u'@', 0, 0),
                      .replicatedAt = snapshot.section(u'_', -3, -3),
                      .written = {sizes[0]},
                      .spaceForCopy = {sizes[1]},
                      .available = {sizes[2]}};
}

Expected<QList<LeftVolume>> measureVolumes(Shell &shell, const NodeName &node,
                                           const QStringList &snapshots)
{
    const Expected<QStringList> lines
        = askZfs(shell, node, savedWritesCommand(u"measure"_s, snapshots, u"zfs get written@"_s),
                 u"volume"_s);
    if (!lines)
        return tl::unexpected(lines.error());
    if (lines->size() != snapshots.size())
        return failure(ErrorKind::ParseFailed,
                       Message::tr("The machine sent an unexpected response"));
    QList<LeftVolume> volumes;
    for (const QString &line : *lines) {
        const Expected<LeftVolume> volume = parseLeftVolume(line);
        if (!volume)
            return tl::unexpected(volume.error());
        volumes << *volume;
    }
    return volumes;
}

struct LeftGuest {
    QString name;
    QList<LeftVolume> volumes;
    Bytes written() const
    {
        Bytes sum;
        for (const LeftVolume &volume : volumes)
            sum.value += volume.written.value;
        return sum;
    }
};

bool hasReplicatedTo(const NodeName &node, int guest, const Machine &owner)
{
    return lastKnownRunOf(guest, owner, node).last.has_value();
}

// The disks of a guest belong together, so all are saved if one has changed.
Expected<QList<LeftGuest>> findLeftWrites(Shell &shell, const NodeName &node, const NodeName &owner,
                                          const QList<GuestVolumes> &guests)
{
    const SnapshotPtr now = shell.freshSnapshot();
    QList<LeftGuest> found;
    QStringList erased;
    for (const GuestVolumes &guest : guests) {
        if (hasReplicatedTo(node, guest.guest, machineOf(*now, owner))) {
            erased << guest.name;
            continue;
        }
        const Expected<QList<LeftVolume>> volumes
            = commonSnapshots(shell, node, owner, guest.datasets)
                  .and_then([&](const QStringList &snapshots) {
                      return measureVolumes(shell, node, snapshots);
                  });
        if (!volumes)
            return tl::unexpected(volumes.error());
        if (std::ranges::any_of(*volumes, [](const LeftVolume &volume) {
                return volume.written > rootBlockWrites;
            }))
            found << LeftGuest{guest.name, *volumes};
    }
    if (!erased.isEmpty())
        shell.reportFinding(
            {.id = u"restore.erased"_s,
             .severity = Severity::Warning,
             .text = Message::tr("Replication has erased any newer writes of these guests: %1",
                                 {erased.join(u", ")})});
    return found;
}

Expected<void> checkRoomForCopies(const NodeName &node, const QList<LeftGuest> &guests)
{
    QMap<QString, LeftVolume> pools;
    for (const LeftGuest &guest : guests) {
        for (const LeftVolume &volume : guest.volumes) {
            const QString pool = volume.dataset.section(u'/', 0, 0);
            const LeftVolume sum = pools.value(pool, {.available = volume.available});
            pools[pool] = {.spaceForCopy = {sum.spaceForCopy.value + volume.spaceForCopy.value},
                           .available = std::min(sum.available, volume.available)};
        }
    }
    for (const auto &[pool, sum] : pools.asKeyValueRange()) {
        const Bytes needed{sum.spaceForCopy.value + spaceLeftAfterCopies.value};
        if (sum.spaceForCopy != Bytes() && needed > sum.available)
            return refused(Message::tr(
                "Not enough space in %1 on %2 to save the newer writes: %3 needed, %4 free. Free "
                "some space, or give up the writes of a guest with “Replicate now”",
                {pool, node.text(), needed, sum.available}));
    }
    return {};
}

Expected<void> saveVolume(Shell &shell, const NodeName &node, const LeftVolume &volume)
{
    const QStringList arguments{volume.dataset, volume.replicatedAt};
    Command save = savedWritesCommand(u"save"_s, arguments, copyPreviewOf(volume.dataset));
    save.timeout = longestLocalCopy;
    shell.reportProgress({Message::tr("Saving %1", {volume.dataset}), {}});
    return runExpectingSuccess(shell, node, detachedCommand(save)).and_then([&] {
        return runExpectingSuccess(
            shell, node, savedWritesCommand(u"is_saved"_s, arguments, u"zfs list -t snapshot"_s));
    });
}

Expected<void> saveLeftWrites(Shell &shell, const NodeName &node, const QList<LeftGuest> &guests)
{
    if (Expected<void> room = checkRoomForCopies(node, guests); !room)
        return room;
    MessageList amounts;
    for (const LeftGuest &guest : guests) {
        for (const LeftVolume &volume : guest.volumes) {
            if (Expected<void> saved = saveVolume(shell, node, volume); !saved)
                return saved;
        }
        amounts << Message::tr("%1 (%2)", {guest.name, guest.written()});
    }
    if (!amounts.isEmpty())
        shell.reportFinding(
            {.id = u"restore.saved"_s,
             .severity = Severity::Note,
             .text = Message::tr("These guests wrote on %1 after their last replication, and a "
                                 "read-only copy of their disks is saved there: %2",
                                 {node.text(), amounts})});
    return {};
}
} // namespace

Step saveWritesStep(const NodeName &node, const NodeName &owner, const QList<GuestVolumes> &guests)
{
    QStringList previews;
    for (const GuestVolumes &guest : guests) {
        for (const QString &volume : guest.datasets)
            previews << node.text() + u"# "_s + copyPreviewOf(volume);
    }
    const auto save = [=](Shell &shell) {
        return findLeftWrites(shell, node, owner, guests)
            .and_then(std::bind_front(saveLeftWrites, std::ref(shell), node));
    };
    return selfVerifyingStep({.title = Message::tr("Save the newer writes on %1", {node.text()}),
                              .preview = previews.join(u'\n'),
                              .timeout = longestLocalCopy,
                              .leftOnCancel = Message::tr("Replication stays paused")},
                             save);
}

Step discardWritesStep(const SavedWrites &saved)
{
    const QStringList copies = saved.datasets();
    const QString preview = u"zfs destroy -r "_s + copies.join(u"; zfs destroy -r ");
    return stepWithStateTests(
        {.title = Message::tr("Destroy the saved copy on %1", {saved.node.text()}),
         .timeout = 5min,
         .pointOfNoReturn = true},
        {{saved.node, savedWritesCommand(u"discard"_s, copies, preview)}},
        {{saved.node, savedWritesCommand(u"are_discarded"_s, copies, u"zfs list"_s),
          Message::tr("The saved copy still exists.")}});
}
} // namespace Core
