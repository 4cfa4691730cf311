// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/takeover.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/pacemakerdependencies.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/divergence.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/drbd9survival.h"
#include "core/model/prediction/guestfit.h"
#include "core/model/prediction/memorycheck.h"
#include "core/model/prediction/nodeprovisions.h"

#include <algorithm>

namespace Core
{
namespace
{
// The worst outcome wins: stale data is irrelevant for a guest that does not start.
void worsenOutcome(GuestFate &fate, Fate to, const char *rule, const char *why,
                   const QList<Argument> &arguments = {}, const Message &steps = {})
{
    if (to <= fate.fate)
        return;
    fate.steps = steps;
    fate.fate = to;
    fate.rule = QString::fromLatin1(rule);
    fate.why = message(why, arguments);
}

Message provideFileSteps()
{
    return Message::tr("Copy this file or folder to the other node, or remove it from the guest. "
                       "A CD image can be ejected");
}

void worsenOutcome(GuestFate &fate, const Misfit &misfit)
{
    if (misfit.effect == FitEffect::StartsWithout && fate.fate == Fate::Restarts)
        fate.why = misfit.why;
    if (misfit.effect < FitEffect::Unchecked)
        return;
    if (!misfit.evidence.probe.isEmpty())
        addEvidence(fate.evidence, {misfit.evidence});
    worsenOutcome(fate, misfit.effect == FitEffect::PreventsStart ? Fate::StaysDown : Fate::Unknown,
                  "rule 20", misfit.why.source, misfit.why.args,
                  misfit.aspect == FitAspect::File ? provideFileSteps() : Message());
}

GuestFate restartOutcome(const GuestView &guest, Message why)
{
    return {.id = guest.id,
            .name = longGuestName(guest.id, guest.name),
            .fate = Fate::Restarts,
            .why = std::move(why),
            .rule = QStringLiteral("rule 13")};
}

void worsenOutcome(GuestFate &fate, const std::optional<GuestFate> &obstacle)
{
    if (!obstacle)
        return;
    fate.evidence << obstacle->evidence;
    worsenOutcome(fate, obstacle->fate, "rule 20", obstacle->why.source, obstacle->why.args);
}

bool isDisklessResource(int guest, const ClusterSnapshot &snapshot)
{
    static const QStringList agents
        = QStringLiteral("IPaddr IPaddr2 IPv6addr IPsrcaddr Route SendArp MailTo portblock")
              .split(u' ');
    const PacemakerConfig *config = pacemakerConfigOf(snapshot);
    if (!config)
        return false;
    for (auto resource = config->resources.cbegin(); resource != config->resources.cend();
         ++resource) {
        if (agents.contains(resource->agent) && idFromGuestName(resource.key()) == guest)
            return true;
    }
    return false;
}

bool mayUseResource(const GuestView &guest, const ReplicationView &copy,
                    const ClusterSnapshot &snapshot)
{
    const ResourceUse use = resourceUseOf(snapshot, copy.name, copy.minor);
    return !use.guestsKnown || use.guests.contains(guest.id);
}
} // namespace

Takeover::Takeover(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies)
    : m_snapshot(snapshot), m_copies(copies), m_servers(snapshot)
{
    const QString byResource = QStringLiteral("/dev/drbd/by-res/");
    for (qsizetype i = 0; i < copies.size(); ++i) {
        m_devices.insert(QStringLiteral("/dev/drbd%1").arg(copies[i].minor), i);
        m_devices.insert(byResource + copies[i].name.text(), i);
        m_devices.insert(byResource + copies[i].name.text() + QStringLiteral("/0"), i);
    }
    for (const Apart &apart : disconnectedResources(snapshot))
        m_apartSince.insert(apart.volume, apart.since);
    for (const NodeFact<PhysicalVolumes> &report :
         reportsOfFact(snapshot, &Machine::physicalVolumes))
        indexVolumeGroups(report);
    const std::vector<NodeFact<GuestStorage>> files
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (files.empty())
        return;
    m_files = &files.front().reported;
    m_filesEvidence = files.front().evidence;
    for (const Storage &storage : m_files->storages)
        m_storages.insert(storage.id, storage);
    for (const GuestDisk &disk : m_files->disks)
        m_disks[disk.guest] << disk;
}

// LVM reports nothing on a Secondary, so the report of one node is enough.
void Takeover::indexVolumeGroups(const NodeFact<PhysicalVolumes> &by)
{
    QHash<QString, qsizetype> devices = m_devices;
    for (qsizetype i = 0; i < m_copies.size(); ++i) {
        const auto side = m_copies[i].sides.constFind(by.machine.name);
        if (side != m_copies[i].sides.cend() && side->minor != m_copies[i].minor)
            devices.insert(QStringLiteral("/dev/drbd%1").arg(side->minor), i);
    }
    for (const PhysicalVolume &volume : by.reported) {
        const qsizetype at = devices.value(volume.device, -1);
        if (volume.group.isEmpty() || (at < 0 && m_groups.contains(volume.group)))
            continue;
        m_groups.insert(volume.group, at);
        m_groupEvidence.insert(volume.group, by.evidence);
    }
}

const ReplicationView *Takeover::resourceOfDisk(const GuestDisk &disk) const
{
    if (const ResourceName linstor = linstorResourceOf(disk, m_storages.value(disk.storage));
        !linstor.isEmpty())
        return firstWith(m_copies, &ReplicationView::name, linstor);
    const qsizetype at = disk.storage.isEmpty()
        ? m_devices.value(disk.volume, -1)
        : m_groups.value(m_storages.value(disk.storage).volumeGroup, -1);
    return at < 0 ? nullptr : &m_copies[at];
}

std::optional<QList<ResourceName>> Takeover::resourcesOf(int guest) const
{
    if (isDisklessResource(guest, m_snapshot))
        return QList<ResourceName>();
    if (!m_files || !m_files->settings.contains(guest))
        return std::nullopt;
    QList<ResourceName> found;
    for (const GuestDisk &disk : m_disks.value(guest)) {
        const QString group = m_storages.value(disk.storage).volumeGroup;
        if (const ReplicationView *copy = resourceOfDisk(disk))
            found << copy->name;
        else if (!group.isEmpty() && !m_groups.contains(group))
            return std::nullopt;
    }
    return found;
}

void Takeover::checkDrbdReplica(GuestFate &fate, const ReplicationView &copy, const NodeName &to,
                                bool apart) const
{
    const QString name = copy.name.text();
    const Machine &machine = machineOf(m_snapshot, to);
    const auto side = copy.sides.constFind(to);
    if (side == copy.sides.cend() || !freshFact(machine, machine.drbd))
        return worsenOutcome(fate, Fate::Unknown, "rule 13",
                             QT_TRANSLATE_NOOP("Core", "%2 has not reported the state of %1"),
                             {name, to.text()});
    fate.evidence << evidenceOf(machine, *side);
    const Message steps = Message::tr("Bring the copy of %1 on %2 up to date", {name, to.text()});
    if (side->disk != DiskState::UpToDate)
        return worsenOutcome(
            fate, Fate::StaysDown, "rule 8",
            QT_TRANSLATE_NOOP("Core", "%1 is %2 on %3: no guest can start from it"),
            {name, word(side->disk), to.text()}, steps);
    if (side->role != Role::Primary && !becomesPrimary(m_snapshot, to, side->name))
        return worsenOutcome(
            fate, Fate::StaysDown, "rule 20",
            QT_TRANSLATE_NOOP("Core", "%1 is %2 on %3: no guest can start from it"),
            {name, word(side->role), to.text()},
            Message::tr("Make %1 Primary on %2", {name, to.text()}));
    worsenOutcome(fate, drbdQuorumObstacle(machine, *side, m_snapshot));
    if (copy.copies.isNewerOn(to) && !apart)
        return;
    if (copy.copies.isBannedOn(to)
        || (apart && peerFencingOf(copy.name, m_snapshot) == PeerFencing::Constraint))
        return worsenOutcome(
            fate, Fate::StaysDown, "rule 13",
            QT_TRANSLATE_NOOP(
                "Core", "DRBD's constraint prevents a start on the outdated copy of %1 on %2"),
            {name, to.text()}, steps);
    const DrbdConnection connection = connectionOf(*side);
    const QDateTime since = m_apartSince.value(copy.name);
    if (!isConnected(connection) && since.isValid())
        return worsenOutcome(
            fate, Fate::RestartsOnOldData, "rule 13",
            QT_TRANSLATE_NOOP("Core", "restart on %1 with data from %2"),
            {to.text(), since.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm"))}, steps);
    const bool differs = connection == DrbdConnection::Connected
        && side->counters.outOfSync.value_or(Bytes()).value > 0;
    if (apart || differs || !isConnected(connection))
        worsenOutcome(fate, Fate::RestartsOnOldData, "rule 13",
                      QT_TRANSLATE_NOOP("Core", "restart on %1 with older data"), {to.text()},
                      steps);
}

bool Takeover::isReplicatedTo(int guest, const NodeName &to) const
{
    return replicationJobTo(guest, to, *m_files);
}

// A cluster with storage replication is designed to restart from a replica that is on schedule.
void Takeover::checkReplicaJob(GuestFate &fate, const NodeName &to) const
{
    const ReplicationJob job
        = assessReplicationJob(*replicationJobTo(fate.id, to, *m_files), m_snapshot);
    fate.evidence << job.evidence;
    const QList<Argument> arguments{to.text(), MessageList{job.detail}};
    const Message steps = Message::tr("Repair its replication job, then replicate it");
    // A volume can have a replica although the source has no record of a run.
    const bool hasAllVolumes = !job.volumes.isEmpty()
        && std::ranges::all_of(
            job.volumes, [](const VolumeReplica &volume) { return volume.takenAt.has_value(); });
    if (!job.hasReplica && !job.hasVolume(VolumeState::Missing)
        && mayHaveNewerWrites(fate.id, m_snapshot))
        worsenOutcome(fate, Fate::RestartsOnOldData, "rule 13",
                      QT_TRANSLATE_NOOP("Core", "%1 has only the data from before the failover"),
                      {to.text()});
    else if (job.state == ReplicaState::Unknown)
        worsenOutcome(fate, Fate::Unknown, "rule 13", job.detail.source, job.detail.args);
    else if (!job.hasReplica && !hasAllVolumes)
        worsenOutcome(fate, Fate::StaysDown, "rule 20",
                      QT_TRANSLATE_NOOP("Core", "%1 has no replica of the guest's disks: %2"),
                      arguments, steps);
    else if (job.state != ReplicaState::Current && !job.isRetriedInTime)
        worsenOutcome(fate, Fate::RestartsOnOldData, "rule 13",
                      QT_TRANSLATE_NOOP("Core", "restart on %1 with old data: %2"), arguments,
                      steps);
    else if (fate.fate == Fate::Restarts)
        fate.why = Message::tr("restart on %1 with data from the last replication", {to.text()});
}

void Takeover::checkDiskOnTarget(GuestFate &fate, const GuestDisk &disk, const NodeName &to,
                                 bool apart) const
{
    const Storage storage = m_storages.value(disk.storage);
    const Machine &node = machineOf(m_snapshot, to);
    if (hasDamagedVolume(disk.guest, storage, node)) {
        fate.evidence << node.zfsReports.evidence;
        worsenOutcome(
            fate, Fate::Unknown, "rule 20",
            QT_TRANSLATE_NOOP("Core", "its replica in pool %1 on %2 has permanent data errors"),
            {poolOf(storage), to.text()});
    }
    if (isCloudInit(disk) || providesImage(node, disk))
        return;
    worsenOutcome(fate, linstorControllerObstacle(storage, to, m_snapshot));
    if (m_groupEvidence.contains(storage.volumeGroup))
        fate.evidence << m_groupEvidence.value(storage.volumeGroup);
    if (const ReplicationView *copy = resourceOfDisk(disk))
        return checkDrbdReplica(fate, *copy, to, apart);
    if (const ResourceName linstor = linstorResourceOf(disk, storage); !linstor.isEmpty())
        return worsenOutcome(fate, Fate::Unknown, "rule 13",
                             QT_TRANSLATE_NOOP("Core", "%2 has not reported the state of %1"),
                             {linstor.text(), to.text()});
    if (!storage.volumeGroup.isEmpty() && !m_groups.contains(storage.volumeGroup))
        return worsenOutcome(
            fate, Fate::Unknown, "rule 20",
            QT_TRANSLATE_NOOP("Core", "the device of volume group %1 could not be identified"),
            {storage.volumeGroup});
    if (isLocal(disk, storage) && isReplicable(disk, storage) && isReplicatedTo(disk.guest, to))
        return checkReplicaJob(fate, to);
    if (isLocal(disk, storage))
        return worsenOutcome(
            fate, Fate::StaysDown, "rule 20",
            QT_TRANSLATE_NOOP("Core", "drive %1 is on local storage: %2"),
            {disk.slot, disk.storage.isEmpty() ? disk.volume : disk.storage + u':' + disk.volume},
            disk.volume.endsWith(u".iso") ? provideFileSteps() : Message());
    if (!storage.volumeGroup.isEmpty() && !isGroupOnAllNodes(storage.volumeGroup, m_snapshot))
        worsenOutcome(
            fate, Fate::Unknown, "rule 20",
            QT_TRANSLATE_NOOP("Core", "volume group %1 might not be shared by both nodes"),
            {storage.volumeGroup});
}

GuestFate Takeover::checkAllReplicasOn(const NodeName &to, const GuestView &guest, bool apart) const
{
    GuestFate fate
        = restartOutcome(guest, Message::tr("restart on %1 with current data", {to.text()}));
    for (const ReplicationView &copy : m_copies) {
        GuestFate checked = fate;
        checkDrbdReplica(checked, copy, to, apart);
        if (checked.fate == fate.fate || mayUseResource(guest, copy, m_snapshot))
            fate = checked;
    }
    return fate;
}

GuestFate Takeover::checkDisksOn(const NodeName &to, const GuestView &guest, bool apart) const
{
    GuestFate fate
        = restartOutcome(guest, Message::tr("restart on %1 with current data", {to.text()}));
    if (!m_files || !m_files->settings.contains(guest.id)) {
        worsenOutcome(fate, Fate::Unknown, "rule 20",
                      QT_TRANSLATE_NOOP("Core", "storage not identified"));
        return fate;
    }
    fate.evidence << m_filesEvidence;
    for (const Misfit &misfit : misfitsOn(to, guest, *m_files, m_snapshot)) {
        if (concernsStorage(misfit))
            worsenOutcome(fate, misfit);
    }
    for (const GuestDisk &disk : startupOf(guest.id, *m_files).disks)
        checkDiskOnTarget(fate, disk, to, apart);
    return fate;
}

GuestFate Takeover::checkNetworksOn(const NodeName &to, const GuestView &guest) const
{
    GuestFate fate = restartOutcome(guest, Message::tr("%1 has all required bridges", {to.text()}));
    if (!m_files || !m_files->settings.contains(guest.id)) {
        worsenOutcome(fate, Fate::Unknown, "rule 20",
                      QT_TRANSLATE_NOOP("Core", "bridges not identified"));
        return fate;
    }
    fate.evidence << m_filesEvidence;
    const Misfits misfits = misfitsOn(to, guest, *m_files, m_snapshot);
    if (!m_files->settings.value(guest.id).bridges.isEmpty()
        && !firstWith(misfits, &Misfit::aspect, FitAspect::Bridge))
        fate.evidence << machineOf(m_snapshot, to).interfaces.evidence;
    for (const Misfit &misfit : misfits) {
        if (!concernsStorage(misfit))
            worsenOutcome(fate, misfit);
    }
    return fate;
}

// A Primary whose own disk is lost or behind reads from its peer.
std::optional<GuestFate> Takeover::lossOfOnlyCopy(const GuestView &guest) const
{
    const Machine &host = machineOf(m_snapshot, guest.hosts.value(0));
    const NodeName peer = peerOf(m_snapshot, host.name);
    std::optional<GuestFate> possible;
    for (const ReplicationView &copy : m_copies) {
        const auto side = copy.sides.constFind(host.name);
        if (side == copy.sides.cend() || side->role != Role::Primary || !readsOnlyFrom(peer, *side))
            continue;
        const PacemakerConfig *config = pacemakerConfigOf(m_snapshot);
        const QList<ResourceName> ordered
            = config ? drbdResourcesOf(guest.name.text(), *config) : QList<ResourceName>();
        const std::optional<QList<ResourceName>> ofDisks = resourcesOf(guest.id);
        const QList<Argument> names{copy.name.text(), peer.text()};
        if (ordered.contains(copy.name) || (ofDisks && ofDisks->contains(copy.name)))
            return recoveryResult(Fate::StaysDown,
                                  QT_TRANSLATE_NOOP("Core", "the only current copy of %1 is on %2"),
                                  names, {evidenceOf(host, *side)});
        if (!ofDisks && ordered.isEmpty() && mayUseResource(guest, copy, m_snapshot))
            possible = recoveryResult(
                Fate::Unknown,
                QT_TRANSLATE_NOOP("Core", "it may use %1, whose only current copy is on %2"), names,
                {evidenceOf(host, *side)});
    }
    return possible;
}

std::optional<GuestFate> Takeover::effectOfPeerLossOn(const GuestView &guest) const
{
    const std::optional<GuestFate> ofDrbd9 = lossOfDrbd9Peer(guest);
    return ofDrbd9 ? ofDrbd9 : lossOfOnlyCopy(guest);
}

std::optional<GuestFate> Takeover::effectOfLinkLossOn(const GuestView &guest) const
{
    if (std::optional<GuestFate> ofDrbd9 = lossOfDrbd9Peer(guest))
        return ofDrbd9;
    std::optional<GuestFate> fate = lossOfOnlyCopy(guest);
    // DRBD's agent reports the loss, so Pacemaker may move the guest to the node with the data.
    if (fate && pacemakerConfigOf(m_snapshot))
        fate->fate = Fate::Unknown;
    return fate;
}

std::optional<GuestFate> Takeover::lossOfDrbd9Peer(const GuestView &guest) const
{
    const DrbdStatus *drbd = freshFact(m_snapshot, guest.hosts.value(0), &Machine::drbd);
    if (!drbd || !drbd->version.startsWith(u'9'))
        return std::nullopt;
    const PacemakerConfig *config = pacemakerConfigOf(m_snapshot);
    const QList<ResourceName> resources = config
        ? drbdResourcesOf(guest.name.text(), *config)
        : resourcesOf(guest.id).value_or(QList<ResourceName>());
    return effectOfDrbdPeerLoss(resources, guest.hosts.first(), m_snapshot);
}

std::optional<GuestFate> Takeover::effectOfServerLossOn(const GuestView &guest,
                                                        const NodeName &lost) const
{
    return m_servers.effectOfLossOn(guest, lost);
}

GuestFate Takeover::checkStartOn(const NodeName &to, const GuestView &guest) const
{
    const GuestFate disks = checkDisksOn(to, guest, false);
    const GuestFate hardware = checkNetworksOn(to, guest);
    return hardware.fate > disks.fate ? hardware : disks;
}

std::optional<Consequence> Takeover::unreplicatedDataEntry(const NodeName &lost,
                                                           const NodeName &to) const
{
    for (const ReplicationView &copy : m_copies) {
        const auto gone = copy.sides.constFind(lost);
        const auto left = copy.sides.constFind(to);
        if (gone == copy.sides.cend() || left == copy.sides.cend()
            || gone->disk != DiskState::UpToDate)
            continue;
        const bool mayBeAhead = !isConnected(connectionOf(*gone))
            && copy.copies.order != CopyOrder::Same && !copy.copies.isNewerOn(to);
        if (mayBeAhead || left->disk != DiskState::UpToDate)
            return Consequence{
                VerdictState::Warning,
                Message::tr("%1 has no current copy of %2", {to.text(), copy.name.text()}),
                QStringLiteral("rule 20"), copy.evidence};
    }
    return std::nullopt;
}

Consequence Takeover::checkMemoryFor(const QList<GuestView> &guests, const NodeName &to) const
{
    return checkMemoryForGuests(guests, to, m_snapshot, m_files);
}
} // namespace Core
