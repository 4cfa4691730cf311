// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/cmanform.h"

#include "core/clusterconf/edit.h"
#include "core/clusterconf/form/nodecard.h"
#include "core/clusterconf/meaningwords.h"
#include "core/clusterconf/numbers.h"
#include "core/clusterconf/quorumtiming.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr qint64 mostChecks = 1'000;

SettingPlace sectionPlace(const FormBuilder &builder, const QString &section, const QString &key)
{
    return {builder.file->document()->indexOf({section}), key, section};
}

QList<int> cmanNodes(const Document &document)
{
    return document.all({u"clusternodes", u"clusternode"});
}

// Two nodes without the disk's vote need two_node to survive a failure.
QString withoutQuorumDisk(const SettingsFile &file)
{
    const Document &document = *file.document();
    const QList<int> nodes = cmanNodes(document);
    qint64 votes = 0;
    for (const int node : nodes)
        votes += leadingNumber(file.at(node).value(u"votes")).value_or(1);
    const bool isPair = nodes.size() == 2;
    const QString expected = QString::number(isPair ? 1 : votes);
    QList<TextEdit> edits{removeElement(document, document.indexOf({u"quorumd"}))};
    if (const int cman = document.indexOf({u"cman"}); cman >= 0) {
        edits << setAttribute(document, cman, u"expected_votes"_s, expected);
        if (isPair)
            edits << setAttribute(document, cman, u"two_node"_s, u"1"_s);
    } else if (isPair) {
        edits << insertElement(
            document, 0,
            {u"cman"_s, {{u"two_node"_s, u"1"_s}, {u"expected_votes"_s, expected}}, {}},
            document.indexOf({u"clusternodes"}));
    }
    return applied(file.text(), edits);
}

FormRow quorumDiskChoiceRow(const FormBuilder &builder, int disk)
{
    const Document &document = *builder.file->document();
    const bool becomesPair = disk >= 0 && cmanNodes(document).size() == 2;
    FormRow row{Message::tr("Quorum server")};
    row.fields.append(
        {.id = u"quorum"_s,
         .kind = FieldKind::Alternative,
         .name = row.label,
         .isSet = true,
         .stored = disk >= 0 ? u"disk"_s : u"none"_s,
         .choices
         = {{u"disk"_s, Message::tr("Quorum disk"), FormRecipe::QuorumDisk},
            {u"none"_s,
             becomesPair ? Message::tr("None (two-node mode)") : Message::tr("No server")}},
         .write = [file = builder.file](const QString &) { return withoutQuorumDisk(*file); }});
    const ConfElement *cman = document.find({u"cman"});
    if (const int votes = cman ? cman->value(u"expected_votes").toInt() : 0; votes > 0)
        row.note = message(QT_TRANSLATE_N_NOOP("Core", "%n expected vote(s)"), {}, votes);
    return row;
}

// `defaults` are those of tko and interval.
FormRow checksRow(FormBuilder &builder, int element, const QString &id, const Message &label,
                  const std::pair<QString, QString> &defaults)
{
    return {label,
            {builder.bound({element, u"tko"_s},
                           {.id = id + u"/tko"_s,
                            .kind = FieldKind::Number,
                            .name = Message::tr("%1: missed checks", {MessageList{label}}),
                            .caption = Message::tr("checks, every"),
                            .byDefault = defaults.first,
                            .least = 1,
                            .most = mostChecks}),
             builder.bound({element, u"interval"_s},
                           {.id = id + u"/interval"_s,
                            .kind = FieldKind::Seconds,
                            .name = Message::tr("%1: interval", {MessageList{label}}),
                            .byDefault = defaults.second,
                            .least = 1,
                            .most = longestFormSeconds})}};
}

