// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/copyprobes.h"

#include "render/commands.h"
#include "render/drbdtexts.h"
#include "tests/faults/articleprobes.h"

#include <QByteArrayView>

namespace Faults
{
namespace
{
std::string logFileOf(const Lab::Node &node, const std::string &path)
{
    const auto file = node.logs.find(path);
    return file == node.logs.end() ? std::string() : file->second;
}

// Like resources/node/drbd-log.sh, forgets all but the last 500 lines.
std::string recentLines(const std::string &log)
{
    size_t start = 0;
    for (auto lines = QByteArrayView(log).count('\n'); lines > 500; --lines)
        start = log.find('\n', start) + 1;
    return log.substr(start);
}

std::string splitPolicies(const Lab::World &world, const Lab::Node &node)
{
    std::string output;
    for (const Lab::Resource &resource : world.resources) {
        const Lab::DrbdSide &side = resource.side(node.id);
        const Lab::NetOptions &net = side.running.net;
        if (side.connection > Lab::Connection::StandAlone)
            output += "resource " + resource.name + "\nafter-sb-0pri "
                + Lab::kernelPolicy(net.afterSb0, node) + ";\nafter-sb-1pri " + net.afterSb1
                + ";\nafter-sb-2pri " + net.afterSb2 + ";\n";
    }
    return output;
}

std::string guestsStartedAtBoot(const Lab::World &world)
{
    std::string output;
    for (const Lab::Guest &guest : world.guests) {
        if (guest.onboot)
            output += "nodes/" + world.nameOf(guest.configNode) + "/qemu-server/"
                + std::to_string(guest.vmid) + ".conf:onboot: 1\n";
    }
    return output;
}
} // namespace

void CopyProbes::addTo(ProbeOutputs &outputs, Lab::Simulation &simulation, int node)
{
    const Lab::World &world = simulation.world();
    const Lab::Node &self = world.node(node);
    const Lab::Time now = simulation.queue().now();
    // The first line keeps its time until the log grows, so that the log is not parsed again.
    KernelLog &log = m_logs[node];
    const std::string lines
        = logFileOf(self, "var/log/kern.log.1") + logFileOf(self, "var/log/kern.log");
    if (log.output.empty() || log.lines != lines)
        log = {lines,
               "now " + std::to_string(world.wallOn(node, now)) + " +0000 "
                   + std::to_string((now - self.upSince).count() / 1000) + ".00\n"
                   + recentLines(lines)};
    outputs["drbd-log"].out = log.output;
    outputs["drbd-policies"].out = splitPolicies(world, self);
    outputs["guest-tasks"].out = logFileOf(self, "var/log/pve/tasks/index");
    outputs["boot-guests"].out = guestsStartedAtBoot(world);
    outputs["file-systems"]
        = Lab::runCommand(simulation, self.name, {"df", "-P", "-T", "-k", "-l"});
    addVolumes(outputs, world, node);
}
} // namespace Faults
