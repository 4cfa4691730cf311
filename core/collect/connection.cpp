// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/connection.h"

#include <QRandomGenerator>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// The fast channel replies every 750 ms. "No answer since" must appear 2 s after the last byte, and
// the collector checks every 250 ms.
constexpr auto silentAfter = 1'500ms;
// TCP would retry for a quarter of an hour and recover late; a new connection recovers as soon as
// the machine does.
constexpr auto silentConnectionTimeout = 15s;
// A machine has this long to answer a ping. A longer gap between ticks is a stall of this process.
constexpr auto pingReplyTimeout = 600ms;

// 1, 2, 4 ... 30 s, with 25 % jitter so that two consoles do not reconnect together.
std::chrono::milliseconds reconnectBackoff(int failures)
{
    const int seconds = std::min(30, 1 << std::min(failures, 5));
    return std::chrono::milliseconds(seconds * QRandomGenerator::global()->bounded(750, 1250));
}

Error missingProbeResult()
{
    return {ErrorKind::Timeout, Message::tr("No response"), {}};
}

Error stuckLoginError()
{
    return {ErrorKind::Timeout, Message::tr("The login succeeds, but the probes do not start"), {}};
}
} // namespace

Connection::Connection(NodeName machine, std::unique_ptr<Transport> transport, const Clock &clock,
                       QObject *parent)
    : QObject(parent), m_machine(std::move(machine)), m_transport(std::move(transport)),
      m_clock(clock)
{
    connect(m_transport.get(), &Transport::stateChanged, this, &Connection::handleTransportState);
    connect(m_transport.get(), &Transport::received, this, &Connection::onDataReceived);
}

std::chrono::milliseconds Connection::timeSinceLastData() const
{
    return m_clock.elapsed() - m_lastDataAt;
}

void Connection::open()
{
    m_failures = 0;
    m_nextRetryAt = m_clock.elapsed();
    tick();
}

void Connection::close()
{
    m_nextRetryAt.reset();
    m_transport->close();
    if (std::exchange(m_isTransportReady, false))
        emit ended();
    m_probeError.reset();
    setContact(ContactState::NeverTried, {}, {});
}

void Connection::reconnect()
{
    m_failures = 0;
    if (m_contact.state == ContactState::Silent) {
        markConnectionLost(missingProbeResult());
        m_transport->close();
    } else if (m_isTransportReady && runsNoReader()) {
        logInAgain();
    }
    if (m_contact.state != ContactState::Connected)
        m_nextRetryAt = m_clock.elapsed();
    tick();
}

void Connection::tick()
{
    allowForStall();
    checkForSilence();
    if (!m_nextRetryAt || m_clock.elapsed() < *m_nextRetryAt)
        return;
    const TransportState state = m_transport->state();
    if (state == TransportState::Closed || state == TransportState::Lost
        || state == TransportState::Refused) {
        m_nextRetryAt.reset();
        m_transport->open();
    }
}

void Connection::onDataReceived()
{
    if (!m_isTransportReady)
        return; // a host that responds and then refuses has not recovered
    m_graceEnds.reset();
    m_lastDataAt = m_clock.elapsed();
    m_lastByte = m_clock.now();
    m_failures = 0;
    if (m_contact.state == ContactState::Silent)
        setContact(ContactState::Connected, m_lastByte, m_probeError);
}

void Connection::setProbeError(const std::optional<Error> &error)
{
    if (!m_isTransportReady || (error && error->kind == ErrorKind::Cancelled))
        return;
    m_probeError = error;
    if (m_contact.state == ContactState::Connected)
        setContact(ContactState::Connected, m_contact.since, error);
}

// Nothing is sent or read while this process is stalled, so the lack of data does not indicate a
// failure. The machine gets one more ping, but only one, or repeated stalls would hide its failure.
void Connection::allowForStall()
{
    const std::chrono::milliseconds now = m_clock.elapsed();
    if (now - std::exchange(m_tickedAt, now) > pingReplyTimeout && !m_graceEnds)
        m_graceEnds = now + pingReplyTimeout;
}

void Connection::checkForSilence()
{
    if (!m_isTransportReady || m_clock.elapsed() < m_graceEnds.value_or(0ms))
        return;
    const auto quiet = timeSinceLastData();
    if (m_contact.state == ContactState::Connected && runsNoReader()) {
        if (quiet >= silentConnectionTimeout)
            logInAgain();
    } else if (quiet >= silentConnectionTimeout) {
        markConnectionLost(missingProbeResult());
        m_transport->close();
        if (!m_hasHadReader) // if the next login succeeds too, the machine itself is not down
            m_probeError = stuckLoginError();
    } else if (quiet >= silentAfter && m_contact.state == ContactState::Connected) {
        setContact(ContactState::Silent, lastContactTime(), missingProbeResult());
    }
}

// A new login shows that the machine is still up, and picks up a repaired account.
void Connection::logInAgain()
{
    m_isTransportReady = false;
    emit ended();
    m_transport->close();
    m_nextRetryAt = m_clock.elapsed();
}

void Connection::handleTransportState(TransportState state)
{
    const bool isRepeatedLogin = m_contact.state == ContactState::Connected && runsNoReader();
    switch (state) {
    case TransportState::Connecting:
        // A lost machine stays Lost until it is back; reconnection attempts are not reported.
        if (m_contact.state != ContactState::Lost && !isRepeatedLogin)
            setContact(ContactState::Connecting, m_clock.now(), {});
        return;
    case TransportState::NeedsAnswer:
        if (!isRepeatedLogin)
            setContact(ContactState::NeedsAnswer, m_clock.now(), {});
        return;
    case TransportState::Ready:
        becomeReady();
        return;
    case TransportState::Lost:
        markConnectionLost(m_transport->lastError());
        return;
    case TransportState::Refused:
        m_nextRetryAt.reset();
        m_probeError.reset();
        if (std::exchange(m_isTransportReady, false))
            emit ended();
        setContact(ContactState::Refused, m_clock.now(), m_transport->lastError());
        return;
    case TransportState::Closed:
        return;
    }
}

void Connection::becomeReady()
{
    m_isTransportReady = true;
    m_hasHadReader = false;
    m_nextRetryAt.reset();
    onDataReceived();
    const bool wasConnected = m_contact.state == ContactState::Connected;
    setContact(ContactState::Connected, wasConnected ? m_contact.since : m_lastByte, m_probeError);
    emit ready();
}

void Connection::markConnectionLost(const std::optional<Error> &error)
{
    m_nextRetryAt = m_clock.elapsed() + reconnectBackoff(m_failures++);
    m_probeError.reset();
    const bool wasUp = std::exchange(m_isTransportReady, false);
    setContact(ContactState::Lost, lastContactTime(), error);
    if (wasUp)
        emit ended();
}

std::optional<QDateTime> Connection::lastContactTime() const
{
    return m_lastByte.isValid() ? std::optional(m_lastByte) : std::nullopt;
}

void Connection::setContact(ContactState state, std::optional<QDateTime> since,
                            std::optional<Error> error)
{
    const Contact contact{state, std::move(since), std::move(error)};
    if (contact == m_contact)
        return;
    m_contact = contact;
    emit contactChanged(m_contact);
}
} // namespace Core
