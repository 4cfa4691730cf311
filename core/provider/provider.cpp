// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/provider.h"

#include "core/provider/answers.h"
#include "core/provider/drbd8probes.h"
#include "core/provider/drbd9probes.h"
#include "core/provider/hostprobes.h"
#include "core/provider/iscsiprobes.h"
#include "core/provider/jobprobes.h"
#include "core/provider/lvmprobes.h"
#include "core/provider/netprobes.h"
#include "core/provider/qmprobes.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool containsAnyCandidate(const QStringList &candidates, const QStringList &found)
{
    return std::any_of(candidates.cbegin(), candidates.cend(),
                       [&found](const QString &item) { return found.contains(item); });
}
} // namespace

Patch Probe::read(const ProbeResult &result) const
{
    return {result.machine, Observer(result.machine),
            facts ? facts(result, failureOf(result, refusal)) : QList<Fact>()};
}

bool Provider::detect(const MachineFacts &facts) const
{
    return !containsAnyCandidate(otherwise, facts.commands)
        && (containsAnyCandidate(commands, facts.commands)
            || containsAnyCandidate(paths, facts.paths));
}

QList<Probe> Provider::probes(const MachineContext &context) const
{
    return makeProbes && on.value_or(context.kind) == context.kind ? makeProbes(context)
                                                                   : QList<Probe>();
}

QList<Provider> machineProviders()
{
    return {
        {u"net"_s, {}, {u"/sys/class/net"_s}, {}, netProbes, {}},
        // The module may be loaded later, and by a tool other than drbdadm.
        {u"drbd8"_s, {u"drbdadm"_s}, {u"/proc/drbd"_s}, {}, drbd8Probes},
        {u"drbd9"_s, {u"drbdsetup"_s}, {}, {}, drbd9Probes},
        {u"lvm"_s, {u"vgs"_s}, {}, {}, lvmProbes},
        {u"iscsi"_s, {u"iscsiadm"_s, u"tgt-admin"_s, u"tgtadm"_s}, {}, {}, iscsiProbes, {}},
        {u"qm"_s, {u"qm"_s}, {u"/etc/pve/.vmlist"_s}, {}, qmProbes},
        // A simulated machine has no operating system of its own.
        {u"host"_s, {}, {u"/proc/self"_s}, {}, hostProbes},
        {u"jobs"_s, {}, {u"/var/run"_s}, {}, jobProbes},
        {u"sbd"_s, {}, {u"/etc/default/sbd"_s, u"/etc/sysconfig/sbd"_s}, {}, sbdProbes},
    };
}
} // namespace Core
