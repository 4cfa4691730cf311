# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles each file on its own, and runs clang-tidy on the files of a folder jointly."""

import concurrent.futures
import os
import re
import shlex
import shutil
import sys
import tempfile
import time
from enum import Enum
from pathlib import Path

from .cpptext import certain_includes, quoted_includes, read
from .passcache import PassCache
from .project import ROOT, run
from .sharing import shared_headers

FINDING = re.compile(r"^(/.+?):\d+:\d+: error: ", re.MULTILINE)
# Most of clang-tidy's time goes into Qt's headers, which a joint unit reads only once.
JOINT_SOURCES = 24
JOINT_HEADERS = 400
JOINT_IN_ROTATION = 6  # kept small, because a running group continues past the deadline
# A header defines functions for the files that include it.
HEADER_FLAGS = ["-Wno-unused-function", "-Wno-unneeded-internal-declaration"]


class Result(Enum):
    PASSED = "passed"
    CACHED = "cached"
    FAILED = "failed"
    OUT_OF_TIME = "out of time"


def joint_unit(files: list[str]) -> str:
    """As in cmake/together.cmake, each test has a namespace, which its includes precede."""
    head = body = ""
    for file in files:
        name = Path(file).stem
        include = f'#include "{ROOT / file}"\n'
        if name.startswith("tst_") and len(files) > 1:
            head += "".join(re.findall(r'^#include [<"][^.\n]+(?:\.h)?[>"].*\n', read(file), re.MULTILINE))
            include = f"namespace {name} {{\n{include}}}\n"
        body += include
    return head + body


