#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the counters of guest.s from the nodes' disk files, without asking the nodes.

counters.py FOLDER          one line per copy: node, guest, count, boots, surprises, clean shutdowns, offset
counters.py FOLDER follow   reports each pause, boot and lost write
counters.py FOLDER log      prints each change: milliseconds since 1970, node, guest, count, boots
"""
import collections
import contextlib
import os
import struct
import sys
import time

Record = collections.namedtuple("Record", "count boots surprises shutdowns")
MIB = 1 << 20
# LVM's extents of 4 MiB start at 1 MiB. The counter is in the second sector of a volume.
OFFSETS = [MIB + extent * 4 * MIB + 512 for extent in range(32)]
PAUSE_SECONDS = 3


def records(folder):
    """The guests are named in the order of their volumes, which setup creates one after the other."""
    for node in ("n1", "n2"):
        with contextlib.suppress(FileNotFoundError), open(f"{folder}/{node}/data", "rb") as disk:
            sectors = [(offset, os.pread(disk.fileno(), 20, offset)) for offset in OFFSETS]
            for offset, sector in sectors:
                if sector[:4] == b"TICK":
                    guest = "vm1" if offset == OFFSETS[0] else "vm2"
                    yield node, guest, Record(*struct.unpack("<4I", sector[4:])), offset - 512


def changes(folder):
    last = {}
    while True:
        for node, guest, record, _ in records(folder):
            before = last.get((node, guest))
            if record != before:
                last[node, guest] = record
                yield node, guest, before, record
        time.sleep(0.25)


def follow(folder):
    written = {}
    highest = {}
    for node, guest, before, record in changes(folder):
        pause = time.monotonic() - written.get((node, guest), 0)
        written[node, guest] = time.monotonic()
        newest = highest.get(guest, 0)
        highest[guest] = max(newest, record.count)
        if before is None:
            continue
        # A guest that boots from an older copy counts on from there, and no disk goes back yet.
        if record.count < before.count or (record.boots > before.boots and record.count < newest):
            event = f"LOST WRITES, back from {newest}"
            highest[guest] = record.count
        elif pause > PAUSE_SECONDS or record[1:] != before[1:]:
            event = f"written after {pause:.1f} s"
        else:
            continue
        print(time.strftime("%T"), f"{guest} on the disk of {node}: {event}, {record}", flush=True)


def log(folder):
    for node, guest, _, record in changes(folder):
        print(int(time.time() * 1000), node, guest, record.count, record.boots, flush=True)


if sys.argv[2:]:
    {"follow": follow, "log": log}[sys.argv[2]](sys.argv[1])
for node, guest, record, start in records(sys.argv[1]):
    print(node, guest, *record, start)
