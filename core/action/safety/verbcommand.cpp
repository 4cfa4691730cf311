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
    const qint64 kib = qint64(verb.rate.bytesPerSecond / 1024);
    const QHash<QString, QString> operands{{u"NODE"_s, verb.node.text()},
                                           {u"TARGET"_s, verb.target.text()},
                                           {u"GUEST"_s, guest},
                                           {u"RESOURCE"_s, verb.resource.text()},
                                           {u"RATE"_s, kib > 0 ? QString::number(kib) : QString()}};
    QStringList words = QString::fromLatin1(entryOf(verb.kind).usage).split(u' ');
    for (QString &part : words) {
        if (part.front().isUpper() && !operands.contains(part))
            return {};
        part = operands.value(part, part);
    }
    return words;
}
} // namespace

QString commandFor(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const VmName name = isIdFromGuestName(verb.vmid)
        ? guestWithId(verb.vmid, snapshot).value_or(GuestView()).name
        : VmName();
    QStringList args = commandArguments(verb, shortGuestName(verb.vmid, name));
    for (const int guest : verb.moreGuests) {
        if (verb.kind == VerbKind::RestoreNode)
            args << u"--move-back"_s;
        args << QString::number(guest);
    }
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
