# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remembers the files that passed, across clones."""

import functools
import hashlib
import json
import os
import time
import zlib
from pathlib import Path

from .cpptext import project_headers, read, significant_text
from .project import LONGEST_FUNCTION, ROOT

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "binome-ci"
CACHE_DAYS = 60


def text_digest(*parts: str) -> str:
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()


@functools.cache
def file_digest(path: str | Path) -> str:
    return hashlib.sha256(Path(path).read_bytes()).hexdigest() if os.path.isfile(path) else ""


@functools.lru_cache(maxsize=4096)
def code_digest(text: str) -> str:
    return text_digest(significant_text(text, LONGEST_FUNCTION))


class PassCache:
    """An entry is named after the project's inputs, and lists the system headers that were read."""

    def __init__(self, build: Path, tools: list[Path]) -> None:
        self.build = build
        self.tools = [file_digest(tool) for tool in tools]
        (CACHE / "tidy").mkdir(parents=True, exist_ok=True)

    def entry(self, file: str, flags: list[str]) -> Path:
        """Depends on the tools, the flags and the code, but not on the folder of the clone."""
        parts = self.tools + flags
        parts += [file_digest(folder / ".clang-tidy") for folder in Path(file).parents]
        for path in project_headers(file, flags):
            parts += [path, code_digest(read(path))]
        text = "\n".join(parts).replace(str(self.build), "BUILD").replace(str(ROOT), "ROOT")
        return CACHE / "tidy" / text_digest(text)

    @staticmethod
    def has_passed(entry: Path) -> bool:
        try:
            digest, headers = json.loads(zlib.decompress(entry.read_bytes()))
        except (OSError, ValueError, zlib.error):
            return False
        entry.touch()
        return digest == text_digest(*map(file_digest, headers))

    @staticmethod
    def record_pass(entry: Path, system_headers: set[str]) -> None:
        headers = sorted(system_headers)
        entry.write_bytes(zlib.compress(
            json.dumps([text_digest(*map(file_digest, headers)), headers]).encode()))

    @staticmethod
    def prune() -> None:
        for entry in (CACHE / "tidy").iterdir():
            if time.time() - entry.stat().st_mtime > CACHE_DAYS * 86400:
                entry.unlink(missing_ok=True)
