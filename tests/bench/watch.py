#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures `binomectl watch` on training clusters that run at real speed.

latency  From the lab command that causes a split brain to the webhook. This is an upper bound, because it
         includes the command itself. Then the same for a failed guest, with and without a drill running.
load     CPU time and memory of the watcher alone. Profiles share labs, with connections of their own,
         and sharedreader.pl answers on the machines.
"""
import argparse
import contextlib
import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "watch"))
from watchrig import Lab, Receiver, Watcher, fetch, stop, wait_for  # noqa: E402

PROFILES_PER_LAB = 25
SCRAPE_SECONDS = 15


def target(what, met):
    return f"(target: {what}, {'met' if met else 'MISSED'})"


def share_reader(lab):
    for folder in lab.folder.glob("machines/*/bin"):
        (folder / "perl").symlink_to(pathlib.Path(__file__).resolve().with_name("sharedreader.pl"))


@contextlib.contextmanager
def watching(programs, count, shared=False):
    """Yields the watcher, its metrics URL, the receiver and the labs, once every cluster is healthy."""
    with tempfile.TemporaryDirectory() as name, contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(name)
        receiver = Receiver(cleanup)
        labs, clusters = [], []
        for number in range(count):
            if number % PROFILES_PER_LAB == 0:
                labs.append(Lab(cleanup, programs, folder / f"lab{len(labs)}", speed=1))
                if shared:
                    share_reader(labs[-1])
            profile = json.loads(labs[-1].profile.read_text()) | {"name": f"cluster{number}"}
            (folder / f"{number}.json").write_text(json.dumps(profile))
            clusters.append({"profile": f"{number}.json"})
        watcher = Watcher(cleanup, programs, folder, {
            "clusters": clusters, "metrics": {"listen": "127.0.0.1:0"},
            "targets": [{"type": "webhook", "url": receiver.url("/hook")}]})
        watcher.start()
        url = wait_for(lambda: re.search(r"http://\S+", watcher.log.read_text()), "the watcher")[0]
        wait_for(lambda: len(re.findall(r'"(?:service|data)",state="ok"} 1', fetch(url))) == 2 * count,
                 "healthy clusters")
        yield watcher, url, receiver, labs


def latency(programs, rounds):
    delays = []
    for _ in range(rounds):
        with watching(programs, 1) as (_, _, receiver, labs):
            time.sleep(5)  # the watcher is idle, as it is before a real failure
            caused = time.time()
            labs[0].run("do", "split-brain", "r1", "1024", "2048")
            request = wait_for(lambda: next((one for one in receiver.requests
                                             if one["body"]["type"] == "split-brain"), None), "the webhook")
            delays.append(request["at"] - caused)
    print(f"split brain to webhook: median {statistics.median(delays):.2f} s, worst {max(delays):.2f} s "
          f"of {rounds}  {target('< 2 s', max(delays) < 2)}")


def guest_alert_delay(programs, during_action):
    with watching(programs, 1) as (watcher, _, receiver, labs), contextlib.ExitStack() as cleanup:
        lab = labs[0]
        if during_action:
            drill = subprocess.Popen(
                [programs / "binomectl", "node", lab.profile, "test-quorum-loss", "--yes", "--reason", "benchmark"],
                env=os.environ | {"BINOME_DATA": str(watcher.log.parent / "console")}, stdout=subprocess.DEVNULL)
            cleanup.callback(stop, drill)
            wait_for(lambda: "drill" in watcher.ctl("jobs", lab.profile).stdout, "the drill")
        time.sleep(3)
        caused = time.time()
        lab.run("do", "guest-io-error", "100")
        request = wait_for(lambda: next((one for one in receiver.requests
                                         if one["body"]["type"] == "guest-failure"), None), "the webhook")
        assert not during_action or drill.poll() is None, "the drill ended before the alert"
        return request["at"] - caused


def latency_during_action(programs, rounds):
    pairs = [(guest_alert_delay(programs, False), guest_alert_delay(programs, True)) for _ in range(rounds)]
    idle, busy = (sorted(delays) for delays in zip(*pairs))
    print(f"failed guest to webhook: {idle[0]:.1f} to {idle[-1]:.1f} s, during an action {busy[0]:.1f} to {busy[-1]:.1f} s, "
          f"ratio of the medians {statistics.median(busy) / statistics.median(idle):.2f}")


def usage(process):
    """CPU seconds and resident MiB."""
    fields = pathlib.Path(f"/proc/{process.pid}/stat").read_text().rpartition(") ")[2].split()
    return ((int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK"),
            int(fields[21]) * os.sysconf("SC_PAGE_SIZE") / 2**20)


def load(programs, count, warm_up, seconds):
    with watching(programs, count, shared=True) as (watcher, url, receiver, _):
        time.sleep(warm_up)
        started, (cpu_before, memory_before) = time.monotonic(), usage(watcher.process)
        sizes = []
        while time.monotonic() - started < seconds:
            time.sleep(SCRAPE_SECONDS)
            metrics = fetch(url)
            sizes.append(usage(watcher.process)[1])
        cpu, memory = usage(watcher.process)
        share = 100 * (cpu - cpu_before) / (time.monotonic() - started)
        reachable = len(re.findall(r"^binome_machine_reachable.* 1$", metrics, re.M))
        print(f"{count} clusters: {share:.1f} % of a core {target('< 10 %', share < 10)}, {memory:.0f} MiB "
              f"{target('< 200 MiB', memory < 200)}, {memory - memory_before:+.1f} MiB in {seconds} s; "
              f"{reachable} of {3 * count} machines reachable, {len(receiver.requests)} alerts", flush=True)
        step = max(1, len(sizes) // 12)
        print(f"  MiB every {step * SCRAPE_SECONDS} s:", *(f"{size:.1f}" for size in sizes[step - 1::step]), flush=True)
        return share / count


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=lambda path: pathlib.Path(path).resolve(), help="the bin folder of a build")
    parser.add_argument("--rounds", type=int, default=5, help="of the latency measurement")
    parser.add_argument("--clusters", type=int, nargs="*", default=[5, 50])
    parser.add_argument("--warm-up", type=int, default=60, help="seconds before each load measurement")
    parser.add_argument("--seconds", type=int, default=120, help="of each load measurement; 3600 checks for growth")
    options = parser.parse_args()
    if options.rounds:
        latency(options.programs, options.rounds)
        latency_during_action(options.programs, options.rounds)
    costs = [load(options.programs, count, options.warm_up, options.seconds) for count in options.clusters]
    if len(costs) > 1 and costs[0]:
        ratio = costs[-1] / costs[0]
        print(f"CPU time per cluster: {ratio:.2f} times that of {options.clusters[0]} clusters  "
              f"{target('linear, <= 1.2', ratio <= 1.2)}")


if __name__ == "__main__":
    main()
