// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/bmcwatch.h"

#include "core/base/whendone.h"
#include "core/bmc/ipmierrors.h"
#include "core/clusterconf/fenceagents.h"
#include "core/clusterconf/reader.h"
#include "core/collect/loginbackoff.h"

#include <QHash>

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto normalInterval = 300s; // a BMC records each login in its small log
constexpr auto unreachablePollInterval = 60s; // polling an unreachable BMC causes no login
constexpr auto fastPollInterval = 2s;
constexpr auto fastPollDuration = 30s;

using DevicesByName = QHash<QString, const FenceDevice *>;

const FenceDevice *findIpmiDevice(const DevicesByName &devices, const ConfiguredNode &node)
{
    for (const FenceMethod &method : node.methods) {
        for (const FenceDeviceUse &use : method.devices) {
            const FenceDevice *device = devices.value(use.name);
            if (device && isIpmiAgent(device->agent) && !device->address.isEmpty())
                return device;
        }
    }
    return nullptr;
}
} // namespace

std::map<NodeName, FenceLogin> fenceLogins(const QByteArray &clusterConf)
{
    std::map<NodeName, FenceLogin> logins;
    const Expected<ClusterConfig> parsedClusterConf = readClusterConfig(clusterConf);
    const Expected<QList<FenceSecret>> secrets = fenceSecrets(clusterConf);
    if (!parsedClusterConf || !secrets)
        return logins;
    DevicesByName devices;
    for (const FenceDevice &device : parsedClusterConf->fenceDevices) {
        if (!devices.contains(device.name)) // the first device with a name wins
            devices.insert(device.name, &device);
    }
    QHash<QString, QString> passwords;
    for (const FenceSecret &secret : *secrets)
        passwords.insert(secret.device, secret.password);
    for (const ConfiguredNode &node : parsedClusterConf->nodes) {
        const FenceDevice *device = findIpmiDevice(devices, node);
        if (!device || !passwords.contains(device->name))
            continue;
        logins[node.name]
            = {.address = {device->address, device->port.value_or(623), device->login},
               .password = Password(passwords.value(device->name).toUtf8()),
               .lanplus = device->lanplus || isAlwaysLanplus(device->agent),
               .privilege = device->privilege,
               .cipher = device->cipher,
               .fromClusterConf = true};
    }
    return logins;
}

struct BmcWatch::Watched {
    FenceLogin login;
    std::unique_ptr<Bmc> bmc;
    LoginBackoff backoff;
    std::chrono::milliseconds due{0};
    std::chrono::milliseconds fastPollUntil{-1};
    bool asking = false;
    bool answered = false;
    bool silent = false; // the last query failed
    bool everAnswered = false;
    bool refused = false; // the last query's password was rejected
    bool unsent = false; // a repeat query is due
    bool awaitsFreshReply = false; // no reply has arrived since the repeat query was requested
};

BmcWatch::BmcWatch(BmcFactory factory, const Clock &clock, QObject *parent)
    : QObject(parent), m_factory(std::move(factory)), m_clock(clock)
{
}

BmcWatch::~BmcWatch() = default;

void BmcWatch::loadClusterConf(const QByteArray &clusterConf)
{
    if (!m_factory)
        return;
    for (auto &[node, login] : fenceLogins(clusterConf)) {
        if (const auto preferred = m_preferred.find(node); preferred != m_preferred.end()) {
            if (preferred->second.user != login.address.user)
                continue;
            login.address = preferred->second;
        }
        const auto found = m_bmcs.find(node);
        if (found != m_bmcs.end() && sameLogin(found->second->login, login))
            continue;
        setBmcLogin(node, login);
        emit loginChanged(node, login);
    }
}

void BmcWatch::setBmcLogin(const NodeName &node, FenceLogin login)
{
    if (!m_factory)
        return;
    auto watched = std::make_unique<Watched>();
    watched->bmc = m_factory(login.address, login.password);
    watched->login = std::move(login);
    watched->due = m_clock.elapsed();
    m_bmcs[node] = std::move(watched);
    tick();
}

void BmcWatch::tick()
{
    for (const auto &[node, watched] : m_bmcs) {
        if (!watched->asking && m_clock.elapsed() >= watched->due)
            queryPower(node, *watched);
    }
}

void BmcWatch::queryPower(const NodeName &node, Watched &watched)
{
    const auto begun = m_clock.elapsed();
    watched.asking = true;
    watched.unsent = false;
    whenDone(watched.bmc->power(), this,
             [this, node, begun, bmc = watched.bmc.get()](const Expected<PowerState> &power) {
                 const auto found = m_bmcs.find(node);
                 if (found == m_bmcs.end() || found->second->bmc.get() != bmc)
                     return; // the address or password has changed since
                 Watched &now = *found->second;
                 now.asking = false;
                 now.answered = true;
                 now.silent = !power.has_value();
                 now.awaitsFreshReply = now.unsent;
                 const auto ended = m_clock.elapsed();
                 now.refused = !power && power.error().kind == ErrorKind::AuthRefused;
                 if (now.refused)
                     // Each failed login counts towards an account lockout.
                     now.fastPollUntil = ended;
                 const bool loggedIn = power || now.refused;
                 now.everAnswered = now.everAnswered || loggedIn;
                 const auto pause = now.unsent   ? 0s
                     : ended < now.fastPollUntil ? fastPollInterval
                     : loggedIn                  ? normalInterval
                                                 : unreachablePollInterval;
                 now.backoff.record(now.login, power);
                 now.due = ended + std::max<std::chrono::milliseconds>(pause, now.backoff.pause());
                 Expected<PowerState> result = power;
                 if (!now.everAnswered)
                     result = tl::unexpected(withLikelyCause(power.error(), now.login.address));
                 emit answered(node, result, ended - begun);
             });
}

void BmcWatch::pollAll()
{
    for (const auto &[node, watched] : m_bmcs)
        watched->due = m_clock.elapsed();
    tick();
}

void BmcWatch::pollAgain()
{
    for (const auto &[node, watched] : m_bmcs)
        watched->unsent = watched->awaitsFreshReply = true;
    pollAll();
}

bool BmcWatch::renewing() const
{
    return std::any_of(m_bmcs.cbegin(), m_bmcs.cend(), [](const auto &entry) {
        return entry.second->awaitsFreshReply && !entry.second->silent;
    });
}

Bmc *BmcWatch::bmc(const NodeName &of) const
{
    const auto found = m_bmcs.find(of);
    return found == m_bmcs.end() ? nullptr : found->second->bmc.get();
}

void BmcWatch::pollSoon(const NodeName &node)
{
    const auto found = m_bmcs.find(node);
    if (found == m_bmcs.end() || found->second->refused)
        return;
    found->second->fastPollUntil = m_clock.elapsed() + fastPollDuration;
    found->second->due = m_clock.elapsed();
    tick();
}

bool BmcWatch::haveAllReplied() const
{
    return std::all_of(m_bmcs.cbegin(), m_bmcs.cend(),
                       [](const auto &entry) { return entry.second->answered; });
}
} // namespace Core
