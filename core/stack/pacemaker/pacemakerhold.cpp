// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerhold.h"

#include <QVersionNumber>
#include <QXmlStreamWriter>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
enum class HoldScope : quint8 { Nothing, Promotion, Start, StartAndProbe };

// Plain clones serve no user, and provide the attributes on which the placement depends. On a new
// system, a probe can return an error that stops its resource on every node.
HoldScope scopeOfHold(const PacemakerResource &resource, NodeHold hold)
{
    if (isFenceDevice(resource))
        return HoldScope::Nothing;
    const bool isPromotable = resource.topKind == PacemakerParent::PromotableClone;
    if (hold == NodeHold::NewSystem && !(isPromotable && isReplicatedStorage(resource)))
        return HoldScope::StartAndProbe;
    if (resource.topKind == PacemakerParent::Clone)
        return HoldScope::Nothing;
    return isPromotable ? HoldScope::Promotion : HoldScope::Start;
}

// Every schema of Pacemaker 2 accepts the old name.
QString promotedRoleName(const PacemakerStatus &status)
{
    return QVersionNumber::fromString(status.version).majorVersion() >= 3 ? u"Promoted"_s
                                                                          : u"Master"_s;
}
} // namespace

std::optional<Command> holdCommand(const NodeName &node, NodeHold hold,
                                   const PacemakerStatus &status)
{
    QMap<QString, HoldScope> scopes;
    for (const PacemakerResource &resource : status.resources) {
        const QString id = resource.top.isEmpty() ? baseId(resource.id) : resource.top;
        if (const HoldScope scope = scopeOfHold(resource, hold); scope != HoldScope::Nothing)
            scopes[id] = std::max(scopes.value(id), scope);
    }
    if (scopes.isEmpty())
        return std::nullopt;
    Command command{u"cibadmin"_s, {u"--modify"_s, u"--allow-create"_s, u"--xml-pipe"_s}};
    QXmlStreamWriter xml(&command.input);
    xml.setAutoFormatting(true);
    xml.setAutoFormattingIndent(1);
    xml.writeStartElement(u"constraints"_s);
    for (const auto &[id, scope] : scopes.asKeyValueRange()) {
        xml.writeEmptyElement(u"rsc_location"_s);
        xml.writeAttribute(u"id"_s, holdIdPrefix(hold) + id);
        xml.writeAttribute(u"rsc"_s, id);
        xml.writeAttribute(u"node"_s, node.text());
        xml.writeAttribute(u"score"_s, u"-INFINITY"_s);
        if (scope == HoldScope::Promotion)
            xml.writeAttribute(u"role"_s, promotedRoleName(status));
        if (scope == HoldScope::StartAndProbe)
            xml.writeAttribute(u"resource-discovery"_s, u"never"_s);
    }
    xml.writeEndElement();
    command.shownAs = u"%1 <<END\n%2\nEND"_s.arg(QString::fromUtf8(shellLine(command)),
                                                 QString::fromUtf8(command.input.trimmed()));
    return command;
}

Command releaseHoldCommand(NodeHold hold)
{
    return {u"cibadmin"_s,
            {u"--delete-all"_s, u"--force"_s, u"--xpath"_s,
             u"//rsc_location[starts-with(@id,\"%1\")]"_s.arg(holdIdPrefix(hold))}};
}
} // namespace Core
