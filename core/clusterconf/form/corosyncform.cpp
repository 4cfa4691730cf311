// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/corosyncform.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/clusterconf/meaningwords.h"
#include "core/clusterconf/vocabulary.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr qint64 largestCorosyncNumber = 0xFFFF'FFFF;

// Adds the row for a path such as "totem.token", unless its section is missing.
void addPathRow(FormBuilder &builder, FormGroup &group, const QString &path, FormField field)
{
    const CorosyncText &conf = *builder.file->corosync();
    const QString sectionPath = path.section(u'.', 0, -2);
    const QString key = path.section(u'.', -1);
    const CorosyncSetting *setting = conf.find(path);
    const int section = setting ? setting->section : conf.all(sectionPath).value(0, -1);
    if (section < 0)
        return;
    field.id = key;
    if (field.kind == FieldKind::Choice && field.choices.isEmpty())
        field.choices
            = verbatimChoices(Vocabulary::ofSection(sectionPath)->attribute(key)->choices);
    // A key such as "totem.token" outside its section is left to the text.
    if (!setting || setting->key == key)
        group.rows << builder.row({section, key}, std::move(field));
}

void addSectionRanges(const FormBuilder &builder, FormGroup &group, QStringView path)
{
    const CorosyncText &conf = *builder.file->corosync();
    for (const int index : conf.all(path)) {
        const CorosyncSection &section = conf.sections().at(index);
        group.ranges.append({section.head.start, section.tail.end() - section.head.start});
    }
}

void addQuorumServerRows(FormBuilder &builder, FormGroup &group)
{
    QList<FormChoice> winners{{u"lowest"_s, Message::tr("The node with the lowest ID")},
                              {u"highest"_s, Message::tr("The node with the highest ID")}};
    for (const NodelistEntry &node : nodelistOf(*builder.file->corosync())) {
        if (node.nodeId > 0)
            winners.append({QString::number(node.nodeId), verbatimText(shownValue(node.label()))});
    }
    addPathRow(
        builder, group, u"quorum.device.net.host"_s,
        {.kind = FieldKind::Address, .name = Message::tr("Server address"), .required = true});
    addPathRow(builder, group, u"quorum.device.net.algorithm"_s,
               {.kind = FieldKind::Choice,
                .name = Message::tr("Algorithm"),
                .byDefault = u"ffsplit"_s,
                .choices = {{u"ffsplit"_s, Message::tr("Fifty-fifty split (ffsplit)")},
                            {u"lms"_s, Message::tr("Last man standing (lms)")}}});
    addPathRow(builder, group, u"quorum.device.net.tie_breaker"_s,
               {.kind = FieldKind::Choice,
                .name = Message::tr("Winner of a split"),
                .byDefault = u"lowest"_s,
                .choices = winners});
}

FormGroup corosyncQuorumGroup(FormBuilder &builder, const LintContext &context)
{
    const CorosyncText &conf = *builder.file->corosync();
    const bool hasDevice = conf.has(u"quorum.device");
    const ConfiguredVotes votes = configuredVotes(conf);
    constexpr qint64 mostShown = 1'000'000;
    FormGroup group{.id = u"quorum"_s, .title = Message::tr("Quorum")};
    addSectionRanges(builder, group, u"quorum");
    group.rows.append(
        {.label = Message::tr("Quorum server"),
         .fields
         = {{.id = u"quorum"_s,
             .kind = FieldKind::Alternative,
             .name = Message::tr("Quorum server"),
             .isSet = true,
             .stored = hasDevice ? u"qdevice"_s : u"none"_s,
             .choices = {{u"qdevice"_s, verbatimText(u"QDevice"_s), FormRecipe::QuorumServer},
                         {u"none"_s, Message::tr("No server"), FormRecipe::QuorumServerAway}}}},
         .note = message(
             QT_TRANSLATE_N_NOOP("Core", "%n expected vote(s)"), {},
             int(std::clamp<qint64>(std::max(votes.expected, votes.total()), 0, mostShown)))});
    if (hasDevice)
        addQuorumServerRows(builder, group);
    if (conf.find(u"quorum.two_node") || (!hasDevice && !context.byProxmoxVe))
        addPathRow(builder, group, u"quorum.two_node"_s,
                   {.kind = FieldKind::Flag,
                    .name = Message::tr("Two-node mode"),
                    .caption = Message::tr("One node alone has quorum")});
    addPathRow(builder, group, u"quorum.wait_for_all"_s,
               {.kind = FieldKind::Flag,
                .name = Message::tr("At startup"),
                .caption = Message::tr("Wait for all nodes"),
                .byDefault = conf.isOn(u"quorum.two_node") ? u"1"_s : u"0"_s});
    for (FormRow &row : group.rows) {
        if (FormField &field = row.fields.first(); field.id == u"wait_for_all")
            field.name = field.caption;
    }
    return group;
}

