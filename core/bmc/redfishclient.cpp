// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/redfishclient.h"

#include "core/bmc/redfisherrors.h"
#include "core/bmc/redfishjson.h"

#include <QPromise>

namespace Core
{
using namespace Qt::StringLiterals;

// One call of the interface, which may take several requests.
class RedfishClient::Call
{
public:
    explicit Call(BmcAddress address) : m_address(std::move(address)) { }
    virtual ~Call() = default;
    Q_DISABLE_COPY_MOVE(Call)

    virtual void fail(const Error &error) = 0;
    void cancel() { fail(cancellation()); }
    void markCommandSent() { m_commandSent = true; }
    bool isStopped() const { return m_stop.stop_requested(); }
    // `onStop` runs in the thread that requests the stop.
    void watch(std::stop_token stop, std::function<void()> onStop)
    {
        m_stop = std::move(stop);
        m_onStop.emplace(m_stop, std::move(onStop));
    }

protected:
    Error cancellation() const { return stopped(m_commandSent, m_address); }

private:
    const BmcAddress m_address;
    bool m_commandSent = false;
    std::stop_token m_stop;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

template <typename T> class RedfishClient::TypedCall final : public Call
{
public:
    explicit TypedCall(const BmcAddress &address) : Call(address) { m_promise.start(); }
    ~TypedCall() override { finish(tl::unexpected(cancellation())); }
    Q_DISABLE_COPY_MOVE(TypedCall)

    QFuture<Expected<T>> future() const { return m_promise.future(); }
    void fail(const Error &error) override { finish(tl::unexpected(error)); }
    void finish(const Expected<T> &result)
    {
        if (std::exchange(m_finished, true))
            return;
        m_promise.addResult(result);
        m_promise.finish();
    }

private:
    QPromise<Expected<T>> m_promise;
    bool m_finished = false;
};

RedfishClient::RedfishClient(std::unique_ptr<HttpsChannel> channel, const BmcAddress &address,
                             Password password, RedfishAuth auth, std::chrono::milliseconds idle)
    : m_address(address), m_systemPath(redfishPath(address.system)),
      m_session(std::move(channel), address, std::move(password), auth, idle)
{
}

RedfishClient::~RedfishClient() = default;

template <typename T>
std::shared_ptr<RedfishClient::TypedCall<T>> RedfishClient::newCall(std::stop_token stop)
{
    auto call = std::make_shared<TypedCall<T>>(m_address);
    const auto cancel = [weak = std::weak_ptr<Call>(call)] {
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
                      .mayLeave = [call] { return !call->isStopped(); },
                      .done = done});
}

void RedfishClient::getSystem(const CallPtr &call, const ResourceHandler &next)
{
    if (!m_systemPath.isEmpty())
        return get(m_systemPath, call, next);
    // DSP0266 fixes the path of this collection.
    get("/redfish/v1/Systems", call, [this, call, next](const QJsonObject &systems) {
        const Expected<QByteArray> path = onlySystemIn(systems, m_address);
        if (!path)
            return call->fail(path.error());
        m_systemPath = *path;
        get(m_systemPath, call, next);
    });
}

void RedfishClient::command(const Expected<HttpRequest> &request, Effect effect,
                            const std::shared_ptr<TypedCall<void>> &call)
{
    if (!request)
        return call->fail(request.error());
    const auto mayLeave = [call] {
        if (call->isStopped())
            return false;
        call->markCommandSent();
        return true;
    };
    const auto done = [this, call, effect](const HttpsChannel::Result &result) {
        if (!result) {
            const auto &[error, sent] = result.error();
            return call->fail(sent ? outcomeUnknown(m_address, logText(error.what)) : error);
        }
        const int status = result->status;
        const bool declinedForState = status == 400 || status == 409;
        if ((status / 100 == 2 && !isWebPage(result->body))
            || (declinedForState && effect == Effect::AlreadySo))
            return call->finish({});
        const Error error = statusError(*result, m_address);
        const bool rejected = status / 100 == 4 || status == 501 || status == 503;
        call->fail(rejected ? error : outcomeUnknown(m_address, error.detail));
    };
    m_session.submit({.request = *request, .mayLeave = mayLeave, .done = done});
}

QFuture<Expected<PowerState>> RedfishClient::power(std::stop_token stop)
{
    const auto call = newCall<PowerState>(std::move(stop));
    getSystem(call, [this, call](const QJsonObject &system) {
        call->finish(powerStateOf(system, m_address));
    });
    return call->future();
}

// Reading the system first also renews an expired session and a closed connection, which the
// command itself could not do without being sent twice.
QFuture<Expected<void>> RedfishClient::setPower(PowerState wanted, std::stop_token stop)
{
    const auto call = newCall<void>(std::move(stop));
    getSystem(call, [this, call, wanted](const QJsonObject &system) {
        const bool alreadySo = powerStateOf(system, m_address) == wanted;
        command(requestFor(wanted, system, m_address),
                alreadySo ? Effect::AlreadySo : Effect::Changes, call);
    });
    return call->future();
}

QFuture<Expected<void>> RedfishClient::order(BmcOrder order, std::stop_token stop)
{
    const auto call = newCall<void>(std::move(stop));
    getSystem(call, [this, call, order](const QJsonObject &system) {
        command(requestFor(order, system, m_address), Effect::Changes, call);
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
    channel.send({.path = redfishRootPath, .headers = redfishHeaders()},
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
