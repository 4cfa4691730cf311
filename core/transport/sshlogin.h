// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/agentrelay.h"
#include "core/transport/loginrefusal.h"
#include "core/transport/questions.h"
#include "core/transport/sshendpoint.h"
#include "core/transport/sshlibrary.h"
#include "core/transport/sshlog.h"
#include "core/transport/sshsettings.h"

#include "core/base/error.h"

#include <QSet>
#include <QStringList>

namespace Core
{
class SshWorker;

// Logs in on a connected session. Tries the methods that the server accepts, in this order: none,
// the given key, the agent, default keys, keyboard-interactive, password; several in a row if the
// server requires it. Agent keys that match a named or default key file go first, because the
// others could use up the allowed attempts (OpenSSH: MaxAuthTries 6). If that happens, the worker
// reports it. Blocks; worker thread.
class SshLogin
{
public:
    // `announcedSignatures`: see SshLog; empty if the key exchange ended before they arrived.
    SshLogin(ssh_session session, const SshEndpoint &endpoint, SshWorker &worker,
             QByteArray announcedSignatures);
    // Errors: AuthRefused, with the methods tried; Cancelled if the user cancelled; Unreachable if
    // the server disconnected without a message; Timeout if it stopped responding.
    Expected<void> run();

private:
    enum class Outcome : quint8 { Accepted, Partial, Denied, GivenUp, Broken };
    using Method = Outcome (SshLogin::*)();

    Outcome tryOfferedMethods();
    template <typename Call> int waitForAuthResult(const Call &call);
    Outcome outcomeOf(int result);
    bool serverOffers(int methods) const; // whether the server offers any of them
    void recordTriedMethod(const QString &how);
    void recordTriedKey(const QString &path, const SshKey &key);

    Outcome tryAgentKeys();
    Outcome tryUnencryptedKeys() { return tryKeyFiles(false); }
    Outcome tryEncryptedKeys() { return tryKeyFiles(true); }
    Outcome tryKeyboardInteractive();
    Outcome tryPassword();

    Outcome tryKeyFiles(bool mayAsk);
    Outcome tryKeyFile(const QString &path, bool mayAsk);
    Outcome tryKeyWithPassphrase(const QString &path);
    Outcome tryPrivateKey(const QString &path, const SshKey &key);
    Outcome authenticateWithKey(const SshKey &key);
    bool serverAcceptsKey(const QString &path);
    Outcome runInteractiveExchange(int attempt);
    bool answerServerPrompt(unsigned number, int attempt); // false: the user cancelled
    void appendServerMessage(const QString &serverText);
    SecretQuestion question(SecretKind kind, const QString &prompt, int attempt);
    OldSignatures oldSignatures() const;
    RefusedLogin refusedLogin() const;
    Error refusal(Outcome outcome) const;
    bool didAgentExhaustAttempts() const;
    QStringList namedKeyFiles() const; // from the profile, then from the OpenSSH configuration
    QStringList keyFiles() const; // the configured files, or else the default ones
    QStringList certificateFiles() const;
    std::optional<Message> keyFormatProblem() const;

    ssh_session m_session;
    const SshEndpoint &m_endpoint;
    const SshSettings m_settings;
    SshWorker &m_worker;
    const QByteArray m_user; // not an option of the session: libssh takes no "DOMAIN\\user" there
    const SshLog m_disconnectLog; // captures the server's disconnect message
    const QByteArray m_announcedSignatures;
    std::unique_ptr<AgentRelay> m_agent;
    QStringList m_tried;
    QByteArrayList m_triedAlgorithms; // of the key files in m_tried
    QStringList m_serverMessages; // server text other than prompts, not shown yet
    bool m_bannerRead = false;
    bool m_timedOut = false; // the server gave no answer in time
    QSet<QString> m_acceptedKeys; // keys that were accepted as one of several steps
};
} // namespace Core
