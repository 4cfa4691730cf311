// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/bmc/bmc.h"
#include "core/bmc/password.h"

// Reaches a BMC by running `ipmitool` on a node. The cluster fences by this path, and SSH does not
// forward UDP port 623.
namespace Core
{
struct FenceLogin {
    BmcAddress address;
    Password password;
    bool lanplus = false; // IPMI 2.0
    QString privilege; // privlvl in cluster.conf; ipmitool defaults to ADMINISTRATOR
    std::optional<int> cipher; // lanplus suite; if unset, ipmitool uses 3 or detects it
    bool fromClusterConf = false;
};
bool sameLogin(const FenceLogin &a, const FenceLogin &b);

// A POSIX shell command that expects ipmitoolInput() on standard input. The password is on no
// command line. It goes into ipmitool's environment only if ipmitool would truncate it in a file.
// ipmitool opens the file by name, but sshd provides standard input as a socket, which cannot be
// opened that way, so `cat` turns it into a pipe.
QByteArray ipmitoolLine(const FenceLogin &login, const QStringList &words);
QByteArray ipmitoolInput(const FenceLogin &login);
// Queries the power state as the node's own fence_ipmilan would. The Python agent (fence-agents
// 4.0, Proxmox VE 3.3 and 3.4) uses suite 0 if cluster.conf names none. Many BMCs refuse it, so
// fencing fails although ipmitool's default suite works. Later agents have no such default, so this
// applies only to a login from cluster.conf.
QByteArray fenceAgentStatusCommand(const FenceLogin &login);

// Parses ipmitool's output. With -v it includes the reason for a refusal, which is classified as in
// Bmc. The password is removed from an error's detail. Source: ipmitool 1.8.12 to 1.8.19.
Expected<PowerState> parseIpmitoolPower(const CommandOutput &output, const FenceLogin &login);
// Whether the BMC accepted a command. A refusal because the machine is already in that state counts
// as success. Fails with Timeout if the command was sent and got no response.
Expected<void> checkIpmitoolAccepted(const CommandOutput &output, const FenceLogin &login);

// Whether to try cipher suite 17 after this error. ipmitool before 1.8.19 does not find that suite
// by itself. No session was opened, so no command has reached the BMC. A login from cluster.conf
// keeps its suite, because its path must fail whenever fencing would.
bool needsSuite17(const FenceLogin &login, const Error &error);

// The ipmitool arguments for a query or a command.
extern const QStringList ipmitoolStatus;
QStringList ipmitoolArguments(PowerState targetState);
QStringList ipmitoolArguments(BmcOperation order);
} // namespace Core
