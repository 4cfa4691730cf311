// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/ipmiclient.h"

#include "core/base/answer.h"
#include "core/bmc/ipmierrors.h"

namespace Core
{
namespace
{
// One pending call: its result and its stop callback. It is destroyed with its request, and so
// never outlives the session, which the stop callback may therefore use.
template <typename T> struct Call : Answer<T> {
    std::optional<std::stop_callback<std::function<void()>>> onStop;
};
} // namespace

IpmiClient::IpmiClient(IpmiLoop loop, BmcAddress address, Password password, IpmiTiming timing)
    : m_loop(std::move(loop)), m_address(std::move(address)),
      m_session(new IpmiSession(m_address, std::move(password), timing))
{
    m_loop.adopt(m_session);
}

IpmiClient::~IpmiClient()
{
    m_loop.post([session = m_session] { delete session; });
}

template <typename Call>
void IpmiClient::submit(IpmiRequest request, const std::shared_ptr<Call> &call,
                        std::stop_token stop)
{
    if (stop.stop_requested())
        return request.answer(tl::unexpected(stopped(false, m_address)));
    IpmiSession *const session = m_session;
    const quint64 id = request.id = ++m_lastId;
    m_loop.post([session, request = std::move(request)] { session->submit(request); });
    // Registered last, so that an immediate stop is posted after the request.
    call->onStop.emplace(std::move(stop), [session, id] {
        QMetaObject::invokeMethod(
            session, [session, id] { session->cancel(id); }, Qt::QueuedConnection);
    });
}

template <typename T, typename Read>
QFuture<Expected<T>> IpmiClient::sendQueryRequest(IpmiRequest request, Read read,
                                                  std::stop_token stop)
{
    const auto call = std::make_shared<Call<T>>();
    request.answer = [call, read, bmc = m_address](const ChassisAnswer &answer) {
        call->setAnswer(read(answer, bmc));
    };
    submit(std::move(request), call, std::move(stop));
    return call->future();
}

QFuture<Expected<PowerState>> IpmiClient::power(std::stop_token stop)
{
    return sendQueryRequest<PowerState>({.command = chassisStatus}, parseChassisPowerState,
                                        std::move(stop));
}

QFuture<Expected<void>> IpmiClient::setPower(PowerState targetState, std::stop_token stop)
{
    if (targetState == PowerState::Unknown)
        return QtFuture::makeReadyFuture(Expected<void>(
            failure(ErrorKind::Internal, Message::tr("No power state was requested."))));
    if (targetState == PowerState::Cycling)
        return sendChassisControl(ChassisOrder::Cycle, std::nullopt, std::move(stop));
    return sendChassisControl(targetState == PowerState::On ? ChassisOrder::On : ChassisOrder::Off,
                              targetState, std::move(stop));
}

QFuture<Expected<QByteArray>> IpmiClient::query(quint8 netFunction, quint8 command,
                                                const QByteArray &data)
{
    const auto rawResponse = [](const ChassisAnswer &answer, const BmcAddress &) { return answer; };
    return sendQueryRequest<QByteArray>(
        {.netFunction = netFunction, .command = command, .data = data}, rawResponse, {});
}

QFuture<Expected<void>> IpmiClient::order(BmcOperation order, std::stop_token stop)
{
    if (order == BmcOperation::Identify)
        return sendQueryRequest<void>(
            {.privilege = Privilege::Operator, .command = chassisIdentify}, checkChassisResponse,
            std::move(stop));
    return sendChassisControl(order == BmcOperation::Reset ? ChassisOrder::Reset
                                                           : ChassisOrder::SoftOff,
                              std::nullopt, std::move(stop));
}

QFuture<Expected<void>> IpmiClient::sendChassisControl(ChassisOrder order,
                                                       std::optional<PowerState> targetState,
                                                       std::stop_token stop)
{
    const auto call = std::make_shared<Call<void>>();
    IpmiRequest request{.privilege = Privilege::Operator,
                        .command = chassisControl,
                        .data = QByteArray(1, char(order))};
    request.answer = [call, targetState, session = m_session,
                      bmc = m_address](const ChassisAnswer &answer) {
        if (!targetState || !isRefusedInThisState(answer))
            return call->setAnswer(checkChassisResponse(answer, bmc));
        IpmiRequest check{.command = chassisStatus};
        check.answer = [call, targetState, declined = answer, bmc](const ChassisAnswer &status) {
            call->setAnswer(resolveByPowerState(declined, status, *targetState, bmc));
        };
        session->submit(std::move(check));
    };
    submit(std::move(request), call, std::move(stop));
    return call->future();
}
} // namespace Core

#include "moc_ipmiclient.cpp"
