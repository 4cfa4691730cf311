// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/candidates.h"

#include "core/setup/unuseddisk.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The rest of each line of the fact that starts with `subject`.
QStringList factValuesForSubject(const QString &subject, const MachineSurvey &survey,
                                 const char *fact)
{
    QStringList found;
    for (const QString &line : survey.values(fact)) {
        if (line.startsWith(subject + u' '))
            found << line.section(u' ', 1).simplified();
    }
    return found;
}

QList<Candidate> diskCandidates(const MachineSurvey &survey, const SetupNode &)
{
    QList<Candidate> disks;
    for (const QString &line : survey.values("disk-listed")) {
        const QString name = line.section(u' ', 0, 0);
        const Bytes size{line.section(u' ', 1).toLongLong()};
        const QString serial
            = factValuesForSubject(name, survey, "disk-listed-serial").value(0, u"?"_s);
        const QStringList uses = factValuesForSubject(name, survey, "disk-listed-use");
        Candidate disk{.value = u"/dev/"_s + name,
                       .detail = Message::tr("%1, serial number %2", {size, serial}),
                       .isUsable = uses.isEmpty()};
        if (!disk.isUsable)
            disk.detail = Message::tr(
                "%1: %2", {MessageList{disk.detail}, MessageList{describeDiskUse(uses.first())}});
        disks << disk;
    }
    return disks;
}

// The node's own replication address does not make the interface unusable, because setup may have
// added it.
Message interfaceObstacle(const QString &name, const MachineSurvey &survey, const SetupNode &node)
{
    if (survey.values("enslaved").contains(name))
        return Message::tr("part of a bridge or bond");
    for (const QString &line : survey.values("address")) {
        const QString address = line.section(u' ', 0, 0);
        if (line.section(u' ', 1) == name && address != node.replicationAddress)
            return Message::tr("already has the address %1", {address});
    }
    return {};
}

QList<Candidate> interfaceCandidates(const MachineSurvey &survey, const SetupNode &node)
{
    QList<Candidate> interfaces;
    for (const QString &name : survey.values("interface")) {
        const Message obstacle = interfaceObstacle(name, survey, node);
        if (name != u"lo")
            interfaces << Candidate{
                .value = name, .detail = obstacle, .isUsable = obstacle.isEmpty()};
    }
    return interfaces;
}

QList<Candidate> addressCandidates(const MachineSurvey &survey, const SetupNode &)
{
    QList<Candidate> addresses;
    for (const QString &line : survey.values("address"))
        addresses << Candidate{.value = line.section(u' ', 0, 0),
                               .detail = Message::tr("interface %1", {line.section(u' ', 1)})};
    return addresses;
}

QList<Candidate> placeholderCandidates(Message reason)
{
    return {Candidate{.value = {}, .detail = std::move(reason), .isUsable = false}};
}

QList<Candidate> bmcCandidates(const MachineSurvey &survey, const SetupNode &node)
{
    if (!survey.hasProgram("ipmitool"))
        return placeholderCandidates(
            Message::tr("The BMC cannot be discovered until %1 has ipmitool.", {node.name.text()}));
    const QString address = survey.value("bmc-address");
    if (address.isEmpty())
        return {};
    if (address == u"0.0.0.0")
        return placeholderCandidates(
            Message::tr("The BMC of %1 has no IP address.", {node.name.text()}));
    QList<Candidate> logins;
    for (const QString &line : survey.values("bmc-user")) {
        const QString user = line.simplified().section(u' ', 1);
        if (user.isEmpty() || user.startsWith(u'(')) // a free slot
            continue;
        Candidate login{.value = user + u'@' + address, .detail = {}};
        login.isUsable = !survey.values("bmc-unprivileged").contains(line.section(u' ', 0, 0));
        if (!login.isUsable)
            login.detail = Message::tr("no operator privilege");
        logins << login;
    }
    if (logins.isEmpty())
        return placeholderCandidates(Message::tr("The BMC at %1 lists no user.", {address}));
    return logins;
}
} // namespace

CandidateFinder candidateFinderFor(const QString &key)
{
    static const QMap<QString, CandidateFinder> finders{
        {u"disk"_s, diskCandidates},
        {u"newDisk"_s, diskCandidates},
        {u"replicationInterface"_s, interfaceCandidates},
        {u"clusterAddress"_s, addressCandidates},
        {u"bmc"_s, bmcCandidates}};
    return finders.value(key, nullptr);
}
} // namespace Core
