# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""missedincidents.py TRUTH INCIDENTS: compares the output of `binomectl incidents --json` with the truth.

Each line of TRUTH is TYPE|PART OF THE CAUSE|START|END, with a start and an end in seconds since 1970 for each outage.
"""
import json
import sys
from datetime import datetime
from pathlib import Path

TOLERANCE = 5  # seconds
NODE_INCIDENTS = ("node-failure", "fencing-failure", "quorum-lost", "fence-loop")


def seconds(time):
    return datetime.fromisoformat(time.replace("Z", "+00:00")).timestamp()


truth = [line.split("|") for line in Path(sys.argv[1]).read_text().splitlines()]
listed = json.loads(Path(sys.argv[2]).read_text())["incidents"]
found = sorted((entry for entry in listed if entry["type"] in NODE_INCIDENTS), key=lambda entry: entry["from"])
assert [entry["type"] for entry in found] == [line[0] for line in truth], found
for incident, (kind, cause, *times) in zip(found, truth):
    assert cause in incident["cause"], incident["cause"]
    for outage, start, end in zip(incident["outages"], times[::2], times[1::2], strict=True):
        errors = seconds(outage["from"]) - float(start), seconds(outage["until"]) - float(end)
        print(f"    {kind} ({cause}): start {errors[0]:+.1f} s, end {errors[1]:+.1f} s")
        assert max(map(abs, (*errors, errors[1] - errors[0]))) <= TOLERANCE, outage
