# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognizes a file in which the project's own names were replaced with new ones."""

import functools
import os
import re
from collections.abc import Callable

from .cpptext import project_headers, read

TOKEN = re.compile(r"""R"(?P<delimiter>\w*)\(.*?\)(?P=delimiter)" | "(?:\\.|[^"\\\n])*"
    | \d[\w']* | '(?:\\.|[^'\\\n])+' | \w+ | [-+*/%&|^<>=!:]+ | \S""", re.VERBOSE | re.DOTALL)
NOT_A_TYPE = r"(?!(?:return|else|emit|case|new|delete|throw|co_return)\b)"


def tokens(code: str) -> list[str]:
    return [match[0] for match in TOKEN.finditer(code)]


@functools.cache
def declared_names(file: str) -> frozenset[str]:
    """The names that follow a type, and the enumerators."""
    text = read(file)
    names = re.findall(rf"(?:\b{NOT_A_TYPE}\w+|[^-\s]>)(?=\s+[*&]*([A-Za-z]\w*))", text)
    for enumerators in re.findall(r"\benum\b[^{;]*\{([^}]*)", text):
        names += re.findall(r"\w+", enumerators)
    return frozenset(names)


def is_renaming(file: str, before: str, after: str, was_in_use: Callable[[str], bool]) -> bool:
    """Whether the code differs only by names that the project did not use before.

    Such a name cannot hide another. It must be declared in the file or its headers, so that a call
    of another library function does not count. No enabled check depends on how a name is spelt.
    """
    old_tokens, new_tokens = tokens(before), tokens(after)
    if len(old_tokens) != len(new_tokens) or "NOLINT" in after or "=*/" in after:
        return False
    pairs = set(zip(old_tokens, new_tokens))
    renamed = [(old, new) for old, new in pairs if old != new]
    if not renamed or not len(pairs) == len(set(old_tokens)) == len(set(new_tokens)):
        return False
    headers = project_headers(file, [f"-I{os.getcwd()}"])
    return all(old.isidentifier() and "__" not in new and not was_in_use(new)
               and any(new in declared_names(header) for header in headers) for old, new in renamed)
