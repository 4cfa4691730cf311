#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proves that the short tests raise every blocker and problem code, and that they miss a disabled blocker."""

import argparse
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ID = r"[a-z]+(?:\.[A-Za-z0-9-]+)+"
TOKEN = re.compile(r"""//[^\n]*|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])'|[\w:]*[({]|[)};]|Severity::Blocker""", re.S)
LINT_RULE = re.compile(r"[A-Z]\d+")  # these block an activation too, and have their own tests


def blockers_in(source: str) -> Iterator[str]:
    """The ids given to a function named block..., or beside Severity::Blocker, or in a comment "Blockers: ID..."."""

    @dataclass
    class Brackets:
        blocks: bool
        ids: list[str]
        is_literal: bool = False

    nesting = [Brackets(False, [])]
    for match in TOKEN.finditer(source):
        token = match.group()
        if token.startswith("// Blockers:"):
            yield from re.findall(ID, token)
        elif token.startswith(("//", 'R"', "'")):
            continue
        elif token.startswith('"'):
            nesting[-1].ids += re.findall(f'^"({ID})"$', token)
        elif token == "Severity::Blocker":
            nesting[-1].blocks = True
        elif token == ";":
            nesting[-1] = Brackets(False, [])
        elif token[-1] in "({":
            nesting.append(Brackets(bool(re.fullmatch(r"(\w+::)?block\w*\(", token)), [], token == "QStringLiteral("))
        elif len(nesting) > 1:
            closed = nesting.pop()
            if closed.blocks:
                yield from closed.ids
            elif closed.is_literal:
                nesting[-1].ids += closed.ids


def declared() -> dict[tuple[str, str], str]:
    """Maps the kind and the id of everything that must be raised to its file."""
    table = "core/model/health/problemtypes.cpp"
    codes = re.findall(r'\{[A-Z]\w+,\s+"([\w.-]+)",', (ROOT / table).read_text())
    found = {("problem", code): table for code in codes}
    for path in sorted((ROOT / "core").rglob("*.cpp")):
        for blocker in blockers_in(path.read_text()):
            found.setdefault(("blocker", blocker), str(path.relative_to(ROOT)))
    return found


@dataclass(frozen=True)
class TestClass:
    program: Path
    name: str
    record: Path

    def run(self, function: str = "", **variables: str) -> bool:
        command = [str(self.program), "--class", self.name, *([function] if function else [])]
        try:
            return subprocess.run(command, env=os.environ | variables, cwd=self.program.parent, timeout=600,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode == 0
        except subprocess.TimeoutExpired:
            return False

    def has_run(self) -> bool:
        if not self.record.exists() or not self.program.exists():
            return False
        return self.record.stat().st_mtime >= self.program.stat().st_mtime

    def lines(self) -> list[list[str]]:
        return [line.split("\t") for line in self.record.read_text().splitlines()] if self.record.exists() else []

    def milliseconds(self) -> int:
        return next((int(line[1]) for line in self.lines() if line[0] == "milliseconds"), 0)

    def raised(self) -> set[tuple[str, str]]:
        return {(kind, name) for kind, name, _ in self.lines() if kind != "milliseconds"}


def test_classes(build: Path) -> list[TestClass]:
    folder = build / "tests/raised"
    rows = [line.split("\t") for line in (folder / "classes.txt").read_text().splitlines()]
    return [TestClass(Path(program), name, folder / f"{test}.tsv") for test, program, name in rows]


def collect(classes: list[TestClass], wanted: set[tuple[str, str]], may_run: bool) -> list[TestClass]:
    """Returns the classes that have a current record. Runs the others, as long as something is missing."""
    current = [test for test in classes if test.has_run() or not may_run]
    missing = wanted.difference(*(test.raised() for test in current))
    others = [test for test in classes if test not in current and test.program.exists()]
    while missing and others:
        # An outdated record shows which class is worth running.
        test = max(others, key=lambda other: (len(other.raised() & missing), not other.record.exists()))
        others.remove(test)
        test.record.unlink(missing_ok=True)
        test.run(BINOME_RAISED=str(test.record))
        current.append(test)
        missing -= test.raised()
    return current


def check(classes: list[TestClass], known: dict[tuple[str, str], str]) -> bool:
    raised = set().union(*(test.raised() for test in classes))
    never = sorted(known.keys() - raised)
    unknown = sorted(entry for entry in raised - known.keys() if entry[0] == "problem" or not LINT_RULE.fullmatch(entry[1]))
    for kind, name in never:
        print(f"never raised: {kind} {name} ({known[kind, name]})")
    for kind, name in unknown:
        print(f'raised, but not found in core: {kind} {name}. Name it in a comment "// Blockers: {name}"')
    for kind in "blocker", "problem":
        names = {entry for entry in known if entry[0] == kind}
        print(f"{len(names & raised)} of {len(names)} {kind}s were raised")
    return not never and not unknown


def witness(blocker: str, classes: list[TestClass], passes: dict[tuple[TestClass, str], bool]) -> str:
    """The first test that passes with the blocker and fails without it. `passes` caches the former."""
    raisers = [(test, function) for test in classes for kind, name, function in test.lines()
               if (kind, name) == ("blocker", blocker)]
    # An empty function stands for the whole class.
    for test, function in sorted(raisers, key=lambda raiser: (not raiser[1], raiser[0].milliseconds())):
        if function.endswith("_data") or function == "initTestCase":
            function = ""
        if test.run(function, BINOME_DISABLED_BLOCKER=blocker):
            continue
        if (test, function) not in passes:
            passes[test, function] = test.run(function)
        if passes[test, function]:
            return f"{test.name} {function}"
    return ""


def disable(classes: list[TestClass], blockers: list[str]) -> bool:
    passes: dict[tuple[TestClass, str], bool] = {}
    unnoticed = []
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for blocker, test in zip(blockers, pool.map(lambda name: witness(name, classes, passes), blockers)):
            print(f"{blocker}: {test or 'NOT MISSED'}", flush=True)
            if not test:
                unnoticed.append(blocker)
    print(f"{len(unnoticed)} of {len(blockers)} blockers can be disabled without a failure:", *unnoticed)
    return not unnoticed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=["check", "disable"])
    parser.add_argument("build", type=Path, help="a build folder, such as build/test")
    parser.add_argument("blockers", nargs="*", help="the blockers to disable; all by default")
    parser.add_argument("--no-run", action="store_true", help="use the existing records, even outdated ones")
    arguments = parser.parse_args()
    known = declared()
    wanted = {("blocker", name) for name in arguments.blockers} or set(known)
    if wanted - known.keys():
        parser.error(f"unknown blocker: {min(wanted - known.keys())[1]}")
    classes = collect(test_classes(arguments.build.resolve()), wanted, not arguments.no_run)
    if arguments.command == "check":
        return 0 if check(classes, known) else 1
    return 0 if disable(classes, sorted(name for kind, name in wanted if kind == "blocker")) else 1


if __name__ == "__main__":
    sys.exit(main())
