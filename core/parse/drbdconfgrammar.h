// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QStringList>

#include <optional>

// The grammar that drbdadm of DRBD 8.3, 8.4 and 9 accepts (drbdadm_parser.c and config_flags.c of
// each release). An option that any of these releases knows is accepted. Part of drbdconf.
namespace Core::DrbdConfGrammar
{
enum class Place : quint8 {
    Top,
    Global,
    Common,
    Resource,
    Host,
    Volume,
    Connection,
    Path,
    Mesh,
    ProxyHost, // "proxy on NODE { inside ...; outside ...; }"
    Net, // this value and the following ones are option sections
    Disk,
    Syncer,
    Startup,
    Handlers,
    Options,
    Proxy,
    Skipped, // its content is ignored
};
constexpr bool holdsOptions(Place place)
{
    return place >= Place::Net && place < Place::Skipped;
}

// A syntax error: the index of the word (the word count means the end) and what was expected there.
struct SyntaxIssue {
    qsizetype word = 0;
    Message expected;
};

// The section that these words open, given without the brace. Sets `syntaxIssue` if drbdadm rejects
// them.
Place sectionOpenedBy(Place parentPlace, const QStringList &words,
                      std::optional<SyntaxIssue> &syntaxIssue);
// Checks a statement, given as its words without the semicolon.
std::optional<SyntaxIssue> statementErrorOf(Place place, const QStringList &words);
} // namespace Core::DrbdConfGrammar
