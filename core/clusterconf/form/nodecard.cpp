// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/nodecard.h"

#include "core/clusterconf/draft.h"
#include "core/clusterconf/fenceagents.h"
#include "core/clusterconf/lintsheet.h"
#include "core/clusterconf/meaningwords.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
QList<FormChoice> fenceAgentChoices()
{
    return {{u"fence_ipmilan"_s, verbatimText(u"IPMI"_s)},
            {u"fence_idrac"_s, verbatimText(u"Dell iDRAC"_s)},
            {u"fence_ilo3"_s, verbatimText(u"HP iLO 3"_s)},
            {u"fence_ilo4"_s, verbatimText(u"HP iLO 4"_s)},
            {u"fence_imm"_s, verbatimText(u"IBM IMM"_s)},
            {u"fence_apc"_s, verbatimText(u"APC PDU"_s)},
            {u"fence_apc_snmp"_s, verbatimText(u"APC PDU (SNMP)"_s)},
            {u"fence_eaton_snmp"_s, verbatimText(u"Eaton PDU (SNMP)"_s)},
            {u"fence_wti"_s, verbatimText(u"WTI PDU"_s)}};
}

// Also removes the devices that only this method uses, whose passwords would stay behind.
QString withoutFenceMethod(const Document &document, int method)
{
    const LintContext context;
    const LintSheet sheet(document, context);
    QList<int> removed{method};
    for (const int use : sheet.deviceUsesOfMethod(method)) {
        const int device = sheet.deviceOf(use);
        const auto isInMethod = [&](int other) { return sheet.at(other).parent == method; };
        if (device >= 0 && !removed.contains(device)
            && std::ranges::all_of(sheet.usesOfDevice(device), isInMethod))
            removed << device;
    }
    QList<TextEdit> edits;
    for (const int element : std::as_const(removed))
        edits << removeElement(document, element);
    return applied(document.text(), edits);
}

QString withMethodUsing(const Document &document, int node, const QString &device)
{
    return applied(
        document.text(),
        {fenceMethodInsertEdit(document, node, {{u"device"_s, {{u"name"_s, device}}, {}}})});
}

// A node's first method uses its BMC, and a further one a PDU, which does not share its power.
QString withNewFenceMethod(const Document &document, int position)
{
    Draft draft(document);
    const bool isFirst = draft.methodsOf(draft.nodes().at(position)).isEmpty();
    QString name;
    for (int number = position + 1; name.isEmpty() || draft.deviceNamed(name) >= 0; ++number)
        name = (isFirst ? u"ipmi"_s : u"pdu"_s) + QString::number(number);
    NewElement device{u"fencedevice"_s,
                      {{u"agent"_s, isFirst ? u"fence_ipmilan"_s : u"fence_apc"_s},
                       {u"name"_s, name},
                       {u"ipaddr"_s, {}}},
                      {}};
    if (isFirst)
        device.attributes << std::pair(u"lanplus"_s, u"1"_s) << std::pair(u"cipher"_s, u"3"_s);
    draft.insert(draft.section("fencedevices", "clusternodes"), device);
    return withMethodUsing(draft.document(), draft.nodes().at(position), name);
}

class NodeCard
{
public:
    NodeCard(FormBuilder &builder, int position)
        : m_builder(builder), m_sheet(*builder.file->document(), m_context), m_position(position),
          m_node(m_sheet.nodes.at(position)), m_name(shownValue(m_sheet.nameOf(m_node))),
          m_id(u"node/%1"_s.arg(position))
    {
    }
    FormGroup card();

private:
    FormRow row(const SettingPlace &place, FormField field, const QString &owner);
    SettingPlace placeOf(int use, const QString &key, int byDefault) const;
    FormGroup identity();
    FormGroup methodPart(int method, qint64 number);
    void addDeviceRows(FormGroup &part, int use, const QString &id);
    FormField lanplusField(int use, const QString &id);
    void addUseRows(FormGroup &part, int use, const QString &id);
    QList<FormAction> addActions() const;

