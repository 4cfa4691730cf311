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
const QString migrationLockPreview = u"flock /var/lock/pve-manager/pve-migrate-VMID"_s;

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
    return u"zfs snapshot %1; zfs send %1 | zfs recv -u -o readonly=on "
           "%2/binome-saved/TIME-%3@binome-saved"_s.arg(volume + u"@__replicate_binome-saved__"_s,
                                                        volume.section(u'/', 0, -2),
                                                        volume.section(u'/', -1));
}

tl::unexpected<Error> unexpectedZfsOutput(const QString &output = {})
{
    return failure(ErrorKind::ParseFailed, Message::tr("The machine sent an unexpected response"),
                   output);
}

Expected<SurveyFacts> askZfs(Shell &shell, const NodeName &node, const Command &command)
{
    return runChecked(shell, node, command).map([](const CommandOutput &output) {
        return parseSurveyFacts(output.out);
    });
}

// For a function that prints one line for each of its arguments.
Expected<QStringList> askZfsForEach(Shell &shell, const NodeName &node, const Command &command,
                                    const QString &fact, qsizetype count)
{
    return askZfs(shell, node, command).and_then([&](const SurveyFacts &facts) {
        const QStringList lines = facts.value(fact);
        return lines.size() == count ? Expected<QStringList>(lines) : unexpectedZfsOutput();
    });
}

// Each volume that `node` has, as "VOLUME@BASE" if both nodes have a replication snapshot of it.
// The next run rolls back to the newest of them, or else to a user's snapshot.
Expected<QStringList> volumesWithBases(Shell &shell, const NodeName &node, const NodeName &owner,
                                       const QStringList &volumes)
{
    const Command list
        = savedWritesCommand(u"list_snapshots"_s, volumes, u"zfs list -t snapshot"_s);
    const Expected<SurveyFacts> received = askZfs(shell, owner, list);
    if (!received)
        return tl::unexpected(received.error());
    return askZfs(shell, node, list).map([&received](const SurveyFacts &sent) {
        const QStringList snapshots = sent.value(u"snapshot"_s);
        QStringList found = sent.value(u"volume"_s);
        for (QString &volume : found) {
            if (const QString *base = firstOf(snapshots, [&](const QString &snapshot) {
                    return snapshot.startsWith(volume + u'@')
                        && received->value(u"snapshot"_s).contains(snapshot);
                }))
                volume = base->section(u'\t', 0, 0);
        }
        return found;
    });
}

struct LeftVolume {
    QString dataset;
    std::optional<Bytes> written; // unset without a base
    Bytes spaceForCopy; // 0 if it has been saved
    Bytes available;
};

Expected<LeftVolume> parseLeftVolume(const QString &line)
{
    const auto sizeAt = [&line](int field) -> std::optional<Bytes> {
        bool isNumber = false;
        const qint64 size = line.section(u' ', field, field).left(18).toLongLong(&isNumber);
        return isNumber && size >= 0 ? std::optional(Bytes{size}) : std::nullopt;
    };
    const std::optional<Bytes> space = sizeAt(1);
    const std::optional<Bytes> available = sizeAt(2);
    if (!space || !available)
        return unexpectedZfsOutput(line);
    return LeftVolume{.dataset = line.section(u' ', 3),
                      .written = sizeAt(0),
                      .spaceForCopy = *space,
                      .available = *available};
}

Expected<QList<LeftVolume>> measureVolumes(Shell &shell, const NodeName &node,
                                           const QStringList &bases)
{
    const Expected<QStringList> lines
        = askZfsForEach(shell, node, savedWritesCommand(u"measure"_s, bases, u"zfs get written@"_s),
                        u"volume"_s, bases.size());
    if (!lines)
        return tl::unexpected(lines.error());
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
    int id = 0;
    QString name;
    QList<LeftVolume> volumes;
    QStringList marks = {}; // the snapshot of each volume: "VOLUME TIME GUID"

    // The disks of a guest belong together, so all are saved if one may have changed.
    bool needsCopy() const
    {
        return std::ranges::any_of(volumes, [](const LeftVolume &volume) {
            return !volume.written || *volume.written > rootBlockWrites;
        });
    }

    Message nameWithAmount() const
    {
        Bytes sum;
        for (const LeftVolume &volume : volumes) {
            if (!volume.written)
                return Message::tr("%1 (amount unknown)", {name});
            sum.value += volume.written->value;
        }
        return Message::tr("%1 (%2)", {name, sum});
    }
};

