# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""outages.py EVENTS INCIDENTS: compares the outages in `binomectl incidents --json` with the stand-in agents' events."""
import json
import sys
from collections import defaultdict
from datetime import datetime
from pathlib import Path

TOLERANCE = 5  # seconds


def true_outages(events):
    """The periods in which each resource ran on no node."""
    hosts, down_since, periods = {}, {}, defaultdict(list)
    for line in events:
        time, node, kind, *names = line.split()
        if kind == "off":
            names = list(hosts)
        if kind in ("off", "stopped", "crashed"):
            for name in names:
                if hosts.get(name) == node:
                    del hosts[name]
                    down_since[name] = float(time)
        elif kind == "migrated":
            hosts[names[0]] = names[1]
        elif kind == "started":
            hosts[names[0]] = node
            if names[0] in down_since:
                periods[names[0]].append((down_since.pop(names[0]), float(time)))
    return periods


def seconds(time):
    return datetime.fromisoformat(time.replace("Z", "+00:00")).timestamp()


if __name__ == "__main__":
    truth = true_outages(Path(sys.argv[1]).read_text().splitlines())
    wrong = 0
    for incident in json.loads(Path(sys.argv[2]).read_text())["incidents"]:
        for outage in incident["outages"]:
            if not outage["until"]:
                continue
            start, end = seconds(outage["from"]), seconds(outage["until"])
            lasted = sum(until - since for since, until in truth[outage["guest"]] if since <= end and until >= start)
            is_estimate = "inferred" in (outage["fromBasis"], outage["untilBasis"])
            is_wrong = not is_estimate and abs(end - start - lasted) > TOLERANCE
            wrong += is_wrong
            print(f"    {'WRONG' if is_wrong else 'estimate' if is_estimate else 'measured'}: {outage['guest']} was down for "
                  f"{lasted:.1f} s, and {end - start:.1f} s is reported in {incident['title']!r} ({outage['from']})")
    sys.exit(wrong > 0)