    FormBuilder &m_builder;
    const LintContext m_context{};
    const LintSheet m_sheet;
    const int m_position;
    const int m_node;
    const QString m_name;
    const QString m_id;
    QList<int> m_devicesShown;
};

FormRow NodeCard::row(const SettingPlace &place, FormField field, const QString &owner)
{
    FormRow made = m_builder.row(place, std::move(field));
    made.fields.first().name = settingOf(made.label, owner);
    return made;
}

// The agent receives the attributes of both elements, and those of <fencedevice> win.
SettingPlace NodeCard::placeOf(int use, const QString &key, int byDefault) const
{
    for (const int element : {m_sheet.deviceOf(use), use}) {
        if (m_sheet.at(element).attribute(key))
            return {element, key};
    }
    return {byDefault, key};
}

FormGroup NodeCard::identity()
{
    constexpr qint64 highestId = 2'147'483'647;
    const auto others = [this](const QString &key) {
        return m_builder.valuesOfOthers(m_sheet.nodes, m_node, key);
    };
    return {.id = m_id + u"/identity"_s,
            .kind = GroupKind::Fold,
            .title = Message::tr("Name, ID and votes"),
            .rows = {row({m_node, u"name"_s},
                         {.id = m_id + u"/name"_s,
                          .kind = FieldKind::Address, // cman resolves it
                          .name = Message::tr("Name"),
                          .required = true,
                          .taken = others(u"name"_s)},
                         m_name),
                     row({m_node, u"nodeid"_s},
                         {.id = m_id + u"/nodeid"_s,
                          .kind = FieldKind::Number,
                          .name = Message::tr("ID"),
                          .required = true,
                          .least = 1,
                          .most = highestId,
                          .taken = others(u"nodeid"_s)},
                         m_name),
                     row({m_node, u"votes"_s},
                         {.id = m_id + u"/votes"_s,
                          .kind = FieldKind::Number,
                          .name = Message::tr("Votes"),
                          .byDefault = u"1"_s,
                          .most = mostCmanVotes},
                         m_name)}};
}

void NodeCard::addDeviceRows(FormGroup &part, int use, const QString &id)
{
    const int device = m_sheet.deviceOf(use);
    const QString name = m_sheet.nameOf(device);
    const QString agent = m_sheet.at(device).value(u"agent");
    m_builder.markShown({device, u"name"_s});
    part.ranges << m_sheet.at(device).whole;
    part.rows << row({device, u"agent"_s},
                     {.id = id + u"/agent"_s,
                      .kind = FieldKind::Choice,
                      .name = Message::tr("Device"),
                      .choices = fenceAgentChoices()},
                     name);
    if (isIpmiAgent(agent))
        part.rows.last().fields << lanplusField(use, id);
    const bool isNetworked = isBmcAgent(agent) || isOutletAgent(agent);
    if (!isNetworked && !m_builder.file->attribute(placeOf(use, u"ipaddr"_s, device)))
        return;
    part.rows << row(placeOf(use, u"ipaddr"_s, device),
                     {.id = id + u"/ipaddr"_s,
                      .kind = FieldKind::Address,
                      .name = Message::tr("Address"),
                      .required = true},
                     name);
    part.rows << row(placeOf(use, u"login"_s, device),
                     {.id = id + u"/login"_s, .name = Message::tr("Login")}, name);
    const bool usesCommunity
        = agent.endsWith(u"_snmp") && !m_builder.file->attribute(placeOf(use, u"passwd"_s, device));
    const bool usesLongName = m_builder.file->attribute(placeOf(use, u"password"_s, device));
    const QString key = usesLongName ? u"password"_s : u"passwd"_s;
    part.rows << row(placeOf(use, usesCommunity ? u"community"_s : key, device),
                     {.id = id + u"/passwd"_s,
                      .kind = FieldKind::Password,
                      .name = usesCommunity ? Message::tr("Community") : Message::tr("Password")},
                     name);
}

