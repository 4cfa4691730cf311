// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/repair/volumesurvey.h"

#include "core/base/nodescript.h"
#include "core/setup/commonsettings.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qsizetype generationUuids = 4;
constexpr QStringView justCreatedUuid = u"0000000000000004";
constexpr QStringView emptyUuid = u"0000000000000000";

MachineSurvey surveyFromOutput(QByteArrayView output)
{
    MachineSurvey survey;
    survey.facts = parseSurveyFacts(output);
    return survey;
}

qint64 bytesOfSectors(const QString &sectors)
{
    return qint64(sectors.left(15).toULongLong()) * 512;
}

BackingKind backingKindOf(const QString &word)
{
    static const QMap<QString, BackingKind> kinds{{u"disk"_s, BackingKind::Disk},
                                                  {u"partition"_s, BackingKind::Partition},
                                                  {u"volume"_s, BackingKind::LogicalVolume}};
    return kinds.value(word, BackingKind::Other);
}

// A backing device is expected to be named in the DRBD configuration.
BackingContent backingContentOf(const MachineSurvey &facts, const DataGeneration &generation)
{
    if (facts.has("missing"))
        return BackingContent::Missing;
    const bool isNew = generation.isJustCreated();
    const qint64 size = surveyedDisk(facts).size;
    const auto isExpected = [&](const QString &use) {
        const bool isInMetadata
            = use.startsWith(u"data ") && use.mid(5).toLongLong() >= size - drbdMetadataSize(size);
        return use.startsWith(u"file /etc/drbd.")
            || (isNew && (isInMetadata || use == u"signature drbd"));
    };
    if (!facts.has("disk-probed") || !std::ranges::all_of(facts.values("disk-use"), isExpected))
        return BackingContent::Data;
    return isNew ? BackingContent::NewMetadata : BackingContent::Blank;
}

SurveyedVolume parseVolume(QByteArrayView output)
{
    const MachineSurvey facts = surveyFromOutput(output);
    SurveyedVolume volume;
    volume.target = facts.value("target");
    const QStringList printed{facts.value("connection"), facts.value("role"), facts.value("disks")};
    volume.isUp = !facts.value("connection").isEmpty();
    volume.state = parseDrbdadmStates(printed.join(u' ')).constFirst();
    volume.reportsResync = facts.has("resync");
    volume.minor = facts.value("minor").toInt();
    volume.backing = facts.value("backing");
    volume.hasInternalMetadata = facts.value("metadata") == u"internal";
    volume.generation = DataGeneration(facts.value("generation"));
    volume.backingSize
        = bytesOfSectors(facts.value(volume.isDetached() ? "disk-sectors" : "backing-sectors"));
    if (facts.values("file").size() == 1) {
        volume.file = facts.value("file");
        volume.fileText = facts.decoded("file-text");
    }
    volume.sectorSize = facts.value("disk-sector-size").toInt();
    volume.pacemakerId = facts.value("pacemaker");
    volume.size = bytesOfSectors(facts.value("sectors"));
    volume.kind = backingKindOf(facts.value("kind"));
    volume.holdsLvm = facts.has("holds-lvm");
    volume.content = backingContentOf(facts, volume.generation);
    volume.isOnNewDisk = facts.has("on-new-disk");
    volume.isManagedByLinstor = facts.has("linstor");
    return volume;
}
} // namespace

DataGeneration::DataGeneration(const QString &printed)
{
    static const QRegularExpression fourUuids(uR"(\A([0-9A-F]{16}:){4})"_s);
    if (printed.contains(fourUuids))
        m_uuids = printed.split(u':').first(generationUuids);
}

bool DataGeneration::isJustCreated() const
{
    return current() == justCreatedUuid && m_uuids.count(emptyUuid) == generationUuids - 1;
}

bool DataGeneration::hasData() const
{
    return !m_uuids.isEmpty() && current() != justCreatedUuid && current() != emptyUuid;
}

// The lowest bit of a UUID is the role of the node.
bool DataGeneration::descendsFrom(const DataGeneration &earlier) const
{
    const auto withoutRole
        = [](const QString &uuid) { return uuid.toULongLong(nullptr, 16) >> 1U; };
    return earlier.hasData()
        && std::ranges::count(m_uuids, withoutRole(earlier.current()), withoutRole) > 0;
}

bool SurveyedVolume::isDetached() const
{
    return !isUp || state.disk == DiskState::Diskless || state.disk == DiskState::Failed;
}

bool SurveyedVolume::isInSync() const
{
    return state.hasDisks(DiskState::UpToDate, DiskState::UpToDate);
}

bool SurveyedVolume::isSyncTarget() const
{
    return state.hasDisks(DiskState::Inconsistent, DiskState::UpToDate) && isConnected()
        && (state.connection != DrbdConnection::Connected || reportsResync);
}

Setting newDiskSetting()
{
    Setting setting = diskSetting();
    setting.key = "newDisk";
    setting.label = Message::tr("New disk");
    setting.example = "/dev/sdc";
    return setting;
}

QByteArray volumesSurvey(const SetupNode &node)
{
    return "newDisk=" + quoted(node.settings[newDiskSetting()]) + '\n' + unusedDiskFunction()
        + nodeScript(u"describe-volume.sh"_s).toUtf8()
        + nodeScript(u"survey-drbd-volumes.sh"_s).toUtf8();
}

QList<SurveyedVolume> surveyedVolumes(const MachineSurvey &survey)
{
    QList<SurveyedVolume> volumes;
    for (const QString &encoded : survey.values("drbd-volume"))
        volumes << parseVolume(QByteArray::fromBase64(encoded.toLatin1()));
    return volumes;
}

NewDisk surveyedNewDisk(const MachineSurvey &survey)
{
    const MachineSurvey facts = surveyFromOutput(survey.decoded("new-disk"));
    NewDisk found{
        .disk = surveyedDisk(facts), .blankPartitions = {}, .group = facts.value("group")};
    for (const QString &line : facts.values("partition"))
        found.blankPartitions.insert(line.section(u' ', 1), line.section(u' ', 0, 0).toInt());
    for (const QString &name : facts.values("used-partition"))
        found.blankPartitions.remove(name);
    return found;
}

int groupSectorSize(const MachineSurvey &survey, const QString &group)
{
    int largest = 0;
    for (const QString &line : survey.values("lvm-sector-size")) {
        if (line.section(u' ', 0, 0) == group)
            largest = std::max(largest, line.section(u' ', 1).toInt());
    }
    return largest;
}

Command volumeQuery(const QString &target)
{
    const QByteArray script = nodeScript(u"survey-queries.sh"_s).toUtf8() + unusedDiskFunction()
        + nodeScript(u"describe-volume.sh"_s).toUtf8() + "describeVolume \"$1\"; exit 0\n";
    Command command = scriptCommand(QString::fromUtf8(script), {target});
    command.shownAs = u"drbdadm dstate %1; drbdadm get-gi %1"_s.arg(target);
    command.timeout = std::chrono::minutes(2);
    return command;
}

Expected<SurveyedVolume> parseVolumeQuery(QByteArrayView output)
{
    return surveyFromOutput(output).checkAnswered().map([&] { return parseVolume(output); });
}

// The bitmap has a bit for each 4 KiB. The activity log and the superblock take 36 KiB.
qint64 drbdMetadataSize(qint64 bytes)
{
    constexpr qint64 dataPerBitmapByte = 32768;
    constexpr qint64 fixedPart = 1024LL * 1024;
    return bytes / dataPerBitmapByte + fixedPart;
}
} // namespace Core
