// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/transfer.h"

namespace Watch
{
// The start of a server's reply as one line of at most 300 printable characters. A server may quote
// the request that it refuses, so the secrets of `server` and of its URL are masked.
QString replyExcerpt(const QByteArray &reply, const Server &server);
} // namespace Watch