FormGroup corosyncNodeCard(FormBuilder &builder, const QList<NodelistEntry> &nodes, int position)
{
    const NodelistEntry &node = nodes.at(position);
    const CorosyncSection &section = builder.file->corosync()->sections().at(node.section);
    const QList<int> sections = builder.file->corosync()->all(u"nodelist.node");
    FormGroup card{.id = u"node/%1"_s.arg(position),
                   .kind = GroupKind::Card,
                   .title = verbatimText(shownValue(node.label())),
                   .ranges = {{section.head.start, section.tail.end() - section.head.start}}};
    const auto add = [&](const QString &key, FormField field) {
        field.id = card.id + u'/' + key;
        if (key != u"quorum_votes")
            field.taken += builder.valuesOfOthers(sections, node.section, key);
        card.rows << builder.row({node.section, key}, std::move(field));
        card.rows.last().fields.first().name = settingOf(card.rows.last().label, node.label());
    };
    add(u"name"_s, {.kind = FieldKind::Word, .name = Message::tr("Name")});
    add(u"nodeid"_s,
        {.kind = FieldKind::Number,
         .name = Message::tr("ID"),
         .least = 1,
         .most = largestCorosyncNumber});
    add(u"quorum_votes"_s,
        {.kind = FieldKind::Number,
         .name = Message::tr("Votes"),
         .byDefault = u"1"_s,
         .most = largestCorosyncNumber});
    constexpr int linkCount = 8; // knet's maximum
    for (int link = 0; link < linkCount; ++link) {
        const auto hasLink = [link](const NodelistEntry &any) { return any.links.contains(link); };
        if (std::ranges::any_of(nodes, hasLink) || (link == 0 && node.links.isEmpty()))
            add(u"ring%1_addr"_s.arg(link),
                {.kind = FieldKind::Address,
                 .name = Message::tr("Link %1", {qint64(link)}),
                 .required = true});
    }
    return card;
}

FormGroup corosyncNodesGroup(FormBuilder &builder)
{
    const QList<NodelistEntry> nodes = nodelistOf(*builder.file->corosync());
    FormGroup group{.id = u"nodes"_s, .title = Message::tr("Nodes")};
    addSectionRanges(builder, group, u"nodelist");
    for (int i = 0; i < nodes.size(); ++i)
        group.groups.push_back(corosyncNodeCard(builder, nodes, i));
    if (nodes.isEmpty())
        return group;
    const bool hasOneLink = nodes.first().links.size() < 2;
    const Message text
        = hasOneLink ? Message::tr("Add a second link…") : Message::tr("Remove a link…");
    group.actions.append({hasOneLink ? u"links/add"_s : u"links/remove"_s, text, text,
                          hasOneLink ? FormRecipe::SecondLink : FormRecipe::LinkAway});
    return group;
}

FormGroup corosyncNetworkGroup(FormBuilder &builder)
{
    FormGroup group{.id = u"network"_s,
                    .kind = GroupKind::Fold,
                    .title = Message::tr("Transport and encryption")};
    const auto add = [&](const QString &path, const Message &name) {
        addPathRow(builder, group, path, {.kind = FieldKind::Choice, .name = name});
    };
    add(u"totem.transport"_s, Message::tr("Transport"));
    add(u"totem.link_mode"_s, Message::tr("Link mode"));
    add(u"totem.ip_version"_s, Message::tr("IP version"));
    add(u"totem.crypto_cipher"_s, Message::tr("Cipher"));
    add(u"totem.crypto_hash"_s, Message::tr("Hash"));
    for (FormRow &row : group.rows) { // the defaults depend on the release
        QList<FormChoice> &choices = row.fields.first().choices;
        choices.removeIf([](const FormChoice &choice) { return choice.value.isEmpty(); });
        choices.prepend({{}, Message::tr("Default")});
    }
    return group;
}
} // namespace

std::vector<FormGroup> corosyncGroups(FormBuilder &builder, const LintContext &context)
{
    QString token;
    if (context.corosyncRelease)
        token = context.corosyncRelease == CorosyncRelease::V31 ? u"3000"_s : u"1000"_s;
    FormGroup detection{.id = u"detection"_s, .title = Message::tr("Failure detection")};
    addPathRow(builder, detection, u"totem.token"_s, tokenField(token));
    addPathRow(builder, detection, u"totem.consensus"_s, consensusField());
    std::vector<FormGroup> groups{corosyncQuorumGroup(builder, context), detection,
                                  corosyncNodesGroup(builder), corosyncNetworkGroup(builder)};
    std::erase_if(groups, [](const FormGroup &group) {
        return group.rows.isEmpty() && group.groups.empty();
    });
    return groups;
}
} // namespace Core
