// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Part of the precompiled header of joint builds; see precompiled.cmake. Nothing calls these
// functions. They instantiate the templates that most sources would otherwise each compile again.
#include "core/config/clusterprofile.h"
#include "core/incidents/incidentrecord.h"
#include "core/model/health/clusterview.h"
#include "core/model/health/eventlog.h"
#include "core/plan/plan.h"
#include "core/provider/provider.h"
#include "core/store/journalentry.h"

namespace SharedTemplates
{
template <typename T> void useValue(T &value, T &other)
{
    value = T(other);
    value = other;
    std::swap(value, other);
    other = {};
}

template <typename T> void useOptional(std::optional<T> &optional, T &value)
{
    optional = value;
    optional = T(value);
    value = optional ? *optional : std::as_const(optional).value_or(*std::as_const(optional));
    useValue(optional, optional);
}

template <typename T> void useList(QList<T> &list, T &value)
{
    const QList<T> &known = list;
    list << value << T(value) << list << QList<T>();
    list = QList<T>{value} + list + QList<T>();
    for (T &element : list)
        value = element;
    for (const T &element : known)
        value = element;
    list.first() = list.isEmpty() ? known.first() : known.last();
    list.last() = list[0] = known[known.size()];
    value = list.value(0);
    list.erase(list.cbegin(), list.cend());
    list = list.mid(0);
    list.reserve(0);
    list.clear();
    useValue(list, list);
}

// Also for the elements that the code compares.
template <typename T> void useComparedList(QList<T> &list, T &value)
{
    useList(list, value);
    if (list == QList<T>() || list.contains(value) || std::ranges::find(list, value) == list.end())
        list.removeAll(value);
    static_cast<void>(std::ranges::find(std::as_const(list), value));
}

template <typename Map> void useMap(Map &map, const typename Map::key_type &key)
{
    const Map &known = map;
    map.insert(key, map.value(key));
    map[key] = known.contains(key) ? known[key] : known.value(key, {});
    for (auto &value : map)
        value = map.find(key).value();
    for (auto entry = known.cbegin(); entry != known.cend(); ++entry)
        map.remove(known.constFind(key) == known.end() ? entry.key() : key);
    static_cast<void>(known.keys());
    useValue(map, map);
}

template <typename T> void useSet(QSet<T> &set, const T &value)
{
    set << value;
    set.insert(T(value));
    if (set.contains(value))
        set.remove(value);
    useValue(set, set);
}

template <typename T> void useResult(Core::Expected<T> &result, const Core::Error &error)
{
    result = tl::unexpected(error);
    if constexpr (!std::is_void_v<T>)
        result = result ? T(*result) : *std::as_const(result);
    useValue(result, result);
    static_cast<void>(result.error());
}

template <typename T> void useFuture(QPromise<T> &promise, QFuture<T> &future, const T &value)
{
    promise.addResult(value);
    promise = QPromise<T>();
    future = promise.future();
    static_cast<void>(future.result());
}

template <typename... T> inline constexpr std::tuple values{&useValue<T>...};
template <typename... T> inline constexpr std::tuple optionals{&useOptional<T>...};
template <typename... T> inline constexpr std::tuple lists{&useList<T>...};
template <typename... T> inline constexpr std::tuple comparedLists{&useComparedList<T>...};
template <typename... T> inline constexpr std::tuple maps{&useMap<T>...};
template <typename... T> inline constexpr std::tuple sets{&useSet<T>...};
template <typename... T> inline constexpr std::tuple results{&useResult<T>...};
template <typename... T> inline constexpr std::tuple futures{&useFuture<T>...};

inline void useModel(Core::ClusterSnapshot &snapshot, Core::ActionPlan &plan)
{
    using namespace Core;
    static_cast<void>(std::tuple_cat(
        values<ClusterSnapshot, ActionPlan, Health, ClusterView, ClusterProfile>,
        optionals<int, qint64, QString, QDateTime, NodeName, Message, Error, Problem>,
        comparedLists<int, qint64, QString, QByteArray, NodeName, ResourceName>,
        lists<Argument, Message, EvidenceRef, Finding, Consequence, GuestView, GuestDisk,
              ReplicationView, DrbdResource, DrbdPeer, HaService, Member, FenceDevice, Patch, Fact,
              Problem, ProfileMachine, Probe, IncidentOutage, IncidentRecord, TimelineEntry,
              JournalEntry, ConfiguredNode, VmPlacement, Storage, TimedEvent, QVariant,
              QVariantList>,
        maps<QMap<QString, QString>, QMap<QString, QByteArray>, QMap<QString, QStringList>,
             QMap<NodeName, QString>, QMap<NodeName, Machine>, QHash<QString, QString>,
             QHash<QString, qint64>, QHash<NodeName, QString>>,
        sets<int, QString, NodeName>, results<void, QByteArray, QString, CommandOutput, PowerState>,
        futures<Expected<void>, Expected<CommandOutput>>));
    static_cast<void>(std::make_shared<const ClusterSnapshot>(snapshot));
    plan.steps.push_back(plan.steps.front());
}
} // namespace SharedTemplates
