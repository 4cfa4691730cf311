# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""screens.py EVENTS SCREENS: compares each line of `binomectl status --watch` with the stand-in agents' events."""
import json
import sys
import time
from collections import defaultdict
from pathlib import Path

from outages import seconds, true_outages

FACT_IS_READ_WITHIN = 45  # seconds; Pacemaker checks a resource every 30 s
COVERS_ALL_GUESTS = ("service.unknown", "cluster.stopped")


def contradictions(screen):
    problems = screen["problems"]
    for name, word in (("service", "service"), ("data", "data"), ("nextFailure", "failover")):
        verdict = screen["verdicts"][name]
        severities = {problem["severity"] for problem in problems if problem["verdict"] == word}
        if (verdict["verdict"] == "bad") != ("critical" in severities) or (verdict["verdict"] == "ok" and "warning" in severities):
            yield f"{name} is {verdict['verdict']} ({verdict['headline']}), and its problems are {sorted(severities)}"
    for problem in problems:
        needs_fix = problem["severity"] in ("warning", "critical") and not problem["explainedBy"]
        if needs_fix and not problem["nextStep"] and not problem["remedy"]:
            yield f"{problem['id']} has neither a step nor a fix"


def wrong_guests(screen, truth, start, end):
    """The guests whose state the screen has wrong at some time between `start` and `end`."""
    service = [problem for problem in screen["problems"] if problem["verdict"] == "service"]
    covers_all = any(problem["code"] in COVERS_ALL_GUESTS for problem in service)
    for guest, periods in truth.items():
        is_counted = covers_all or any(problem["subject"] == guest for problem in service)
        if not is_counted and any(max(start, since + FACT_IS_READ_WITHIN) < min(end, until) for since, until in periods):
            yield f"{guest} is down, and Service says {screen['verdicts']['service']['headline']!r}"
        is_shown_down = any(problem["id"] == f"guest.down:{guest}" for problem in service)
        if is_shown_down and not any(since <= end <= until + FACT_IS_READ_WITHIN or start <= since <= end for since, until in periods):
            yield f"{guest} runs, and is shown as down"


truth = defaultdict(list, true_outages(Path(sys.argv[1]).read_text().splitlines()))
screens = [json.loads(line) for line in Path(sys.argv[2]).read_text().splitlines()]
times = [seconds(screen["at"]) for screen in screens] + [time.time()]
wrong = 0
for screen, start, end in zip(screens, times, times[1:]):
    for complaint in (*contradictions(screen), *wrong_guests(screen, truth, start, end)):
        print(f"    WRONG at {screen['at']}: {complaint}")
        wrong += 1
print(f"    {len(screens)} screens, {wrong} complaints")
sys.exit(wrong > 0 or not screens)
