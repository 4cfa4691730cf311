// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/fencepathwatch.h"

#include "core/base/whendone.h"
#include "core/bmc/ipmierrors.h"
#include "core/bmc/redfishclient.h"
#include "core/bmc/redfisherrors.h"
#include "core/collect/bmcwatch.h"
#include "core/collect/loginbackoff.h"
#include "core/collect/persistentcommand.h"

#include <QRandomGenerator>

#include <algorithm>
#include <utility>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto period = 300s;
constexpr auto failedPathRetryInterval = 60s; // after a failed query
constexpr auto queryDelayAfterEvent = 5s; // gives fenced priority
constexpr auto queryDelayAfterStart = 15s; // gives the first snapshot priority
constexpr std::chrono::milliseconds bmcQueryTimeout = 30s; // ipmitool gives up after about 20 s
constexpr int maxJitterMs = 15'000; // ms of jitter, so that two consoles do not keep colliding

std::chrono::milliseconds jitter()
{
    return std::chrono::milliseconds(
        QRandomGenerator::global()->bounded(-maxJitterMs, maxJitterMs));
}

} // namespace

struct FencePathWatch::Path {
    NodeName queryingNode;
    NodeName node;
    FenceLogin login;
    std::chrono::milliseconds due{0};
    std::unique_ptr<Bmc> bmc; // for power commands
    std::unique_ptr<PersistentCommand> question;
    // The earliest time to open its channel, ahead of the query.
    std::chrono::milliseconds mayOpen{0};
    std::optional<std::chrono::milliseconds> askedAt; // set while a reply is pending
    bool tried = false;
    bool queriesThroughBmc = false; // queries also use `bmc`, instead of `question`
    bool wasRejected = false; // the login had a doubtful rejection since the last success
    bool everAnswered = false;
    LoginBackoff backoff;
};

FencePathWatch::FencePathWatch(ShellOf shellOf, const Clock &clock, QObject *parent)
    : QObject(parent), m_shellOf(std::move(shellOf)), m_clock(clock),
      m_checkCertificate([](const BmcAddress &bmc, const QByteArray &) {
          return Expected<void>(tl::unexpected(otherCertificateKey(bmc)));
      })
{
}

FencePathWatch::~FencePathWatch() = default;

// A text that cannot be parsed leaves the known paths unchanged.
void FencePathWatch::loadClusterConf(const QByteArray &clusterConf)
{
    const std::map<NodeName, FenceLogin> logins = fenceLogins(clusterConf);
    QList<NodeName> queryingNodes;
    for (const auto &entry : logins)
        queryingNodes << entry.first;
    for (const auto &[node, login] : logins)
        setBmcLogin(node, login, queryingNodes);
}

void FencePathWatch::setBmcLogin(const NodeName &node, const FenceLogin &login,
                                 const QList<NodeName> &queryingNodes)
{
    for (const NodeName &queryingNode : queryingNodes) {
        if (queryingNode != node)
            add(queryingNode, node, login);
    }
}

void FencePathWatch::add(const NodeName &queryingNode, const NodeName &node,
                         const FenceLogin &login)
{
    std::unique_ptr<Path> &path = m_paths[{queryingNode, node}];
    // A refused password that is entered again gets a new attempt.
    if (path && sameLogin(path->login, login) && !path->backoff.isActive())
        return;
    const bool isRedfish = login.address.protocol == BmcProtocol::Redfish;
    if (path && path->login.fromClusterConf && isRedfish)
        return; // only the cluster's own path shows whether it can fence
    const auto due = m_clock.elapsed() + queryDelayAfterStart + (jitter() + 15s) / 2;
    path = std::make_unique<Path>(Path{queryingNode, node, login, due, nullptr, nullptr, {}, {}});
    path->queriesThroughBmc = isRedfish;
    if (!isRedfish) {
        path->bmc = std::make_unique<NodeSideIpmi>(
            [this, queryingNode] { return m_shellOf(queryingNode); }, login);
        return;
    }
    const auto check = [this, address = login.address](const QByteArray &certificate) {
        return m_checkCertificate(address, certificate);
    };
    path->bmc
        = std::make_unique<RedfishClient>(makeHttpsChannelVia(queryingNode, login.address, check),
                                          login.address, login.password, RedfishAuth::Basic);
}

std::unique_ptr<HttpsChannel> FencePathWatch::makeHttpsChannelVia(const NodeName &queryingNode,
                                                                  const BmcAddress &address,
                                                                  CertificateCheck check) const
{
    return std::make_unique<CurlHttps>(
        address, std::move(check),
        scriptRunnerOn([this, queryingNode] { return m_shellOf(queryingNode); }));
}

Bmc *FencePathWatch::bmc(const BmcRoute &route) const
{
    const auto path = m_paths.find({route.through, route.of});
    return path == m_paths.end() ? nullptr : path->second->bmc.get();
}

bool FencePathWatch::usesLogin(const BmcRoute &route, const FenceLogin &login) const
{
    const auto path = m_paths.find({route.through, route.of});
    return path != m_paths.end() && sameLogin(path->second->login, login);
}

void FencePathWatch::pause(bool paused)
{
    m_paused = paused;
}

