// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/bmc.h"
#include "core/bmc/ipmiconnection.h"

#include <QElapsedTimer>
#include <QHostInfo>
#include <QTimer>

#include <deque>
#include <memory>
#include <optional>

namespace Core
{
// BMC timeouts. Tests shorten them.
struct IpmiTiming {
    // Time without a response after which the BMC counts as unreachable.
    std::chrono::milliseconds silence{2'000};
    // Timeout of a power command. Some BMCs execute the command before they reply.
    std::chrono::milliseconds control{10'000};
    // Idle time after which the session is closed, because a BMC has few slots.
    std::chrono::milliseconds idle{30'000};
};

// Chooses among the resolved addresses of a BMC, preferring IPv4: many BMCs support only IPv4 even
// if their name has both kinds of address. Null if the list is empty.
QHostAddress preferredBmcAddress(const QList<QHostAddress> &found);

constexpr quint8 chassisFunction = 0x00; // network function, IPMI 2.0 table 5-1

// One command. `answer` is called once, in the IPMI thread, with the completion code and the data,
// or with an error.
struct IpmiRequest {
    quint64 id = 0;
    Privilege privilege = Privilege::User; // Operator: has side effects, so it is never resent
    quint8 netFunction = chassisFunction;
    quint8 command = 0;
    QByteArray data;
    std::function<void(Expected<QByteArray>)> answer;
};

// The session with one BMC. It opens on demand at the lowest sufficient privilege, stays open while
// in use, and sends requests one at a time. Lives in the IPMI thread.
class IpmiSession : public QObject
{
    Q_OBJECT
public:
    IpmiSession(BmcAddress address, Password password, IpmiTiming timing);
    ~IpmiSession() override; // pending requests end as Cancelled

    const BmcAddress &address() const { return m_address; }
    void submit(IpmiRequest request);
    void cancel(quint64 id); // ends it as Cancelled at once; unknown ids are ignored

private slots:
    void takeLookup(const QHostInfo &info);

private:
    void advance();
    void ensureSession(Privilege privilege);
    void startHostLookup();
    void open(const QByteArray &ip);
    void drop();
    void onChanged(int generation, int error, const QString &libraryMessage);
    void handleOpenFailure(int error, const QString &libraryMessage);
    void onUp();
    void sendActive();
    void onAnswer(int generation, const QByteArray &answer);
    void onSilence();
    void finish(Expected<QByteArray> result);
    bool activeHasSideEffects() const;
    IpmiConnection::Events connectionEvents(int generation);

    const BmcAddress m_address;
    const Password m_password;
    const IpmiTiming m_timing;
    std::deque<IpmiRequest> m_waiting;
    std::optional<IpmiRequest> m_active; // its `answer` is null once it is cancelled
    bool m_sent = false; // the active request has been sent
    bool m_probingUserLevel
        = false; // opened only to distinguish an unknown user from a low privilege
    std::unique_ptr<IpmiConnection> m_connection;
    Privilege m_privilege = Privilege::User; // privilege level of the current connection
    bool m_up = false;
    QElapsedTimer m_opening;
    bool m_loginHasWorked = false;
    // A login was rejected, perhaps wrongly, since the last session opened.
    bool m_wasRejected = false;
    int m_generation = 0; // events of earlier connections are stale
    int m_lookup = -1;
    QTimer m_silence{this};
    QTimer m_idle{this};
};
} // namespace Core
