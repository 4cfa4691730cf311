// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QByteArrayView>

namespace Core
{
// Splits drbd.conf into tokens with positions. Part of drbdconf, kept separate for readability.
// Views point into the text.
class DrbdConfTokens
{
public:
    enum class Kind : quint8 { Word, Open, Close, Semicolon, End, OpenQuote };
    struct Token {
        Kind kind = Kind::End;
        QByteArrayView text; // a word's text, without its quotes
        qsizetype at = 0;
        int line = 1; // line number in the whole text
        bool quoted = false;
    };

    // `text` is a part of the whole input, starting at line `firstLine`.
    DrbdConfTokens(QByteArrayView text, int firstLine) : m_text(text), m_line(firstLine) { }
    Token next();
    tl::unexpected<Error> failure(const Token &at, Message expected) const;

private:
    void skipBlanksAndComments();
    Token quotedWord();

    QByteArrayView m_text;
    qsizetype m_at = 0;
    int m_line;
};
} // namespace Core
