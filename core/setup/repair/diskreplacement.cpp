// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/repair/diskreplacement.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 oneMebibyte = 1024LL * 1024;
constexpr qint64 extentMebibytes = 4; // LVM's default

// A resource that is stopped with its data intact has not failed.
QList<VolumeReplacement> failedVolumesOf(const SetupState &state, const NodeName &node)
{
    const QList<SurveyedVolume> onPeer = surveyedVolumes(state.of(state.spec.peerOf(node).name));
    QList<VolumeReplacement> failed;
    for (const SurveyedVolume &surveyed : surveyedVolumes(state.of(node))) {
        const auto found = std::ranges::find_if(onPeer, [&surveyed](const SurveyedVolume &other) {
            return other.resource() == surveyed.resource() && other.number() == surveyed.number();
        });
        const SurveyedVolume peer = found == onPeer.end() ? SurveyedVolume() : *found;
        const bool cannotStart = surveyed.content != BackingContent::Data && peer.isUp;
        if (surveyed.isDetached() && surveyed.backing.startsWith(u"/dev/")
            && (surveyed.isUp || cannotStart))
            failed.append({.failed = surveyed, .good = peer, .device = surveyed.backing});
    }
    return failed;
}

bool isLinstorVolume(const VolumeReplacement &volume)
{
    return volume.failed.isManagedByLinstor || volume.good.isManagedByLinstor;
}

Message linstorRefusal(const VolumeReplacement &volume)
{
    return Message::tr("LINSTOR manages %1, so Binôme does not replace its disk. Repair the "
                       "storage pool, then recreate the replica with LINSTOR.",
                       {volume.failed.target});
}

BackingKind layoutOf(const VolumeReplacement &volume)
{
    static const QRegularExpression stacked(uR"(\A/dev/(mapper/|md|dm-|disk/by-id/(dm|md)-))"_s);
    const QString &device = volume.failed.backing;
    if (volume.good.kind == BackingKind::LogicalVolume)
        return logicalVolumeOf(device).isEmpty() ? BackingKind::Other : volume.good.kind;
    return device.contains(stacked) ? BackingKind::Other : volume.good.kind;
}

QString groupOf(const VolumeReplacement &volume)
{
    return logicalVolumeOf(volume.failed.backing).section(u'/', 0, 0);
}

bool canShareDisk(const VolumeReplacement &first, const VolumeReplacement &second)
{
    if (layoutOf(first) != layoutOf(second) || layoutOf(first) == BackingKind::Disk)
        return false;
    return layoutOf(first) != BackingKind::LogicalVolume || groupOf(first) == groupOf(second);
}

class ReplacementPlanner
{
public:
    ReplacementPlanner(const SetupState &state, const NodeName &node, const QStringList &postponed,
                       StageReport &report)
        : m_survey(state.of(node)), m_report(report), m_node(node.text()),
          m_peer(state.spec.peerOf(node).name.text())
    {
        m_result.node = node;
        m_result.peer = state.spec.peerOf(node).name;
        m_result.chosenDisk = state.spec.node(node).settings[newDiskSetting()];
        m_result.newDisk = surveyedNewDisk(m_survey);
        QList<VolumeReplacement> failed = failedVolumesOf(state, node);
        failed.removeIf([&postponed](const VolumeReplacement &volume) {
            return postponed.contains(volume.failed.resource());
        });
        selectVolumes(failed);
    }

    DiskReplacement planReplacement()
    {
        for (const VolumeReplacement &volume : std::as_const(m_result.volumes))
            checkVolume(volume);
        if (!m_report.isBlocked() && !m_result.volumesToCreate().isEmpty())
            placeVolumes();
        for (const VolumeReplacement &volume : std::as_const(m_result.volumes)) {
            if (!m_report.isBlocked())
                checkSectorSizes({{m_result.node, newSectorSize(volume)},
                                  {m_result.peer, volume.good.sectorSize}},
                                 m_report);
        }
        return m_result;
    }

private:
    void selectVolumes(const QList<VolumeReplacement> &failed);
    void checkVolume(const VolumeReplacement &volume);
    void checkDisconnected(const VolumeReplacement &volume);
    void placeVolumes();
    void placeLogicalVolumes();
    void placePartitions();
    void placeOnWholeDisk();
    int newSectorSize(const VolumeReplacement &volume) const;
    void requireNewDisk(qint64 size);
    void requireSize(const QString &device, qint64 size, qint64 required);

