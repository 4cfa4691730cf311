// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/uncheckedproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/prediction/storageservers.h"

#include <QSet>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
Problem untilAccepted(Problem problem, const ClusterSnapshot &snapshot)
{
    problem.state = VerdictState::Unknown;
    problem.verdict = snapshot.acceptedSettings.contains(problem.subject) ? VerdictKind::None
                                                                          : VerdictKind::Failover;
    return problem;
}

// A setting stays in force while no node can be asked about it.
template <typename T>
const Observed<T> *lastReadingOf(Observed<T> Machine::*fact, const ClusterSnapshot &snapshot)
{
    if (const std::vector<NodeFact<T>> fresh = reportsOfFact(snapshot, fact); !fresh.empty())
        return &(fresh.front().machine.*fact);
    for (const Machine &machine : snapshot.machines) {
        if ((machine.*fact).value)
            return &(machine.*fact);
    }
    return nullptr;
}

struct SettingUse {
    QString text; // as it is written: "fencing=hardware"
    QString place;
    QStringList owners = {};
    EvidenceRef evidence = {};
};

QString placeOfScope(const QString &scope)
{
    if (scope == u"quorum")
        return u"corosync.conf"_s;
    if (scope == u"ha")
        return u"/etc/pve/ha"_s;
    if (scope == u"datacenter" || scope == u"storage" || scope == u"replication")
        return scope + u".cfg"_s;
    return u"cib.xml"_s;
}

QSet<QString> storagesUnderHa(const QList<GuestView> &guests, const GuestStorage &files)
{
    QSet<QString> storages;
    for (const GuestDisk &disk : files.disks) {
        const auto guest = std::ranges::lower_bound(guests, disk.guest, {}, &GuestView::id);
        if (guest != guests.end() && guest->id == disk.guest && guest->highlyAvailable)
            storages << disk.storage;
    }
    return storages;
}

// By the subject of their problem.
QMap<QString, SettingUse> uncheckedSettingsOf(const QList<GuestView> &guests,
                                              const ClusterSnapshot &snapshot)
{
    QMap<QString, SettingUse> uses;
    const auto add = [&uses](const UncheckedSettings &settings, const EvidenceRef &evidence) {
        for (const UncheckedSetting &setting : settings) {
            const QString text
                = setting.value.isEmpty() ? setting.key : setting.key + u'=' + setting.value;
            SettingUse &use = uses[setting.scope + u'/' + text];
            use.text = text;
            use.place = placeOfScope(setting.scope);
            use.evidence = evidence;
            if (!setting.owner.isEmpty())
                use.owners << setting.owner;
        }
    };
    const auto addFrom = [&add, &snapshot](auto fact) {
        if (const auto *reading = lastReadingOf(fact, snapshot); reading && reading->value)
            add(reading->value->unchecked, reading->evidence);
    };
    addFrom(&Machine::configuration);
    addFrom(&Machine::pacemakerConfig);
    addFrom(&Machine::pveHa);
    const Observed<GuestStorage> *files = lastReadingOf(&Machine::guestStorage, snapshot);
    if (!files || !files->value || files->value->unchecked.isEmpty())
        return uses;
    UncheckedSettings relevant = files->value->unchecked;
    relevant.removeIf(
        [used = storagesUnderHa(guests, *files->value)](const UncheckedSetting &setting) {
            return setting.scope == u"storage" && !used.contains(setting.owner);
        });
    add(relevant, files->evidence);
    return uses;
}

Problems upstreamSettingProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    Problems problems;
    const QMap<QString, SettingUse> uses = uncheckedSettingsOf(guests, snapshot);
    for (auto use = uses.cbegin(); use != uses.cend(); ++use) {
        problems << untilAccepted(
            {.kind = ProblemKind::SettingUnchecked,
             .subject = use.key(),
             .name = use->text,
             .consequence = Message::tr("Binôme cannot predict its effect on a failover"),
             .evidence = {use->evidence},
             .nextStep = Message::tr("Check it yourself, then accept this problem. Failover then "
                                     "counts the setting as checked"),
             .cause = use->owners.isEmpty()
                 ? Message::tr("it is set in %1", {use->place})
                 : Message::tr("it is set in %1, for %2", {use->place, shortList(use->owners)})},
            snapshot);
    }
    return problems;
}

