// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/layout.h"
#include "officetools/tools.h"

namespace Lab::Office
{
namespace
{
Answer upgradePackages(Host host)
{
    const auto finish = [host] {
        if (host.local().upgradeFails)
            return Answer{.exit = 100,
                          .out = "dpkg: error processing package pve-manager (--configure):\nE: "
                                 "Sub-process /usr/bin/dpkg returned an error code (1)\n"};
        return printed("Setting up pve-manager (9.2.3) ...\n");
    };
    constexpr Time duration = 40s;
    host.local().packages = Packages::HalfConfigured;
    host.after(duration, [host] {
        if (!host.local().upgradeFails)
            host.local().packages = Packages::Upgraded;
    });
    return continueWhen(
        [host, end = host.now() + duration] { return host.now() > end; }, finish,
        stringPrintf("Setting up proxmox-kernel-%s-signed (6.17.4-2) ...\n", newKernel));
}

Answer aptTool(const Invocation &call)
{
    const Packages packages = call.host.local().packages;
    if (!call.has("update") && !call.has("dist-upgrade"))
        return call.notSimulated();
    call.host.local().listRefreshes += call.has("update") ? 1 : 0;
    if (call.has("update") || call.has("--download-only") || packages == Packages::Upgraded)
        return printed("Reading package lists...\n");
    if (!call.has("--simulate"))
        return upgradePackages(call.host);
    if (packages == Packages::HalfConfigured)
        return {};
    return printed(stringPrintf(
        "Inst libssl3t64 [3.5.1-1] (3.5.4-1~deb13u1 Debian-Security:13/stable-security "
        "[amd64])\nInst proxmox-kernel-%s-signed (6.17.4-2 Proxmox Debian Repository:stable "
        "[amd64])\nInst pve-manager [9.2.1] (9.2.3 Proxmox Debian Repository:stable [all])\n",
        newKernel));
}

Answer dpkgTool(const Invocation &call)
{
    const bool isBroken = call.host.local().packages == Packages::HalfConfigured;
    if (call.has("-W"))
        return printed(isBroken ? "iF pve-manager\n" : "ii pve-manager\n");
    if (call.has("--audit"))
        return printed(isBroken ? "The following packages are only half configured:\n pve-manager\n"
                                : "");
    if (!call.has("--configure"))
        return call.notSimulated();
    return isBroken ? upgradePackages(call.host) : Answer();
}

Answer packageSources(const Invocation &call)
{
    return call.at(1) == "madison" ? printed("pve-manager |      9.2.3 | http://mirror.example/pve "
                                             "trixie/pve-no-subscription amd64 Packages\n")
                                   : call.notSimulated();
}

Answer moduleVersion(const Invocation &call)
{
    return call.has("zfs")
        ? printed("2.3.4-pve1\n")
        : failed("modinfo: ERROR: Module " + call.words.back() + " not found.", 1);
}
} // namespace

Tools packageTools()
{
    return {{"apt-cache", packageSources},
            {"apt-get", aptTool},
            {"dpkg", dpkgTool},
            {"dpkg-query", dpkgTool},
            {"modinfo", moduleVersion}};
}
} // namespace Lab::Office
