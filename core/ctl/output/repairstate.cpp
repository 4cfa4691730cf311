// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/repairstate.h"

#include "core/action/splitbrain/restoreplan.h"
#include "core/base/command.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "core/model/health/savedwrites.h"

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QString indented(const Message &text)
{
    return u"  "_s + rendered(text) + u'\n';
}

QString commandLine(const QString &cluster, const QStringList &arguments)
{
    const Command command{u"binomectl"_s, QStringList{u"split-brain"_s, cluster} + arguments};
    return u"  $ "_s + QString::fromUtf8(shellLine(command)) + u'\n';
}

QString versionText(const QString &cluster, const SavedVersion &version,
                    const ClusterSnapshot &snapshot)
{
    QString text = rendered(Message::tr("%1: copy saved from %2 on %3",
                                        {MessageList{labelOf(version.owner)}, version.node.text(),
                                         formatLocalDateTime(version.savedAt())}))
        + u'\n';
    for (const SavedVolume &volume : version.volumes()) {
        if (!volume.file.isEmpty())
            text += u"  %1  %2\n"_s.arg(volume.path, volume.file);
    }
    text += indented(
        Message::tr("Current version: %1", {MessageList{currentDataAgeText(version, snapshot)}}));
    QStringList restore{u"restore"_s, version.owner.text()};
    if (!version.obstacle.isEmpty()) {
        text += indented(version.obstacle);
    } else if (version.isRecommended()) {
        text += indented(Message::tr("A restore is recommended.")) + commandLine(cluster, restore);
    } else {
        restore << u"--from"_s << version.node.text() << u"--force"_s;
        text += indented(Message::tr("Not recommended. %1", {MessageList{version.objection}}))
            + commandLine(cluster, restore);
    }
    return text + commandLine(cluster, {u"drop"_s, version.owner.text()});
}

QString noticeText(const QString &cluster, const Problem &notice)
{
    QString text = rendered(notice.title) + u'\n' + indented(notice.consequence);
    if (notice.kind == ProblemKind::RepairUnfinished)
        text += commandLine(cluster, {u"finish"_s, notice.resource.text()});
    else if (needsAcknowledgement(notice))
        text += commandLine(cluster, {u"acknowledge"_s, notice.resource.text()});
    return text;
}

QString savedWritesText(const QString &cluster, const SavedWrites &saved)
{
    const QString guest = QString::number(saved.guest);
    QString text = rendered(Message::tr("Guest %1: copy saved on %2 after a failover",
                                        {guest, saved.node.text()}))
        + u'\n';
    for (const ZfsSavedCopy &copy : saved.copies)
        text += indented(Message::tr("%1 (%2)", {copy.dataset, copy.size}));
    const Command discard{u"binomectl"_s,
                          {u"guest"_s, cluster, u"discard-writes"_s, guest, saved.node.text()}};
    return text + indented(savedWritesReadingAdvice(saved)) + u"  $ "_s
        + QString::fromUtf8(shellLine(discard)) + u'\n';
}

void writeSavedWrites(JsonWriter &json, const SavedWrites &saved)
{
    json.object({{"vmid", saved.guest},
                 {"node", saved.node},
                 {"datasets", saved.datasets()},
                 {"bytes", saved.size()}});
}

void writeUnfinishedRepair(JsonWriter &json, const RepairRecord &record)
{
    QList<int> guests;
    for (const StoppedGuest &guest : record.stopped)
        guests << guest.id;
    json.object({{"resource", record.resource},
                 {"stage", word(record.stage)},
                 {"discarded", record.discarded},
                 {"kept", record.kept},
                 {"stoppedGuests", guests}});
}

void writeVolume(JsonWriter &json, const SavedVolume &volume)
{
    json.object({{"path", volume.path},
                 {"bytes", volume.size},
                 {"file", orNull(volume.file)},
                 {"sha256", orNull(volume.checksum)}});
}

void writeVersion(JsonWriter &json, const SavedVersion &version)
{
    const int guest = version.owner.guest;
    const QList<SavedVolume> volumes = version.volumes();
    const Message &why = version.obstacle.isEmpty() ? version.objection : version.obstacle;
    json.object({{"name", version.owner.text()},
                 {"vmid", guest > 0 ? std::optional(guest) : std::nullopt},
                 {"node", version.node},
                 {"savedAt", version.savedAt()},
                 {"state", word(version.state)},
                 {"blocksStart", version.blocksStart()},
                 {"restorable", version.obstacle.isEmpty()},
                 {"recommended", version.isRecommended()},
                 {"why", orNull(rendered(why))},
                 {"volumes", Ctl::listOf(volumes, writeVolume)}});
}

void writeWarning(JsonWriter &json, const Problem &notice)
{
    json.object({{"id", notice.code()},
                 {"resource", orNull(notice.resource)},
                 {"node", notice.node},
                 {"message", rendered(notice.title)},
                 {"reason", rendered(notice.consequence)}});
}
} // namespace

QString repairStateText(const QString &cluster, const ClusterSnapshot &snapshot)
{
    QString text;
    for (const Problem &notice : repairNotices(snapshot)) {
        if (notice.kind != ProblemKind::SavedCopy)
            text += noticeText(cluster, notice);
    }
    for (const SavedVersion &version : assessedVersions(snapshot))
        text += versionText(cluster, version, snapshot);
    for (const SavedWrites &saved : savedWritesOf(snapshot))
        text += savedWritesText(cluster, saved);
    return text;
}

void writeRepairState(JsonWriter &json, const ClusterSnapshot &snapshot)
{
    const RepairRecords unfinished = unfinishedRepairs(snapshot);
    const QList<SavedVersion> versions = assessedVersions(snapshot);
    Problems warnings = repairNotices(snapshot);
    warnings.removeIf([](const Problem &notice) {
        return notice.kind == ProblemKind::RepairUnfinished
            || notice.kind == ProblemKind::SavedCopy;
    });
    const QList<SavedWrites> savedWrites = savedWritesOf(snapshot);
    json.members({{"unfinished", Ctl::listOf(unfinished, writeUnfinishedRepair)},
                  {"copies", Ctl::listOf(versions, writeVersion)},
                  {"warnings", Ctl::listOf(warnings, writeWarning)},
                  {"savedWrites", Ctl::listOf(savedWrites, writeSavedWrites)}});
}
} // namespace Ctl
