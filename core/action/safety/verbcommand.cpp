// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/verbcommand.h"

#include "core/model/facts/guests.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Returns the subcommand, followed by the arguments after the cluster name.
QStringList commandArguments(const Verb &verb, const QString &guest)
{
    const QString node = verb.node.text();
    if (verb.kind == VerbKind::Fence)
        return {u"fence"_s, node};
    if (verb.kind == VerbKind::AckFence)
        return {u"fence"_s, node, u"--acknowledge"_s};
    if (verb.kind == VerbKind::Migrate)
        return {u"migrate"_s, guest, verb.target.text()};
    if (verb.kind == VerbKind::EmptyNode)
        return {u"migrate"_s, u"--empty"_s, node};
    if (verb.kind == VerbKind::Replicate)
        return {u"replicate"_s, guest};
    const QString entry = QString::fromLatin1(entryOf(verb.kind).command);
    const QString command = entry.section(u' ', 0, 0);
    const QString action = entry.section(u' ', 1);
    if (command == u"power")
        return {command, node, action};
    if (command == u"node")
        return {command, action, node};
    if (command == u"ha")
        return {command, action, guest, verb.target.text()};
    if (command != u"drbd")
        return {};
    const qint64 kib = qint64(verb.rate.bytesPerSecond / 1024);
    return {command, action, verb.resource.text(), node,
            kib > 0 ? QString::number(kib) : QString()};
}
} // namespace

QString commandFor(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VmName name = isIdFromGuestName(verb.vmid)
        ? guestWithId(verb.vmid, snapshot).value_or(GuestView()).name
        : VmName();
    QStringList args = commandArguments(verb, shortGuestName(verb.vmid, name));
    for (const int guest : verb.moreGuests)
        args << QString::number(guest);
    args.removeAll(QString());
    if (args.isEmpty())
        return {};
    args.insert(1, u"CLUSTER"_s);
    return QString::fromUtf8(shellLine({u"binomectl"_s, args}));
}

QString withClusterName(QString text, const QString &cluster)
{
    // A script in the same text may contain the word too.
    static const QRegularExpression placeholder(uR"(binomectl(?: [a-z-]+){1,2} \KCLUSTER\b)"_s);
    if (!cluster.isEmpty())
        text = text.split(placeholder).join(QString::fromUtf8(shellLine({cluster, {}})));
    return text;
}
} // namespace Core