void addQuorumDiskRows(FormBuilder &builder, FormGroup &group, int disk)
{
    const Document &document = *builder.file->document();
    const ConfElement &element = builder.file->at(disk);
    const QList<int> heuristics = document.children(disk, u"heuristic");
    group.rows << builder.row({disk, u"label"_s},
                              {.id = u"disk/label"_s,
                               .name = Message::tr("Disk label"),
                               .required = !element.attribute(u"device")});
    const int tko = quorumTiming(document).value_or(QuorumTiming()).tko;
    group.rows << checksRow(builder, disk, u"disk"_s, Message::tr("Disk timeout"),
                            {element.attribute(u"tko") ? QString() : QString::number(tko), u"1"_s});
    // See checkMasterWins().
    const bool automatic
        = !element.attribute(u"votes") && heuristics.isEmpty() && cmanNodes(document).size() == 2;
    group.rows.append(
        {Message::tr("On a split"),
         {builder.bound({disk, u"master_wins"_s},
                        {.id = u"disk/master_wins"_s,
                         .kind = FieldKind::Flag,
                         .name = Message::tr("Only the disk’s master keeps quorum"),
                         .caption = Message::tr("Only the disk’s master keeps quorum"),
                         .byDefault = automatic ? u"1"_s : u"0"_s,
                         .locked = automatic})}});
    for (qint64 i = 0; i < heuristics.size(); ++i) {
        const QString id = u"heuristic/%1"_s.arg(i);
        group.rows << builder.row({heuristics[i], u"program"_s},
                                  {.id = id + u"/program"_s,
                                   .name = Message::tr("Heuristic %1", {i + 1}),
                                   .required = true});
        group.rows << checksRow(builder, heuristics[i], id,
                                Message::tr("Heuristic %1 timeout", {i + 1}), {});
        group.rows.last().fields.first().owner = builder.file->at(heuristics[i]).startTag;
    }
}

FormGroup cmanQuorumGroup(FormBuilder &builder)
{
    const int disk = builder.file->document()->indexOf({u"quorumd"});
    const SettingPlace twoNode = sectionPlace(builder, u"cman"_s, u"two_node"_s);
    FormGroup group{.id = u"quorum"_s, .title = Message::tr("Quorum")};
    group.rows << quorumDiskChoiceRow(builder, disk);
    if (disk < 0 || builder.file->attribute(twoNode))
        group.rows << builder.row(twoNode,
                                  {.id = u"two_node"_s,
                                   .kind = FieldKind::Flag,
                                   .name = Message::tr("Two-node mode"),
                                   .caption = Message::tr("One node alone has quorum")});
    if (disk >= 0)
        addQuorumDiskRows(builder, group, disk);
    for (const int element : {disk, twoNode.element}) {
        if (element >= 0)
            group.ranges << builder.file->at(element).whole;
    }
    return group;
}

FormGroup cmanAdvancedGroup(FormBuilder &builder)
{
    constexpr qint64 mostVotes = 65'535;
    FormGroup group{
        .id = u"advanced"_s, .kind = GroupKind::Fold, .title = Message::tr("Votes and timeouts")};
    group.rows << builder.row(sectionPlace(builder, u"cman"_s, u"expected_votes"_s),
                              {.id = u"expected_votes"_s,
                               .kind = FieldKind::Number,
                               .name = Message::tr("Expected votes"),
                               .least = 1,
                               .most = mostVotes});
    if (const int disk = builder.file->document()->indexOf({u"quorumd"}); disk >= 0) {
        group.rows << builder.row({disk, u"votes"_s},
                                  {.id = u"disk/votes"_s,
                                   .kind = FieldKind::Number,
                                   .name = Message::tr("Votes of the disk"),
                                   .most = mostCmanVotes});
        group.rows << builder.row(
            sectionPlace(builder, u"cman"_s, u"quorum_dev_poll"_s),
            {.id = u"quorum_dev_poll"_s,
             .kind = FieldKind::Milliseconds,
             .name = Message::tr("Disk vote timeout"),
             .help = Message::tr("A node that loses the disk keeps its vote for this long."),
             .least = 1,
             .most = longestFormMilliseconds});
    }
    group.rows << builder.row(sectionPlace(builder, u"totem"_s, u"consensus"_s), consensusField());
    group.rows << builder.row(sectionPlace(builder, u"fence_daemon"_s, u"post_join_delay"_s),
                              {.id = u"post_join_delay"_s,
                               .kind = FieldKind::Seconds,
                               .name = Message::tr("Wait for the peer at startup"),
                               .byDefault = u"6"_s,
                               .least = -1, // waits indefinitely
                               .most = longestFormSeconds});
    return group;
}

