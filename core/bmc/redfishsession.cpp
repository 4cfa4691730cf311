// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/redfishsession.h"

#include "core/bmc/redfisherrors.h"
#include "core/bmc/redfishjson.h"
#include "core/bmc/redfishredirects.h"

#include <QJsonDocument>

namespace Core
{
using namespace Qt::StringLiterals;

QByteArrayList redfishHeaders()
{
    return {"Accept: application/json", "OData-Version: 4.0", "User-Agent: Binome"};
}

namespace
{
// Returns nullopt if the response to a login names no session.
std::optional<HttpRequest> logoutRequestFor(const HttpResponse &login,
                                            const QByteArray &sessionsPath)
{
    const QByteArray token = login.headers.value("x-auth-token");
    const QByteArray path = sessionPathIn(login, sessionsPath);
    if (!isHttpWord(token) || path.isEmpty())
        return std::nullopt;
    return HttpRequest{
        .method = "DELETE", .path = path, .headers = redfishHeaders() << "X-Auth-Token: " + token};
}
} // namespace

RedfishSession::RedfishSession(std::unique_ptr<HttpsChannel> channel, BmcAddress address,
                               Password password, RedfishAuth auth, RedfishTiming timing)
    : m_channel(std::move(channel)), m_address(std::move(address)), m_password(std::move(password)),
      m_auth(auth), m_timing(timing), m_basic(auth == RedfishAuth::Basic)
{
    m_idle.setSingleShot(true);
    m_idle.setInterval(timing.idle);
    connect(&m_idle, &QTimer::timeout, this, &RedfishSession::logOut);
}

RedfishSession::~RedfishSession()
{
    if (m_isLoggingIn)
        m_channel->closeAfterResponse(m_channel,
                                      [path = m_sessionsPath](const HttpResponse &login) {
                                          return logoutRequestFor(login, path);
                                      });
    else if (m_logout)
        m_channel->closeWith(*m_logout);
}

void RedfishSession::submit(Job job)
{
    m_jobs.push_back(std::move(job));
    advance();
}

void RedfishSession::advance()
{
    if (m_busy)
        return;
    if (m_jobs.empty())
        return m_idle.start();
    m_idle.stop();
    m_busy = true;
    if (m_refusal && !m_refusalEnds.hasExpired())
        failAll(*m_refusal);
    else if (!m_hasReadRoot)
        readServiceRoot();
    else
        logIn();
}

HttpRequest RedfishSession::withHeaders(HttpRequest request) const
{
    request.headers << redfishHeaders();
    if (!request.body.isEmpty())
        request.headers << "Content-Type: application/json";
    if (!m_token.isEmpty()) {
        request.headers << "X-Auth-Token: " + m_token;
    } else if (m_basic) {
        const QByteArray login = m_address.user.toUtf8() + ':' + m_password.view().toByteArray();
        request.headers << "Authorization: Basic " + login.toBase64();
    }
    return request;
}

// The service root needs no login, so the password is sent only to a real Redfish service.
void RedfishSession::readServiceRoot()
{
    sendFollowingRedirects(*m_channel, m_address,
                           {.path = redfishRootPath, .headers = redfishHeaders()},
                           [this](const auto &result) {
                               if (result)
                                   takeServiceRoot(*result);
                               else
                                   failAll(result.error().error);
                           });
}

void RedfishSession::takeServiceRoot(const HttpResponse &response)
{
    if (response.status == 401) {
        m_hasReadRoot = true;
        return useBasicAuth();
    }
    const Expected<QJsonObject> root = redfishResourceIn(response, m_address);
    if (!root)
        return failAll(root.error());
    m_systemsPath = redfishLink(root->value(u"Systems"));
    m_sessionsPath = redfishLink(root->value(u"Links")[u"Sessions"]);
    if (m_sessionsPath.isEmpty() && !root->contains(u"Systems"))
        return failAll(notRedfish(m_address, u"ServiceRoot"_s));
    m_hasReadRoot = true;
    logIn();
}

void RedfishSession::logIn()
{
    if (m_basic || !m_token.isEmpty())
        return sendFirstJob();
    if (m_sessionsPath.isEmpty())
        return useBasicAuth();
    const QJsonObject login{{u"UserName"_s, m_address.user},
                            {u"Password"_s, QString::fromUtf8(m_password.view())}};
    const HttpRequest request{.method = "POST",
                              .path = m_sessionsPath,
                              .body = QJsonDocument(login).toJson(QJsonDocument::Compact)};
    m_isLoggingIn = true;
    sendFollowingRedirects(*m_channel, m_address, withHeaders(request), [this](const auto &result) {
        m_isLoggingIn = false;
        if (result)
            takeLogin(*result);
        else
            failAll(result.error().error);
    });
}

void RedfishSession::takeLogin(const HttpResponse &response)
{
    const int status = response.status;
    const QByteArray token = response.headers.value("x-auth-token");
    if ((status / 100 == 2 || status == 303) && isHttpWord(token)) {
        m_token = token;
        m_tokenIsNew = true;
        m_logout = logoutRequestFor(response, m_sessionsPath);
        return sendFirstJob();
    }
    if (status / 100 == 2 || status == 404 || status == 405 || status == 501
        || reportsSessionLimit(response))
        return useBasicAuth();
    if (status / 100 == 4)
        return refuse(response);
    // The body is left out, because it may quote the password.
    failAll(statusError({.status = status, .headers = {}, .body = {}}, m_address));
}

void RedfishSession::useBasicAuth()
{
    m_basic = true;
    sendFirstJob();
}

void RedfishSession::sendFirstJob()
{
    if (!m_jobs.front().maySendNow())
        return finishFirstJob(
            tl::unexpected(HttpsChannel::Failure{stopped(false, m_address), false}));
    HttpRequest request = withHeaders(m_jobs.front().request);
    if (request.path == redfishSystemsPath && !m_systemsPath.isEmpty())
        request.path = m_systemsPath;
    const auto done = [this](const HttpsChannel::Result &result) {
        if (result && result->status == 401)
            handleUnauthorized(*result);
        else if (result && rejectsBasicLogin(*result))
            refuse(*result);
        else
            finishFirstJob(result);
    };
    sendFollowingRedirects(*m_channel, m_address, request, done,
                           request.method == "GET" ? RequestEffect::Harmless
                                                   : RequestEffect::Command);
}

// Some BMCs answer a wrong password with 400 or 403. Once a login has succeeded, these codes refer
// to the request instead.
bool RedfishSession::rejectsBasicLogin(const HttpResponse &response) const
{
    return m_basic && !m_hasSucceeded && (response.status == 400 || response.status == 403);
}

// With 401, the BMC states that it did not execute the request, so even a command can be repeated.
void RedfishSession::handleUnauthorized(const HttpResponse &response)
{
    if (m_basic || m_tokenIsNew)
        return refuse(response);
    m_token.clear();
    // The token has probably expired. If the 401 was a glitch, its session is still open.
    if (const std::optional<HttpRequest> logout = std::exchange(m_logout, {}))
        m_channel->send(*logout, [this](const auto &) { logIn(); });
    else
        logIn();
}

void RedfishSession::refuse(const HttpResponse &response)
{
    const Error error = loginError(response, m_address);
    const bool mayBeGlitch = m_hasSucceeded && error.kind == ErrorKind::AuthRefused;
    const size_t earlier = m_refusals++;
    m_token.clear();
    if (mayBeGlitch && earlier == 0)
        return QTimer::singleShot(m_timing.pause, this, &RedfishSession::logIn);
    m_refusal = error;
    m_refusalEnds = QDeadlineTimer(QDeadlineTimer::Forever);
    if (mayBeGlitch && earlier <= m_timing.loginRetries.size())
        m_refusalEnds.setRemainingTime(m_timing.loginRetries.at(earlier - 1));
    failAll(error);
}

// The waiting jobs would each repeat the login that just failed.
void RedfishSession::failAll(const Error &error)
{
    const HttpsChannel::Result result = tl::unexpected(HttpsChannel::Failure{error, false});
    for (const Job &job : std::exchange(m_jobs, {}))
        job.done(result);
    m_busy = false;
    advance();
}

void RedfishSession::finishFirstJob(const HttpsChannel::Result &result)
{
    const Job job = std::move(m_jobs.front());
    m_jobs.pop_front();
    m_tokenIsNew = false;
    // The service root answers without checking the login.
    if (result && result->status / 100 == 2 && job.request.path != redfishRootPath) {
        m_hasSucceeded = true;
        m_refusals = 0;
    }
    job.done(result);
    m_busy = false;
    advance();
}

void RedfishSession::logOut()
{
    m_token.clear();
    m_basic = m_auth == RedfishAuth::Basic;
    if (!m_logout)
        return;
    m_busy = true;
    sendFollowingRedirects(*m_channel, m_address, *m_logout, [this](const auto &) {
        m_logout.reset();
        m_busy = false;
        advance();
    });
}
} // namespace Core
