# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads C++ files as text: their includes, and their code without its comments."""

import functools
import os
import re
from pathlib import Path

INCLUDE = re.compile(r'^\s*#\s*include\s+"([^"]+)"', re.MULTILINE)
ANY_INCLUDE = re.compile(r'^#include [<"][^>"]+[>"]', re.MULTILINE)
# Numbers come before characters because of 1'000.
LEXEME = re.compile(r"""(?P<comment>//[^\n]*|/\*.*?\*/)
    | R"(?P<delimiter>\w*)\(.*?\)(?P=delimiter)" | "(?:\\.|[^"\\\n])*"
    | \b\d[\w']* | '(?:\\.|[^'\\\n])+' | (?P<brace>[{}]) | (?P<newline>\n)""", re.VERBOSE | re.DOTALL)


def significant_text(text: str, longest_function: int) -> str:
    """The part of a file that can change a result of clang-tidy or of the compiler.

    Comments count only through the length of a block, as an argument's name, or as NOLINT.
    """
    if "NOLINT" in text:
        return text
    line = 0
    block_starts: list[int] = []

    def reduced(match: re.Match[str]) -> str:
        nonlocal line
        lexeme = match[0]
        line += lexeme.count("\n")
        if match["comment"]:
            return lexeme if lexeme.endswith("=*/") else " "
        if lexeme == "{":
            block_starts.append(line)
        elif lexeme == "}" and block_starts and line - block_starts.pop() > longest_function:
            return "} too long"
        return lexeme

    lines = (line.rstrip() for line in LEXEME.sub(reduced, text).split("\n"))
    return "\n".join(line for line in lines if line)


def with_sorted_includes(text: str) -> str:
    """clang-format reorders the includes when a header moves to another folder."""
    includes = iter(sorted(ANY_INCLUDE.findall(text)))
    return ANY_INCLUDE.sub(lambda _: next(includes), text)


def read(file: str) -> str:
    return Path(file).read_text(errors="replace")


@functools.cache
def quoted_includes(file: str) -> list[str]:
    return INCLUDE.findall(read(file))


@functools.cache
def unconditional_includes(file: str) -> list[str]:
    """The includes outside any #if, with their quotes or angle brackets."""
    found = []
    depth = 0
    for word, rest in re.findall(r"^#\s*(\w+) *(\S*)", read(file), re.MULTILINE):
        depth += word.startswith("if") - (word == "endif")
        if word == "include" and depth == 0:
            found.append(rest)
    return found


@functools.cache
def resolve(name: str, *folders: str) -> str | None:
    paths = (os.path.realpath(os.path.join(folder, name)) for folder in folders)
    return next((os.path.relpath(path) for path in paths if os.path.isfile(path)), None)


def project_headers(source: str, flags: list[str]) -> dict[str, int]:
    """Maps a file, and each header of the project that it includes, to its depth of inclusion."""
    folders = [flag[2:] for flag in flags if flag.startswith("-I")]
    depths = {source: 0}
    queue = [source]
    for file in queue:
        for name in quoted_includes(file):
            header = resolve(name, os.path.dirname(file), *folders)
            if header and header not in depths:
                depths[header] = depths[file] + 1
                queue.append(header)
    return depths


def certain_includes(source: str, flags: list[str]) -> frozenset[str]:
    """The headers that a file certainly includes, itself or through the project's headers.

    A system header has its angle brackets, and a header of the project is a path.
    """
    return includes_below(source, *(flag[2:] for flag in flags if flag.startswith("-I")))


@functools.cache
def includes_below(source: str, *folders: str) -> frozenset[str]:
    found = set()
    queue = [source]
    for file in queue:
        for include in unconditional_includes(file):
            if include.startswith("<"):
                found.add(include)
            elif header := resolve(include.strip('"'), os.path.dirname(file), *folders):
                if header not in queue:
                    queue.append(header)
    return frozenset(found.union(queue[1:]))
