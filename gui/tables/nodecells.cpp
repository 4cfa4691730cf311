// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/nodecells.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/resourceterms.h"
#include "gui/base/words.h"

#include <algorithm>
#include <variant>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
// The cell takes the worst tone of its lines.
void appendCellLine(Cell &cell, const QString &line, Tone tone)
{
    cell.text += cell.text.isEmpty() ? line : QString(u'\n' + line);
    cell.tone = worse(cell.tone, tone);
    cell.sign = true;
}

Tone bmcReadingTone(const Core::Observed<Core::BmcState> &reading)
{
    if (!reading.known() || reading.value->power == Core::PowerState::Unknown)
        return Tone::Unknown;
    return reading.value->power == Core::PowerState::On ? Tone::Ok : Tone::Bad;
}

// A fence agent on the same path would have the same response time. After an error, the time is
// only the timeout.
QString bmcReadingText(const Core::Observed<Core::BmcState> &reading, const ClusterSource &source)
{
    const auto took = source.evidence(reading.evidence).duration;
    const auto age = source.age(reading.evidence);
    const QString text
        = Words::joined({Words::power(reading),
                         reading.known() && took.count() > 0 ? Core::durationText(took) : QString(),
                         age ? Words::ago(*age) : QString()});
    return reading.error ? QString(text + u'\n' + Core::rendered(reading.error->what)) : text;
}
} // namespace

QString NodeCells::lastSeen(const Core::Machine &node, const ClusterSource &source)
{
    const QDateTime last = source.path(node.name).lastByte;
    if (!last.isValid())
        return {};
    return Words::seen(std::chrono::milliseconds(std::max<qint64>(0, last.msecsTo(source.now()))));
}

QString NodeCells::uptime(const Core::Machine &node)
{
    const Core::Uptime *uptime = Core::freshFact(node, node.uptime);
    return uptime ? Core::durationText(std::chrono::milliseconds(uptime->up)) : QString();
}

QString NodeCells::software(const Core::Machine &node, const Core::ClusterSnapshot &snapshot)
{
    QString release;
    if (const Core::Hypervisor *hypervisor = Core::freshFact(node, node.hypervisor))
        release = hypervisor->release;
    const Core::NodeConfiguration *installed = Core::freshFact(node, node.nodeConfiguration);
    if (release.isEmpty() && installed) {
        const auto packages = installed->items.value(Core::ConfigurationKind::Package);
        release
            = packages.value(Core::usesResourceTerms(snapshot) ? u"pacemaker"_s : u"pve-manager"_s)
                  .trimmed();
    }
    if (release.isEmpty())
        return {};
    const QString platform = Core::usesResourceTerms(snapshot) ? u"Pacemaker"_s : u"Proxmox VE"_s;
    return platform + u' ' + release;
}

std::optional<QStringList> NodeCells::bridges(const Core::Machine &node)
{
    const Core::NodeConfiguration *installed = Core::freshFact(node, node.nodeConfiguration);
    if (!installed)
        return std::nullopt;
    return installed->items.value(Core::ConfigurationKind::Bridge).keys();
}

Cell NodeCells::disks(const Core::Machine &node, const CardFacts &card, const ClusterView &view)
{
    Cell cell;
    for (const ChipFacts &pool : card.pools)
        appendCellLine(cell, Words::joined({pool.text, pool.note}), pool.tone);
    if (!Core::freshFact(node, node.drbd))
        return cell;
    QMap<Core::DiskState, QStringList> resources;
    for (const Core::ReplicationView &resource : view.replication) {
        if (resource.sides.contains(node.name))
            resources[resource.sides.value(node.name).disk] << resource.name.text();
    }
    for (auto state = resources.cbegin(); state != resources.cend(); ++state) {
        Tone tone = state.key() == Core::DiskState::UpToDate ? Tone::Ok : Tone::Warning;
        if (state.key() == Core::DiskState::Unknown)
            tone = Tone::Unknown;
        appendCellLine(cell, Words::joined({state->join(u", "), Core::word(state.key())}), tone);
    }
    return cell;
}

Cell NodeCells::membership(const Core::Machine &node, const Core::NodeName &haMaster)
{
    const Core::QuorumState *quorum = Core::freshFact(node, node.quorum);
    if (!quorum)
        return {};
    const QString votes
        = tr("%1 of %n vote(s)", nullptr, quorum->expectedVotes).arg(quorum->totalVotes);
    return {.text = Words::joined({quorum->quorate ? QString() : tr("No quorum"), votes,
                                   node.name == haMaster ? tr("HA master") : QString()}),
            .tone = quorum->quorate ? Tone::Ok : Tone::Bad,
            .sign = true};
}

QString NodeCells::haManager(const Core::Machine &node, const Core::ClusterSnapshot &snapshot)
{
    const Core::HaStatus *ha = Core::freshFact(node, node.ha);
    if (!ha)
        return {};
    if (!ha->managerResponds)
        return tr("not responding");
    if (!ha->disarmed)
        return tr("running");
    return Core::usesResourceTerms(snapshot) ? tr("maintenance mode") : tr("disarmed");
}

QString NodeCells::fenceDevices(const Core::Machine &node, const Core::ClusterSnapshot &snapshot)
{
    if (!snapshot.configuration)
        return {};
    QStringList devices;
    for (const Core::ConfiguredNode &configured : snapshot.configuration->nodes) {
        if (configured.name != node.name)
            continue;
        for (const Core::FenceMethod &method : configured.methods) {
            for (const Core::FenceDeviceUse &use : method.devices)
                devices << use.name;
        }
    }
    return devices.join(u", ");
}

QString NodeCells::fenceDomain(const Core::Machine &node)
{
    if (!Core::freshFact(node, node.fenceDomain) || !node.quorum.value)
        return {};
    const bool inside = node.fenceDomain.value->members.contains(node.quorum.value->nodeId);
    return inside ? tr("member") : tr("not a member");
}

QString NodeCells::configurationVersion(const Core::Machine &node)
{
    const Core::QuorumState *quorum = Core::freshFact(node, node.quorum);
    const Core::ClusterConfig *file = Core::freshFact(node, node.configuration);
    int version = quorum ? quorum->configVersion : 0;
    if (version <= 0 && file)
        version = int(file->version.value_or(0));
    return version > 0 ? u"v%1"_s.arg(version) : QString();
}

QString NodeCells::bmcAddress(const Core::Machine &node)
{
    const Core::BmcEndpoint &bmc = node.bmcEndpoint;
    return bmc.isRedfish ? u"%1 (Redfish)"_s.arg(bmc.host) : bmc.host;
}

Cell NodeCells::bmcReadings(const Core::Machine &node, BmcPath path,
                            const Core::ClusterSnapshot &snapshot, const ClusterSource &source)
{
    Cell cell;
    for (auto reading = node.bmc.cbegin(); reading != node.bmc.cend(); ++reading) {
        const bool isFromPeer = std::holds_alternative<Core::NodeName>(reading.key());
        if (isFromPeer != (path == BmcPath::Peers))
            continue;
        const QString observer = isFromPeer ? Words::observer(reading.key()) : QString();
        const bool isCurrent = Core::isObserverReachable(reading.key(), snapshot);
        appendCellLine(cell, Words::joined({observer, bmcReadingText(*reading, source)}),
                       isCurrent ? bmcReadingTone(*reading) : Tone::Unknown);
    }
    return cell;
}
} // namespace Gui
