// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace Core
{
// Removes secrets from text that leaves the window or the workstation: text that matches a pattern
// (redacted() in core/base/log), and every occurrence of a known secret. Any thread.
class Redactor
{
public:
    Redactor() = default;
    // Secrets shorter than three bytes would match everywhere, so they are left to redacted().
    explicit Redactor(QByteArrayList secrets);
    QByteArray operator()(const QByteArray &text) const;

private:
    QByteArrayList m_secrets; // longest first, so that none is only partly removed
};

// The passwords and other secret values in cluster.conf texts, both as written and with entities
// such as `&amp;` decoded. The texts need not be well-formed.
QByteArrayList secretsIn(const QByteArrayList &clusterConfs);
} // namespace Core
