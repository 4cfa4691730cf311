// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace Lab
{

// The votes that a partition needs: half of the expected or present votes, whichever is larger,
// plus one, in integer arithmetic. Returns 1 if two_node is set and there are at most two members.
// Source: cman 3.2.0, commands.c, calculate_quorum.
int quorumOf(int expectedVotes, int totalVotes, bool twoNode = false);

} // namespace Lab
