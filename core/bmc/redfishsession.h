// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/bmc.h"
#include "core/bmc/httpschannel.h"
#include "core/bmc/password.h"

#include <QTimer>

#include <deque>
#include <memory>

namespace Core
{
enum class RedfishAuth : quint8 {
    Session, // falls back to Basic if the BMC has no session service or no free session
    Basic, // leaves nothing behind on the BMC, for channels that cannot log out
};

// Authenticated requests to one Redfish service, one after another. A BMC has few session slots, so
// the session ends after a pause. Credentials that the BMC refused are never sent again: it would
// lock the account, which the cluster may need for fencing. Main thread.
class RedfishSession : public QObject
{
public:
    struct Job {
        HttpRequest request;
        // Called when the request is about to leave; false drops the job.
        std::function<bool()> mayLeave;
        HttpsChannel::Handler done;
    };

    RedfishSession(std::unique_ptr<HttpsChannel> channel, BmcAddress address, Password password,
                   RedfishAuth auth, std::chrono::milliseconds idle);
    ~RedfishSession() override;

    void submit(Job job);

private:
    void advance();
    void findSessionService();
    void logIn(const QByteArray &sessionsPath);
    void takeLogin(const HttpResponse &response);
    void useBasicAuth();
    void sendFirst();
    bool rejectsBasicLogin(const HttpResponse &response) const;
    void takeUnauthorized(const HttpResponse &response);
    void refuse(const HttpResponse &response);
    void failAll(const Error &error);
    void finishFirst(const HttpsChannel::Result &result);
    void logOut();
    HttpRequest withHeaders(HttpRequest request) const;

    const std::unique_ptr<HttpsChannel> m_channel;
    const BmcAddress m_address;
    const Password m_password;
    const RedfishAuth m_auth;
    std::deque<Job> m_jobs;
    bool m_busy = false; // the channel has a request
    bool m_basic = false;
    bool m_hasSucceeded = false; // the BMC has accepted the login
    QByteArray m_token;
    QByteArray m_sessionPath;
    bool m_tokenIsNew = false; // obtained for the first job, so it cannot have expired
    std::optional<Error> m_refusal;
    QTimer m_idle;
};

// The headers that every Redfish request has.
QByteArrayList redfishHeaders();
} // namespace Core
