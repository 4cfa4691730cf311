// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshlogin.h"

#include "core/transport/keytypes.h"
#include "core/transport/loginprompt.h"
#include "core/transport/sshalgorithms.h"
#include "core/transport/sshcontrol.h"
#include "core/transport/sshkeyfiles.h"
#include "core/transport/sshplatform.h"
#include "core/transport/sshworker.h"

#include <QDeadlineTimer>
#include <QFileInfo>

#include <algorithm>

namespace Core
{
namespace
{
constexpr int attempts = 3; // per secret, like ssh's NumberOfPasswordPrompts
const QString agentName = QStringLiteral("agent"); // shown in the list of tried keys
constexpr int mostRounds = 8; // limit on consecutive partial successes; real servers need fewer
} // namespace

SshLogin::SshLogin(ssh_session session, const SshEndpoint &endpoint, SshWorker &worker,
                   QByteArray announcedSignatures)
    : m_session(session), m_endpoint(endpoint),
      m_settings(endpoint.settings ? *endpoint.settings : SshSettings()), m_worker(worker),
      m_user(endpoint.user.toUtf8()), m_disconnectLog({QStringLiteral("SSH_MSG_DISCONNECT")}),
      m_announcedSignatures(std::move(announcedSignatures))
{
}

Expected<void> SshLogin::run()
{
    // This also fetches the accepted methods, and succeeds if no authentication is required.
    Outcome outcome = outcomeOf(
        waitForAuthResult([this] { return ssh_userauth_none(m_session, m_user.constData()); }));
    for (int i = 0; i < mostRounds && (outcome == Outcome::Denied || outcome == Outcome::Partial);
         ++i) {
        outcome = tryOfferedMethods();
        if (outcome == Outcome::Denied)
            break;
    }
    if (outcome == Outcome::Accepted)
        return {};
    const Error error = refusal(outcome);
    if (outcome == Outcome::Broken && error.kind == ErrorKind::AuthRefused
        && didAgentExhaustAttempts())
        emit m_worker.agentExhaustedAttempts();
    return tl::unexpected(error);
}

// Whether the agent's refused keys used up the server's attempts before all methods were tried.
bool SshLogin::didAgentExhaustAttempts() const
{
    const QStringList files = keyFiles();
    return m_tried.contains(agentName)
        && (serverOffers(SSH_AUTH_METHOD_PASSWORD | SSH_AUTH_METHOD_INTERACTIVE)
            || std::any_of(files.cbegin(), files.cend(),
                           [this](const QString &path) { return !m_tried.contains(path); }));
}

QStringList SshLogin::namedKeyFiles() const
{
    QStringList files = m_settings.identityFiles;
    if (!m_endpoint.identityFile.isEmpty())
        files.prepend(m_endpoint.identityFile);
    files.removeDuplicates();
    return files;
}

QStringList SshLogin::keyFiles() const
{
    const QStringList named = namedKeyFiles();
    return named.isEmpty() ? defaultKeyFiles() : named;
}

// Certificates are used only with the OpenSSH configuration, because a certificate may grant other
// rights than its key.
QStringList SshLogin::certificateFiles() const
{
    if (!m_endpoint.settings)
        return {};
    QStringList files = m_settings.certificateFiles;
    for (const QString &path : keyFiles())
        files << path + QStringLiteral("-cert.pub");
    files.removeDuplicates();
    return files;
}

// A public key file is a valid way to select one of the agent's keys, so it is reported only if
// the login fails and no other file was tried.
std::optional<Message> SshLogin::keyFormatProblem() const
{
    if (std::optional<Message> problem = keyFormatAdvice(m_endpoint.identityFile))
        return problem;
    if (!m_tried.isEmpty() && m_tried != QStringList{agentName})
        return std::nullopt;
    if (std::optional<Message> problem = keyFormatAdvice(m_settings.identityFiles.value(0)))
        return problem;
    return fidoKeyAdvice(namedKeyFiles());
}

// One pass over the methods. After a partial success the server offers others, for a new pass.
SshLogin::Outcome SshLogin::tryOfferedMethods()
{
    const bool named = !namedKeyFiles().isEmpty(); // named keys are tried before the agent
    const std::pair<int, Method> methods[] = {
        {SSH_AUTH_METHOD_PUBLICKEY,
         named ? &SshLogin::tryUnencryptedKeys : &SshLogin::tryAgentKeys},
        {SSH_AUTH_METHOD_PUBLICKEY,
         named ? &SshLogin::tryAgentKeys : &SshLogin::tryUnencryptedKeys},
        {SSH_AUTH_METHOD_PUBLICKEY, &SshLogin::tryEncryptedKeys},
        {SSH_AUTH_METHOD_INTERACTIVE, &SshLogin::tryKeyboardInteractive},
        {SSH_AUTH_METHOD_PASSWORD, &SshLogin::tryPassword},
    };
    for (const auto &[method, attempt] : methods) {
        if (m_worker.stopped())
            return Outcome::GivenUp;
        if (m_timedOut || !ssh_is_connected(m_session))
            return Outcome::Broken;
        if (!serverOffers(method))
            continue;
        // A password prompt would hide that the user chose the wrong key file. Profiles without
        // OpenSSH settings are exempt, because they may always have relied on the password.
        if (method != SSH_AUTH_METHOD_PUBLICKEY && m_endpoint.settings
            && keyFormatAdvice(m_endpoint.identityFile))
            break;
        if (method != SSH_AUTH_METHOD_PUBLICKEY && m_endpoint.withoutPassword)
            break;
        if (const Outcome outcome = (this->*attempt)(); outcome != Outcome::Denied)
            return outcome;
    }
    return Outcome::Denied;
}

// libssh's own timeout is short (see establishSshSession). Repeating the call continues to wait for
// the same response.
template <typename Call> int SshLogin::waitForAuthResult(const Call &call)
{
    const QDeadlineTimer deadline(m_endpoint.times.login);
    int result = call();
    while (result == SSH_AUTH_AGAIN && ssh_is_connected(m_session) && !deadline.hasExpired())
        result = call();
    m_timedOut = result == SSH_AUTH_AGAIN && ssh_is_connected(m_session);
    return result;
}

SshLogin::Outcome SshLogin::outcomeOf(int result)
{
    switch (result) {
    case SSH_AUTH_SUCCESS:
        return Outcome::Accepted;
    case SSH_AUTH_PARTIAL:
        return Outcome::Partial;
    case SSH_AUTH_AGAIN:
        return Outcome::Broken;
    default:
        // An error may only mean that libssh refuses a key, and "denied" may mean that the server
        // disconnected (0.11). The connection state distinguishes the two.
        return ssh_is_connected(m_session) ? Outcome::Denied : Outcome::Broken;
    }
}

bool SshLogin::serverOffers(int methods) const
{
    return (ssh_userauth_list(m_session, nullptr) & methods) != 0;
}

void SshLogin::recordTriedMethod(const QString &how)
{
    if (!m_tried.contains(how))
        m_tried.append(how);
}

void SshLogin::recordTriedKey(const QString &path, const SshKey &key)
{
    recordTriedMethod(path);
    m_triedAlgorithms << ssh_key_type_to_char(ssh_key_type(key.get()));
}

SshLogin::Outcome SshLogin::tryAgentKeys()
{
    if (m_endpoint.withoutAgent || m_acceptedKeys.contains(agentName))
        return Outcome::Denied;
    if (!m_agent)
        m_agent = AgentRelay::attach(
            m_session,
            {.addresses = m_settings.agentSocket ? QStringList{*m_settings.agentSocket}
                                                 : defaultAgentAddresses(),
             .preferredKeys = publicKeys(keyFiles() + certificateFiles()),
             .preferredOnly = m_settings.identitiesOnly && !namedKeyFiles().isEmpty()});
    if (!m_agent)
        return Outcome::Denied;
    recordTriedMethod(agentName);
    const Outcome outcome = outcomeOf(
        waitForAuthResult([this] { return ssh_userauth_agent(m_session, m_user.constData()); }));
    if (outcome == Outcome::Partial)
        m_acceptedKeys.insert(agentName);
    return outcome;
}

SshLogin::Outcome SshLogin::tryKeyFiles(bool mayAsk)
{
    for (const QString &path : keyFiles()) {
        if (const Outcome outcome = tryKeyFile(path, mayAsk); outcome != Outcome::Denied)
            return outcome;
    }
    return Outcome::Denied;
}

// Tries an unencrypted key if `mayAsk` is false, and an encrypted one if it is true.
SshLogin::Outcome SshLogin::tryKeyFile(const QString &path, bool mayAsk)
{
    if (m_acceptedKeys.contains(path) || keyFormatAdvice(path) || isFidoKey(path))
        return Outcome::Denied;
    const SshKey key = loadPrivateKey(path, nullptr);
    if (key)
        return mayAsk ? Outcome::Denied : tryPrivateKey(path, key);
    return mayAsk && QFileInfo(path).isReadable() && serverAcceptsKey(path)
        ? tryKeyWithPassphrase(path)
        : Outcome::Denied;
}

SshLogin::Outcome SshLogin::tryPrivateKey(const QString &path, const SshKey &key)
{
    recordTriedKey(path, key);
    auto outcome = Outcome::Denied;
    for (const SshKey &certificate : certificatesFor(key, certificateFiles())) {
        if (outcome == Outcome::Denied)
            outcome = authenticateWithKey(withCertificate(key, certificate));
    }
    if (outcome == Outcome::Denied)
        outcome = authenticateWithKey(key);
    if (outcome == Outcome::Partial)
        m_acceptedKeys.insert(path);
    return outcome;
}

SshLogin::Outcome SshLogin::authenticateWithKey(const SshKey &key)
{
    return outcomeOf(waitForAuthResult(
        [&] { return ssh_userauth_publickey(m_session, m_user.constData(), key.get()); }));
}

// Prompt for a passphrase only if the server would accept the key. If the public key cannot be read
// without the passphrase, prompt only for a key that was named explicitly.
bool SshLogin::serverAcceptsKey(const QString &path)
{
    const SshKey key = loadPublicKey(path);
    if (!key)
        return namedKeyFiles().contains(path);
    recordTriedKey(path, key);
    const auto isTaken = [this](const SshKey &offer) {
        const auto ask = [&] {
            return ssh_userauth_try_publickey(m_session, m_user.constData(), offer.get());
        };
        return waitForAuthResult(ask) == SSH_AUTH_SUCCESS;
    };
    const std::vector<SshKey> certificates = certificatesFor(key, certificateFiles());
    return std::any_of(certificates.cbegin(), certificates.cend(), isTaken) || isTaken(key);
}

SshLogin::Outcome SshLogin::tryKeyWithPassphrase(const QString &path)
{
    for (int attempt = 1; attempt <= attempts; ++attempt) {
        auto secret = m_worker.secret(question(SecretKind::Passphrase, path, attempt));
        if (!secret)
            return m_worker.stopped() ? Outcome::GivenUp : Outcome::Denied; // other methods remain
        const SshKey key = loadPrivateKey(path, secret->constData());
        wipe(*secret);
        if (key)
            return tryPrivateKey(path, key);
    }
    return Outcome::Denied;
}

SshLogin::Outcome SshLogin::tryPassword()
{
    recordTriedMethod(QStringLiteral("password"));
    auto outcome = Outcome::Denied;
    for (int attempt = 1; attempt <= attempts && outcome == Outcome::Denied; ++attempt) {
        auto secret = m_worker.secret(question(SecretKind::Password, {}, attempt));
        if (!secret)
            return Outcome::GivenUp;
        outcome = outcomeOf(waitForAuthResult([&] {
            return ssh_userauth_password(m_session, m_user.constData(), secret->constData());
        }));
        wipe(*secret);
    }
    return outcome;
}

SshLogin::Outcome SshLogin::tryKeyboardInteractive()
{
    recordTriedMethod(QStringLiteral("keyboard-interactive"));
    auto outcome = Outcome::Denied;
    for (int attempt = 1; attempt <= attempts && outcome == Outcome::Denied; ++attempt)
        outcome = runInteractiveExchange(attempt);
    return outcome;
}

// One keyboard-interactive exchange. The server may send several rounds, often ending with an empty
// one.
SshLogin::Outcome SshLogin::runInteractiveExchange(int attempt)
{
    const auto next
        = [this] { return ssh_userauth_kbdint(m_session, m_user.constData(), nullptr); };
    int result = waitForAuthResult(next);
    while (result == SSH_AUTH_INFO) {
        appendServerMessage(QString::fromUtf8(ssh_userauth_kbdint_getname(m_session)));
        appendServerMessage(QString::fromUtf8(ssh_userauth_kbdint_getinstruction(m_session)));
        const int prompts = ssh_userauth_kbdint_getnprompts(m_session);
        for (int i = 0; i < prompts; ++i) {
            if (!answerServerPrompt(static_cast<unsigned>(i), attempt))
                return Outcome::GivenUp;
        }
        result = waitForAuthResult(next);
    }
    return outcomeOf(result);
}

bool SshLogin::answerServerPrompt(unsigned number, int attempt)
{
    char echo = 0;
    const QString prompt
        = QString::fromUtf8(ssh_userauth_kbdint_getprompt(m_session, number, &echo));
    SecretQuestion promptQuestion = question(SecretKind::KeyboardInteractive, prompt, attempt);
    promptQuestion.echo = echo != 0;
    promptQuestion.isOneTime = !asksForPassword(prompt);
    auto secret = m_worker.secret(promptQuestion);
    if (!secret)
        return false;
    ssh_userauth_kbdint_setanswer(m_session, number, secret->constData());
    wipe(*secret);
    return true;
}

// Keeps the server's text for the next prompt, and for the error if the login is refused.
void SshLogin::appendServerMessage(const QString &serverText)
{
    const QString text = printableServerText(serverText);
    if (!text.isEmpty())
        m_serverMessages.append(text);
}

SecretQuestion SshLogin::question(SecretKind kind, const QString &prompt, int attempt)
{
    if (char *banner = m_bannerRead ? nullptr : ssh_get_issue_banner(m_session)) {
        appendServerMessage(takeSshString(banner));
        m_bannerRead = true;
    }
    return {.machine = m_endpoint.machine,
            .host = m_endpoint.host,
            .user = m_endpoint.user,
            .kind = kind,
            .prompt = prompt,
            .attempt = attempt,
            .port = m_endpoint.port,
            .serverNotice = std::exchange(m_serverMessages, {}).join(u'\n')};
}

// OpenSSH supports RSA with SHA-2 since 7.2. With an older server, the key exchange can succeed
// with an ECDSA host key while every RSA login fails.
OldSignatures SshLogin::oldSignatures() const
{
    const int version = ssh_get_openssh_version(m_session);
    if (!serverOffers(SSH_AUTH_METHOD_PUBLICKEY) || version <= 0
        || version >= SSH_VERSION_INT(7, 2, 0))
        return OldSignatures::NotNeeded;
    if (!allowsOldKeySignatures(m_endpoint))
        return OldSignatures::NotAllowed;
    return hasCryptoPolicy() ? OldSignatures::PerhapsForbidden : OldSignatures::NotNeeded;
}

RefusedLogin SshLogin::refusedLogin() const
{
    QStringList triedTypes;
    for (const QByteArray &algorithm :
         m_triedAlgorithms + (m_agent ? m_agent->offeredAlgorithms() : QByteArrayList()))
        triedTypes << keyTypeOf(algorithm);
    triedTypes.removeAll(QString());
    triedTypes.removeDuplicates();
    const QByteArray announced = m_announcedSignatures.isEmpty()
        ? m_disconnectLog.announcedSignatures()
        : m_announcedSignatures;
    return {.host = m_endpoint.host,
            .user = m_endpoint.user,
            .tried = m_tried,
            .accepted = ssh_userauth_list(m_session, nullptr),
            .oldSignatures = oldSignatures(),
            .detail
            = (QStringList(m_disconnectLog.reason(m_session)) + m_serverMessages).join(u'\n'),
            .triedKeyTypes = triedTypes,
            .acceptedKeyTypes = acceptedKeyTypes(ssh_get_openssh_version(m_session), announced)};
}

Error SshLogin::refusal(Outcome outcome) const
{
    const QString detail = m_disconnectLog.reason(m_session);
    if (outcome == Outcome::GivenUp) {
        // A declined password prompt must not hide why the key could not work.
        if (const Message advice = keyTypeAdvice(refusedLogin());
            !advice.isEmpty() && !m_worker.stopped())
            return {ErrorKind::Cancelled, advice, {}};
        return sshError(m_endpoint, ErrorKind::Cancelled,
                        Message::tr("The login to %1 was cancelled"));
    }
    if (m_timedOut)
        return sshError(m_endpoint, ErrorKind::Timeout,
                        Message::tr("The SSH server on %1, port %2 is not responding"), detail);
    // A server that refuses by disconnecting sends a reason (RFC 4253, 11.1). A silent disconnect
    // is not a refusal: sshd does that when LoginGraceTime expires while the user is typing.
    if (outcome == Outcome::Broken && (m_tried.isEmpty() || !m_disconnectLog.found()))
        return sshError(m_endpoint, ErrorKind::Unreachable,
                        Message::tr("%1 closed the connection during the login"), detail);
    if (const std::optional<Message> problem = keyFormatProblem())
        return {ErrorKind::AuthRefused, *problem, detail};
    return loginRefusedError(refusedLogin());
}
} // namespace Core