FormField NodeCard::lanplusField(int use, const QString &id)
{
    const int device = m_sheet.deviceOf(use);
    const bool byDefault = isAlwaysLanplus(m_sheet.at(device).value(u"agent"));
    const Message caption = verbatimText(u"IPMI 2.0"_s);
    FormField field = m_builder.bound(placeOf(use, u"lanplus"_s, device),
                                      {.id = id + u"/lanplus"_s,
                                       .kind = FieldKind::Flag,
                                       .name = settingOf(caption, m_sheet.nameOf(device)),
                                       .caption = caption,
                                       .byDefault = byDefault ? u"1"_s : u"0"_s});
    if (!byDefault) // older agents read lanplus="0" as enabled
        field.write = [write = field.write](const QString &value) {
            return write(value == u"1" ? value : QString());
        };
    return field;
}

void NodeCard::addUseRows(FormGroup &part, int use, const QString &id)
{
    const QString name = m_sheet.nameOf(use);
    const QString owner = m_name + u", "_s + name;
    const bool isOutlet = isOutletAgent(m_sheet.at(m_sheet.deviceOf(use)).value(u"agent"));
    const auto has = [&](const QString &key) {
        return m_builder.file->attribute(placeOf(use, key, use)) != nullptr;
    };
    if (isOutlet || has(u"port"_s)) {
        part.rows << row(
            placeOf(use, u"port"_s, use),
            {.id = id + u"/port"_s, .name = isOutlet ? Message::tr("Outlet") : Message::tr("Port")},
            owner);
        if (m_sheet.deviceUsesOfMethod(m_sheet.at(use).parent).size() > 1)
            part.rows.last().note = verbatimText(shownValue(name));
    }
    const QString action = has(u"option"_s) && !has(u"action"_s) ? u"option"_s : u"action"_s;
    if (isOutlet || has(action))
        part.rows << row(placeOf(use, action, use),
                         {.id = id + u"/action"_s,
                          .kind = FieldKind::Choice,
                          .name = Message::tr("Action"),
                          .byDefault = u"reboot"_s,
                          .choices = {{u"reboot"_s, Message::tr("Reboot")},
                                      {u"off"_s, Message::tr("Power off")},
                                      {u"on"_s, Message::tr("Power on")}}},
                         owner);
    // Only the delay of the first device decides a fence race.
    const bool isFirst
        = use == m_sheet.deviceUsesOfMethod(m_sheet.methodsOf(m_node).first()).value(0, -1);
    if (isFirst || has(u"delay"_s))
        part.rows << row(placeOf(use, u"delay"_s, use),
                         {.id = id + u"/delay"_s,
                          .kind = FieldKind::Seconds,
                          .name = Message::tr("Delay"),
                          .byDefault = u"0"_s,
                          .most = longestFormSeconds,
                          .whenRaised = Message::tr("%1 is fenced later", {m_name}),
                          .whenLowered = Message::tr("%1 is fenced sooner", {m_name})},
                         isFirst ? m_name : owner);
}

FormGroup NodeCard::methodPart(int method, qint64 number)
{
    FormGroup part{.id = m_id + u"/method/%1"_s.arg(number - 1),
                   .kind = GroupKind::Part,
                   .title = Message::tr("Method %1", {number})};
    m_builder.markShown({method, u"name"_s});
    const QList<int> uses = m_sheet.deviceUsesOfMethod(method);
    for (int i = 0; i < uses.size(); ++i) {
        const int use = uses[i];
        const QString id = part.id + u"/%1"_s.arg(i);
        const int device = m_sheet.deviceOf(use);
        part.ranges << m_sheet.at(use).whole;
        m_builder.markShown({use, u"name"_s});
        if (device < 0) {
            const QStringList defined = m_builder.valuesOfOthers(m_sheet.devices, -1, u"name"_s);
            part.rows << row(
                {use, u"name"_s},
                {.id = id + u"/name"_s,
                 .kind = FieldKind::Choice,
                 .name = Message::tr("Device"),
                 .choices = verbatimChoices(defined + QStringList{m_sheet.nameOf(use)})},
                m_name);
            continue;
        }
        if (!m_devicesShown.contains(device))
            addDeviceRows(part, use, id);
        m_devicesShown << device;
        addUseRows(part, use, id);
    }
    QStringList names = m_builder.valuesOfOthers(uses, -1, u"name"_s);
    names.removeDuplicates();
    part.note = verbatimText(shownValue(names.join(u", "_s)));
    part.actions.append({.id = part.id + u"/remove/"_s + m_sheet.nameOf(method),
                         .text = Message::tr("Remove"),
                         .name = Message::tr("Remove method %1 of %2", {number, m_name}),
                         .apply = [file = m_builder.file, method] {
                             return withoutFenceMethod(*file->document(), method);
                         }});
    return part;
}

