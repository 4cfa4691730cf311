// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/corosyncmeaning.h"

#include "core/clusterconf/meaningwords.h"
#include "core/clusterconf/secretmask.h"

#include <QHash>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
struct ReloadRule {
    QStringView path; // a trailing '*' makes it a prefix
    Applies applies;
};

// The only list of settings that a reload does not apply; the first match counts. Sources:
// remove_ro_entries() in cfg.c, totemconfig.c, votequorum_readconfig() and qdevice-cmap.c.
constexpr std::array reloadRules{
    ReloadRule{u"totem.transport", Applies::OnClusterRestart},
    ReloadRule{u"totem.cluster_name", Applies::OnClusterRestart},
    ReloadRule{u"totem.rrp_mode", Applies::OnClusterRestart},
    ReloadRule{u"totem.interface.mcastaddr", Applies::OnClusterRestart},
    ReloadRule{u"totem.interface.mcastport", Applies::OnClusterRestart},
    ReloadRule{u"totem.interface.broadcast", Applies::OnClusterRestart},
    ReloadRule{u"totem.interface.knet_transport", Applies::ReloadFails},
    ReloadRule{u"totem.interface.bindnetaddr", Applies::OnRestart},
    ReloadRule{u"totem.interface.ttl", Applies::OnRestart},
    ReloadRule{u"totem.interface.member.*", Applies::OnRestart},
    ReloadRule{u"totem.version", Applies::OnRestart},
    ReloadRule{u"totem.ip_version", Applies::OnRestart},
    ReloadRule{u"totem.ip_dscp", Applies::OnRestart},
    ReloadRule{u"totem.link_mode", Applies::OnRestart},
    ReloadRule{u"totem.netmtu", Applies::OnRestart},
    ReloadRule{u"totem.threads", Applies::OnRestart},
    ReloadRule{u"totem.vsftype", Applies::OnRestart},
    ReloadRule{u"totem.nodeid", Applies::OnRestart},
    ReloadRule{u"totem.clear_node_high_bit", Applies::OnRestart},
    ReloadRule{u"system.*", Applies::OnRestart},
    ReloadRule{u"qb.*", Applies::OnRestart},
    ReloadRule{u"resources.*", Applies::OnRestart},
    ReloadRule{u"quorum.provider", Applies::OnRestart},
    ReloadRule{u"quorum.wait_for_all", Applies::OnRestart},
    ReloadRule{u"quorum.last_man_standing*", Applies::OnRestart},
    ReloadRule{u"quorum.auto_tie_breaker*", Applies::OnRestart},
    ReloadRule{u"quorum.allow_downscale", Applies::OnRestart},
    ReloadRule{u"quorum.expected_votes_tracking", Applies::OnRestart},
    ReloadRule{u"quorum.device.votes", Applies::OnReload},
    ReloadRule{u"quorum.device.heuristics.*", Applies::OnReload},
    ReloadRule{u"quorum.device.*", Applies::OnQdeviceRestart},
};

Applies listedReloadRule(const QString &path)
{
    const auto *rule = std::ranges::find_if(reloadRules, [&](const ReloadRule &entry) {
        return entry.path.endsWith(u'*') ? path.startsWith(entry.path.chopped(1))
                                         : path == entry.path;
    });
    return rule == reloadRules.end() ? Applies::OnReload : rule->applies;
}

// One version of the file, with its settings keyed by names that do not depend on their order.
struct ComparedFile {
    const CorosyncText &conf;
    const QList<NodelistEntry> nodes = nodelistOf(conf);

    const NodelistEntry *nodeAt(int section) const
    {
        const auto found = std::ranges::find(nodes, section, &NodelistEntry::section);
        return found == nodes.end() ? nullptr : &*found;
    }
    bool hasLink(int link) const { return nodes.isEmpty() || nodes.first().links.contains(link); }
    bool usesHostNames() const
    {
        return std::ranges::any_of(nodes, [](const NodelistEntry &node) {
            return std::ranges::any_of(node.links, [](const CorosyncSetting *link) {
                return addressKind(link->value) == AddressKind::HostName;
            });
        });
    }
};

class CorosyncComparison
{
public:
    CorosyncComparison(const CorosyncText &before, const CorosyncText &after,
                       CorosyncRelease release)
        : m_before{before}, m_after{after}, m_release(release)
    {
    }
    QList<CorosyncChange> changes() const;

private:
    QString subjectOf(const ComparedFile &file, int section) const;
    QString cmapKeyOf(const CorosyncChange &change) const;
    QString defaultOf(const CorosyncChange &change, int link) const;
    Applies whenNodeChangeApplies(const CorosyncChange &change) const;
    Applies whenCryptoChangeApplies(const CorosyncChange &change) const;
    Applies whenChangeApplies(const CorosyncChange &change) const;

