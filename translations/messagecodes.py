#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintains messages.jsonl, the catalog of stable message codes.

See "Stored messages" in docs/architecture.md.
"""

import argparse
import hashlib
import json
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

FOLDER = Path(__file__).resolve().parent
CATALOG = FOLDER / "messages.jsonl"
RELEASED = FOLDER / "released-messages.txt"
FRENCH = FOLDER / "fr.ts"
KEY_ORDER = ("code", "text", "plural", "retired", "former")


def read_catalog():
    lines = CATALOG.read_text(encoding="utf-8").split("\n")
    return [json.loads(line) for line in lines if line]


def write_lines(path, lines):
    """Leaves an unchanged file alone, so that nothing is rebuilt."""
    content = "".join(line + "\n" for line in lines).encode()
    if not path.exists() or path.read_bytes() != content:
        path.write_bytes(content)


def write_catalog(entries):
    """One line per entry, sorted by code, so that branches merge without conflicts."""
    ordered = sorted(entries, key=lambda entry: entry["code"])
    compact = [{key: entry[key] for key in KEY_ORDER if entry.get(key)} for entry in ordered]
    write_lines(CATALOG, [json.dumps(entry, ensure_ascii=False) for entry in compact])


def read_released():
    """The (code, digest of a sentence) pairs that users may have stored."""
    return {tuple(line.split()) for line in RELEASED.read_text().splitlines()}


def released_codes():
    return {code for code, _ in read_released()}


def digest(sentence):
    return hashlib.sha256(sentence.encode()).hexdigest()[:8]


def new_code(sentence, used_codes):
    """Derived from the first wording only so that two branches choose the same code."""
    code = "m" + digest(sentence)
    while code in used_codes:
        code = "m" + digest(code)
    return code


def core_messages(ts_path):
    """The <message> elements that Core::Message can refer to, by sentence."""
    messages = ElementTree.parse(ts_path).findall("context[name='Core']/message")
    return {message.findtext("source"): message for message in messages}


def write_retired_source(entries, path):
    """A source file for lupdate only, which keeps retired sentences in the .ts files."""
    lines = []
    for entry in entries:
        if entry.get("retired"):
            macro = "QT_TRANSLATE_N_NOOP" if entry.get("plural") else "QT_TRANSLATE_NOOP"
            lines.append("//: Retired: shown only for stored data.")
            lines.append(f'{macro}("Core", {json.dumps(entry["text"], ensure_ascii=False)});')
    write_lines(path, lines)


def update(arguments):
    in_sources = core_messages(arguments.found)
    translated = {sentence for sentence, message in core_messages(FRENCH).items()
                  if message.find("translation").get("type") is None}
    released = released_codes()
    entries = []
    for entry in read_catalog():
        entry["retired"] = entry["text"] not in in_sources
        # The tests reject an untranslated sentence, so no release can have stored it.
        is_draft = entry["text"] not in translated and entry["code"] not in released
        if not (entry["retired"] and is_draft):
            entries.append(entry)

    by_sentence = {entry["text"]: entry for entry in entries}
    used_codes = {entry["code"] for entry in entries}
    for sentence, message in in_sources.items():
        if sentence not in by_sentence:
            by_sentence[sentence] = {"code": new_code(sentence, used_codes), "text": sentence}
            used_codes.add(by_sentence[sentence]["code"])
            entries.append(by_sentence[sentence])
        by_sentence[sentence]["plural"] = message.get("numerus") == "yes"
    write_catalog(entries)
    write_retired_source(entries, arguments.retired_source)


def placeholders(sentence):
    return set(re.findall(r"%[1-9n]", sentence))


def reword_one(entries, old, new, released):
    entry = next((entry for entry in entries if old in (entry["code"], entry["text"])), None)
    if entry is None:
        sys.exit(f"No message has the code or sentence {old!r}.")
    if entry["text"] == new:
        return
    if not placeholders(new) <= placeholders(entry["text"]):
        sys.exit(f"{new!r} needs arguments that stored messages lack. Let it have a new code.")
    # update_translations may already have given the new sentence a code of its own.
    duplicate = next((other for other in entries if other["text"] == new), None)
    if duplicate is not None:
        if duplicate["code"] in released or duplicate.get("former"):
            sys.exit(f"{new!r} already has the code {duplicate['code']}. Let {old!r} retire.")
        entries.remove(duplicate)
    former = [sentence for sentence in entry.get("former", []) if sentence != new]
    entry.update(text=new, former=former + [entry["text"]], retired=False)


def reword(arguments):
    if len(arguments.pairs) % 2 != 0:
        sys.exit("Each old sentence needs a new one.")
    entries = read_catalog()
    released = released_codes()
    for old, new in zip(arguments.pairs[::2], arguments.pairs[1::2]):
        reword_one(entries, old, new, released)
    write_catalog(entries)


def release(_arguments):
    pairs = read_released() | {(entry["code"], digest(entry["text"])) for entry in read_catalog()}
    write_lines(RELEASED, [" ".join(pair) for pair in sorted(pairs)])


def main():
    parser = argparse.ArgumentParser(description=__doc__, fromfile_prefix_chars="@")
    commands = parser.add_subparsers(required=True, metavar="COMMAND")

    command = commands.add_parser("update", help="run by the update_translations target")
    command.add_argument("found", type=Path, help=".ts file with the sentences in the sources")
    command.add_argument("retired_source", type=Path, help="C++ file to write for lupdate")
    command.set_defaults(run=update)

    command = commands.add_parser("reword", help="give a code a new sentence")
    command.add_argument("pairs", nargs="+", metavar="OLD NEW",
                         help="OLD is a sentence or a code; @FILE reads one argument per line")
    command.set_defaults(run=reword)

    command = commands.add_parser("release", help="protect all current codes and sentences")
    command.set_defaults(run=release)

    arguments = parser.parse_args()
    arguments.run(arguments)


if __name__ == "__main__":
    main()