QList<FormAction> NodeCard::addActions() const
{
    constexpr qsizetype mostActions = 4;
    const qsizetype methods = m_sheet.methodsOf(m_node).size();
    const QString id = m_id + u"/add/%1"_s.arg(methods);
    const Message add
        = methods == 1 ? Message::tr("Add a second method") : Message::tr("Add a fence method");
    QList<FormAction> actions{{.id = id,
                               .text = add,
                               .name = settingOf(add, m_name),
                               .apply = [file = m_builder.file, position = m_position] {
                                   return withNewFenceMethod(*file->document(), position);
                               }}};
    for (const int device : m_sheet.devices) {
        const QString name = m_sheet.nameOf(device);
        // A BMC fences a single server.
        const bool isAvailable = m_sheet.usesOfDevice(device).isEmpty()
            || !isBmcAgent(m_sheet.at(device).value(u"agent"));
        if (!isAvailable || m_devicesShown.contains(device) || actions.size() >= mostActions)
            continue;
        const Message reuse = Message::tr("Add a method with %1", {shownValue(name)});
        actions.append({.id = id + u"/%1"_s.arg(device),
                        .text = reuse,
                        .name = settingOf(reuse, m_name),
                        .apply = [file = m_builder.file, node = m_node, name] {
                            return withMethodUsing(*file->document(), node, name);
                        }});
    }
    return actions;
}

FormGroup NodeCard::card()
{
    FormGroup group{.id = m_id,
                    .kind = GroupKind::Card,
                    .title = verbatimText(m_name),
                    .note = message(QT_TRANSLATE_N_NOOP("Core", "ID %1, %n vote(s)"),
                                    {shownValue(m_sheet.at(m_node).value(u"nodeid"))},
                                    std::max(0, m_sheet.votesOf(m_node))),
                    .ranges = {m_sheet.at(m_node).whole}};
    const QList<int> methods = m_sheet.methodsOf(m_node);
    for (int i = 0; i < methods.size(); ++i)
        group.groups.push_back(methodPart(methods[i], i + 1));
    group.groups.push_back(identity());
    group.actions = addActions();
    return group;
}
} // namespace

FormGroup cmanNodeCard(FormBuilder &builder, int position)
{
    return NodeCard(builder, position).card();
}

std::optional<FormGroup> unusedDevicesGroup(FormBuilder &builder)
{
    const LintContext context;
    const LintSheet sheet(*builder.file->document(), context);
    FormGroup group{.id = u"unused"_s, .kind = GroupKind::Fold, .title = {}};
    for (const int device : sheet.devices) {
        if (!sheet.usesOfDevice(device).isEmpty())
            continue;
        const QString name = shownValue(sheet.nameOf(device));
        group.rows.append({.label = verbatimText(name),
                           .actions = {{.id = u"unused/%1/remove/"_s.arg(device) + name,
                                        .text = Message::tr("Remove"),
                                        .name = Message::tr("Remove fence device %1", {name}),
                                        .apply = [file = builder.file, device] {
                                            return applied(
                                                file->text(),
                                                {removeElement(*file->document(), device)});
                                        }}}});
        group.ranges << sheet.at(device).whole;
    }
    group.title = Message::tr("Unused fence devices (%1)", {qint64(group.rows.size())});
    return group.rows.isEmpty() ? std::nullopt : std::optional(group);
}
} // namespace Core
