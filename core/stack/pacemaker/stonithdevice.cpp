// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/stonithdevice.h"

#include "core/clusterconf/fenceagents.h"
#include "core/model/prediction/servicehost.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

bool usesBmc(const StonithDevice &device)
{
    return isBmcAgent(device.agent) || isIpmiAgent(device.agent) || device.agent == u"fence_redfish"
        || device.agent == u"external/ipmi";
}

bool isAuxiliary(const StonithDevice &device)
{
    return device.agent == u"fence_kdump" || device.agent.startsWith(u"fence_heuristics");
}

QString addressOf(const StonithDevice &device)
{
    return device.parameters.value(u"ip"_s, device.parameters.value(u"ipaddr"_s));
}

// A BMC may share the address of its node, and still works without it.
bool failsWithNode(const StonithDevice &device, const NodeName &node,
                   const ClusterSnapshot &snapshot)
{
    if (device.agent == u"ssh" || device.agent == u"external/ssh" || device.agent == u"fence_ssh")
        return true;
    const std::optional<ServiceHost> host
        = usesBmc(device) ? std::nullopt : hostOfServer(addressOf(device), snapshot);
    return host && host->node == node;
}

std::optional<bool> listsHost(const StonithDevice &device, const NodeName &node)
{
    static const QRegularExpression separators(u"[\\s,;]+"_s);
    static const QRegularExpression mapping(u"[:=].*"_s);
    const QString check = device.parameters.value(u"pcmk_host_check"_s);
    if (check == u"none")
        return true;
    QStringList hosts
        = device.parameters.value(u"pcmk_host_list"_s).split(separators, Qt::SkipEmptyParts);
    for (QString entry :
         device.parameters.value(u"pcmk_host_map"_s).split(separators, Qt::SkipEmptyParts))
        hosts << entry.remove(mapping);
    if (hosts.isEmpty() || (!check.isEmpty() && check != u"static-list"))
        return std::nullopt;
    return hosts.contains(node.text(), Qt::CaseInsensitive);
}

double secondsOf(const QString &value, const NodeName &node)
{
    static const QRegularExpression duration(uR"(^(?:(.+):)?(\d{1,9})(ms|msec|m|min|s|sec)?$)"_s);
    static const QRegularExpression separators(u"[\\s;]+"_s);
    for (const QString &entry : value.split(separators)) {
        const QRegularExpressionMatch match = duration.match(entry);
        if (!match.hasMatch() || (match.capturedLength(1) > 0 && match.captured(1) != node.text()))
            continue;
        const double number = match.captured(2).toDouble();
        if (match.captured(3).startsWith(u"ms"))
            return number / 1000;
        return match.captured(3).startsWith(u'm') ? number * 60 : number;
    }
    return 0;
}
} // namespace Core
