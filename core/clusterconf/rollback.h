// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/secretrestore.h"

namespace Core
{
// A new configuration version built from a stored one. Its number is one above `highestKnown`. Its
// passwords come from `current`, because none are stored, and because they may have changed since
// and must still work.
struct Rollback {
    QByteArray text; // with passwords; empty while some are missing
    quint32 number = 0; // its config_version
    // Passwords that no current file has, because devices were added or removed. The user enters
    // them.
    QList<SecretPlace> missing = {};
};
// `kept` comes from ConfHistory. `current` holds the nodes' files, which need not be well-formed;
// the first that has a secret wins. `enteredSecrets` holds the user's input and takes precedence.
// Fails with ParseFailed if `kept` is not well-formed, and with Refused if no higher version number
// exists. Pure; any thread.
Expected<Rollback> buildRollback(const QByteArray &kept, const QByteArrayList &current,
                                 quint32 highestKnown,
                                 const QHash<SecretPlace, QString> &enteredSecrets = {});
} // namespace Core
