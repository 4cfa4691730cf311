// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace Core
{
// An agent's answer to the question for its keys, with these first; any other answer as it is.
QByteArray withKeysFirst(const QByteArray &answer, const QByteArrayList &publicKeys);
// The same, without the other keys.
QByteArray withOnlyKeys(const QByteArray &answer, const QByteArrayList &publicKeys);
// Whether it is such an answer, with at least one key.
bool listsAKey(const QByteArray &answer);
} // namespace Core