// A migration replicates even while the job is paused, and takes the job's state along.
bool isOverwritten(int guest, const NodeName &node, const NodeName &owner,
                   const ClusterSnapshot &snapshot)
{
    return lastKnownRunOf(guest, machineOf(snapshot, owner), node).last
        || replicationSourceOf(guest, snapshot) == node;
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

Expected<void> saveVolume(Shell &shell, const NodeName &node, const QString &mark)
{
    const QString dataset = mark.section(u' ', 0, -3);
    const QStringList arguments{dataset, mark.section(u' ', -2, -2), mark.section(u' ', -1)};
    Command save = savedWritesCommand(u"save"_s, arguments, copyPreviewOf(dataset));
    save.timeout = longestLocalCopy;
    shell.reportProgress({Message::tr("Saving %1", {dataset}), {}});
    return runExpectingSuccess(shell, node, detachedCommand(save)).and_then([&] {
        return runExpectingSuccess(shell, node,
                                   savedWritesCommand(u"is_saved"_s, arguments, u"zfs get guid"_s));
    });
}

class WritesRescue
{
public:
    WritesRescue(Shell &shell, NodeName node, NodeName owner)
        : m_shell(shell), m_node(std::move(node)), m_owner(std::move(owner))
    {
    }

    Expected<void> run(const QList<GuestVolumes> &guests)
    {
        Expected<void> done = holdGuests(guests)
                                  .and_then([&] { return measure(guests); })
                                  .and_then([this] { return checkRoomForCopies(m_node, m_left); })
                                  .and_then([this] { return takeSnapshots(); })
                                  .and_then([this] { return copySnapshots(); });
        // If this fails, the locks end with the connection or with the pause.
        (void)m_shell.run(m_owner, savedWritesCommand(u"release_guests"_s, {}, u"flock -u"_s));
        report();
        return done;
    }

private:
    Expected<void> holdGuests(const QList<GuestVolumes> &guests);
    Expected<void> measure(const QList<GuestVolumes> &guests);
    Expected<void> takeSnapshots();
    Expected<void> copySnapshots();
    void report();

    Shell &m_shell;
    NodeName m_node;
    NodeName m_owner;
    QList<LeftGuest> m_left;
    MessageList m_saved;
    QStringList m_erased;
};

Expected<void> WritesRescue::holdGuests(const QList<GuestVolumes> &guests)
{
    QStringList ids;
    for (const GuestVolumes &guest : guests)
        ids << QString::number(guest.guest);
    return runExpectingSuccess(m_shell, m_owner,
                               savedWritesCommand(u"hold_guests"_s, ids, migrationLockPreview));
}

Expected<void> WritesRescue::measure(const QList<GuestVolumes> &guests)
{
    QList<LeftGuest> measured;
    for (const GuestVolumes &guest : guests) {
        const Expected<QList<LeftVolume>> volumes
            = volumesWithBases(m_shell, m_node, m_owner, guest.datasets)
                  .and_then(std::bind_front(measureVolumes, std::ref(m_shell), m_node));
        if (!volumes)
            return tl::unexpected(volumes.error());
        measured << LeftGuest{guest.guest, guest.name, *volumes};
    }
    const SnapshotPtr now = m_shell.freshSnapshot();
    for (const LeftGuest &guest : std::as_const(measured)) {
        if (isOverwritten(guest.id, m_node, m_owner, *now))
            m_erased << guest.name;
        else if (guest.needsCopy())
            m_left << guest;
    }
    return {};
}

// A snapshot has the old node's data only if the guest was still not replicated after it was taken.
Expected<void> WritesRescue::takeSnapshots()
{
    for (LeftGuest &guest : m_left) {
        QStringList datasets;
        for (const LeftVolume &volume : std::as_const(guest.volumes))
            datasets << volume.dataset;
        const Expected<QStringList> marks = askZfsForEach(
            m_shell, m_node, savedWritesCommand(u"mark"_s, datasets, u"zfs snapshot"_s),
            u"marked"_s, datasets.size());
        if (!marks)
            return tl::unexpected(marks.error());
        guest.marks = *marks;
    }
    const SnapshotPtr now = m_shell.freshSnapshot();
    for (const LeftGuest &guest : std::exchange(m_left, {})) {
        if (isOverwritten(guest.id, m_node, m_owner, *now))
            m_erased << guest.name;
        else
            m_left << guest;
    }
    return {};
}

// A replication destroys the snapshot, so that its copy fails.
Expected<void> WritesRescue::copySnapshots()
{
    for (const LeftGuest &guest : std::as_const(m_left)) {
        Expected<void> copied;
        for (const QString &mark : guest.marks)
            copied = copied.and_then([&] { return saveVolume(m_shell, m_node, mark); });
        if (copied)
            m_saved << guest.nameWithAmount();
        else if (copied.error().kind == ErrorKind::CommandFailed
                 && isOverwritten(guest.id, m_node, m_owner, *m_shell.freshSnapshot()))
            m_erased << guest.name;
        else
            return copied;
    }
    return {};
}

void WritesRescue::report()
{
    if (!m_erased.isEmpty())
        m_shell.reportFinding(
            {.id = u"restore.erased"_s,
             .severity = Severity::Warning,
             .text = Message::tr("Replication has erased any newer writes of these guests: %1",
                                 {m_erased.join(u", ")})});
    if (!m_saved.isEmpty())
        m_shell.reportFinding(
            {.id = u"restore.saved"_s,
             .severity = Severity::Note,
             .text = Message::tr("These guests wrote on %1 after their last replication, and a "
                                 "read-only copy of their disks is saved there: %2",
                                 {m_node.text(), m_saved})});
}
} // namespace

