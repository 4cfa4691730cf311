# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The project's C++ files: which have changed, and how a configured build compiles them."""

import functools
import json
import os
import re
import shlex
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

from .cpptext import ANY_INCLUDE, INCLUDE, read, significant_text, with_sorted_includes

ROOT = Path(__file__).resolve().parents[2]
# Joint builds leave out -Wshadow, and the build folder may have been configured for g++.
STRICT = ["-Wshadow", "-Wreserved-identifier", "-Werror", "-Wno-unknown-warning-option"]
LONGEST_FUNCTION = int(re.search(r"LineThreshold\s+value: '(\d+)'", read(f"{ROOT}/.clang-tidy"))[1])


def run(*command: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, text=True, errors="replace")


def git(*arguments: str) -> str:
    result = run("git", *arguments)
    result.check_returncode()
    return result.stdout


def is_ancestor(commit: str, descendant: str) -> bool:
    return run("git", "merge-base", "--is-ancestor", commit, descendant).returncode == 0


def listed_files(*options: str) -> list[str]:
    listing = git("ls-files", "-z", "--exclude-standard", *options).split("\0")
    return sorted({f for f in listing if f.endswith((".cpp", ".h")) and os.path.isfile(f)})


@dataclass
class Changes:
    code: list[str]
    # Only comments changed, or the file or a header that it includes has moved.
    cosmetic: list[str] = field(default_factory=list)
    lost_an_include: set[str] = field(default_factory=set)


def old_names(base: str) -> dict[str, str | None]:
    """Maps each C++ file that differs from a commit to its name there, or to None if it is new."""
    names: dict[str, str | None] = dict.fromkeys(listed_files("--others"))
    words = iter(git("diff", "-z", "--name-status", "-M", "-l0", base).split("\0")[:-1])
    for status in words:
        old = next(words)
        new = next(words) if status.startswith("R") else old
        if status != "D" and new.endswith((".cpp", ".h")):
            names[new] = None if status == "A" else old
    return names


def changes_since(base: str) -> Changes:
    names = old_names(base)
    moved = {old: new for new, old in names.items() if old}
    changes = Changes([])
    for file, old_name in sorted(names.items()):
        if not old_name:
            changes.code.append(file)
            continue
        old = INCLUDE.sub(lambda match: match[0].replace(match[1], moved.get(match[1], match[1])),
                          git("show", f"{base}:{old_name}"))
        new = read(file)
        before, after = (with_sorted_includes(significant_text(text, LONGEST_FUNCTION))
                         for text in (old, new))
        (changes.cosmetic if before == after else changes.code).append(file)
        if set(ANY_INCLUDE.findall(old)) - set(ANY_INCLUDE.findall(new)):
            changes.lost_an_include.add(file)
    return changes


@functools.cache
def standard_library_flag() -> str:
    """As in cmake/compiler.cmake, clang takes the standard library of the default g++."""
    libgcc = Path(run("g++", "-print-libgcc-file-name").stdout.strip())
    return f"--gcc-install-dir={libgcc.resolve().parent}"


def standalone_flags(command: str, joint: bool) -> list[str]:
    """The flags of a build command, without precompiled header, generated includes or sanitizers."""
    command = re.sub(r" -Xclang -include(-pch)? -Xclang (\"[^\"]*\"|\S+)| -Winvalid-pch"
                     r"| -include (\"[^\"]*|\S*)cmake_pch\.hxx\"?"
                     r"| -isystem (\"[^\"]*|\S*)_autogen/include\"?", "", command)
    words = shlex.split(command)
    flags = [f for f in words[1:words.index("-o")]
             if f not in STRICT and "sanitize" not in f and not f.startswith("--gcc-install-dir")]
    if joint:  # cmake/together.cmake puts two include folders in front of the target's own
        for folder in [f for f in flags if f.startswith("-I")][:2]:
            flags.remove(folder)
    return [*flags, standard_library_flag(), *STRICT]


def read_flags(build: Path) -> dict[str, list[str]]:
    """Maps each source of a configured build folder to its compiler flags."""
    flags: dict[str, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        file = Path(entry["file"]).resolve()
        if build not in file.parents:
            flags.setdefault(os.path.relpath(file), standalone_flags(entry["command"], joint=False))
        elif file.parent.name == "together":
            for source in INCLUDE.findall(file.read_text()):
                if source.endswith(".cpp"):
                    flags.setdefault(source, standalone_flags(entry["command"], joint=True))
    return {source: words for source, words in flags.items() if os.path.isfile(source)}
