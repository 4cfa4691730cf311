// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QHash>

namespace Core
{
// The location of a secret, such as the password of <fencedevice name="bmc1">.
struct SecretPlace {
    QString element;
    QString owner; // the element's name, if it has one
    QString attribute;
    friend bool operator==(const SecretPlace &, const SecretPlace &) = default;
};
size_t qHash(const SecretPlace &place, size_t seed = 0);
Message placeText(const SecretPlace &place); // "passwd of bmc1"

// A new configuration version built from a stored one. Its number is one above `highestKnown`. Its
// passwords come from `current`, because none are stored, and because they may have changed since
// and must still work.
struct Rollback {
    QByteArray text; // with passwords; empty while some are missing
    quint32 number = 0; // its config_version
    // Passwords that no current file has, because devices were added or removed. The user enters
    // them.
    QList<SecretPlace> missing;
};
// `kept` comes from ConfHistory. `current` holds the nodes' files, which need not be well-formed;
// the first that has a secret wins. `enteredSecrets` holds the user's input and takes precedence.
// Fails with ParseFailed if `kept` is not well-formed, and with Refused if no higher version number
// exists. Pure; any thread.
Expected<Rollback> buildRollback(const QByteArray &kept, const QByteArrayList &current,
                                 quint32 highestKnown,
                                 const QHash<SecretPlace, QString> &enteredSecrets = {});
} // namespace Core
