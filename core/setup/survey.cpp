// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/survey.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/clusterconf/reader.h"
#include "core/parse/corosync.h"
#include "core/parse/corosynclinks.h"
#include "core/parse/pacemaker.h"
#include "core/setup/trainingroot.h"

#include <algorithm>

namespace Core
{
namespace
{
template <typename T> std::optional<T> valueOrNone(const Expected<T> &parsed)
{
    return parsed ? std::optional(*parsed) : std::nullopt;
}

bool isListed(const SetupNode &node, const QList<NodelistEntry> &nodelist)
{
    return std::ranges::any_of(nodelist, [&node](const NodelistEntry &entry) {
        return entry.name == node.name.text() || entry.address(0) == node.name.text()
            || entry.address(0) == node.clusterAddress;
    });
}

bool hasOnlineNode(const MachineSurvey &survey)
{
    return survey.crmMon && std::ranges::any_of(survey.crmMon->nodes, &PacemakerNode::online);
}

tl::unexpected<Error> failedQueryError(const QString &command)
{
    return failure(
        ErrorKind::CommandFailed,
        Message::tr("“%1” failed. Run it on that machine to see why, then try again.", {command}));
}

bool seesBothNodes(const MachineSurvey &survey)
{
    if (!survey.quorum || !survey.quorum->quorate || survey.quorum->nodes.size() != 2)
        return false;
    if (survey.has("pmxcfs"))
        return survey.value("pmxcfs-online") == u"2";
    return survey.crmMon
        && std::ranges::count_if(survey.crmMon->nodes,
                                 [](const PacemakerNode &node) {
                                     return node.online && !node.unclean && !node.remote;
                                 })
        == 2;
}
} // namespace

bool MachineSurvey::hasProgram(const char *name) const
{
    return values("program").contains(QLatin1StringView(name));
}

QByteArray MachineSurvey::decoded(const char *name) const
{
    return QByteArray::fromBase64(value(name).toUtf8());
}

QString MachineSurvey::interfaceWith(const QString &address) const
{
    for (const QString &line : values("address")) {
        if (line.section(u' ', 0, 0) == address)
            return line.section(u' ', 1);
    }
    return {};
}

Expected<void> MachineSurvey::checkAnswered() const
{
    if (has("timed-out"))
        return failure(
            ErrorKind::Timeout,
            Message::tr(
                "%1 did not reply within a minute. Check the load of the machine, then try again.",
                {value("timed-out")}));
    if (has("failed"))
        return failedQueryError(value("failed"));
    return {};
}

Expected<MachineSurvey> parseSurvey(const CommandOutput &output, const QDateTime &received)
{
    MachineSurvey survey;
    survey.facts = parseSurveyFacts(output.out);
    if (const Expected<void> answered = survey.checkAnswered(); !answered)
        return tl::unexpected(answered.error());
    const qint64 time = survey.value("time").toUInt();
    if (time == 0 || !output.out.endsWith('\n'))
        return failure(ErrorKind::ParseFailed, Message::tr("The check returned incomplete output."),
                       QString::fromUtf8(output.err));
    if (survey.value("uid") != u"0")
        return failure(ErrorKind::Refused,
                       Message::tr("Setup requires root. Log in as root, or enable sudo for this "
                                   "machine in Binôme (“elevation”: “sudo” in the profile)."));
    survey.clockOffset = std::chrono::seconds(time - received.toSecsSinceEpoch());
    const auto decoded = [&survey](const char *name) {
        return QByteArray::fromBase64(survey.facts.take(QLatin1StringView(name)).value(0).toUtf8());
    };
    survey.corosyncConf = decoded("corosync-conf");
    survey.quorum = valueOrNone(parseQuorumtool(decoded("quorum")));
    survey.links = valueOrNone(parseCfgtool(decoded("links")));
    survey.crmMon = valueOrNone(parseCrmMon(decoded("pacemaker")));
    if (survey.crmMon && survey.crmMon->answer.code != 0)
        survey.crmMon.reset();
    // Until Pacemaker has a node online, no stage relies on the CIB.
    if (survey.has("cib-failed") && hasOnlineNode(survey))
        return failedQueryError(survey.value("cib-failed"));
    survey.qnetdClusters
        = parseQnetdClusters(decoded("qnetd-clusters")).value_or(QnetdClusters()).names;
    return survey;
}

void SetupState::add(const NodeName &machine, const Expected<CommandOutput> &output,
                     const QDateTime &received)
{
    const Expected<MachineSurvey> survey = output.and_then([&](const CommandOutput &printed) {
        return parseSurvey(withoutRoot(spec.trainingRoots.value(machine), printed), received);
    });
    if (survey)
        surveys.insert(machine, *survey);
    else
        failures.insert(machine, survey.error());
}

const MachineSurvey &SetupState::of(const NodeName &machine) const
{
    static const MachineSurvey none;
    const auto found = surveys.constFind(machine);
    return found == surveys.cend() ? none : *found;
}

bool SetupState::isConfigured(const NodeName &node) const
{
    if (const Expected<ClusterConfig> config = readClusterConfig(of(node).decoded("cluster-conf")))
        return config->nodes.size() == 2;
    const CorosyncText conf(QString::fromUtf8(of(node).corosyncConf));
    const QList<NodelistEntry> nodelist = nodelistOf(conf);
    return nodelist.size() == 2 && isListed(spec.nodes[0], nodelist)
        && isListed(spec.nodes[1], nodelist);
}

bool SetupState::isPairUp() const
{
    return std::ranges::all_of(spec.nodeNames(), [this](const NodeName &node) {
        return isConfigured(node) && seesBothNodes(of(node));
    });
}

bool SetupState::needsReload() const
{
    return std::ranges::any_of(spec.nodeNames(), [this](const NodeName &node) {
        const CorosyncText conf(QString::fromUtf8(of(node).corosyncConf));
        return corosyncVersion(conf).value_or(0) != of(node).value("running-version").toUInt();
    });
}

bool isDebianDefault(const QByteArray &corosyncConf)
{
    const CorosyncText conf(QString::fromUtf8(corosyncConf));
    const QList<NodelistEntry> nodelist = nodelistOf(conf);
    return conf.value(u"totem.cluster_name") == u"debian" && nodelist.size() == 1
        && nodelist.first().address(0) == u"127.0.0.1";
}

bool isSameGuid(const QString &first, const QString &second)
{
    constexpr qsizetype size = 16;
    const QByteArray bytes = QByteArray::fromHex(first.toLatin1());
    const QByteArray other = QByteArray::fromHex(second.toLatin1());
    if (bytes.size() != size || bytes.count(bytes[0]) == size)
        return false;
    QByteArray reversed = bytes;
    std::ranges::reverse(reversed);
    // SMBIOS stores the first three fields in little-endian order.
    QByteArray smbios = bytes;
    std::reverse(smbios.begin(), smbios.begin() + 4);
    std::reverse(smbios.begin() + 4, smbios.begin() + 6);
    std::reverse(smbios.begin() + 6, smbios.begin() + 8);
    return other == bytes || other == reversed || other == smbios;
}
} // namespace Core
