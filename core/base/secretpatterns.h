// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QRegularExpression>
#include <QString>

// The single definition of secret patterns, for logs, recordings, bundles, the configuration
// history and the editor. resources/node/binome-query runs without Binôme, so it has a copy of the
// two patterns, which a test compares.
namespace Core
{
// A case-insensitive pattern, without captures, for the end of a name whose value is a secret.
QString secretNamePattern();

// A case-insensitive pattern that finds a secret inside a value, such as mount options, a
// connection string or a URL. With "(" for "(?:", both patterns are valid for GNU sed -E.
QString embeddedSecretPattern();

// Secrets that do not have the form NAME=VALUE. Group 1 is the text before the secret, and the rest
// of the match is the secret.
const QList<QRegularExpression> &otherSecretForms();
} // namespace Core
