// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/confversion.h"

#include <QByteArrayView>

namespace Core
{
// A cluster.conf that is safe to store, with every secret replaced. In a malformed text, anything
// that resembles a secret is replaced too. A file that contains a NUL is not text and is not kept.
// Pure; any thread.
RedactedConf redactedConf(QByteArrayView bytes);
} // namespace Core
