// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/hostprobes.h"

#include "core/base/nodescript.h"
#include "core/parse/diskhealth.h"
#include "core/parse/hostreport.h"
#include "core/parse/nodeconfiguration.h"
#include "core/parse/nodestorage.h"
#include "core/parse/sbd.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// If a tool fails, the results of the other checks are kept beside the error.
QList<Fact> hostSettingsFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    Observed<HostSettings> settings = parseObserved(result, failure, parseHostSettings);
    const QString tools = failedHostTools(result.output).join(u", "_s);
    if (settings.value && !tools.isEmpty())
        settings.error = Error{ErrorKind::CommandFailed,
                               Message::tr("Cannot run %1 on %2", {tools, result.machine.text()}),
                               {}};
    return {settings};
}
} // namespace

QByteArray hostSettingsScript(const QString &root)
{
    return "root=" + quoted(root) + '\n' + nodeScript(u"disk-users.sh"_s).toUtf8()
        + nodeScript(u"host-settings.sh"_s).toUtf8();
}

QList<Probe> hostProbes(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"host-settings"_s);
    probe.source = u"host-settings.sh"_s;
    probe.script = hostSettingsScript(context.rootPrefix);
    probe.period = 10min;
    probe.timeout = 15s;
    probe.channel = ProbeChannel::Heavy;
    probe.setting = true;
    probe.facts = hostSettingsFacts;
    Probe smart = probe;
    smart.id = ProbeId(u"disk-health"_s);
    smart.source = u"smartctl -H"_s;
    smart.script = "d=" + quotedRootPath(context, u"/sys/block"_s)
        + " h=" + quotedRootPath(context, u"/sys/class/scsi_host"_s) + '\n'
        + nodeScript(u"disk-health.sh"_s).toUtf8();
    smart.period = 30min; // the same as smartd
    smart.timeout = 28s; // the script gives a disk 20 s
    smart.facts = parseFacts<parseDiskHealth>;
    Probe storage = probe;
    storage.id = ProbeId(u"node-storage"_s);
    storage.source = u"df, /proc/mdstat"_s;
    storage.script
        = "root=" + quoted(context.rootPrefix) + '\n' + nodeScript(u"node-storage.sh"_s).toUtf8();
    storage.period = 60s;
    storage.facts = parseFacts<parseNodeStorage>;

    Probe configuration = probe;
    configuration.id = ProbeId(u"node-configuration"_s);
    configuration.source = u"node-configuration.sh"_s;
    configuration.script = "root=" + quoted(context.rootPrefix) + '\n'
        + nodeScript(u"node-configuration.sh"_s).toUtf8();
    configuration.outputCap = 1024 * 1024;
    configuration.facts = parseFacts<parseNodeConfiguration>;
    return {probe, storage, smart, configuration};
}

QList<Probe> sbdProbes(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"sbd"_s);
    probe.source = u"sbd dump"_s;
    probe.script
        = "root=" + quoted(context.rootPrefix) + '\n' + nodeScript(u"sbd-status.sh"_s).toUtf8();
    probe.period = 60s;
    probe.timeout = 28s; // the script gives each of three devices 8 s
    probe.channel = ProbeChannel::Heavy;
    probe.facts = parseFacts<parseSbdStatus>;
    return {probe};
}
} // namespace Core
