// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/bmc.h"
#include "core/bmc/httpschannel.h"
#include "core/bmc/password.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <array>
#include <deque>
#include <memory>

namespace Core
{
enum class RedfishAuth : quint8 {
    Session, // falls back to Basic if the BMC has no session service or no free session
    Basic, // leaves no session on the BMC, for channels that cannot log out
};

struct RedfishTiming {
    std::chrono::milliseconds idle = std::chrono::seconds(30); // before the logout
    std::chrono::milliseconds pause = std::chrono::seconds(1); // before a request is repeated
    // Delays between retries with a password that worked before and is now refused.
    std::array<std::chrono::milliseconds, 3> loginRetries{
        std::chrono::minutes(4), std::chrono::minutes(30), std::chrono::hours(6)};
};

// Authenticated requests to one Redfish service, one after another. A BMC has few session slots, so
// the session ends after a pause. Refused logins can lock the account, which the cluster may need
// for fencing. A password that has never worked is therefore sent once. One that has worked is
// tried again a few times, because BMCs return an isolated 401 after a restart. Main thread.
class RedfishSession : public QObject
{
public:
    struct Job {
        HttpRequest request;
        // Called just before the request is sent; false drops the job.
        std::function<bool()> maySendNow;
        HttpsChannel::Handler done;
    };

    RedfishSession(std::unique_ptr<HttpsChannel> channel, BmcAddress address, Password password,
                   RedfishAuth auth, RedfishTiming timing);
    ~RedfishSession() override;

    void submit(Job job);

private:
    void advance();
    void readServiceRoot();
    void takeServiceRoot(const HttpResponse &response);
    void logIn();
    void takeLogin(const HttpResponse &response);
    void useBasicAuth();
    void sendFirstJob();
    bool rejectsBasicLogin(const HttpResponse &response) const;
    void handleUnauthorized(const HttpResponse &response);
    void refuse(const HttpResponse &response);
    void failAll(const Error &error);
    void finishFirstJob(const HttpsChannel::Result &result);
    void logOut();
    HttpRequest withHeaders(HttpRequest request) const;

    std::unique_ptr<HttpsChannel> m_channel;
    const BmcAddress m_address;
    const Password m_password;
    const RedfishAuth m_auth;
    const RedfishTiming m_timing;
    std::deque<Job> m_jobs;
    bool m_busy = false; // a request is in flight
    bool m_basic = false;
    bool m_hasSucceeded = false; // the BMC has accepted the login
    QByteArray m_token;
    bool m_isLoggingIn = false;
    bool m_hasReadRoot = false;
    QByteArray m_systemsPath; // from the service root; empty if it has no such link
    QByteArray m_sessionsPath;
    std::optional<HttpRequest> m_logout; // set while the BMC may hold a session
    bool m_tokenIsNew = false; // obtained for the first job, so it cannot have expired
    size_t m_refusals = 0; // refused logins since the last successful one
    std::optional<Error> m_refusal;
    QDeadlineTimer m_refusalEnds;
    QTimer m_idle;
};

// The headers that every Redfish request has.
QByteArrayList redfishHeaders();
} // namespace Core