    const ComparedFile m_before;
    const ComparedFile m_after;
    const CorosyncRelease m_release;
};

// A node keeps its old label, so that a rename is one change.
QString CorosyncComparison::subjectOf(const ComparedFile &file, int section) const
{
    if (section < 0)
        return u"corosync.conf"_s;
    if (const NodelistEntry *node = file.nodeAt(section)) {
        const NodelistEntry *old = counterpartOf(*node, m_before.nodes);
        const bool isSame = &file == &m_after && old && counterpartOf(*old, m_after.nodes) == node;
        return u"node "_s + (isSame ? old : node)->label();
    }
    const QString &path = file.conf.sections()[section].path;
    if (path == u"totem.interface")
        return u"interface %1"_s.arg(linkOfInterface(file.conf, section));
    for (const QStringView key : {u"name", u"subsys", u"memberaddr"}) {
        if (const CorosyncSetting *sectionSetting
            = path.contains(u'.') ? file.conf.in(section, key) : nullptr)
            return path.section(u'.', -1) + u' ' + sectionSetting->value;
    }
    return path;
}

QString CorosyncComparison::cmapKeyOf(const CorosyncChange &change) const
{
    const QString section = change.path.section(u'.', 0, -2);
    if (section == u"nodelist.node" && change.after)
        return u"nodelist.node.%1.%2"_s
            .arg(m_after.nodeAt(change.after->section) - m_after.nodes.constData())
            .arg(change.key());
    if (section == u"totem.interface" && change.key().startsWith(u"knet_"))
        return u"totem.interface.%1.%2"_s.arg(change.subject.section(u' ', 1), change.key());
    const bool isPlain
        = section == u"totem" || section == u"logging" || section.startsWith(u"quorum");
    return isPlain ? change.path : QString();
}

// Writing out a default value, or leaving it out, changes nothing.
QString CorosyncComparison::defaultOf(const CorosyncChange &change, int link) const
{
    constexpr int firstPort = 5405;
    const bool is2 = m_release == CorosyncRelease::V2;
    const QHash<QString, QString> defaults{
        {u"transport"_s, is2 ? u"udp"_s : u"knet"_s},
        {u"mcastport"_s, QString::number(is2 ? firstPort : firstPort + link)},
        {u"rrp_mode"_s, u"none"_s},
        {u"link_mode"_s, u"passive"_s},
        {u"knet_transport"_s, u"udp"_s},
        {u"broadcast"_s, u"no"_s},
        {u"ttl"_s, u"1"_s},
        {u"last_man_standing"_s, u"0"_s},
        {u"auto_tie_breaker"_s, u"0"_s},
        {u"allow_downscale"_s, u"0"_s},
        {u"algorithm"_s, u"ffsplit"_s},
        {u"tie_breaker"_s, u"lowest"_s},
    };
    return defaults.value(change.key());
}

Applies CorosyncComparison::whenNodeChangeApplies(const CorosyncChange &change) const
{
    const NodelistEntry *was = change.before ? m_before.nodeAt(change.before->section) : nullptr;
    const NodelistEntry *is = change.after ? m_after.nodeAt(change.after->section) : nullptr;
    was = was ? was : counterpartOf(*is, m_before.nodes);
    is = is ? is : counterpartOf(*was, m_after.nodes);
    if (!was || !is) // the whole node is added or removed
        return Applies::OnReload;
    const bool isReplaced = change.before && change.after;
    if (change.key() == u"nodeid")
        return was->effectiveId() == is->effectiveId() ? Applies::OnReload
                                                       : Applies::OnClusterRestart;
    if (change.key() == u"name")
        return isReplaced ? Applies::OnClusterRestart : Applies::OnRestart;
    if (!linkOfKey(change.key()))
        return Applies::OnReload;
    if (m_release == CorosyncRelease::V2)
        return Applies::OnClusterRestart;
    return isReplaced ? Applies::ReloadFails : Applies::OnReload;
}

// corosync changes its keys and algorithms at run time since 3.1.
Applies CorosyncComparison::whenCryptoChangeApplies(const CorosyncChange &change) const
{
    const CorosyncCrypto was = cryptoOf(m_before.conf, m_release);
    const bool differs = was != cryptoOf(m_after.conf, m_release)
        || (was.isOn() && change.key().startsWith(u"key"));
    return differs && m_release != CorosyncRelease::V31 ? Applies::OnClusterRestart
                                                        : Applies::OnReload;
}

