// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "address.h"
#include "common/fd.h"
#include "mechanisms/world.h"

#include <map>
#include <optional>
#include <string>

namespace Lab
{

// One machine's folders, its published address, and the address of its real server.
struct MachineSite {
    std::string name;
    std::string kind; // "node" or "quorumServer"
    std::string folder;
    std::string root;
    Endpoint published;
    Endpoint server;
    std::string hostKey; // the public key, in known_hosts format
};

struct BmcSite {
    int node = 0;
    std::string folder;
    Endpoint published;
    Endpoint server;
    Endpoint redfishServer; // behind the TCP port of `published`
    std::map<int, Endpoint> fromNode; // one path per node, each cut separately
};

// A guest's own address; the same port for TCP and UDP.
struct GuestSite {
    Endpoint published;
    Endpoint server;
};

// Creates the contents of a lab's folder before any process starts. On failure it returns the
// reason and leaves the cleanup to the caller.
class Site
{
public:
    Site(std::string folder, bool bare, bool redfish, bool office)
        : m_folder(std::move(folder)), m_bare(bare), m_redfish(redfish), m_office(office)
    {
    }
    ~Site() { release(); }
    Site(const Site &) = delete;
    Site &operator=(const Site &) = delete;

    std::optional<std::string> prepare(const std::string &commandProgram);
    // Stores this lab's BMC passwords and addresses in the world.
    void describe(World &world) const;
    // Removes the folder and the network's lock file.
    void remove();

    const std::string &folder() const { return m_folder; }
    bool usesRedfish() const { return m_redfish; } // whether the profile uses Redfish
    bool isOffice() const { return m_office; }
    const std::string &network() const { return m_network; }
    const std::map<std::string, MachineSite> &machines() const { return m_machines; }
    const std::map<int, BmcSite> &bmcs() const { return m_bmcs; }
    const std::map<int, GuestSite> &guests() const { return m_guests; }
    // Takes effect when the BMC's process restarts.
    bool rewriteBmc(const Bmc &access, int node) const;

private:
    void release();
    bool reserveNetwork();
    bool choosePorts();
    bool chooseGuestPorts();
    std::optional<std::string> makeKeys();
    std::optional<std::string> makeMachine(MachineSite &machine);
    std::optional<std::string> makeBmc(const BmcSite &bmc);
    std::optional<std::string> linkCommands(const MachineSite &machine,
                                            const std::string &commandProgram);
    std::optional<std::string> writeProfile();

    std::string m_folder;
    bool m_bare;
    bool m_redfish;
    bool m_office;
    std::string m_network;
    std::string m_lockPath;
    Fd m_lock;
    std::map<std::string, MachineSite> m_machines;
    std::map<int, BmcSite> m_bmcs;
    std::map<int, GuestSite> m_guests;
    std::map<int, std::string> m_passwords;
};

// Returns the text as a quoted JSON string.
std::string jsonText(const std::string &text);

} // namespace Lab
