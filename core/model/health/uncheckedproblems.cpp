// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/uncheckedproblems.h"

#include "core/base/shortlist.h"
#include "core/model/prediction/storageservers.h"

#include <QHash>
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

template <typename T>
Problems settingProblemsOf(Observed<T> Machine::*fact, const ClusterSnapshot &snapshot)
{
    const Observed<T> *reading = lastReadingOf(fact, snapshot);
    if (!reading || !reading->value)
        return {};
    return upstreamSettingProblems(reading->value->unchecked, reading->evidence, snapshot);
}

Problems storageSettingProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    const Observed<GuestStorage> *files = lastReadingOf(&Machine::guestStorage, snapshot);
    if (!files || !files->value || files->value->unchecked.isEmpty())
        return {};
    UncheckedSettings relevant = files->value->unchecked;
    relevant.removeIf(
        [used = storagesUnderHa(guests, *files->value)](const UncheckedSetting &setting) {
            return setting.scope == u"storage" && !used.contains(setting.owner);
        });
    return upstreamSettingProblems(relevant, files->evidence, snapshot);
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
} // namespace

Problems upstreamSettingProblems(const UncheckedSettings &settings, const EvidenceRef &evidence,
                                 const ClusterSnapshot &snapshot)
{
    QMap<QString, Problem> bySubject;
    QHash<QString, QStringList> owners;
    for (const UncheckedSetting &setting : settings) {
        const QString text
            = setting.value.isEmpty() ? setting.key : setting.key + u'=' + setting.value;
        const QString subject = setting.scope + u'/' + text;
        const QString place = placeOfScope(setting.scope);
        if (!setting.owner.isEmpty())
            owners[subject] << setting.owner;
        bySubject[subject] = untilAccepted(
            {.kind = ProblemKind::SettingUnchecked,
             .subject = subject,
             .name = text,
             .consequence = Message::tr("Binôme cannot predict its effect on a failover"),
             .evidence = {evidence},
             .nextStep = Message::tr("Check it yourself, then accept this problem. Failover then "
                                     "counts the setting as checked"),
             .cause = owners.contains(subject)
                 ? Message::tr("it is set in %1, for %2", {place, shortList(owners[subject])})
                 : Message::tr("it is set in %1", {place})},
            snapshot);
    }
    return bySubject.values();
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

Problems uncheckedProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    Problems problems = replicatingStorageProblems(guests, snapshot) + multipathProblems(snapshot);
    // Without a guest under HA, there is no failover that a setting could change.
    if (std::ranges::any_of(guests, &GuestView::highlyAvailable))
        problems << settingProblemsOf(&Machine::configuration, snapshot)
                 << settingProblemsOf(&Machine::pacemakerConfig, snapshot)
                 << storageSettingProblems(guests, snapshot);
    return problems;
}
} // namespace Core