Applies CorosyncComparison::whenChangeApplies(const CorosyncChange &change) const
{
    static const QStringList cryptoPaths{u"totem.secauth"_s, u"totem.crypto_cipher"_s,
                                         u"totem.crypto_hash"_s, u"totem.keyfile"_s,
                                         u"totem.key"_s};
    const QString section = change.path.section(u'.', 0, -2);
    if (section == u"nodelist.node")
        return whenNodeChangeApplies(change);
    if (cryptoPaths.contains(change.path))
        return whenCryptoChangeApplies(change);
    if (section.startsWith(u"quorum.device") && !m_after.conf.has(u"quorum.device"))
        return Applies::OnReload;
    const int link = change.subject.section(u' ', 1).toInt();
    if (section == u"totem.interface" && !(m_before.hasLink(link) && m_after.hasLink(link)))
        return Applies::OnReload; // part of adding or removing a link
    const bool isAddedOrRemoved = !change.before || !change.after;
    if (isAddedOrRemoved
        && (change.after ? change.after : change.before)->value == defaultOf(change, link))
        return Applies::OnReload;
    const bool isMulticastKey = change.key() == u"mcastaddr" || change.key() == u"broadcast";
    if ((isMulticastKey && transportOf(m_after.conf, m_release) != u"udp")
        || (change.key() == u"rrp_mode" && m_release != CorosyncRelease::V2))
        return Applies::OnReload; // corosync ignores the setting
    if ((change.key() == u"ip_version" && m_after.usesHostNames())
        || (change.key() == u"bindnetaddr" && m_release == CorosyncRelease::V2))
        return Applies::OnClusterRestart; // can select another network
    return listedReloadRule(change.path);
}

QList<CorosyncChange> CorosyncComparison::changes() const
{
    QList<CorosyncChange> all;
    QHash<QString, qsizetype> indexOf;
    for (const ComparedFile *file : {&m_after, &m_before}) {
        for (const CorosyncSetting &setting : file->conf.settings()) {
            const QString subject = subjectOf(*file, setting.section);
            const QString name = subject + u' ' + setting.key;
            if (!indexOf.contains(name)) {
                indexOf.insert(name, all.size());
                all << CorosyncChange{.subject = subject, .path = file->conf.pathOf(setting)};
            }
            CorosyncChange &change = all[indexOf.value(name)];
            // The last occurrence wins.
            (file == &m_after ? change.after : change.before) = &setting;
        }
    }
    all.removeIf([](const CorosyncChange &change) {
        return change.path == u"totem.config_version"
            || (change.before && change.after && change.before->value == change.after->value);
    });
    for (CorosyncChange &change : all) {
        change.applies = whenChangeApplies(change);
        change.cmapKey = cmapKeyOf(change);
    }
    return all;
}

Effect effectOf(Applies applies)
{
    if (applies == Applies::OnReload)
        return Effect::Live;
    return applies == Applies::OnQdeviceRestart ? Effect::QuorumServer : Effect::Corosync;
}
} // namespace

QList<CorosyncChange> corosyncChanges(const CorosyncText &before, const CorosyncText &after,
                                      CorosyncRelease release)
{
    return CorosyncComparison(before, after, release).changes();
}

QList<ConfChange> changesOf(const CorosyncText &before, const CorosyncText &after)
{
    const CorosyncRelease release
        = looksLikeCorosync2(before) ? CorosyncRelease::V2 : CorosyncRelease::V31;
    const auto valueOf = [](const CorosyncSetting *setting) {
        return setting ? std::optional(masked(setting->value)) : std::nullopt;
    };
    QList<ConfChange> described;
    for (const CorosyncChange &change : corosyncChanges(before, after, release)) {
        ConfChange entry;
        entry.effect = effectOf(change.applies);
        // The quorum server refuses a node whose algorithm or tie breaker differs from its peer's,
        // and two servers could vote for different nodes.
        const bool changesVoting = change.applies == Applies::OnQdeviceRestart
            && QStringList{u"algorithm"_s, u"tie_breaker"_s, u"host"_s, u"port"_s}.contains(
                change.key());
        entry.needsClusterStop = change.applies >= Applies::OnClusterRestart || changesVoting;
        entry.text = changeText({change.subject, change.key()}, valueOf(change.before),
                                valueOf(change.after), change.path == u"totem.key");
        if (change.applies >= Applies::OnClusterRestart)
            entry.text
                = Message::tr("%1; stop corosync on all nodes first", {MessageList{entry.text}});
        if (change.before)
            entry.before = before.span(change.before->whole);
        if (change.after)
            entry.after = after.span(change.after->whole);
        described << entry;
    }
    return described;
}
} // namespace Core
