// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/bmc/bmc.h"
#include "core/bmc/password.h"

// The path to a BMC through a node: `ipmitool` there. The cluster fences by this path, and UDP
// port 623 does not pass SSH.
namespace Core
{
struct FenceLogin {
    BmcAddress address;
    Password password;
    bool lanplus = false; // IPMI 2.0
    QString privilege; // privlvl of cluster.conf; empty: ipmitool's own, ADMINISTRATOR
    std::optional<int> cipher; // suite of lanplus; none: ipmitool's own, 3 or what it finds
    bool fromClusterConf = false;
};
bool sameLogin(const FenceLogin &a, const FenceLogin &b);

// A command for a POSIX shell whose standard input is ipmitoolInput(): the password is on no
// command line, and in the environment of ipmitool alone where that would cut it otherwise.
// ipmitool opens a file by its name, and sshd gives a socket for standard input, which has none:
// `cat` makes a pipe of it.
QByteArray ipmitoolLine(const FenceLogin &login, const QStringList &words);
QByteArray ipmitoolInput(const FenceLogin &login);
// The question for the state in the way that the node's own fence_ipmilan would put it. The agent
// in Python (fence-agents 4.0, Proxmox VE 3.3 and 3.4) takes suite 0 where cluster.conf names none,
// and many BMCs refuse that: fencing fails there while ipmitool's own suite works. Later agents
// have no such default, so this applies only to a login from a cluster.conf.
QByteArray fencePathLine(const FenceLogin &login);

// What it answered. With -v it names the reason of a refusal, which is told apart as in Bmc; the
// password is cut out of an error's detail. Source of the words: ipmitool 1.8.12 to 1.8.19.
Expected<PowerState> ipmitoolPower(const CommandOutput &output, const FenceLogin &login);
// Of an order: the BMC's acceptance. One that it declines because the machine is already so was
// obeyed before; Timeout when it left and no answer came.
Expected<void> ipmitoolAccepted(const CommandOutput &output, const FenceLogin &login);

// Whether to try cipher suite 17 after this error. ipmitool before 1.8.19 does not find that suite
// by itself. No session was opened, so no command has reached the BMC. A login from cluster.conf
// keeps its suite, because its path must fail whenever fencing would.
bool needsSuite17(const FenceLogin &login, const Error &error);

// The words of ipmitool for what is asked or ordered.
extern const QStringList ipmitoolStatus;
QStringList ipmitoolWords(PowerState wanted);
QStringList ipmitoolWords(BmcOrder order);
} // namespace Core