    const MachineSurvey &m_survey;
    StageReport &m_report;
    const QString m_node;
    const QString m_peer;
    DiskReplacement m_result;
};

// Each plan uses one new disk. Volumes that were on another disk are left for the next plan.
void ReplacementPlanner::selectVolumes(const QList<VolumeReplacement> &failed)
{
    std::optional<VolumeReplacement> firstToCreate;
    const bool hasOtherVolumes = !std::ranges::all_of(failed, isLinstorVolume);
    for (VolumeReplacement volume : failed) {
        if (hasOtherVolumes && isLinstorVolume(volume)) {
            m_report.warn("replace.linstor", linstorRefusal(volume));
            continue;
        }
        const BackingContent content = volume.failed.content;
        volume.reusesBacking
            = (content == BackingContent::Blank || content == BackingContent::NewMetadata)
            && (m_result.chosenDisk.isEmpty() || volume.failed.isOnNewDisk);
        if (volume.reusesBacking || !firstToCreate || canShareDisk(*firstToCreate, volume))
            m_result.volumes << volume;
        else
            m_report.note("replace.later",
                          Message::tr("%1 was on another disk, which requires a separate "
                                      "replacement.",
                                      {volume.failed.target}));
        if (!volume.reusesBacking && !firstToCreate)
            firstToCreate = volume;
    }
}

void ReplacementPlanner::checkVolume(const VolumeReplacement &volume)
{
    if (isLinstorVolume(volume))
        return m_report.block("replace.linstor", linstorRefusal(volume));
    const SurveyedVolume &failed = volume.failed;
    const SurveyedVolume &good = volume.good;
    const bool agrees = !failed.isConnected() || failed.state.peerDisk == DiskState::UpToDate;
    if (good.state.disk != DiskState::UpToDate || !good.generation.hasData() || good.size == 0
        || !agrees)
        return m_report.block("replace.source",
                              Message::tr("%1 has no proven UpToDate copy of %2, so there is "
                                          "nothing to copy from. Keep the failed disk of %3: it "
                                          "may hold the only good data.",
                                          {m_peer, failed.target, m_node}));
    m_report.note("replace.source",
                  Message::tr("%2 will be copied from %1, which has data generation %3.",
                              {m_peer, failed.target, good.generation.current()}));
    if (!failed.hasInternalMetadata)
        m_report.block(
            "replace.metadata",
            Message::tr("%1 has external metadata. Replace its disk by hand.", {failed.target}));
    if (!failed.isConnected())
        checkDisconnected(volume);
    if (!volume.reusesBacking)
        return;
    requireSize(volume.device, failed.backingSize, volume.requiredSize());
    m_report.note(
        "replace.blank",
        Message::tr("%1 on %2 is not in use and holds no data.", {volume.device, m_node}));
}

// Without a connection, DRBD has not compared the two sides.
void ReplacementPlanner::checkDisconnected(const VolumeReplacement &volume)
{
    const SurveyedVolume &failed = volume.failed;
    const QString resource = failed.resource();
    if (failed.state.role == Role::Primary)
        return m_report.block(
            "replace.primary",
            Message::tr("%1 is Primary on %2 without a disk or a connection. Stop "
                        "its guests, and make it Secondary first.",
                        {resource, m_node}));
    if (volume.good.state.connection == DrbdConnection::StandAlone)
        m_report.block(
            "replace.standalone",
            Message::tr("%1 is StandAlone on %2. Connect it there first.", {resource, m_peer}));
    // Starting the resource would also attach volumes that were not checked here.
    const auto replaced
        = std::ranges::count(m_result.volumes, resource,
                             [](const VolumeReplacement &item) { return item.failed.resource(); });
    if (replaced
        != std::ranges::count(surveyedVolumes(m_survey), resource, &SurveyedVolume::resource))
        m_report.block("replace.volumes",
                       Message::tr("%1 has volumes on other disks. Start and connect it on %2 "
                                   "first.",
                                   {resource, m_node}));
    for (const PacemakerNode &node : m_survey.crmMon.value_or(PacemakerStatus()).nodes) {
        if (node.name == m_result.node && node.standby && !failed.pacemakerId.isEmpty())
            m_report.block("replace.standby",
                           Message::tr("Pacemaker would stop the resync, because %1 is in standby. "
                                       "Bring it back online first.",
                                       {m_node}));
    }
    m_report.note("replace.disconnected",
                  Message::tr("%1 will be started as Secondary on %2.", {resource, m_node}));
}

