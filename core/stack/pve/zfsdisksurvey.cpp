// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/zfsdisksurvey.h"

#include "core/base/nodescript.h"
#include "core/model/facts/firstof.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Stored on disks, so it never changes.
const QString tableGuidMark = u"b1903e00-d15c-4000-"_s;

struct Vdev {
    int depth = 0;
    QString guid;
    QString state;
    QString errors;
    QString name;
    bool isLeaf = true;
    qsizetype group = -1; // the index of its top-level vdev
    bool isBeingReplaced = false;
};

QList<Vdev> vdevsOf(const SurveyFacts &facts)
{
    QList<Vdev> vdevs;
    for (const QString &line : facts.value(u"vdev"_s)) {
        const QStringList fields = line.split(u' ');
        Vdev vdev{fields.value(0).toInt(), fields.value(1), fields.value(2), fields.value(3),
                  fields.value(4)};
        if (!vdevs.isEmpty() && vdev.depth > vdevs.last().depth)
            vdevs.last().isLeaf = false;
        const auto parent
            = std::find_if(vdevs.crbegin(), vdevs.crend(),
                           [&vdev](const Vdev &other) { return other.depth < vdev.depth; });
        if (vdev.depth == 1) {
            vdev.group = vdevs.size();
        } else if (parent != vdevs.crend()) {
            vdev.group = parent->group;
            vdev.isBeingReplaced = parent->name.startsWith(u"replacing-");
        }
        vdevs << vdev;
    }
    return vdevs;
}

// A disk that has failed comes before those that still work. ZFS reads a DEGRADED one too.
QList<const Vdev *> suspectMembers(const QList<Vdev> &vdevs)
{
    static const QRegularExpression someError(u"[1-9]"_s);
    QList<const Vdev *> suspects;
    for (const Vdev &vdev : vdevs) {
        if (!vdev.isLeaf || vdev.depth <= 1 || vdev.guid.toULongLong() == 0)
            continue;
        if (vdev.state != u"ONLINE" && vdev.state != u"DEGRADED")
            return {&vdev};
        if (vdev.state != u"ONLINE" || vdev.errors.contains(someError))
            suspects << &vdev;
    }
    return suspects;
}

Message memberStateText(const Vdev &member)
{
    const QStringList errors = member.errors.split(u'/');
    return Message::tr(
        "%1 is %2, with %3 read, %4 write and %5 checksum errors",
        {member.name, member.state, errors.value(0), errors.value(1), errors.value(2)});
}

// Prefers a disk that boots, then the smallest.
std::optional<ModelDisk> modelFor(const Vdev &failed, const QList<Vdev> &vdevs,
                                  const SurveyFacts &facts)
{
    QList<ModelDisk> models;
    for (const QString &line : facts.value(u"member"_s)) {
        const QStringList fields = line.split(u' ');
        const Vdev *member = firstWith(vdevs, &Vdev::name, fields.value(0));
        if (fields.size() == 6 && member && member != &failed && member->group == failed.group)
            models << ModelDisk{.disk = fields[1],
                                .partition = fields[2].toInt(),
                                .bootPartition = fields[3].toInt(),
                                .neededSize = {qint64(fields[4].left(15).toULongLong()) * 512},
                                .sectorSize = fields[5].toInt()};
    }
    if (models.isEmpty())
        return std::nullopt;
    return *std::ranges::min_element(models, std::ranges::less(), [](const ModelDisk &model) {
        return std::pair(model.bootPartition == 0, model.neededSize.value);
    });
}

ZfsCandidate candidateOf(const SurveyFacts &facts, const QString &wanted)
{
    const auto isLeftByPartitioning = [](const QString &use) {
        return use.startsWith(u"partition ") || use.startsWith(u"signature ")
            || use.startsWith(u"data ");
    };
    const SurveyedDisk disk = surveyedDisk(facts);
    return {.disk = disk,
            .isWanted = !wanted.isEmpty() && (disk.serial == wanted || facts.contains(u"wanted"_s)),
            .isInPool = facts.contains(u"in-pool"_s),
            .tableGuid = facts.value(u"table"_s).value(0),
            .isInUse = !facts.contains(u"disk-probed"_s)
                || !std::ranges::all_of(facts.value(u"disk-use"_s), isLeftByPartitioning)};
}
} // namespace

Command zfsDiskSurveyCommand(const QString &pool, const QString &wanted)
{
    Command command
        = scriptCommand(QString::fromUtf8(unusedDiskFunction()) + nodeScript(u"zfs-members.sh"_s)
                            + nodeScript(u"zfs-disk-survey.sh"_s),
                        {pool, wanted, tableGuidMark});
    command.shownAs = u"zpool status -g %1; lsblk; wipefs -n DISK"_s.arg(pool);
    command.timeout = std::chrono::minutes(2);
    return command;
}

Expected<ZfsDiskSurvey> parseZfsDiskSurvey(const QByteArray &output, const QString &wanted)
{
    if (!output.endsWith("surveyed yes\n"))
        return failure(ErrorKind::ParseFailed,
                       Message::tr("The check returned incomplete output."));
    QStringList parts = QString::fromUtf8(output).split(u"\ncandidate "_s);
    const SurveyFacts facts = parseSurveyFacts(parts.takeFirst().toUtf8());
    ZfsDiskSurvey survey{.isRootPool = facts.contains(u"root-pool"_s)};
    for (const QString &part : std::as_const(parts))
        survey.candidates << candidateOf(parseSurveyFacts(part.toUtf8()), wanted);
    const QList<Vdev> vdevs = vdevsOf(facts);
    const QList<const Vdev *> suspects = suspectMembers(vdevs);
    for (const Vdev *suspect : suspects)
        survey.suspects << memberStateText(*suspect);
    if (suspects.size() == 1) {
        const Vdev *failed = suspects.first();
        survey.failedGuid = failed->guid;
        survey.failedName = failed->name;
        survey.model = modelFor(*failed, vdevs, facts);
        survey.isReplacing = failed->isBeingReplaced;
    }
    return survey;
}

QString replacementTableGuid(const QString &failedGuid)
{
    return tableGuidMark
        + QString::number(failedGuid.toULongLong(), 16).rightJustified(16, u'0').insert(4, u'-');
}
} // namespace Core
