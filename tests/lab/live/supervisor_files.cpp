// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "live/supervisor.h"
#include "mechanisms/bareworld.h"
#include "officetools/nodefiles.h"
#include "officetools/pvefiles.h"

namespace Lab
{
void Supervisor::writeFiles()
{
    m_filesWritten = m_loop.now();
    followEdits();
    if (!m_office)
        linkPrograms();
    World &world = m_simulation.changeWorld();
    for (auto &[name, machine] : m_machines) {
        const Node *node = world.nodeNamed(name);
        machine.files->update(m_office && node ? Office::filesOf(m_office->host(node->id))
                                               : filesOf(world, name, m_simulation.queue().now()));
    }
}

// Applies the edits that SSH sessions make to cluster.conf. A write that pmxcfs refuses is undone
// by the next update.
void Supervisor::followEdits()
{
    if (m_options.bare)
        followConfiguration(m_simulation.changeWorld(), m_simulation.readFile);
    Pmxcfs &pmxcfs = m_simulation.pmxcfs();
    bool any = false;
    for (const Node &node : m_simulation.world().nodes) {
        const auto machine = m_machines.find(node.name);
        if (node.stage != Stage::Up || machine == m_machines.end() || m_filesWritten < Time{0})
            continue;
        if (m_office) {
            followOfficeEdits(m_office->host(node.id));
            continue;
        }
        FileTree &files = *machine->second.files;
        std::string text;
        if (files.detectEdit("etc/pve/cluster.conf", text) == FileTree::Edit::Written)
            any = pmxcfs.commit(node.id, text) || any;
        const auto pending = files.detectEdit("etc/pve/cluster.conf.new", text);
        if (pending == FileTree::Edit::Written)
            any = pmxcfs.writePending(node.id, text) || any;
        else if (pending == FileTree::Edit::Removed)
            any = pmxcfs.dropPending(node.id) || any;
        if (files.detectEdit("etc/cluster/cluster.conf", text) == FileTree::Edit::Written)
            pmxcfs.editLocal(node.id, text);
    }
    if (any)
        m_simulation.settle();
}

void Supervisor::followOfficeEdits(Office::Host host)
{
    std::vector<std::string> paths{"corosync.conf", "binome-stopped-guests",
                                   "binome/paused-failback", "binome/paused-balancer"};
    for (const auto &[id, guest] : host.shared().guests) {
        for (const Node &node : host.world().nodes)
            paths.push_back(Office::guestFilePath(guest, node.name));
    }
    for (const std::string &path : paths) {
        std::string text;
        const FileTree::Edit edit
            = m_machines.at(host.name()).files->detectEdit("etc/pve/" + path, text);
        if (edit != FileTree::Edit::None)
            Office::editSharedFile(
                host, path, edit == FileTree::Edit::Written ? std::optional(text) : std::nullopt);
    }
}
} // namespace Lab
