// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/fencedevicebmcs.h"

#include "core/clusterconf/fenceagents.h"

#include <QRegularExpression>
#include <QSet>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString parameterOrLegacyName(const StonithDevice &device, const QString &name,
                              const QString &oldName)
{
    return device.parameters.value(name, device.parameters.value(oldName));
}

// Empty unless the device lists exactly one node.
NodeName onlyTargetOf(const StonithDevice &device)
{
    static const QRegularExpression separators(u"[\\s,;]+"_s);
    static const QRegularExpression mapping(u"[:=].*"_s);
    const QString hosts = device.parameters.value(u"pcmk_host_list"_s) + u' '
        + device.parameters.value(u"pcmk_host_map"_s);
    QStringList targets = hosts.split(separators, Qt::SkipEmptyParts);
    targets.replaceInStrings(mapping, QString());
    targets.removeDuplicates();
    return targets.size() == 1 ? NodeName(targets.first()) : NodeName();
}

// Empty if the device is not a BMC that Binôme can use, or has values that a profile cannot hold.
QString bmcOfDevice(const StonithDevice &device)
{
    static const QRegularExpression valid(
        uR"(\A\w[\w.+-]{0,63}@(\w[\w.-]{0,253}|\[[0-9A-Fa-f:]+\])(:\d{1,4}|:[1-5]\d{4})?\z)"_s);
    static const QRegularExpression systemPath(uR"(\A/redfish/v1/Systems/[\w./-]+\z)"_s);
    QString host = parameterOrLegacyName(device, u"ip"_s, u"ipaddr"_s);
    if (host.count(u':') > 1 && !host.startsWith(u'['))
        host = u'[' + host + u']';
    QString written = parameterOrLegacyName(device, u"username"_s, u"login"_s) + u'@' + host;
    if (device.parameters.contains(u"ipport"_s))
        written += u':' + device.parameters.value(u"ipport"_s);
    if (!written.contains(valid))
        return {};
    if (device.agent != u"fence_redfish")
        return isIpmiAgent(device.agent) || device.agent == u"fence_ilo5" ? written : QString();
    const QString system = parameterOrLegacyName(device, u"systems_uri"_s, u"systems-uri"_s);
    return u"redfish://"_s + written + (system.contains(systemPath) ? system : QString());
}
} // namespace

QMap<NodeName, QString> bmcsOfFenceDevices(const QList<StonithDevice> &devices)
{
    QMap<NodeName, QString> bmcs;
    QMap<NodeName, QSet<QString>> hosts;
    for (const StonithDevice &device : devices) {
        const NodeName node = onlyTargetOf(device);
        const QString bmc = bmcOfDevice(device);
        if (node.isEmpty() || bmc.isEmpty())
            continue;
        hosts[node] << parameterOrLegacyName(device, u"ip"_s, u"ipaddr"_s);
        if (!bmcs.contains(node))
            bmcs.insert(node, bmc);
    }
    // Two nodes with one BMC are a mistake in the devices, and one of the entries would be wrong.
    const QStringList all = bmcs.values();
    bmcs.removeIf([&](QMap<NodeName, QString>::iterator entry) {
        return hosts.value(entry.key()).size() > 1 || all.count(entry.value()) > 1;
    });
    return bmcs;
}
} // namespace Core
