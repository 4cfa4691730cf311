// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "control.h"
#include "filetree.h"
#include "guestresponder.h"
#include "jobs.h"
#include "livefence.h"
#include "loop.h"
#include "mechanisms/simulation.h"
#include "office/cluster.h"
#include "redfishservice.h"
#include "site.h"
#include "tcprelay.h"
#include "udprelay.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace Lab
{

struct Options {
    std::string folder;
    std::string commandProgram;
    int speed = 1;
    std::optional<int> bootSeconds;
    bool bare = false; // start before the setup
    bool redfish = false; // the profile reaches the BMCs by Redfish
    bool office = false; // Proxmox VE 9 instead of 3
};

// The live driver: virtual time follows the real clock, machines are real servers, and network
// paths are relays. It is the parent or the subreaper of every process of the lab.
class Supervisor
{
public:
    explicit Supervisor(Options options);
    ~Supervisor();
    Supervisor(const Supervisor &) = delete;
    Supervisor &operator=(const Supervisor &) = delete;

    // Starts everything and waits until it responds. Returns an error message on failure.
    std::optional<std::string> start();
    // Runs until `down` or a signal, then removes the whole lab.
    void run();

private:
    struct Machine {
        MachineSite site;
        std::unique_ptr<TcpRelay> relay;
        std::unique_ptr<FileTree> files;
        // The programs that were not installed when the machine's PATH was last populated.
        std::optional<std::set<std::string>> missingPrograms;
        pid_t sshd = -1;
        int boots = 0; // the machine's boot count when this sshd was started
    };
    struct BmcPathRelay {
        std::unique_ptr<UdpRelay> relay;
        int observer = 0; // 0: the workstation
        int victim = 0;
    };
    struct RedfishBmc {
        std::unique_ptr<RedfishService> service;
        std::unique_ptr<HttpsServer> server;
        std::unique_ptr<TcpRelay> relay;
    };

    std::optional<std::string> startServers();
    std::optional<std::string> startRelays();
    std::optional<std::string> startRedfish();
    std::optional<std::string> awaitServers();
    void moveToNetwork(World &world); // the network is known only after it is reserved
    pid_t startSshd(const MachineSite &site);
    pid_t startBmc(const BmcSite &site);
    std::map<std::string, std::string> markerEnvironment(const std::string &machine) const;

    Time idle();
    void follow();
    void followMachine(Machine &machine);
    void followBmc(const Node &node);
    void stopMachine(Machine &machine);
    RelayMode relayModeFor(const std::string &machine) const;
    void writeFiles();
    void linkPrograms();
    void followEdits();
    void followOfficeEdits(Office::Host host);
    void handleSignals();
    void reap();
    void shutDownLab();

    Reply handle(const Control::Words &words);
    Reply runOnMachine(const std::string &machine, const Control::Words &command);
    Reply pdu(const Control::Words &words);
    Reply chassis(const Control::Words &words);
    Reply route(const Control::Words &words) const;

    Options m_options;
    Loop m_loop;
    Site m_site;
    LiveFence m_fence;
    Simulation m_simulation;
    std::unique_ptr<Office::Cluster> m_office;
    Jobs m_jobs;
    Control m_control;
    Fd m_signals;
    Fd m_running;
    std::map<std::string, Machine> m_machines;
    std::map<int, pid_t> m_bmcs;
    // The password and privilege level that each BMC was started with.
    std::map<int, std::string> m_bmcAccess;
    std::vector<BmcPathRelay> m_bmcPathRelays;
    std::map<int, RedfishBmc> m_redfish;
    std::map<int, std::unique_ptr<GuestResponder>> m_responders;
    Time m_filesWritten{-1000};
    bool m_sshdHasPenalties = false; // sshd supports penalties, which must be disabled
    bool m_ended = false;
};

} // namespace Lab
