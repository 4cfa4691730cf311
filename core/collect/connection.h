// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/clock.h"
#include "core/model/facts/machine.h"
#include "core/transport/transport.h"

namespace Core
{
// Maintains the connection to one machine. Reconnects with a growing delay after a loss, reports
// Silent after 1.5 s without data, and never retries by itself after a refusal. Its state describes
// only our connection, never the machine. Main thread.
class Connection : public QObject
{
    Q_OBJECT
public:
    Connection(NodeName machine, std::unique_ptr<Transport> transport, const Clock &clock,
               QObject *parent = nullptr);

    const NodeName &machine() const { return m_machine; }
    Transport &transport() { return *m_transport; }
    const Contact &contact() const { return m_contact; }
    std::chrono::milliseconds timeSinceLastData() const;
    QDateTime lastByte() const { return m_lastByte; } // UTC

    void open();
    void close();
    // Reconnects now, ignoring the back-off delay. Also works in the Refused state.
    void reconnect();
    void tick(); // call every 250 ms; checks for silence and due retries
    void setProbeError(const std::optional<Error> &error); // connected, but probes cannot run
    void noteReaderStart() { m_hasHadReader = true; }
    // The machine accepts the login, but no reader starts. Nothing answers pings then, so it stays
    // Connected, with the error, for as long as it accepts new logins.
    bool runsNoReader() const { return m_probeError && !m_hasHadReader; }

signals:
    void contactChanged(const Core::Contact &contact);
    void ready();
    void ended(); // all channels of the connection are closed

private:
    void onDataReceived();
    void handleTransportState(TransportState state);
    void becomeReady();
    void markConnectionLost(const std::optional<Error> &error);
    void setContact(ContactState state, std::optional<QDateTime> since, std::optional<Error> error);
    void allowForStall();
    void checkForSilence();
    void logInAgain();
    std::optional<QDateTime> lastContactTime() const;

    const NodeName m_machine;
    std::unique_ptr<Transport> m_transport;
    const Clock &m_clock;
    Contact m_contact;
    QDateTime m_lastByte;
    std::chrono::milliseconds m_lastDataAt{0};
    std::chrono::milliseconds m_tickedAt{0};
    // Unset if there was no stall since the last byte.
    std::optional<std::chrono::milliseconds> m_graceEnds;
    std::optional<std::chrono::milliseconds> m_nextRetryAt; // unset if no retry is scheduled
    int m_failures = 0; // consecutive failures, which determine the retry delay
    std::optional<Error> m_probeError; // lasts across logins, until probes run or a login fails
    bool m_isTransportReady = false;
    bool m_hasHadReader = false; // since the last login
};
} // namespace Core
