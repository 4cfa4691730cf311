// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Part of the precompiled header of joint builds; see precompiled.cmake. Nothing calls these
// functions. They instantiate the templates that most sources would otherwise each compile again.
#include "core/model/health/health.h"
#include "core/model/facts/patch.h"
#include "core/plan/plan.h"

namespace SharedTemplates
{
template <typename T> void useValue(T &value, T &other)
{
    value = T(other);
    value = other;
    std::swap(value, other);
}

template <typename T> void useList(QList<T> &list, T &value)
{
    list << value << T(value) << list;
    list = QList<T>{value} + list;
    for (T &element : list)
        value = element;
    value = list.value(0);
    useValue(list, list);
}

template <typename T> void useResult(Core::Expected<T> &result, const Core::Error &error)
{
    result = tl::unexpected(error);
    useValue(result, result);
}

template <typename... T> void useLists()
{
    (static_cast<void>(&useList<T>), ...);
}

inline void useModel(Core::ClusterSnapshot &snapshot, Core::ActionPlan &plan, Core::Health &health)
{
    using namespace Core;
    useLists<int, QString, QByteArray, Argument, Message, NodeName, ResourceName, EvidenceRef,
             Finding, Consequence, GuestView, GuestDisk, ReplicationView, DrbdResource, DrbdPeer,
             HaService, Member, FenceDevice, Patch, Fact>();
    static_cast<void>(&useResult<void>);
    static_cast<void>(&useResult<CommandOutput>);
    static_cast<void>(&useResult<PowerState>);
    snapshot = {};
    snapshot.machines[NodeName()] = snapshot.machines.value(NodeName());
    plan.steps.push_back(plan.steps.front());
    useValue(snapshot, snapshot);
    useValue(plan, plan);
    useValue(health, health);
}
} // namespace SharedTemplates
