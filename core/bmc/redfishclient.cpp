// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/redfishclient.h"

#include "core/bmc/redfisherrors.h"
#include "core/bmc/redfishjson.h"
#include "core/bmc/redfishredirects.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// With the usual pause of one second, a power cycle fits in its step's timeout of one minute.
constexpr int powerOffPolls = 25;
constexpr int busyBmcRetries = 10;
} // namespace

RedfishClient::RedfishClient(std::unique_ptr<HttpsChannel> channel, const BmcAddress &address,
                             Password password, RedfishAuth auth, RedfishTiming timing)
    : m_address(address), m_pause(timing.pause), m_systemPath(redfishPath(address.system)),
      m_session(std::move(channel), address, std::move(password), auth, timing)
{
}

RedfishClient::~RedfishClient() = default;

template <typename T>
std::shared_ptr<TypedRedfishCall<T>> RedfishClient::newCall(std::stop_token stop)
{
    auto call = std::make_shared<TypedRedfishCall<T>>(m_address);
    const auto cancel = [weak = std::weak_ptr<RedfishCall>(call)] {
        if (const CallPtr alive = weak.lock())
            alive->cancel();
    };
    call->watch(std::move(stop),
                [this, cancel] { QMetaObject::invokeMethod(this, cancel, Qt::QueuedConnection); });
    return call;
}

void RedfishClient::get(const QByteArray &path, const CallPtr &call, const ResourceHandler &next)
{
    if (path.isEmpty())
        return call->fail(notRedfish(m_address, u"@odata.id"_s));
    const auto done = [this, call, next](const HttpsChannel::Result &result) {
        if (!result) {
            Error error = result.error().error;
            if (error.kind == ErrorKind::Timeout) // reserved for a command with an unknown outcome
                error.kind = ErrorKind::Unreachable;
            return call->fail(error);
        }
        const Expected<QJsonObject> resource = redfishResourceIn(*result, m_address);
        if (!resource)
            return call->fail(resource.error());
        next(*resource);
    };
    m_session.submit({.request = {.path = path},
                      .maySendNow = [call] { return !call->isStopped(); },
                      .done = done});
}

void RedfishClient::getSystem(const CallPtr &call, const ResourceHandler &next)
{
    if (!m_systemPath.isEmpty())
        return get(m_systemPath, call, next);
    get(redfishSystemsPath, call, [this, call, next](const QJsonObject &systems) {
        const Expected<QByteArray> path = singleSystemPath(systems, m_address);
        if (!path)
            return call->fail(path.error());
        m_systemPath = *path;
        get(m_systemPath, call, next);
    });
}

// Reading the system before a command also reopens a closed connection. The command itself cannot
// be retried for that purpose, because it could be executed twice.
void RedfishClient::getSystemWithResetTypes(const CallPtr &call, const ResourceHandler &next)
{
    getSystem(call, [this, call, next](const QJsonObject &system) {
        const QByteArray path = resetInfoPath(system);
        if (path.isEmpty())
            return next(system);
        // The list is optional, so a fence must not depend on it.
        const auto done = [this, system, next](const HttpsChannel::Result &result) {
            QJsonObject info;
            if (result)
                info = redfishResourceIn(*result, m_address).value_or(QJsonObject());
            next(withResetInfo(system, info));
        };
        m_session.submit({.request = {.path = path},
                          .maySendNow = [call] { return !call->isStopped(); },
                          .done = done});
    });
}

void RedfishClient::command(const Expected<HttpRequest> &request, const CallPtr &call,
                            const Continuation &next, const RefusalHandler &onConflict)
{
    if (!request)
        return call->fail(request.error());
    const auto maySendNow = [call] {
        if (call->isStopped())
            return false;
        call->markCommandSent();
        return true;
    };
    const auto done = [this, call, next, onConflict](const HttpsChannel::Result &result) {
        if (!result) {
            const auto &[error, sent] = result.error();
            return call->fail(sent ? outcomeUnknown(m_address, logText(error.what)) : error);
        }
        const int status = result->status;
        if (status / 100 == 2 && !isWebPage(result->body))
            return next();
        if (onConflict && (status == 400 || status == 409))
            return onConflict(*result);
        const Error error = statusError(*result, m_address);
        const bool rejected = status / 100 == 4 || status == 501 || status == 503;
        call->fail(rejected ? error : outcomeUnknown(m_address, error.detail));
    };
    m_session.submit({.request = *request, .maySendNow = maySendNow, .done = done});
}

