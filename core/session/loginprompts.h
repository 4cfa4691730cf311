// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/secrets.h"
#include "core/session/secretcache.h"
#include "core/transport/sshsession.h"

#include <QHash>
#include <QPointer>

namespace Core
{
// Collects the prompts of all connections and gives each its own id. Identical prompts, as from
// connections that share a jump host, are shown once and answered together. An entered secret is
// reused for later connections until it is refused. The keychain is checked before the user is
// prompted, and the secret is saved there after a successful login. Main thread.
class LoginPrompts : public QObject
{
    Q_OBJECT
public:
    explicit LoginPrompts(SecretStore &secrets,
                          SharedSecrets secretCache = std::make_shared<SecretCache>());

    void listenTo(SshSession &session);
    // For a prompt that does not come from a connection. Called at most once.
    using SecretAnswer = std::function<void(const std::optional<QString> &secret, bool remember)>;
    void ask(SecretQuestion question, const SecretAnswer &answer);
    using TrustAnswer = std::function<void(bool trust)>;
    void ask(HostKeyQuestion question, const TrustAnswer &answer);
    void answerHostKey(quint64 question, bool trust);
    void answerSecret(quint64 question, const std::optional<QString> &secret, bool remember);

signals:
    void hostKeyAsked(const Core::HostKeyQuestion &question);
    void secretAsked(const Core::SecretQuestion &question);

private:
    struct Asking {
        QPointer<SshSession> session;
        quint64 id = 0; // the id assigned by the session
    };
    struct Pending {
        QString subject; // equal for identical prompts; empty if the answer is not shared
        SecretKey key;
        QList<Asking> asking;
    };
    struct SecretToSave {
        SecretKey key;
        QString secret;
    };
    bool joinPendingPrompt(const QString &subject, SshSession &session, quint64 id);
    quint64 newQuestion(const Pending &pending);
    void takeHostKey(SshSession &session, HostKeyQuestion question);
    void takeSecret(SshSession &session, SecretQuestion question);
    bool answerFromCache(SshSession &session, const SecretQuestion &question,
                         const QString &subject);
    void lookUpSecret(quint64 id, const SecretQuestion &question);
    void follow(SshSession &session, TransportState state);

    SecretStore &m_secrets;
    quint64 m_lastId = 0;
    const SharedSecrets m_secretCache; // by subject
    QHash<quint64, Pending> m_pending;
    QHash<quint64, SecretAnswer> m_others;
    QHash<quint64, TrustAnswer> m_certificates;
    QHash<std::pair<SshSession *, QString>, quint64> m_tried; // the generation tried in this login
    QHash<SshSession *, QList<SecretToSave>> m_secretsToSave; // until the login is accepted
};
} // namespace Core
