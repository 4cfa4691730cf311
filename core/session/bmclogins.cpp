// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/bmclogins.h"

#include "core/base/log.h"
#include "core/base/whendone.h"
#include "core/model/facts/firstof.h"
#include "core/session/bmcaddress.h"
#include "core/session/secretkeys.h"

#include <QDir>
#include <QFile>
#include <QHostAddress>

#include <algorithm>

namespace Core
{
namespace
{
// The version that was active when a node was last reachable. A version that was only pending never
// took effect.
const ConfVersion *lastCommittedVersion(const ConfVersions &versions)
{
    return firstOf(versions, [](const ConfVersion &version) {
        return version.kept && version.wellFormed && version.isAt(ConfPlace::Committed);
    });
}

bool areAllNodesLost(const ClusterSnapshot &snapshot)
{
    return std::all_of(snapshot.machines.cbegin(), snapshot.machines.cend(), [](const Machine &m) {
        return m.kind != MachineKind::Node || m.contact.state == ContactState::Lost;
    });
}

// A training machine is the folder nodes/NAME of its lab, which may also hold the BMCs' password.
// That password never leaves this computer. Empty if there is none.
QString trainingBmcPassword(const ProfileMachine &machine, const BmcAddress &address)
{
    if (machine.rootPrefix.isEmpty() || !QHostAddress(address.host).isLoopback())
        return {};
    QFile file(QDir::cleanPath(machine.rootPrefix + QStringLiteral("/../../bmc-password")));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readLine()).trimmed()
                                          : QString();
}
} // namespace

BmcLogins::BmcLogins(QString cluster, BmcWatch &bmcs, SecretStore &secrets, LoginPrompts &prompts)
    : m_cluster(std::move(cluster)), m_bmcs(bmcs), m_secrets(secrets), m_prompts(prompts)
{
    connect(&m_bmcs, &BmcWatch::loginChanged, this,
            [this](const NodeName &node, const FenceLogin &login) {
                m_missing.erase(node);
                m_unverifiedLogins.erase(node);
                savePassword(node, login);
            });
    connect(&m_bmcs, &BmcWatch::answered, this, &BmcLogins::onBmcAnswered);
}

void BmcLogins::listenTo(FencePathWatch &paths)
{
    connect(&paths, &FencePathWatch::answered, this,
            [this, &paths](const NodeName &queryingNode, const NodeName &node,
                           const Expected<PowerState> &power) {
                // The node may have used another login, from cluster.conf.
                const auto unverified = m_unverifiedLogins.find(node);
                if (unverified != m_unverifiedLogins.end()
                    && paths.usesLogin({node, queryingNode}, unverified->second.login))
                    onBmcAnswered(node, power);
            });
}

void BmcLogins::restoreFromHistory(ConfHistory &history)
{
    ++m_pendingLookups;
    whenDone(history.versions(), this, [this, &history](const Expected<ConfVersions> &versions) {
        const ConfVersion *last = versions ? lastCommittedVersion(*versions) : nullptr;
        if (!last) {
            --m_pendingLookups;
            return;
        }
        whenDone(history.text(last->id), this, [this](const Expected<QByteArray> &text) {
            for (const auto &[node, login] : fenceLogins(text.value_or(QByteArray()))) {
                if (!m_redfish.contains(node))
                    lookUpPassword(node, login);
            }
            --m_pendingLookups;
        });
    });
}

void BmcLogins::loadProfileBmcs(const QList<ProfileMachine> &machines)
{
    for (const ProfileMachine &machine : machines) {
        const FenceLogin login{.address = bmcAddressOf(machine.bmc), .lanplus = true};
        const bool isRedfish = login.address.protocol == BmcProtocol::Redfish;
        const QString labPassword = trainingBmcPassword(machine, login.address);
        // A bare training cluster's IPMI addresses are for its setup, and have no user until then.
        const bool awaitsSetup
            = !machine.rootPrefix.isEmpty() && !isRedfish && labPassword.isEmpty();
        if (machine.bmc.isEmpty() || awaitsSetup)
            continue;
        if (!labPassword.isEmpty() && !m_provided.contains(machine.name))
            m_provided.insert(machine.name, labPassword);
        if (isRedfish) {
            m_redfish.insert(machine.name);
            m_bmcs.setPreferredAddress(machine.name, login.address);
        }
        m_profileBmcs.insert(machine.name);
        lookUpPassword(machine.name, login);
    }
}

