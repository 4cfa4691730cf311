#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the CPU time that one console costs a quiet Proxmox VE node with 200 replicated VMs and 5,000 snapshots.

The nodes are folders behind real sshd processes on the loopback, and run the real probes. Each guest is replicated every
15 minutes, and the journal stays quiet. The result counts the CPU time of sshd and all its descendants, never elapsed time.

Proxmox VE's programs and ZFS are stand-ins that print prepared text. The stand-in zfs sleeps for the time that the real one
would compute, so that the probe pauses as on a real node, and that time is added to the result. Not counted are the reads
of ZFS metadata from disk, and the work of pmxcfs and corosync, which pveguests.sh measures on a real node. The network
interfaces of a simulated node are read six times as often as real ones, which counts against the result."""
import argparse
import contextlib
import getpass
import json
import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "watch"))
from watchrig import stop  # noqa: E402

TARGET_PERCENT = 0.5
NODES = ("pve1", "pve2")
GUESTS = range(100, 300)
SNAPSHOTS_PER_GUEST = 25
REPLICATION_SECONDS = 900
WARM_UP_SECONDS = 130  # each slow probe runs twice before the node reuses its output

# User plus system time of `zfs list` on a production system with 7,322 snapshots: 1.56 s for their names, and 5.25 s with
# their properties (https://github.com/jollyjinx/ZFS-TimeMachine/issues/10). OpenZFS lists names and GUIDs about four times
# as fast today: 17,450 per second (https://github.com/openzfs/zfs/issues/18849).
SECONDS_PER_NAME = 1.56 / 7322
SECONDS_PER_DATASET = 5.25 / 7322
SECONDS_PER_START = 0.01  # of zfs or zpool; an estimate
VOLUME_SECONDS = len(GUESTS) * SECONDS_PER_DATASET
SNAPSHOT_SECONDS = VOLUME_SECONDS + len(GUESTS) * SNAPSHOTS_PER_GUEST * SECONDS_PER_NAME
PAUSE_PER_LISTING_SECOND = 700  # as in core/stack/pve/zfsprobes.cpp

COROSYNC_CONF = ("totem {\n version: 2\n cluster_name: large\n config_version: 3\n}\nnodelist {\n"
                 + "".join(f" node {{\n  name: {name}\n  nodeid: {i}\n  ring0_addr: 127.0.1.{i}\n }}\n" for i, name in enumerate(NODES, 1))
                 + "}\nquorum {\n provider: corosync_votequorum\n device {\n  model: net\n  votes: 1\n"
                 "  net {\n   host: 127.0.1.3\n   algorithm: ffsplit\n  }\n }\n}\n")


def home_of(guest):
    return NODES[guest % 2]


def last_replication(guest, now):
    offset = guest * REPLICATION_SECONDS // len(GUESTS)
    return now - (now - offset) % REPLICATION_SECONDS


class Node:
    def __init__(self, name, folder, cleanup):
        self.name, self.root, self.cleanup = name, folder / name, cleanup
        self.id = NODES.index(name) + 1
        self.peer = NODES[2 - self.id]
        self.guests = [guest for guest in GUESTS if home_of(guest) == name]
        self.texts = {}
        self.add_system()
        self.add_corosync()
        self.add_guests()
        self.add_zfs()
        self.update()
        self.start_sshd(folder)

    def write(self, path, text):
        if self.texts.get(path) == text:
            return
        self.texts[path] = text
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        (self.root / "next").write_text(text)
        (self.root / "next").replace(file)

    def command(self, name, script):
        self.write(f"bin/{name}", f"#!/bin/sh\ncd '{self.root}'\n{script}\n")
        (self.root / "bin" / name).chmod(0o755)

    def printing_command(self, name, text):
        self.write(f"out/{name}", text)
        self.command(name, f"exec cat out/{name}")

    def add_process(self, pid_file, name):
        """The probes let the kernel report the exit of a process, so it must exist."""
        process = subprocess.Popen(["sleep", "infinity"])
        self.cleanup.callback(stop, process)
        self.write(pid_file, f"{process.pid}\n")
        self.write(f"proc/{process.pid}/comm", f"{name}\n")
        (self.root / f"proc/{process.pid}/task").mkdir()

    def add_system(self):
        machine_id = pathlib.Path("/etc/machine-id").read_text().strip()
        self.write(f"var/log/journal/{machine_id}/system.journal", "")
        # The node reuses a probe's output only if the files that it depends on exist, as they do on a real one.
        self.write("var/lib/dpkg/status", "")
        self.write("proc/uptime", "900000.00 1.00\n")
        self.write("proc/meminfo", "MemTotal: 530000000 kB\nMemFree: 300000000 kB\nMemAvailable: 300000000 kB\n")
        self.write("proc/cpuinfo", "processor\t: 0\nmodel name\t: One\nflags\t\t: aes\n\n" * 64)
        for name in ("carrier", "statistics/rx_bytes", "statistics/tx_bytes"):
            self.write(f"sys/class/net/vmbr0/{name}", "1\n")
        self.printing_command("ip", f"2: vmbr0    inet 127.0.1.{self.id}/24 scope global vmbr0\n")
        for name in ("journalctl", "dmesg", "ha-manager", "systemctl", "vgs", "pvs", "lvs"):
            self.command(name, "")

    def add_corosync(self):
        self.write("etc/corosync/corosync.conf", COROSYNC_CONF)
        self.write("etc/pve/corosync.conf", COROSYNC_CONF)
        self.add_process("var/run/corosync.pid", "corosync")
        members = "".join(f"{i} 1 A,V,NMW {name}{' (local)' * (name == self.name)}\n" for i, name in enumerate(NODES, 1))
        self.printing_command(
            "corosync-quorumtool",
            f"Nodes: 2\nNode ID: {self.id}\nQuorate: Yes\nExpected votes: 3\nHighest expected: 3\nTotal votes: 3\nQuorum: 2\n"
            f"Flags: Quorate Qdevice\n    Nodeid Votes Qdevice Name\n{members}0 1 Qdevice\n")
        self.printing_command(
            "corosync-cfgtool",
            f"Local node ID {self.id}, transport knet\nnodeid: {3 - self.id} reachable\n"
            f"   LINK: 0 udp (127.0.1.{self.id}->127.0.1.{3 - self.id}) enabled connected mtu: 1397\n")
        self.printing_command("corosync-cmapctl", "".join(f"runtime.members.{i}.config_version (u64) = 3\n" for i in (1, 2)))
        self.write("etc/pve/.members", json.dumps({
            "nodename": self.name, "cluster": {"name": "large", "version": 3, "nodes": 2, "quorate": 1},
            "nodelist": {name: {"id": i, "online": 1, "ip": f"127.0.1.{i}"} for i, name in enumerate(NODES, 1)}}))

    def add_guests(self):
        self.write("etc/pve/.version", '{\n"starttime": 1,\n"vmlist": 1\n}\n')
        placements = ",\n".join(f'"{guest}": {{ "node": "{home_of(guest)}", "type": "qemu", "version": 1 }}' for guest in GUESTS)
        self.write("etc/pve/.vmlist", f'{{\n"version": 1,\n"ids": {{\n{placements}}}\n\n}}\n')
        self.write("etc/pve/storage.cfg", "zfspool: tank\n\tpool tank\n")
        self.write("etc/pve/ha/resources.cfg", "".join(f"vm: {guest}\n\tstate started\n\n" for guest in GUESTS))
        self.write("etc/pve/replication.cfg",
                   "".join(f"local: {guest}-0\n\ttarget {home_of(guest + 1)}\n\tschedule */15\n\n" for guest in GUESTS))
        for guest in GUESTS:
            self.write(f"etc/pve/nodes/{home_of(guest)}/qemu-server/{guest}.conf",
                       f"boot: order=scsi0\ncores: 2\nmemory: 1024\nname: vm{guest}\nnet0: virtio=02:00:00:00:00:01,bridge=vmbr0\n"
                       f"ostype: l26\nscsi0: tank:vm-{guest}-disk-0,size=32G\nscsihw: virtio-scsi-single\n")
        self.write("var/log/pve/tasks/index", "".join(
            f"UPID:{self.name}:{guest:08X}:00000001:{started:08X}:qmstart:{guest}:root@pam: {started + 1:08X} OK\n"
            for started in [int(time.time()) - 900000] for guest in self.guests))
        for guest in self.guests:
            self.add_process(f"var/run/qemu-server/{guest}.pid", "kvm")
        self.printing_command("qm", "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID\n" + "".join(
            f"{guest:10} vm{guest:<18} running    1024              32.00 1\n" for guest in self.guests))

    def add_zfs(self):
        self.write("proc/spl/kstat/zfs/tank/state", "ONLINE\n")
        self.write("out/pools", "tank\t100000000000\t800000000000\n")
        self.write("out/volumes", "tank\t0\n" + "".join(f"tank/vm-{guest}-disk-0\t0\n" for guest in GUESTS))
        self.write("out/status", "  pool: tank\n state: ONLINE\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\ttank ONLINE 0 0 0\n"
                   "\t  sdb ONLINE 0 0 0\n\nerrors: No known data errors\n")
        self.write("zfs-calls", "")

        def answer(name, seconds):
            pause = f"sleep {seconds:.3f}; " if seconds else ""
            return f"echo {name} {SECONDS_PER_START + seconds:.3f} >>zfs-calls; {pause}exec cat out/{name}"

        self.command("zfs", f'case "$*" in\n*"-t snapshot"*) {answer("snapshots", SNAPSHOT_SECONDS)};;\n'
                     f'*filesystem,volume*) {answer("volumes", VOLUME_SECONDS)};;\n*"-d 0"*) {answer("pools", 0)};;\n*) exit 2;;\nesac')
        self.command("zpool", f'[ "$1" = status ] || exit 2; {answer("status", 0)}')

    def update(self):
        """Does what the HA daemons, pvestatd and the replication jobs do to the files."""
        now = int(time.time())
        self.write("out/snapshots", "".join(
            "".join(f"tank/vm-{guest}-disk-0@daily{day}\t{guest}{day:02}\n" for day in range(SNAPSHOTS_PER_GUEST - 1))
            + "tank/vm-{0}-disk-0@__replicate_{0}-0_{1}__\t{0}{1}\n".format(guest, last_replication(guest, now)) for guest in GUESTS))
        self.write("var/lib/pve-manager/pve-replication-state.json", json.dumps({guest: {f"local/{self.peer}": {
            "last_node": self.name, "last_sync": last_replication(guest, now), "last_try": last_replication(guest, now),
            "fail_count": 0, "duration": 2.5, "storeid_list": ["tank"]}} for guest in self.guests}, separators=(",", ":")))
        self.write("etc/pve/ha/manager_status", json.dumps({
            "master_node": NODES[0], "timestamp": now, "node_status": dict.fromkeys(NODES, "online"),
            "service_status": {f"vm:{guest}": {"node": home_of(guest), "state": "started", "running": 1} for guest in GUESTS}}))
        for name in NODES:
            self.write(f"etc/pve/nodes/{name}/lrm_status", json.dumps({"timestamp": now, "state": "active", "mode": "active"}))
        self.write("etc/pve/.rrd", "".join(f"pve2-node/{name}:900000::{now}:0\npve2-storage/{name}/tank:{now}:900:100\n" for name in NODES)
                   + "".join(f"pve2.3-vm/{guest}:900000:vm{guest}:running:0:{now}:2:0.01:1073741824:536870912\n" for guest in GUESTS))

    def start_sshd(self, folder):
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]
        self.write("sshd_config",
                   f"ListenAddress 127.0.0.1:{self.port}\nHostKey {folder}/host\nAuthorizedKeysFile {folder}/user.pub\nPidFile none\n"
                   f"StrictModes no\nPasswordAuthentication no\nSetEnv HOME={self.root}\n"
                   f'ForceCommand PATH={self.root}/bin:/usr/bin:/bin exec sh -c "$SSH_ORIGINAL_COMMAND"\n')
        self.sshd = subprocess.Popen(["/usr/sbin/sshd", "-D", "-e", "-f", self.root / "sshd_config"], stderr=subprocess.PIPE)
        self.cleanup.callback(stop, self.sshd)
        if b"Server listening" not in (line := self.sshd.stderr.readline()):
            sys.exit(f"The sshd of {self.name} did not start: {line.decode().strip()}")

    def costs(self):
        """Returns the CPU seconds of sshd with its descendants, the modelled seconds of ZFS, and the number of listings."""
        processes = {}
        for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
            with contextlib.suppress(OSError):
                fields = stat.read_text().rpartition(") ")[2].split()
                processes[int(stat.parent.name)] = int(fields[1]), sum(map(int, fields[11:15]))
        family = [self.sshd.pid]
        for member in family:
            family += [pid for pid, (parent, _) in processes.items() if parent == member]
        calls = [line.split() for line in (self.root / "zfs-calls").read_text().splitlines()]
        return (sum(processes[pid][1] for pid in family) / os.sysconf("SC_CLK_TCK"),
                sum(float(seconds) for _, seconds in calls), sum(name == "snapshots" for name, _ in calls))


def write_profile(folder, nodes):
    key = (folder / "host.pub").read_text()
    (folder / "known_hosts").write_text("".join(f"[127.0.0.1]:{node.port} {key}" for node in nodes))
    machines = [{"name": node.name, "address": "127.0.0.1", "port": node.port, "user": getpass.getuser(), "rootPrefix": str(node.root),
                 "identityFile": str(folder / "user"), "knownHostsFile": str(folder / "known_hosts")} for node in nodes]
    (folder / "large.json").write_text(json.dumps({"formatVersion": 1, "name": "large", "machines": machines}))
    return folder / "large.json"


def keep_running(nodes, seconds):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        time.sleep(min(5, max(0, end - time.monotonic())))
        for node in nodes:
            node.update()


def check_replicas_are_read(console, output):
    """A console that cannot read the nodes would cost nothing."""
    lines = output.read_text().split("\n")[:-1]  # the last one may be incomplete
    if console.poll() is not None or not lines:
        sys.exit("The console has ended, or has printed nothing")
    overview = json.loads(lines[-1])
    if len(overview["vms"]) != len(GUESTS) or overview["verdicts"]["data"]["verdict"] != "ok":
        sys.exit(f"The console sees {len(overview['vms'])} guests and this Data verdict: {overview['verdicts']['data']}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path, help="the folder of binomectl")
    parser.add_argument("--seconds", type=int, default=600, help="the duration of the measurement")
    options = parser.parse_args()
    if os.getuid() == 0:
        os.makedirs("/run/sshd", 0o755, exist_ok=True)  # sshd's privilege separation directory
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        for key in ("host", "user"):
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / key], check=True)
        nodes = [Node(name, folder, cleanup) for name in NODES]
        output = folder / "status.jsonl"
        console = subprocess.Popen([options.programs / "binomectl", "status", write_profile(folder, nodes), "--watch"],
                                   stdout=cleanup.enter_context(open(output, "w")), env=dict(os.environ, BINOME_DATA=str(folder / "data")))
        cleanup.callback(stop, console)
        keep_running(nodes, WARM_UP_SECONDS)
        check_replicas_are_read(console, output)
        before = [node.costs() for node in nodes]
        keep_running(nodes, options.seconds)
        for node, start in zip(nodes, before):
            probes, zfs, listings = (end - began for end, began in zip(node.costs(), start))
            # A listing is rare, and a busy machine lengthens its pause. It counts at least at the shortest pause.
            zfs += max(0, options.seconds / PAUSE_PER_LISTING_SECOND - listings * (VOLUME_SECONDS + SNAPSHOT_SECONDS))
            total = 100 * (probes + zfs) / options.seconds
            print(f"{node.name}: sshd and probes {100 * probes / options.seconds:.2f} %, ZFS {100 * zfs / options.seconds:.2f} % "
                  f"(modelled; listings: {listings}), total {total:.2f} % of a core  "
                  f"(target: < {TARGET_PERCENT} %, {'met' if total < TARGET_PERCENT else 'MISSED'})", flush=True)
        check_replicas_are_read(console, output)


if __name__ == "__main__":
    main()
