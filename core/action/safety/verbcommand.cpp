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
// Empty if the verb does not hold an operand of its command.
QStringList commandArguments(const Verb &verb, const QString &guest)
{
    const qint64 kib = qint64(verb.rate.bytesPerSecond / 1024);
    const QString node = (verb.vmid != 0 ? verb.target : verb.node).text();
    const QHash<QString, QString> operands{
        {u"CLUSTER"_s, u"CLUSTER"_s},
        {u"NODE"_s, node},
        {u"VMID"_s, guest},
        {u"RESOURCE"_s, verb.resource.text()},
        {u"POOL"_s, verb.resource.text()},
        {u"SERIAL"_s, verb.resource.isEmpty() ? QString() : verb.disk},
        {u"KIB"_s, kib > 0 ? QString::number(kib) : QString()}};
    static const QRegularExpression punctuation(uR"([][.])"_s); // "[NODE]", "VMID..."
    QStringList words
        = QString::fromLatin1(entryOf(verb.kind).usage).remove(punctuation).split(u' ');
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
    return args.isEmpty() ? QString() : QString::fromUtf8(shellLine({u"binomectl"_s, args}));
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