void ReplacementPlanner::placeVolumes()
{
    const VolumeReplacement first = m_result.volumesToCreate().first();
    m_result.layout = layoutOf(first);
    switch (m_result.layout) {
    case BackingKind::LogicalVolume:
        return placeLogicalVolumes();
    case BackingKind::Partition:
        return placePartitions();
    case BackingKind::Disk:
        return placeOnWholeDisk();
    case BackingKind::Other:
        break;
    }
    m_report.block("replace.layout",
                   Message::tr("%1 is not a disk, a partition or a logical volume. Recreate it on "
                               "%2 as a blank device of at least %3, then check again without a "
                               "new disk.",
                               {first.device, m_node, Bytes{first.requiredSize()}}));
}

// The volumes keep their names, so the configuration does not change.
void ReplacementPlanner::placeLogicalVolumes()
{
    const QList<VolumeReplacement> volumes = m_result.volumesToCreate();
    const QString group = groupOf(volumes.first());
    qint64 required = 0;
    bool hasOldVolume = false;
    for (const VolumeReplacement &volume : volumes) {
        const qint64 extents = (volume.requiredMebibytes() + extentMebibytes - 1) / extentMebibytes;
        required += extents * extentMebibytes * oneMebibyte;
        hasOldVolume |= m_survey.values("lvm-volume").contains(logicalVolumeOf(volume.device));
    }
    for (const QString &line : m_survey.values("lvm-group")) {
        if (line.section(u' ', 0, 0) != group)
            continue;
        if (hasOldVolume || (!m_result.chosenDisk.isEmpty() && m_result.newDisk.group != group))
            return m_report.block(
                "replace.group",
                Message::tr("The volume group %1 still exists on %2. Remove the failed disk from "
                            "the server. If the group has other disks, repair it with vgreduce and "
                            "vgextend, then check again without a new disk.",
                            {group, m_node}));
        return requireSize(group, line.section(u' ', -1).toLongLong(), required);
    }
    requireNewDisk(required + oneMebibyte); // for LVM's metadata
}

void ReplacementPlanner::placePartitions()
{
    // A disk from an earlier replacement has the same partition names, but is not blank.
    const QMap<QString, int> &existing = m_result.newDisk.blankPartitions;
    const bool isPartitioned
        = std::ranges::all_of(m_result.volumesToCreate(), [&](const VolumeReplacement &volume) {
              return existing.contains(volume.partitionName());
          });
    qint64 required = 2 * oneMebibyte; // GPT takes the first and the last MiB
    int position = 0;
    for (VolumeReplacement &volume : m_result.volumes) {
        if (volume.reusesBacking)
            continue;
        required += volume.requiredMebibytes() * oneMebibyte;
        const int number = isPartitioned ? existing[volume.partitionName()] : ++position;
        if (volume.device != partitionOf(m_result.chosenDisk, number))
            volume.device = partitionOf(m_result.newDisk.disk.device, number);
    }
    if (!isPartitioned)
        requireNewDisk(required);
}

void ReplacementPlanner::placeOnWholeDisk()
{
    const auto volume
        = std::ranges::find(m_result.volumes, false, &VolumeReplacement::reusesBacking);
    volume->device = m_result.newDisk.disk.device;
    requireNewDisk(volume->requiredSize());
}

int ReplacementPlanner::newSectorSize(const VolumeReplacement &volume) const
{
    if (volume.reusesBacking)
        return volume.failed.sectorSize;
    if (m_result.layout == BackingKind::LogicalVolume && !m_result.initializesDisk)
        return groupSectorSize(m_survey, groupOf(volume));
    return m_result.newDisk.disk.sectorSize;
}

