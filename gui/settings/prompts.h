// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/questions.h"

#include <QDialog>

#include <optional>

namespace Gui
{
// Asks whether to trust the host key of a new machine. Trusting is never the default button, so a
// hasty Enter refuses. It answers exactly once, also when it is closed.
class HostKeyPrompt : public QDialog
{
    Q_OBJECT
public:
    explicit HostKeyPrompt(const Core::HostKeyQuestion &question, QWidget *parent = nullptr);
    const Core::HostKeyQuestion &question() const { return m_question; }

signals:
    void answered(quint64 question, bool trust);

private:
    Core::HostKeyQuestion m_question;
};

// Asks for a password, a passphrase or a reply to a server prompt. The text is wiped once
// submitted.
class SecretPrompt : public QDialog
{
    Q_OBJECT
public:
    explicit SecretPrompt(const Core::SecretQuestion &question, QWidget *parent = nullptr);
    const Core::SecretQuestion &question() const { return m_question; }

signals:
    void answered(quint64 question, const std::optional<QString> &secret, bool remember);

private:
    Core::SecretQuestion m_question;
};

// Names the cluster above the title of either prompt, because node names repeat between clusters.
void addClusterHeading(QDialog &prompt, const QString &cluster);
} // namespace Gui
