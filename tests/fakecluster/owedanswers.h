// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace Testing
{
// Counts the pending replies of a channel's script (core/collect/probescript.h): its greeting, and
// one for each word of the lines sent to it. A test must not advance its clock until they arrive,
// or a busy machine would appear to reply late.
class OwedAnswers
{
public:
    void countRequest(const QByteArray &line);
    void noteSent(const QByteArray &bytes);
    bool any() const { return m_pendingReplies > 0; }

private:
    void takeLine(const QByteArray &line);

    int m_pendingReplies = 1; // the greeting is pending from the start
    bool m_greeted = false;
    qsizetype m_skip = 0; // remaining payload bytes of a reply
    QByteArray m_rest;
};
} // namespace Testing
