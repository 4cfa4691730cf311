// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace Lab
{

// Standard output with the buffering of the simulated program. Most programs are unbuffered. Perl
// programs are line-buffered on a terminal and block-buffered otherwise. Source: perlvar ($|) and
// perlio.h of Perl 5.14 (Debian 7); qm does not set $|.
class Output
{
public:
    explicit Output(bool inBlocks) : m_inBlocks(inBlocks) { }

    // Returns false on a broken pipe.
    bool print(const std::string &text);
    bool end(); // flushes the buffer

private:
    bool send(std::size_t bytes);

    bool m_inBlocks;
    std::string m_held;
};

} // namespace Lab