void FencePathWatch::pollAll()
{
    for (const auto &[key, path] : m_paths)
        path->due = m_clock.elapsed();
    tick();
}

void FencePathWatch::postponeUntestedPaths()
{
    for (const auto &[key, path] : m_paths) {
        if (path->tried)
            continue;
        path->question.reset();
        path->askedAt.reset();
        path->due = m_clock.elapsed() + failedPathRetryInterval;
        path->mayOpen = path->due;
    }
}

void FencePathWatch::pollSoon(const NodeName &node)
{
    for (const auto &[key, path] : m_paths) {
        if (key.second == node && !path->backoff.isActive())
            path->due = std::min(path->due, m_clock.elapsed() + queryDelayAfterEvent);
    }
}

bool FencePathWatch::isQueryInProgress() const
{
    return std::any_of(m_paths.cbegin(), m_paths.cend(),
                       [](const auto &each) { return each.second->askedAt.has_value(); });
}

bool FencePathWatch::wereAllPathsTested() const
{
    return m_paused || std::all_of(m_paths.cbegin(), m_paths.cend(), [this](const auto &each) {
               return each.second->tried || !m_shellOf(each.second->queryingNode);
           });
}

void FencePathWatch::tick()
{
    expireLateQueries();
    if (m_paused || isQueryInProgress())
        return;
    for (const auto &[key, path] : m_paths) {
        const auto now = m_clock.elapsed();
        const bool due = now >= path->due;
        const bool closed
            = !path->queriesThroughBmc && (!path->question || path->question->ended());
        // The channel opens along with the probe channels, so none is opened in steady state.
        if (!due && (!closed || now < path->mayOpen))
            continue;
        const std::optional<NodeShell> shell = m_shellOf(path->queryingNode);
        if (!shell)
            continue;
        if (closed)
            open(*path, *shell);
        if (due)
            return ask(*path);
    }
}

void FencePathWatch::open(Path &path, const NodeShell &shell)
{
    path.mayOpen = m_clock.elapsed() + failedPathRetryInterval;
    path.question = std::make_unique<PersistentCommand>(
        shell, fenceAgentStatusCommand(path.login),
        [this, &path](const Expected<CommandOutput> &output) { handleQueryOutput(path, output); });
}

void FencePathWatch::ask(Path &path)
{
    path.due = m_clock.elapsed() + period + jitter();
    path.askedAt = m_clock.elapsed();
    if (!path.queriesThroughBmc)
        return path.question->ask(ipmitoolInput(path.login));
    path.question.reset();
    whenDone(path.bmc->power(), path.bmc.get(), [this, &path](const Expected<PowerState> &power) {
        if (!path.askedAt) // the query was postponed
            return;
        if (power || m_shellOf(path.queryingNode))
            return report(path, power);
        path.askedAt.reset(); // the BMC's state is unknown without the querying node
        path.tried = true;
    });
}

void FencePathWatch::expireLateQueries()
{
    for (const auto &[key, path] : m_paths) {
        if (path->queriesThroughBmc || !path->askedAt
            || m_clock.elapsed() - *path->askedAt < bmcQueryTimeout)
            continue;
        path->question.reset();
        handleQueryOutput(
            *path,
            failure(ErrorKind::Timeout, Message::tr("No response within %1", {bmcQueryTimeout})));
    }
}

void FencePathWatch::handleQueryOutput(Path &path, const Expected<CommandOutput> &output)
{
    // The connection to the querying node was lost, so the BMC's state is unknown.
    if (!output && output.error().kind != ErrorKind::Timeout) {
        path.askedAt.reset();
        path.tried = true;
        return;
    }
    const Expected<PowerState> power = output.and_then(
        [&path](const CommandOutput &answer) { return parseIpmitoolPower(answer, path.login); });
    if (power || !needsSuite17(path.login, power.error()))
        return report(path, power);
    path.askedAt.reset();
    path.queriesThroughBmc = true; // NodeSideIpmi detects the cipher suite
    path.due = m_clock.elapsed();
}

void FencePathWatch::report(Path &path, const Expected<PowerState> &result)
{
    const auto duration = m_clock.elapsed() - path.askedAt.value_or(m_clock.elapsed());
    path.askedAt.reset();
    if (result) {
        path.wasRejected = false;
    } else if (isDoubtfulRejection(result.error(), path.everAnswered, duration)
               && !std::exchange(path.wasRejected, true)) {
        path.due = m_clock.elapsed();
        return;
    }
    path.tried = true;
    path.everAnswered = path.everAnswered || result.has_value();
    Expected<PowerState> power = result;
    if (!path.everAnswered)
        power = tl::unexpected(withLikelyCause(result.error(), path.login.address));
    // A rejected password is not retried every minute: the BMC would lock the fencing account.
    if (!power && power.error().kind != ErrorKind::AuthRefused)
        path.due = m_clock.elapsed() + failedPathRetryInterval;
    path.backoff.record(path.login, result);
    if (path.backoff.isActive())
        path.due = m_clock.elapsed() + path.backoff.pause();
    emit answered(path.queryingNode, path.node, power, duration);
}
} // namespace Core
