#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""judge.py EVENTS: fails if the events of the stand-in agents show a lost write, or a resource on both nodes."""
import sys
from collections.abc import Iterable, Iterator


def violations(events: Iterable[str]) -> Iterator[str]:
    hosts: dict[str, str] = {}
    last_write: dict[str, int] = {}
    for line in events:
        time, node, *event = line.split()
        match event:
            case ["off"]:
                hosts = {name: host for name, host in hosts.items() if host != node}
            case ["starting", name]:
                if hosts.get(name, node) != node:
                    yield f"{time}: {name} runs on both nodes"
                hosts[name] = node
            case ["stopped", name] if hosts.get(name) == node:
                del hosts[name]
            case ["migrated", name, target]:
                hosts[name] = target
            case ["lost-disk", name]:
                yield f"{time}: the disk of {name} was demoted while in use on {node}"
            case ["wrote", disk, count]:
                if int(count) <= last_write.get(disk, 0):
                    yield f"{time}: {node} lacks the writes {count} to {last_write[disk]} of {disk}"
                last_write[disk] = int(count)


with open(sys.argv[1], encoding="utf-8") as file:
    sys.exit("\n".join(violations(file)) or None)
