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

// Logs in on a connected session: none, the given key, the agent, default keys,
// keyboard-interactive, password, as far as the server takes them; several in a row where it wants
// that. Of the agent's keys those go first that are in a file here, the named one or the default
// ones: the others could use up the tries that the server allows (OpenSSH: MaxAuthTries 6). Where
// they did, the worker tells it. Blocks; worker's thread.
class SshLogin
{
public:
    SshLogin(ssh_session session, const SshEndpoint &endpoint, SshWorker &worker);
    // AuthRefused naming what was tried; Cancelled when the person gave up; Unreachable when the
    // server hung up without a word, Timeout when it fell silent.
    Expected<void> run();

private:
    enum class Outcome : quint8 { Accepted, Partial, Denied, GivenUp, Broken };
    using Method = Outcome (SshLogin::*)();

    Outcome round();
    template <typename Call> int answered(const Call &call);
    Outcome outcomeOf(int result);
    bool offered(int methods) const; // one of them
    void tried(const QString &how);

    Outcome agent();
    Outcome openKeys() { return withKeys(false); }
    Outcome lockedKeys() { return withKeys(true); }
    Outcome keyboardInteractive();
    Outcome password();

    Outcome withKeys(bool mayAsk);
    Outcome withKey(const QString &path, bool mayAsk);
    Outcome withPassphrase(const QString &path);
    Outcome withPrivateKey(const QString &path, const SshKey &key);
    Outcome signWith(const SshKey &key);
    bool serverTakes(const QString &path);
    Outcome promptsAnswered(int attempt);
    bool promptAnswered(unsigned number, int attempt); // false: given up
    void hear(const QString &words);
    SecretQuestion question(SecretKind kind, const QString &prompt, int attempt);
    OldSignatures oldSignatures() const;
    Error refusal(Outcome outcome) const;
    bool agentWasInTheWay() const;
    QStringList namedKeyFiles() const; // by the profile, then by the OpenSSH configuration
    QStringList keyFiles() const; // the named ones, or the default ones
    QStringList certificateFiles() const;
    std::optional<Message> keyFormatProblem() const;

    ssh_session m_session;
    const SshEndpoint &m_endpoint;
    const SshSettings m_settings;
    SshWorker &m_worker;
    const QByteArray m_user; // not an option of the session: libssh takes no "DOMAIN\\user" there
    const SshLog m_farewell; // of a server that ends the connection
    std::unique_ptr<AgentRelay> m_agent;
    QStringList m_tried;
    QStringList m_said; // by the server beside its prompts, and not shown yet
    bool m_bannerHeard = false;
    bool m_silent = false; // the server gave no answer in time
    QSet<QString> m_spent; // keys that were accepted as one of several steps
};
} // namespace Core
