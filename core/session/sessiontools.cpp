// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/sessiontools.h"

#include "core/action/engine/actionshell.h"
#include "core/action/steps/powersteps.h"
#include "core/base/paths.h"
#include "core/bmc/redfishclient.h"
#include "core/diagnostics/ipmireader.h"
#include "core/diagnostics/programlog.h"
#include "core/diagnostics/redfishreader.h"
#include "core/model/facts/powerprobe.h"
#include "core/session/anonymizedbundle.h"
#include "core/session/bmcaddress.h"
#include "core/session/endpoints.h"
#include "core/session/replayedverdicts.h"
#include "core/stack/stacks.h"
#include "core/transport/sshsession.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QThreadPool>

namespace Core
{
namespace
{
constexpr int maxBundledEntries = 500;

QByteArray versions()
{
    return "program   " + QCoreApplication::applicationVersion().toUtf8() + "\nQt        "
        + qVersion() + "\nsystem    " + QSysInfo::prettyProductName().toUtf8() + "\nkernel    "
        + QSysInfo::kernelType().toUtf8() + ' ' + QSysInfo::kernelVersion().toUtf8()
        + "\nmachine   " + QSysInfo::currentCpuArchitecture().toUtf8() + '\n';
}

// With the redacted text, the checksum of the full file would confirm a guessed password. A probe
// queries the nodes for this checksum, so it appears in their output.
QByteArrayList checksums(const QByteArrayList &texts)
{
    QByteArrayList sums;
    for (const QByteArray &text : texts)
        sums << QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex();
    return sums;
}

QList<BundledEvent> chronologicalEvents(const EventLog &log)
{
    QList<BundledEvent> events;
    for (const TimedEvent &timed : log.events())
        events.prepend({timed.at, timed.event});
    return events;
}
} // namespace

SessionTools::SessionTools(const Parts &parts) : m_parts(parts)
{
}

std::unique_ptr<LogFollower> SessionTools::follow(const NodeName &machine, NodeLog log)
{
    Transport *transport = m_parts.reach.transport(machine);
    if (!transport)
        return std::make_unique<LogFollower>(unknownMachine(machine));
    const MachineContext context = m_parts.reach.context(machine);
    const Command command = followCommand(log, context.rootPrefix);
    return std::make_unique<LogFollower>(
        transport->start(wrappedForTransport(command, context, m_parts.reach.sudo(machine))),
        machine, Redactor(secretsIn(m_parts.conf.texts())));
}

QFuture<Expected<TaskLog>> SessionTools::taskLog(const NodeName &node, const QString &upid)
{
    Transport *transport = m_parts.reach.transport(node);
    const Expected<Command> command = taskLogCommand(upid);
    if (!transport || !command)
        return QtFuture::makeReadyFuture(
            Expected<TaskLog>(tl::unexpected(command ? unknownMachine(node) : command.error())));
    return transport
        ->run(wrappedForTransport(*command, m_parts.reach.context(node), m_parts.reach.sudo(node)))
        .then(QThreadPool::globalInstance(),
              [redactor = Redactor(secretsIn(m_parts.conf.texts()))](
                  const Expected<CommandOutput> &output) -> Expected<TaskLog> {
                  if (!output)
                      return tl::unexpected(output.error());
                  return taskLogOf(*output, redactor);
              });
}

Expected<QStringList> SessionTools::terminal(const NodeName &machine, const QString &command) const
{
    const ClusterProfile &profile = m_parts.profile;
    const ProfileMachine *known = findMachineByName(profile.machines, machine.text());
    if (!known)
        return tl::unexpected(unknownMachine(machine));
    // The session's endpoint includes the route from the OpenSSH configuration.
    const auto *session = qobject_cast<SshSession *>(m_parts.reach.transport(machine));
    return sshArguments(session ? session->endpoint() : endpointOf(*known, profile),
                        stateFolder() + QStringLiteral("/known_hosts"), command);
}

std::optional<FenceDevice> SessionTools::profileBmc(const NodeName &node) const
{
    const ProfileMachine *known = findMachineByName(m_parts.profile.machines, node.text());
    if (!known || known->bmc.isEmpty())
        return std::nullopt;
    const BmcAddress bmc = bmcAddressOf(known->bmc);
    const bool isRedfishPort = bmc.protocol == BmcProtocol::Redfish;
    return FenceDevice{.name = bmc.host,
                       .address = bmc.host,
                       .port = isRedfishPort ? defaultIpmiPort : bmc.port,
                       .login = bmc.user};
}

// The transport is looked up when the viewer connects, because it may have changed by then.
std::unique_ptr<GuestConsole> SessionTools::guestConsole(int guest, const NodeName &node)
{
    const GuestConsole::Place place{guest, node};
    if (!m_parts.reach.transport(node))
        return std::make_unique<GuestConsole>(unknownMachine(node), place);
    return std::make_unique<GuestConsole>(
        [reach = &m_parts.reach, place] {
            const Command command = vncProxyCommand(place.guest);
            return reach->transport(place.node)
                ->start(wrappedForTransport(command, reach->context(place.node),
                                            reach->sudo(place.node)));
        },
        place);
}

// The BMC is looked up for each query, because the object is replaced when its address changes.
std::unique_ptr<BmcReader> SessionTools::bmcReader(const NodeName &node)
{
    Bmc *best = m_parts.reach.bmc(bmcRouteTo(node, *m_parts.store.current()));
    for (Bmc *bmc : {best, m_parts.reach.bmc(node)}) {
        if (auto *redfish = qobject_cast<RedfishClient *>(bmc))
            return std::make_unique<RedfishReader>(*redfish);
    }
    return std::make_unique<IpmiReader>([reach = &m_parts.reach, node](quint8 function,
                                                                       quint8 command,
                                                                       const QByteArray &data) {
        if (Bmc *bmc = reach->bmc(node))
            return bmc->query(function, command, data);
        return QtFuture::makeReadyFuture(Expected<QByteArray>(failure(
            ErrorKind::Unreachable,
            Message::tr("This computer has no direct access to the BMC of %1", {node.text()}))));
    });
}

// Only gathers the data here, because searching it for secrets is slow.
QFuture<BundleContent> SessionTools::gatherBundle(BundleKind kind)
{
    return m_parts.journal.entries(maxBundledEntries)
        .then(QThreadPool::globalInstance(),
              [bundle = bundle(),
               moment = captureMoment(m_parts.store, probesOfAllMachines(), m_parts.clock),
               texts = m_parts.conf.texts(),
               kind](const Expected<QList<JournalEntry>> &journal) mutable {
                  const QByteArrayList sums = checksums(texts);
                  bundle.secrets = secretsIn(texts) + sums;
                  bundle.journal = journal;
                  bundle.outputs = probeOutputsOf(moment.records);
                  bundle.verdicts
                      = verdictsText(replayedView({moment.header, moment.records}).health);
                  bundle.snapshot = recordingOf(std::move(moment), bundle.secrets, sums);
                  return kind == BundleKind::Anonymized ? anonymizedBundle(bundle)
                                                        : completeBundle(bundle);
              });
}

Bundle SessionTools::bundle() const
{
    return {.at = m_parts.clock.now(),
            .versions = versions(),
            .profile = toJson(m_parts.profile),
            .confs = confs(),
            .events = chronologicalEvents(m_parts.monitor.past().log),
            .programLog = programLog()};
}

QList<MachineProbe> SessionTools::probesOfAllMachines() const
{
    QList<MachineProbe> probesOfAllMachines;
    const auto ask = [&probesOfAllMachines](const NodeName &machine, const ProbeId &id) {
        Probe probe;
        probe.id = id;
        probesOfAllMachines << MachineProbe{machine, probe};
    };
    for (const NodeName &machine : m_parts.reach.machines()) {
        ask(machine, powerProbe());
        for (const NodeName &other : m_parts.reach.machines())
            ask(machine, powerProbe(other));
        for (const auto &provider : allProviders()) {
            for (const Probe &probe : provider->probes(m_parts.reach.context(machine)))
                probesOfAllMachines << MachineProbe{machine, probe};
        }
    }
    return probesOfAllMachines;
}

QList<BundledText> SessionTools::confs() const
{
    QList<BundledText> confs;
    for (const NodeName &node : m_parts.reach.machines()) {
        for (const ConfPlace place : {ConfPlace::Committed, ConfPlace::Local, ConfPlace::Pending}) {
            if (const auto bytes = m_parts.conf.text(node, place))
                confs << BundledText{node, word(place), *bytes};
        }
    }
    return confs;
}
} // namespace Core
