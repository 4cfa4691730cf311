#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the counters of guest.s from the nodes' disk files, without asking the nodes.

counters.py FOLDER          one line per copy: node, guest, count, boots, surprises, clean shutdowns, offset
counters.py FOLDER follow   reports each pause, boot and lost write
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


def follow(folder):
    last = {}
    while True:
        now = time.monotonic()
        for node, guest, record, _ in records(folder):
            before, since = last.setdefault((node, guest), (record, now))
            if record == before:
                continue
            last[node, guest] = record, now
            if record.count < before.count:
                event = f"LOST WRITES, back from {before.count}"
            elif now - since > PAUSE_SECONDS or record[1:] != before[1:]:
                event = f"written after {now - since:.1f} s"
            else:
                continue
            print(time.strftime("%T"), f"{guest} on the disk of {node}: {event}, {record}", flush=True)
        time.sleep(0.25)


if sys.argv[2:] == ["follow"]:
    follow(sys.argv[1])
for node, guest, record, start in records(sys.argv[1]):
    print(node, guest, *record, start)
