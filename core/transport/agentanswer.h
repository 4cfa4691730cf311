// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace Core
{
// Moves these keys to the front of an agent's key list. Other replies are returned unchanged.
QByteArray withKeysFirst(const QByteArray &answer, const QByteArrayList &publicKeys);
// Like withKeysFirst(), but removes the other keys.
QByteArray withOnlyKeys(const QByteArray &answer, const QByteArrayList &publicKeys);
// The algorithm name of each key in an agent's key list; empty for other replies.
QByteArrayList keyAlgorithmsIn(const QByteArray &answer);
// Whether the reply is a key list with at least one key.
bool isNonEmptyKeyList(const QByteArray &answer);
} // namespace Core