Problem ownRedundancyProblem(const QString &product, const QString &name, Message consequence,
                             const EvidenceRef &evidence)
{
    return {.kind = ProblemKind::RedundancyUnchecked,
            .subject = product.toLower() + u'/' + name,
            .name = u"%1 (%2)"_s.arg(product, name),
            .consequence = std::move(consequence),
            .evidence = {evidence},
            .nextStep = Message::tr("Check it with its own tools, then accept this problem")};
}

Problems replicatingStorageProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    const StorageServers servers(snapshot);
    QMap<QString, Problem> byStorage;
    for (const GuestView &guest : guests) {
        for (const ServedStorage &storage : servers.storagesOf(guest, true)) {
            const bool mayStopFailover = storage.runsOnNodes && guest.highlyAvailable;
            if (storage.product.isEmpty() || (byStorage.contains(storage.name) && !mayStopFailover))
                continue;
            const Problem problem = ownRedundancyProblem(
                storage.product, storage.name,
                Message::tr("Binôme does not read the state of %1, and cannot tell whether it "
                            "survives the loss of a node",
                            {storage.product}),
                storage.evidence);
            byStorage.insert(storage.name,
                             mayStopFailover ? untilAccepted(problem, snapshot) : problem);
        }
    }
    return byStorage.values();
}

Problems multipathProblems(const ClusterSnapshot &snapshot)
{
    QStringList devices;
    QList<EvidenceRef> evidence;
    for (const Machine &node : snapshot.machines) {
        if (!node.nodeStorage.value || node.nodeStorage.value->multipathDevices.isEmpty())
            continue;
        devices << node.nodeStorage.value->multipathDevices;
        evidence << node.nodeStorage.evidence;
    }
    if (devices.isEmpty())
        return {};
    devices.removeDuplicates();
    return {{.kind = ProblemKind::RedundancyUnchecked,
             .subject = u"multipath"_s,
             .consequence
             = Message::tr("Binôme does not report a lost path to %1", {shortList(devices)}),
             .evidence = evidence,
             .nextStep = Message::tr("Check it with its own tools, then accept this problem")}};
}

Problems databaseProblems(const ClusterSnapshot &snapshot)
{
    static const QStringList agents = u"pgsql pgsqlms mysql mariadb galera redis valkey db2 ag "
                                      u"SAPHana SAPHanaController rabbitmq-server-ha"_s.split(u' ');
    const Observed<PacemakerStatus> *status = lastReadingOf(&Machine::pacemaker, snapshot);
    if (!status || !status->value)
        return {};
    QMap<QString, Problem> byClone;
    for (const PacemakerResource &resource : status->value->resources) {
        if (resource.topKind != PacemakerParent::PromotableClone)
            continue;
        if (const QString agent = resource.agent.section(u':', -1); agents.contains(agent))
            byClone.insert(resource.top,
                           ownRedundancyProblem(agent, resource.top,
                                                Message::tr("the database replicates its own data, "
                                                            "and Binôme does not read how far the "
                                                            "copy is behind"),
                                                status->evidence));
    }
    return byClone.values();
}
} // namespace

Problems uncheckedProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    // Without a guest under HA, there is no failover that a setting could change.
    const bool hasHaGuest = std::ranges::any_of(guests, &GuestView::highlyAvailable);
    return (hasHaGuest ? upstreamSettingProblems(guests, snapshot) : Problems())
        + replicatingStorageProblems(guests, snapshot) + multipathProblems(snapshot)
        + databaseProblems(snapshot);
}
} // namespace Core