class Group:
    """Checks files that have the same flags. `folder` is for temporary files."""

    def __init__(self, tidy: Path, flags: list[str], folder: Path) -> None:
        self.tidy = tidy
        self.flags = flags + ["-isystem", str(folder)]  # no warnings in moc's code
        self.folder = folder

    def run_moc(self, source: str, moc: Path) -> None:
        """Generates the moc files of a source: those of the build folder may be out of date."""
        defines = [flag for flag in self.flags if flag.startswith("-D")]
        for name in quoted_includes(source):
            if name.endswith(".moc"):
                declarations = ROOT / source
            elif match := re.fullmatch(r"moc_(\w+)\.cpp", name):
                declarations = (ROOT / source).with_name(match[1] + ".h")
            else:
                continue
            run("sh", moc, *defines, "-o", self.folder / name, declarations)

    def compile(self, *arguments: str | Path) -> set[str] | str:
        """Returns the system headers that the compiler read, or its errors."""
        listing = self.folder / "inputs"
        result = run(self.tidy.with_name("clang++"), *self.flags, "-MD", "-MT", "x", "-MF", listing,
                     *arguments)
        if result.returncode != 0:
            return result.stderr
        paths = shlex.split(listing.read_text().replace("\\\n", " "))[1:]
        return {path for path in paths if not path.startswith((f"{ROOT}/", f"{self.folder}/"))}

    def compile_each(self, files: list[str]) -> dict[str, set[str] | str]:
        shared_of = shared_headers({file: certain_includes(file, self.flags) for file in files})
        results = {}
        for shared in set(shared_of.values()):
            results |= self.compile_sharing([f for f in files if shared_of[f] == shared], shared)
        return results

    def compile_sharing(self, files: list[str], shared: frozenset[str]) -> dict[str, set[str] | str]:
        precompiled = self.folder / "shared.pch"
        shared_inputs: set[str] | str = "nothing is shared"
        if shared:
            header = self.folder / "shared.h"
            header.write_text("".join(f"#include {name}\n" if name.startswith("<") else
                                      f'#include "{ROOT / name}"\n' for name in sorted(shared)))
            shared_inputs = self.compile("-fpch-instantiate-templates", "-x", "c++-header", header,
                                         "-o", precompiled)
        results = {}
        for file in files:
            arguments = ["-fsyntax-only", ROOT / file]
            if file.endswith(".h"):
                includer = self.folder / "header.cpp"
                includer.write_text(joint_unit([file]))
                arguments = ["-fsyntax-only", *HEADER_FLAGS, includer]
            if isinstance(shared_inputs, set):
                inputs = self.compile("-include-pch", precompiled, *arguments)
                if isinstance(inputs, set):
                    results[file] = inputs | shared_inputs
                    continue
            results[file] = self.compile(*arguments)
        return results

    def findings(self, files: list[str]) -> dict[str, str]:
        """The output of clang-tidy for each file that it rejects."""
        if not files:
            return {}
        unit = self.folder / "joint.cpp"
        unit.write_text(joint_unit(files))
        # Compiler warnings are left to the compilation of each file on its own.
        tidy = run(self.tidy, "--quiet", r"--header-filter=(core|gui|tests)/.*\.(h|cpp)$",
                   f"--config-file={ROOT}/.clang-tidy", unit, "--", *self.flags, "-w",
                   "-iquote", (ROOT / files[0]).parent)
        if tidy.returncode == 0:
            return {}
        if len(files) == 1:
            return {files[0]: tidy.stdout or tidy.stderr}
        named = {os.path.relpath(file) for file in FINDING.findall(tidy.stdout)}
        if named and named <= set(files) and "clang-diagnostic-error" not in tidy.stdout:
            suspects = [[file] for file in sorted(named)]
        else:  # the files may not compile jointly
            suspects = [files[:len(files) // 2], files[len(files) // 2:]]
        return {file: output for part in suspects for file, output in self.findings(part).items()}


class Checker:
    def __init__(self, build: Path, flags: dict[str, list[str]]) -> None:
        tidy = shutil.which("clang-tidy-22")
        if not tidy:
            sys.exit(".ci/tidy: clang-tidy-22 is missing. Run installer/quickstart.sh install --ci.")
        self.tidy = Path(tidy).resolve()
        self.build = build
        self.flags = flags
        self.cache = PassCache(build, [self.tidy, *sorted(Path(__file__).parent.glob("*.py"))])

    def groups(self, files: list[str], largest: int) -> list[list[str]]:
        """The headers of one target, or the sources of one folder, in the order of their first file."""
        folders: dict[tuple[str, ...], list[str]] = {}
        for file in files:
            folder_name = "" if file.endswith(".h") else os.path.dirname(file)
            key = (Path(file).suffix, folder_name, *self.flags[file])
            folders.setdefault(key, []).append(file)
        groups = []
        for key, folder in folders.items():
            size = JOINT_HEADERS if key[0] == ".h" else largest
            groups += [folder[first:first + size] for first in range(0, len(folder), size)]
        return groups

    def check(self, files: list[str], deadline: float | None) -> dict[str, Result]:
        if deadline and time.monotonic() > deadline:
            return dict.fromkeys(files, Result.OUT_OF_TIME)
        flags = self.flags[files[0]]
        entries = {file: self.cache.entry(file, flags) for file in files}
        results = {file: Result.CACHED for file in files if self.cache.has_passed(entries[file])}
        pending = [file for file in files if file not in results]
        with tempfile.TemporaryDirectory() as folder:
            group = Group(self.tidy, flags, Path(folder))
            for file in pending:
                group.run_moc(file, self.build / "moc.sh")
            compiled = group.compile_each(pending)
            errors = {file: output for file, output in compiled.items() if isinstance(output, str)}
            errors |= group.findings([file for file in pending if file not in errors])
        for file in pending:
            results[file] = Result.FAILED if file in errors else Result.PASSED
            if file in errors:
                print(f"--- {file}\n{errors[file]}", flush=True)
            elif entries[file] == self.cache.entry(file, flags):  # not edited meanwhile
                self.cache.record_pass(entries[file], compiled[file])
        return results

    def check_all(self, files: list[str], jobs: int,
                  deadline: float | None = None) -> dict[Result, list[str]]:
        """Returns the files, grouped by result."""
        if deadline:
            groups = self.groups(files, JOINT_IN_ROTATION)
        else:
            groups = sorted(self.groups(files, JOINT_SOURCES), key=len, reverse=True)
        results: dict[Result, list[str]] = {result: [] for result in Result}
        pool = concurrent.futures.ThreadPoolExecutor(jobs)
        try:
            for group in pool.map(lambda group: self.check(group, deadline), groups):
                for file, result in group.items():
                    results[result].append(file)
        finally:
            pool.shutdown(cancel_futures=True)
        return results
