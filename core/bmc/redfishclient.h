// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/redfishsession.h"

#include <QJsonObject>

namespace Core
{
// A BMC that speaks Redfish, over any channel. Errors are those of Bmc, and HostKeyChanged for a
// certificate that is not trusted. A command is sent at most once. Main thread.
class RedfishClient final : public Bmc
{
    Q_OBJECT
public:
    RedfishClient(std::unique_ptr<HttpsChannel> channel, const BmcAddress &address,
                  Password password, RedfishAuth auth = RedfishAuth::Session,
                  std::chrono::milliseconds idle = std::chrono::seconds(30));
    ~RedfishClient() override; // calls in flight end as Cancelled

    QFuture<Expected<PowerState>> power(std::stop_token stop = {}) override;
    QFuture<Expected<void>> setPower(PowerState wanted, std::stop_token stop = {}) override;
    QFuture<Expected<void>> order(BmcOrder order, std::stop_token stop = {}) override;

    QFuture<Expected<QJsonObject>> system(); // the ComputerSystem resource of the node
    QFuture<Expected<QJsonObject>> resource(const QByteArray &path);

private:
    class Call;
    template <typename T> class TypedCall;
    using CallPtr = std::shared_ptr<Call>;
    using ResourceHandler = std::function<void(const QJsonObject &)>;

    template <typename T> std::shared_ptr<TypedCall<T>> newCall(std::stop_token stop);
    // These fail the call, or pass the resource on.
    void get(const QByteArray &path, const CallPtr &call, const ResourceHandler &next);
    void getSystem(const CallPtr &call, const ResourceHandler &next);
    enum class Effect : quint8 { Changes, AlreadySo };
    void command(const Expected<HttpRequest> &request, Effect effect,
                 const std::shared_ptr<TypedCall<void>> &call);

    const BmcAddress m_address;
    QByteArray m_systemPath; // empty until it is found
    RedfishSession m_session;
};

// Whether a Redfish service answers on the channel. Sends no credentials.
void probeRedfish(HttpsChannel &channel, const BmcAddress &address,
                  std::function<void(const Expected<void> &)> done);
} // namespace Core