FormRow haGuestRow(FormBuilder &builder, int guest, const QString &id, const QStringList &domains)
{
    const QString vmid = shownValue(builder.file->at(guest).value(u"vmid"));
    builder.markShown({guest, u"vmid"_s});
    FormRow row{Message::tr("Guest %1", {vmid})};
    const Message starts = Message::tr("Starts automatically");
    row.fields << builder.bound({guest, u"autostart"_s},
                                {.id = id + u"/autostart"_s,
                                 .kind = FieldKind::Flag,
                                 .name = settingOf(starts, vmid),
                                 .caption = starts,
                                 .byDefault = u"1"_s});
    row.fields.last().owner = builder.file->at(guest).startTag;
    if (!domains.isEmpty() || builder.file->at(guest).attribute(u"domain"))
        row.fields << builder.bound({guest, u"domain"_s},
                                    {.id = id + u"/domain"_s,
                                     .kind = FieldKind::Choice,
                                     .name = settingOf(Message::tr("Failover domain"), vmid),
                                     .choices = QList<FormChoice>{{{}, Message::tr("Any node")}}
                                         + verbatimChoices(domains)});
    row.actions.append({.id = id + u"/remove/"_s + vmid,
                        .text = Message::tr("Remove"),
                        .name = Message::tr("Remove guest %1 from HA", {vmid}),
                        .apply = [file = builder.file, guest] {
                            return applied(file->text(), {removeElement(*file->document(), guest)});
                        }});
    return row;
}

FormGroup haServicesGroup(FormBuilder &builder)
{
    constexpr qint64 mostRows = 100;
    const Document &document = *builder.file->document();
    const QList<int> guests = document.all({u"rm", u"pvevm"});
    const QStringList domains = builder.valuesOfOthers(
        document.all({u"rm", u"failoverdomains", u"failoverdomain"}).mid(0, mostRows), -1,
        u"name"_s);
    FormGroup group{.id = u"guests"_s,
                    .kind = GroupKind::Fold,
                    .title = Message::tr("Guests under HA (%1)", {qint64(guests.size())})};
    for (qint64 i = 0; i < std::min<qint64>(guests.size(), mostRows); ++i)
        group.rows << haGuestRow(builder, guests[i], u"guest/%1"_s.arg(i), domains);
    if (guests.size() > mostRows)
        group.rows.append(
            {.label = {},
             .note = Message::tr("Guests after the first %1 are in the text only.", {mostRows})});
    const Message add = Message::tr("Add a guest…");
    group.actions.append({u"guests/add"_s, add, add, FormRecipe::GuestUnderHa});
    return group;
}
} // namespace

std::vector<FormGroup> cmanGroups(FormBuilder &builder)
{
    builder.markShown({0, u"name"_s}); // a running cluster cannot be renamed
    FormGroup detection{.id = u"detection"_s, .title = Message::tr("Failure detection")};
    detection.rows << builder.row(sectionPlace(builder, u"totem"_s, u"token"_s),
                                  tokenField(QString::number(QuorumTiming().token.count())));
    FormGroup fencing{.id = u"nodes"_s, .title = Message::tr("Fencing")};
    const QList<int> nodes = cmanNodes(*builder.file->document());
    for (int i = 0; i < nodes.size(); ++i)
        fencing.groups.push_back(cmanNodeCard(builder, i));
    if (std::optional<FormGroup> unused = unusedDevicesGroup(builder))
        fencing.groups.push_back(*std::move(unused));
    return {cmanQuorumGroup(builder), detection, fencing, haServicesGroup(builder),
            cmanAdvancedGroup(builder)};
}
} // namespace Core
