// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/redfishsession.h"

#include "core/bmc/redfisherrors.h"
#include "core/bmc/redfishjson.h"

#include <QJsonDocument>
#include <QUrl>

namespace Core
{
using namespace Qt::StringLiterals;

QByteArrayList redfishHeaders()
{
    return {"Accept: application/json", "OData-Version: 4.0", "User-Agent: Binome"};
}

RedfishSession::RedfishSession(std::unique_ptr<HttpsChannel> channel, BmcAddress address,
                               Password password, RedfishAuth auth, std::chrono::milliseconds idle)
    : m_channel(std::move(channel)), m_address(std::move(address)), m_password(std::move(password)),
      m_auth(auth), m_basic(auth == RedfishAuth::Basic)
{
    m_idle.setSingleShot(true);
    m_idle.setInterval(idle);
    connect(&m_idle, &QTimer::timeout, this, &RedfishSession::logOut);
}

RedfishSession::~RedfishSession()
{
    if (!m_sessionPath.isEmpty())
        m_channel->closeWith(withHeaders({.method = "DELETE", .path = m_sessionPath}));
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
    if (m_refusal)
        failAll(*m_refusal);
    else if (m_basic || !m_token.isEmpty())
        sendFirst();
    else
        findSessionService();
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

// The service root needs no login, so the password is not sent to what is not a Redfish service.
void RedfishSession::findSessionService()
{
    m_channel->send(withHeaders({.path = redfishRootPath}), [this](const auto &result) {
        if (!result)
            return failAll(result.error().error);
        if (result->status == 401)
            return useBasicAuth();
        const Expected<QJsonObject> root = redfishResourceIn(*result, m_address);
        if (!root)
            return failAll(root.error());
        const QByteArray sessions = redfishLink(root->value(u"Links")[u"Sessions"]);
        if (!sessions.isEmpty())
            logIn(sessions);
        else if (root->contains(u"Systems"))
            useBasicAuth();
        else
            failAll(notRedfish(m_address, u"ServiceRoot"_s));
    });
}

void RedfishSession::logIn(const QByteArray &sessionsPath)
{
    const QJsonObject login{{u"UserName"_s, m_address.user},
                            {u"Password"_s, QString::fromUtf8(m_password.view())}};
    const HttpRequest request{.method = "POST",
                              .path = sessionsPath,
                              .body = QJsonDocument(login).toJson(QJsonDocument::Compact)};
    m_channel->send(withHeaders(request), [this](const auto &result) {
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
    if (status / 100 == 2 && isHttpWord(token)) {
        const QUrl location(QString::fromLatin1(response.headers.value("location")));
        m_token = token;
        m_tokenIsNew = true;
        m_sessionPath = redfishPath(location.path(QUrl::FullyEncoded));
        return sendFirst();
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
    sendFirst();
}

void RedfishSession::sendFirst()
{
    if (!m_jobs.front().mayLeave())
        return finishFirst(tl::unexpected(HttpsChannel::Failure{stopped(false, m_address), false}));
    m_channel->send(withHeaders(m_jobs.front().request), [this](const auto &result) {
        if (result && result->status == 401)
            takeUnauthorized(*result);
        else if (result && rejectsBasicLogin(*result))
            refuse(*result);
        else
            finishFirst(result);
    });
}

// Some BMCs answer a wrong password with 400 or 403. After one success, these concern the request.
bool RedfishSession::rejectsBasicLogin(const HttpResponse &response) const
{
    return m_basic && !m_hasSucceeded && (response.status == 400 || response.status == 403);
}

void RedfishSession::takeUnauthorized(const HttpResponse &response)
{
    if (m_basic || m_tokenIsNew)
        return refuse(response);
    m_token.clear();
    m_sessionPath.clear();
    if (m_jobs.front().request.method == "GET")
        findSessionService();
    else
        finishFirst(tl::unexpected(HttpsChannel::Failure{sessionExpired(m_address), false}));
}

void RedfishSession::refuse(const HttpResponse &response)
{
    const Error error = loginError(response, m_address);
    m_refusal = error;
    m_token.clear();
    m_sessionPath.clear();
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

void RedfishSession::finishFirst(const HttpsChannel::Result &result)
{
    const Job job = std::move(m_jobs.front());
    m_jobs.pop_front();
    m_tokenIsNew = false;
    // The service root answers without checking the login.
    if (result && result->status / 100 == 2 && job.request.path != redfishRootPath)
        m_hasSucceeded = true;
    job.done(result);
    m_busy = false;
    advance();
}

void RedfishSession::logOut()
{
    const HttpRequest request = withHeaders({.method = "DELETE", .path = m_sessionPath});
    m_token.clear();
    m_sessionPath.clear();
    m_basic = m_auth == RedfishAuth::Basic;
    if (request.path.isEmpty())
        return;
    m_busy = true;
    m_channel->send(request, [this](const auto &) {
        m_busy = false;
        advance();
    });
}
} // namespace Core
