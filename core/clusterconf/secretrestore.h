// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QHash>

// Replaces the masks in a cluster.conf or corosync.conf with the secrets that they hide. Pure; any
// thread.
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

struct RestoredSecrets {
    QByteArray text;
    // The masks that remain. One in a comment is harmless, and is not listed.
    QList<SecretPlace> missing;
};
// `current` holds the nodes' files, which need not be well-formed; the first that has a secret
// wins. `entered` holds the user's input and takes precedence. All other bytes are kept.
RestoredSecrets restoreSecrets(const QByteArray &masked, const QByteArrayList &current,
                               const QHash<SecretPlace, QString> &entered = {});
// The masks outside comments.
QList<SecretPlace> maskedSecretsOf(const QByteArray &text);
} // namespace Core
