// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/storageservers.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/pacemakerdependencies.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// `type` is that of a storage, a mount or a resource agent.
QString replicatingProductOf(const QString &type)
{
    if (type == u"rbd" || type.contains(u"ceph"))
        return u"Ceph"_s;
    return type.endsWith(u"glusterfs") ? u"GlusterFS"_s : QString();
}

ServedStorage servedStorageOf(const QString &name, const QString &type, const QString &server,
                              const EvidenceRef &evidence, const ClusterSnapshot &snapshot)
{
    const std::optional<ServiceHost> host = hostOfServer(server, snapshot);
    const QString product = replicatingProductOf(type);
    if (product.isEmpty())
        return {.name = name, .host = host, .evidence = evidence};
    return {.name = name,
            .product = product,
            .runsOnNodes = host || server.isEmpty() || isLoopbackServer(server),
            .evidence = evidence};
}

bool mayFailWithNode(const ServedStorage &storage)
{
    return storage.host || !storage.product.isEmpty();
}

EvidenceRef evidenceOfResources(const PacemakerConfig *config, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<PacemakerConfig> &node :
         reportsOfFact(snapshot, &Machine::pacemakerConfig)) {
        if (&node.reported == config)
            return node.evidence;
    }
    return {};
}
} // namespace

StorageServers::StorageServers(const ClusterSnapshot &snapshot)
    : m_snapshot(snapshot), m_resources(pacemakerConfigOf(snapshot))
{
    for (const NodeFact<NodeStorage> &node : reportsOfFact(snapshot, &Machine::nodeStorage)) {
        for (const NetworkMount &mount : node.reported.mounts) {
            const ServedStorage served = servedStorageOf(mount.mountPoint, mount.type, mount.server,
                                                         node.evidence, snapshot);
            if (mayFailWithNode(served))
                m_mounts << served;
        }
    }
    const std::vector<NodeFact<GuestStorage>> files
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (!files.empty())
        indexDisks(files.front().reported, files.front().evidence);
    if (!m_resources)
        return;
    const EvidenceRef evidence = evidenceOfResources(m_resources, snapshot);
    for (auto it = m_resources->resources.cbegin(); it != m_resources->resources.cend(); ++it) {
        ServedStorage served = servedStorageOf(it.key(), it->agent, it->server, evidence, snapshot);
        if (served.host) // the parser leaves out the addresses that Pacemaker moves
            served.host->mayMove = false;
        if (mayFailWithNode(served))
            m_ofResources.insert(it.key(), served);
    }
}

void StorageServers::indexDisks(const GuestStorage &files, const EvidenceRef &evidence)
{
    QHash<QString, QList<ServedStorage>> byStorage;
    for (const Storage &storage : files.storages) {
        const ServedStorage served
            = servedStorageOf(storage.id, storage.type, storage.server, evidence, m_snapshot);
        // The mount has the address that the name of a server resolves to.
        QList<ServedStorage> servers
            = mayFailWithNode(served) ? QList{served} : mountsAbove(storage.path);
        for (ServedStorage &server : servers)
            server.name = storage.id;
        if (!servers.isEmpty())
            byStorage.insert(storage.id, servers);
    }
    if (byStorage.isEmpty() && m_mounts.isEmpty())
        return;
    for (const GuestDisk &disk : files.disks)
        (disk.volume.startsWith(u"iso/") ? m_ofImages : m_ofDisks)[disk.guest]
            << (disk.storage.isEmpty() ? mountsAbove(disk.volume) : byStorage.value(disk.storage));
}

QList<ServedStorage> StorageServers::mountsAbove(const QString &path) const
{
    QList<ServedStorage> mounts = m_mounts;
    mounts.removeIf([&path](const ServedStorage &mount) {
        return path != mount.name && !path.startsWith(mount.name + u'/');
    });
    return mounts;
}

QList<ServedStorage> StorageServers::storagesOf(const GuestView &guest, bool hasToStart) const
{
    QList<ServedStorage> storages = m_ofDisks.value(guest.id);
    if (hasToStart)
        storages << m_ofImages.value(guest.id);
    if (m_ofResources.isEmpty())
        return storages;
    const QString own = guest.name.text();
    for (const QString &id : QStringList{own} + dependenciesOf(own, *m_resources)) {
        if (m_ofResources.contains(id))
            storages << m_ofResources.value(id);
    }
    return storages;
}

std::optional<GuestFate> StorageServers::effectOfLossOn(const GuestView &guest,
                                                        const NodeName &lost) const
{
    for (const ServedStorage &storage : storagesOf(guest, guest.hosts.contains(lost))) {
        if (!storage.host || storage.host->node != lost)
            continue;
        const ServiceHost &host = *storage.host;
        const std::optional<GuestView> server
            = host.guest > 0 ? guestWithId(host.guest, m_snapshot) : std::nullopt;
        const bool mayReturn = host.mayMove || (server && server->highlyAvailable);
        const QList<Argument> names{storage.name, MessageList{host.text()}};
        return GuestFate{
            .fate = mayReturn ? Fate::Unknown : Fate::StaysDown,
            .why = mayReturn
                ? Message::tr("storage %1 is served by %2, and its own failover is not checked",
                              names)
                : Message::tr("storage %1 is served by %2, and is lost with that node", names),
            .rule = u"rule 20"_s,
            .evidence = {storage.evidence},
            .steps = Message::tr("Move its disks to a storage that depends on neither node, or to "
                                 "a replicated one")};
    }
    return std::nullopt;
}
} // namespace Core