void RedfishClient::switchPower(PowerState targetState, int retries, const CallPtr &call,
                                const Continuation &next)
{
    getSystemWithResetTypes(
        call, [this, targetState, retries, call, next](const QJsonObject &system) {
            const bool isInRequestedState = powerStateOf(system, m_address) == targetState;
            const auto onConflict = [this, isInRequestedState, targetState, retries, call,
                                     next](const HttpResponse &refusal) {
                if (isInRequestedState)
                    return next();
                if (retries == 0 || !reportsPowerTransition(refusal))
                    return call->fail(statusError(refusal, m_address));
                QTimer::singleShot(m_pause, this, [this, targetState, retries, call, next] {
                    switchPower(targetState, retries - 1, call, next);
                });
            };
            command(requestFor(targetState, system, m_address), call, next, onConflict);
        });
}

void RedfishClient::cyclePower(const QJsonObject &system, const CallPtr &call,
                               const Continuation &next)
{
    const auto powerOn
        = [this, call, next] { switchPower(PowerState::On, busyBmcRetries, call, next); };
    if (powerStateOf(system, m_address) == PowerState::Off)
        return powerOn();
    if (listsResetType(system, u"PowerCycle"_s))
        return command(requestFor(PowerState::Cycling, system, m_address), call, next);
    // Never power off a server that this BMC cannot power on again.
    if (const auto request = requestFor(PowerState::On, system, m_address); !request)
        return call->fail(request.error());
    switchPower(PowerState::Off, busyBmcRetries, call, [this, call, powerOn] {
        call->markPoweredOff();
        awaitPowerOff(powerOffPolls, call, powerOn);
    });
}

// The first pause also keeps the server off for a second, as an IPMI power cycle does.
void RedfishClient::awaitPowerOff(int polls, const CallPtr &call, const Continuation &next)
{
    const auto check = [this, polls, call, next](const QJsonObject &system) {
        if (powerStateOf(system, m_address) == PowerState::Off)
            return next();
        if (polls <= 1)
            return call->fail(powerStaysOn(m_address));
        awaitPowerOff(polls - 1, call, next);
    };
    QTimer::singleShot(m_pause, this, [this, call, check] { getSystem(call, check); });
}

QFuture<Expected<PowerState>> RedfishClient::power(std::stop_token stop)
{
    const auto call = newCall<PowerState>(std::move(stop));
    getSystem(call, [this, call](const QJsonObject &system) {
        call->finish(powerStateOf(system, m_address));
    });
    return call->future();
}

QFuture<Expected<void>> RedfishClient::setPower(PowerState targetState, std::stop_token stop)
{
    const auto call = newCall<void>(std::move(stop));
    const Continuation succeed = [call] { call->finish({}); };
    if (targetState == PowerState::Cycling)
        getSystemWithResetTypes(call, [this, call, succeed](const QJsonObject &system) {
            cyclePower(system, call, succeed);
        });
    else
        switchPower(targetState, busyBmcRetries, call, succeed);
    return call->future();
}

QFuture<Expected<void>> RedfishClient::order(BmcOperation order, std::stop_token stop)
{
    const auto call = newCall<void>(std::move(stop));
    getSystemWithResetTypes(call, [this, call, order](const QJsonObject &system) {
        const Continuation succeed = [call] { call->finish({}); };
        const Expected<HttpRequest> request = requestFor(order, system, m_address);
        const bool isOn = powerStateOf(system, m_address) == PowerState::On;
        if (!request && order == BmcOperation::Reset && isOn)
            return cyclePower(system, call, succeed);
        command(request, call, succeed);
    });
    return call->future();
}

QFuture<Expected<QJsonObject>> RedfishClient::system()
{
    const auto call = newCall<QJsonObject>({});
    getSystem(call, [call](const QJsonObject &system) { call->finish(system); });
    return call->future();
}

QFuture<Expected<QJsonObject>> RedfishClient::resource(const QByteArray &path)
{
    const auto call = newCall<QJsonObject>({});
    get(path, call, [call](const QJsonObject &resource) { call->finish(resource); });
    return call->future();
}

void probeRedfish(HttpsChannel &channel, const BmcAddress &address,
                  std::function<void(const Expected<void> &)> done)
{
    sendFollowingRedirects(
        channel, address, {.path = redfishRootPath, .headers = redfishHeaders()},
        [address, done = std::move(done)](const HttpsChannel::Result &result) {
            if (!result)
                return done(tl::unexpected(result.error().error));
            const Expected<QJsonObject> root = redfishResourceIn(*result, address);
            if (!root)
                return done(tl::unexpected(root.error()));
            if (!root->contains(u"RedfishVersion"))
                return done(tl::unexpected(notRedfish(address, u"RedfishVersion"_s)));
            done({});
        });
}
} // namespace Core

#include "moc_redfishclient.cpp"
