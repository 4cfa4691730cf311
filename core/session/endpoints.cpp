// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/endpoints.h"

#include "core/config/writtenaddress.h"
#include "core/setup/replace/newhostkey.h"
#include "core/transport/sshdestination.h"

#include <algorithm>

namespace Core
{
namespace
{
// A machine without an alias uses the settings of its profile and ignores the OpenSSH
// configuration.
QString configNameFor(const ProfileMachine &machine, const SshDestination &destination)
{
    return machine.sshAlias.isEmpty() ? QString() : destination.text();
}

SshEndpoint directEndpoint(const ProfileMachine &machine)
{
    return {.machine = machine.name,
            .host = machine.address,
            .port = machine.port,
            .user = machine.user,
            .identityFile = machine.identityFile,
            .knownHostsFile = machine.knownHostsFile,
            .legacyAlgorithms = machine.legacyAlgorithms,
            .configName = configNameFor(machine, {machine.user, machine.sshAlias, machine.port})};
}

SshEndpoint jumpHostEndpoint(const QString &text, const ProfileMachine &behind)
{
    const WrittenAddress written = parseWrittenAddress(text);
    ProfileMachine host = behind;
    if (!written.user.isEmpty())
        host.user = written.user;
    host.port = written.port.value_or(22);
    host.address = written.host;
    host.name = NodeName(host.address);
    SshEndpoint endpoint = directEndpoint(host);
    endpoint.configName = configNameFor(behind, {written.user, written.host, written.port});
    return endpoint;
}

// The machines of a cluster often share the alias of the first one. Profiles of earlier releases do
// not record its owner, so there the alias must be unshared or equal the machine's name.
bool ownsAlias(const ProfileMachine &machine, const QList<ProfileMachine> &machines)
{
    const auto sharesAlias = [&machine](const ProfileMachine &other) {
        return other.name != machine.name && other.sshAlias == machine.sshAlias;
    };
    if (machine.sshAliasAddress.isEmpty()) {
        if (const ProfileMachine *named = findMachineByName(machines, machine.sshAlias))
            return named->name == machine.name;
        return machine.kind == ProfileMachineKind::Node
            && std::ranges::none_of(machines, sharesAlias);
    }
    return machine.sshAliasAddress == machine.address
        && std::ranges::none_of(machines, [&](const ProfileMachine &other) {
               return sharesAlias(other) && other.sshAliasAddress == other.address;
           });
}

// `behind` lists the machines already visited in this chain.
SshEndpoint endpointWithJumpHosts(const ProfileMachine &machine, const ClusterProfile &profile,
                                  QList<NodeName> behind)
{
    SshEndpoint endpoint = directEndpoint(machine);
    endpoint.confirmedHostKeys = confirmedHostKeysOf(machine);
    endpoint.ownsAlias = !machine.sshAlias.isEmpty() && ownsAlias(machine, profile.machines);
    for (const ProfileMachine &other : profile.machines) {
        if (other.name != machine.name && other.port == machine.port)
            endpoint.otherHosts << other.address;
    }
    if (machine.jumpHost.isEmpty())
        return endpoint;
    const ProfileMachine *const named = findMachineByName(profile.machines, machine.jumpHost);
    behind << machine.name;
    if (!named)
        endpoint.jump
            = std::make_shared<const SshEndpoint>(jumpHostEndpoint(machine.jumpHost, machine));
    else if (!behind.contains(named->name))
        endpoint.jump
            = std::make_shared<const SshEndpoint>(endpointWithJumpHosts(*named, profile, behind));
    return endpoint;
}
} // namespace

SshEndpoint endpointOf(const ProfileMachine &machine, const ClusterProfile &profile)
{
    return endpointWithJumpHosts(machine, profile, {});
}

SshEndpoint watcherEndpointOf(const ClusterProfile &profile)
{
    if (const ProfileMachine *named = findMachineByName(profile.machines, profile.watcher))
        return endpointOf(*named, profile);
    ProfileMachine first = profile.machines.value(0);
    first.legacyAlgorithms = false; // an old node must not weaken this connection
    SshEndpoint endpoint = jumpHostEndpoint(profile.watcher, first);
    // The login decides whether commands need sudo, so the configuration must not replace it.
    endpoint.configName = configNameFor(
        first, {endpoint.user, endpoint.host, parseWrittenAddress(profile.watcher).port});
    return endpoint;
}
} // namespace Core