void BmcLogins::lookUpPassword(const NodeName &node, const FenceLogin &login)
{
    using Known = Expected<std::optional<QString>>;
    const QFuture<Known> password = m_provided.contains(node)
        ? QtFuture::makeReadyFuture(Known(m_provided.value(node)))
        : m_secrets.read(bmcKey(m_cluster, node));
    ++m_pendingLookups;
    whenDone(password, this, [this, node, login](const Known &known) {
        --m_pendingLookups;
        takePassword(node, login, known);
    });
}

void BmcLogins::takePassword(const NodeName &node, FenceLogin login,
                             const Expected<std::optional<QString>> &known)
{
    if (m_bmcs.bmc(node))
        return; // a node reported the login first
    if (known && *known)
        applyLogin(node, std::move(login), **known, false);
    else
        m_missing[node] = std::move(login);
}

void BmcLogins::applyLogin(const NodeName &node, FenceLogin login, const QString &password,
                           bool remember)
{
    login.password = Password(password.toUtf8());
    m_unverifiedLogins[node] = {login, remember};
    m_bmcs.setBmcLogin(node, login);
    if (remember && !m_bmcs.bmc(node)) // this computer queries no BMC, so it cannot verify it
        savePassword(node, login);
    emit loginProvided(node, login);
}

void BmcLogins::switchToRedfish(const NodeName &node)
{
    const auto untried = m_unverifiedLogins.find(node);
    if (untried == m_unverifiedLogins.end())
        return;
    UnverifiedLogin redfish = untried->second;
    redfish.login.address = toRedfishAddress(redfish.login.address);
    applyLogin(node, redfish.login, QString::fromUtf8(redfish.login.password.view()),
               redfish.remember);
}

void BmcLogins::onBmcAnswered(const NodeName &node, const Expected<PowerState> &power)
{
    const auto unverified = m_unverifiedLogins.find(node);
    const bool refused = !power && power.error().kind == ErrorKind::AuthRefused;
    if (unverified == m_unverifiedLogins.end() || (!power && !refused))
        return;
    if (refused)
        m_missing[node] = unverified->second.login;
    else if (unverified->second.remember)
        savePassword(node, unverified->second.login);
    m_unverifiedLogins.erase(unverified);
}

void BmcLogins::savePassword(const NodeName &node, const FenceLogin &login)
{
    const QString password = QString::fromUtf8(login.password.view());
    whenDone(m_secrets.write(bmcKey(m_cluster, node), password), this,
             [](const Expected<void> &written) {
                 if (!written)
                     qCDebug(lcConfig) << "not remembered:" << logText(written.error().what);
             });
}

void BmcLogins::follow(const ClusterSnapshot &snapshot, bool nodesSettled)
{
    if (m_asking || m_missing.empty())
        return;
    const bool allNodesLost = areAllNodesLost(snapshot);
    const auto next = std::find_if(m_missing.cbegin(), m_missing.cend(), [&](const auto &entry) {
        const bool nodesMayProvideLogin = m_redfish.contains(entry.first) && !nodesSettled;
        return allNodesLost || (m_profileBmcs.contains(entry.first) && !nodesMayProvideLogin);
    });
    if (next != m_missing.cend())
        ask(next->first);
}

void BmcLogins::ask(const NodeName &node)
{
    const BmcAddress &address = m_missing.at(node).address;
    const SecretQuestion question{.machine = node,
                                  .host = address.host,
                                  .user = address.user,
                                  .kind = SecretKind::BmcPassword,
                                  .attempt = ++m_attempts[node],
                                  .port = address.port};
    m_asking = true;
    m_prompts.ask(question, [this, node](const std::optional<QString> &password, bool remember) {
        answer(node, password, remember);
    });
}

// The two BMCs usually share a login, so an entered password is tried on every BMC that lacks one.
void BmcLogins::answer(const NodeName &node, const std::optional<QString> &password, bool remember)
{
    const auto missingLogin = m_missing.find(node);
    if (!password)
        return;
    m_asking = false;
    if (missingLogin == m_missing.end())
        return; // a node has reported it meanwhile
    const QString user = missingLogin->second.address.user;
    applyLogin(node, m_missing.extract(missingLogin).mapped(), *password, remember);
    // Without direct access, a guess for the other BMC would be saved before it is verified.
    if (!m_bmcs.bmc(node))
        return;
    for (auto &[of, login] : std::exchange(m_missing, {})) {
        if (login.address.user == user)
            applyLogin(of, login, *password, remember);
        else
            m_missing[of] = login;
    }
}
} // namespace Core
