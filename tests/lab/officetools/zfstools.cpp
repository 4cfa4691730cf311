// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/zfs.h"
#include "officetools/datasettool.h"

namespace Lab::Office
{
namespace
{
// On a suspended pool, the real commands can wait in the kernel.
Answer blockWhileSuspended(const Invocation &call)
{
    call.host.note(call.at(0) + " hangs on the suspended pool");
    return continueWhen(
        [call] { return !call.host.local().pool.suspended; },
        [call] { return runCommand(call.host.cluster(), call.host.name(), call.words); });
}

Answer zfsTool(const Invocation &call)
{
    return call.host.local().pool.suspended ? blockWhileSuspended(call) : datasetTool(call);
}

std::string poolNotice(Host host)
{
    const Pool &pool = host.local().pool;
    const long long gib = allocatedBytes(pool) >> 30;
    const long long percent = (host.now() - pool.replacedAt) * 100 / resilverTime;
    switch (pool.mirror) {
    case Mirror::Whole:
        return "  scan: scrub repaired 0B in 00:09:12 with 0 errors on "
            + ctimeText(host.world().wallStart - 500'000) + "\n";
    case Mirror::Degraded:
        return "status: One or more devices could not be used because the label is missing "
               "or\n\tinvalid.  Sufficient replicas exist for the pool to continue\n\tfunctioning "
               "in a degraded state.\naction: Replace the device using 'zpool replace'.\n";
    case Mirror::Resilvering:
        return stringPrintf(
            "status: One or more devices is currently being resilvered.  The pool will\n\tcontinue "
            "to function, possibly in a degraded state.\naction: Wait for the resilver to "
            "complete.\n  scan: resilver in progress since %s\n\t%lldG / %lldG scanned, %lldG / "
            "%lldG issued at 320M/s\n\t%lldG resilvered, %lld.00%% done, no estimated completion "
            "time\n",
            ctimeText(host.world().wall(pool.replacedAt)).c_str(), gib, gib, gib * percent / 100,
            gib, gib * percent / 100, percent);
    case Mirror::Resilvered:
        return stringPrintf("  scan: resilvered %lldG in 00:10:00 with 0 errors on %s\n", gib,
                            ctimeText(host.world().wall(pool.replacedAt + resilverTime)).c_str());
    }
    return {};
}

Answer poolTool(const Invocation &call)
{
    const Pool &pool = call.host.local().pool;
    if (pool.suspended)
        return blockWhileSuspended(call);
    if (call.at(1) == "replace" && pool.mirror == Mirror::Degraded) {
        beginResilver(call.host);
        return {};
    }
    if (call.at(1) != "status")
        return call.notSimulated();
    const auto device = [](const char *name, const char *state, const char *remark = "") {
        return stringPrintf("\t%-26s %-8s     0     0     0%s\n", name, state, remark);
    };
    const char *health = poolHealth(pool);
    std::string text = stringPrintf("  pool: rpool\n state: %s\n", health) + poolNotice(call.host)
        + "config:\n\n\tNAME                       STATE     READ WRITE CKSUM\n"
        + device("rpool", health) + device("  mirror-0", health) + device("    sda3", "ONLINE");
    if (pool.mirror == Mirror::Degraded)
        text += device("    4417202961503728115", "UNAVAIL", "  was /dev/sdb3");
    else if (pool.mirror == Mirror::Resilvering)
        text += device("    replacing-1", health)
            + device("      4417202961503728115", "UNAVAIL", "  was /dev/sdb3")
            + device("      sdb3", "ONLINE", "  (resilvering)");
    else
        text += device("    sdb3", "ONLINE");
    return printed(text + "\nerrors: No known data errors\n");
}

Answer freeSpace(const Invocation &call)
{
    const Pool &pool = call.host.local().pool;
    const long long usedKiB = 6LL << 20;
    const long long freeKiB = (poolBytes(pool) - allocatedBytes(pool)) >> 10;
    return printed(stringPrintf("Filesystem 1024-blocks Used Available Capacity Mounted "
                                "on\nrpool/ROOT/pve-1 %lld %lld %lld %d%% /\n",
                                usedKiB + freeKiB, usedKiB, freeKiB, pool.full ? 100 : 1));
}
} // namespace

Tools zfsTools()
{
    return {{"df", freeSpace}, {"zfs", zfsTool}, {"zpool", poolTool}};
}
} // namespace Lab::Office