Step saveWritesStep(const NodeName &node, const NodeName &owner, const QList<GuestVolumes> &guests)
{
    QStringList previews{owner.text() + u"# "_s + migrationLockPreview};
    CopyScope scope;
    for (const GuestVolumes &guest : guests) {
        scope.guests << guest.guest;
        for (const QString &volume : guest.datasets)
            previews << node.text() + u"# "_s + copyPreviewOf(volume);
    }
    const auto save = [=](Shell &shell) { return WritesRescue(shell, node, owner).run(guests); };
    return selfVerifyingStep(
        {.title = Message::tr("Save the newer writes on %1", {node.text()}),
         .copies = CopyEffects::protects(node, scope),
         .preview = previews.join(u'\n'),
         .timeout = longestLocalCopy,
         .leftOnCancel = Message::tr("Replication stays paused. Its guests cannot migrate until it "
                                     "resumes, or Binôme disconnects")},
        save);
}

Step discardWritesStep(const SavedWrites &saved)
{
    const QStringList copies = saved.datasets();
    const QString preview = u"zfs destroy -r "_s + copies.join(u"; zfs destroy -r ");
    QList<AcceptedLoss> named; // by the plan, whose only purpose is this loss
    for (const QString &copy : copies)
        named.append({copy, saved.node});
    return stepWithStateTests(
        {.title = Message::tr("Destroy the saved copy on %1", {saved.node.text()}),
         .copies = CopyEffects::erases(saved.node, {.volumes = copies}),
         .timeout = 5min,
         .pointOfNoReturn = true,
         .acceptedLosses = named},
        {{saved.node, savedWritesCommand(u"discard"_s, copies, preview)}},
        {{saved.node, savedWritesCommand(u"are_discarded"_s, copies, u"zfs list"_s),
          Message::tr("The saved copy still exists.")}});
}
} // namespace Core
