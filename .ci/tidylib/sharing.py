# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the headers to precompile for files that must each compile on their own.

A file may use a precompiled header only if it includes all of its contents anyway.
"""

from collections import Counter

# The cost of a precompiled header, as a multiple of compiling the same headers.
PRECOMPILING_COSTS = 1.5


def weight(headers: frozenset[str]) -> float:
    """Estimates the compile time in seconds. Qt's headers overlap, so the first counts most."""
    of_qt = sum(header.startswith("<Q") for header in headers)
    of_project = sum(not header.startswith("<") for header in headers)
    return of_qt ** 0.3 + of_project / 25


def shared_headers(includes_of: dict[str, frozenset[str]]) -> dict[str, frozenset[str]]:
    """Maps each file to the headers to precompile for it, which may be none."""
    counts = Counter(header for includes in includes_of.values() for header in includes)
    users_of = {}
    for header in sorted(header for header, count in counts.items() if count > 2):
        users = [file for file, includes in includes_of.items() if header in includes]
        users_of[frozenset.intersection(*(includes_of[file] for file in users))] = users
    weights = {headers: weight(headers) for headers in [frozenset(), *users_of]}
    chosen: dict[str, frozenset[str]] = dict.fromkeys(includes_of, frozenset())

    def saving(headers: frozenset[str]) -> float:
        gains = (max(0, weights[headers] - weights[chosen[file]]) for file in users_of[headers])
        return sum(gains) - PRECOMPILING_COSTS * weights[headers]

    while users_of and saving(best := max(users_of, key=saving)) > 0:
        for file in users_of.pop(best):
            chosen[file] = max(chosen[file], best, key=weights.__getitem__)
    return chosen