void ReplacementPlanner::requireNewDisk(qint64 size)
{
    m_result.initializesDisk = true;
    if (m_result.chosenDisk.isEmpty())
        return m_report.block(
            "setup.disk.missing",
            Message::tr("Enter the new disk of %1. It must be blank and have at "
                        "least %2. If the old disk is healthy, attach it instead.",
                        {m_node, Bytes{size}}));
    // Report this case separately, because the general blocker would suggest erasing the disk.
    for (const SurveyedVolume &volume : surveyedVolumes(m_survey)) {
        if (volume.isOnNewDisk && !volume.isDetached())
            return m_report.block(
                "replace.attached",
                Message::tr("%1 on %2 holds the working copy of %3. Enter "
                            "another disk. It must be blank and have at least %4.",
                            {m_result.chosenDisk, m_node, volume.target, Bytes{size}}));
    }
    checkUnusedDisk(m_result.node, m_result.chosenDisk, m_result.newDisk.disk, m_report);
    if (!m_report.isBlocked())
        requireSize(m_result.chosenDisk, m_result.newDisk.disk.size, size);
}

void ReplacementPlanner::requireSize(const QString &device, qint64 size, qint64 required)
{
    if (size < required)
        m_report.block("replace.size",
                       Message::tr("%1 on %2 is too small by %3. At least %4 is required.",
                                   {device, m_node, Bytes{required - size}, Bytes{required}}));
}
} // namespace

// The backing device of the peer can be larger than the part that is replicated.
qint64 VolumeReplacement::requiredSize() const
{
    const qint64 estimate = good.size + drbdMetadataSize(good.size);
    const bool includesMetadata = good.hasInternalMetadata && good.backingSize > good.size;
    return includesMetadata ? std::min(good.backingSize, estimate) : estimate;
}

qint64 VolumeReplacement::requiredMebibytes() const
{
    return (requiredSize() + oneMebibyte - 1) / oneMebibyte;
}

QString VolumeReplacement::partitionName() const
{
    return u"binome-drbd%1"_s.arg(failed.minor);
}

QList<VolumeReplacement> DiskReplacement::volumesToCreate() const
{
    QList<VolumeReplacement> missing = volumes;
    missing.removeIf([](const VolumeReplacement &volume) { return volume.reusesBacking; });
    return missing;
}

// If both nodes have a failed disk, the node that has a new disk is repaired first.
DiskReplacement diskReplacementOf(const SetupState &state, StageReport &report,
                                  const QStringList &postponed)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    if (!state.spec.nodes[1].settings[newDiskSetting()].isEmpty()
        && state.spec.nodes[0].settings[newDiskSetting()].isEmpty())
        std::ranges::reverse(nodes);
    for (const NodeName &node : std::as_const(nodes)) {
        if (failedVolumesOf(state, node).isEmpty())
            continue;
        const SetupNode &peer = state.spec.peerOf(node);
        const QString unused = peer.settings[newDiskSetting()];
        if (!unused.isEmpty() && failedVolumesOf(state, peer.name).isEmpty())
            report.note("replace.side",
                        Message::tr("No disk has failed on %1, so its disk %2 will not be changed.",
                                    {peer.name.text(), unused}));
        return ReplacementPlanner(state, node, postponed, report).planReplacement();
    }
    return {};
}

// In a device-mapper name, a hyphen within the group or the volume is doubled.
QString logicalVolumeOf(const QString &device)
{
    static const QRegularExpression mapped(
        uR"(\A/dev/mapper/(\w(?:[\w.+]|--)*)-(\w(?:[\w.+]|--)*)\z)"_s);
    static const QRegularExpression plain(uR"(\A/dev/(?!mapper/|md/)(\w[\w.+-]*/\w[\w.+-]*)\z)"_s);
    if (const QRegularExpressionMatch match = mapped.match(device); match.hasMatch())
        return QString(match.captured(1) + u'/' + match.captured(2)).replace(u"--"_s, u"-"_s);
    return plain.match(device).captured(1);
}
} // namespace Core
