// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace Core
{
// The Perl program of a channel: see ChannelScript.
// Arguments: NONCE MARKER HOLDS, then for each question SECONDS CAP ID FILE
// SCRIPT STANDS TRACES UNDERWAY WHOLE, where TRACES has a name a line.
const char *nodeReader();
} // namespace Core
