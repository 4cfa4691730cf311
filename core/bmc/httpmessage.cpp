// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/httpmessage.h"

#include <algorithm>

namespace Core
{
namespace
{
using HttpBody = Expected<std::optional<QByteArray>>; // no value while the body is incomplete

constexpr qsizetype maxHttpHeadSize = qsizetype(64) * 1024;

tl::unexpected<Error> invalidHttp(const char *detail)
{
    return failure(ErrorKind::ParseFailed, Message::tr("The response is not valid HTTP"),
                   QString::fromLatin1(detail));
}

tl::unexpected<Error> oversizedHttp()
{
    return failure(ErrorKind::ParseFailed,
                   Message::tr("The response is larger than %1", {Bytes{maxHttpResponseSize}}));
}

Expected<HttpResponse> parseHttpHead(QByteArrayView head)
{
    QByteArrayList lines = head.toByteArray().split('\n');
    const QByteArrayList statusLine = lines.takeFirst().trimmed().split(' ');
    HttpResponse response;
    response.status = statusLine.value(1).toInt();
    if (response.status < 100 || response.status > 599)
        return invalidHttp("status line");
    for (const QByteArray &line : std::as_const(lines)) {
        const qsizetype colon = line.indexOf(':');
        if (colon > 0)
            response.headers.insert(line.first(colon).toLower(), line.sliced(colon + 1).trimmed());
    }
    response.keepsConnection = statusLine.first() == "HTTP/1.1"
        && !response.headers.value("connection").toLower().contains("close");
    return response;
}

HttpBody joinedChunks(QByteArrayView rest)
{
    QByteArray body;
    for (;;) {
        const qsizetype lineEnd = rest.indexOf("\r\n");
        if (lineEnd < 0)
            return std::nullopt;
        const QByteArray sizeText = rest.first(lineEnd).toByteArray().split(';').first();
        bool isNumber = false;
        const qint64 size = sizeText.trimmed().toLongLong(&isNumber, 16);
        if (!isNumber || size < 0)
            return invalidHttp("chunk size");
        if (size > maxHttpResponseSize)
            return oversizedHttp();
        if (size == 0)
            return rest.contains("\r\n\r\n") ? HttpBody(body) : HttpBody(std::nullopt);
        rest = rest.sliced(lineEnd + 2);
        if (rest.size() < size + 2)
            return std::nullopt;
        body.append(rest.first(size));
        rest = rest.sliced(size + 2);
    }
}

// Joining a long body after each of its small chunks would take quadratic time.
bool shouldJoinChunks(QByteArrayView chunks, HttpInput input)
{
    constexpr qsizetype shortBody = 4096;
    constexpr qsizetype tail = 64;
    return input == HttpInput::Ended || chunks.size() <= shortBody
        || chunks.last(tail).contains("\r\n\r\n");
}

HttpBody httpBodyOf(const HttpResponse &head, QByteArrayView rest, HttpInput input)
{
    if (head.status == 204 || head.status == 304)
        return QByteArray();
    if (head.headers.value("transfer-encoding").toLower().contains("chunked"))
        return shouldJoinChunks(rest, input) ? joinedChunks(rest) : HttpBody(std::nullopt);
    if (!head.headers.contains("content-length"))
        return input == HttpInput::Ended ? HttpBody(rest.toByteArray()) : HttpBody(std::nullopt);
    bool isNumber = false;
    const qint64 size = head.headers.value("content-length").toLongLong(&isNumber);
    if (!isNumber || size < 0)
        return invalidHttp("Content-Length");
    if (size > maxHttpResponseSize)
        return oversizedHttp();
    return rest.size() < size ? HttpBody(std::nullopt) : HttpBody(rest.first(size).toByteArray());
}

Expected<std::optional<HttpResponse>> completeResponseIn(QByteArrayView bytes, HttpInput input)
{
    for (;;) {
        if (bytes.size() >= 7 && !bytes.startsWith("HTTP/1."))
            return invalidHttp("status line");
        const qsizetype headEnd = bytes.indexOf("\r\n\r\n");
        if ((headEnd < 0 ? bytes.size() : headEnd) > maxHttpHeadSize)
            return invalidHttp("header size");
        if (headEnd < 0)
            return std::nullopt;
        Expected<HttpResponse> response = parseHttpHead(bytes.first(headEnd));
        if (!response)
            return tl::unexpected(response.error());
        bytes = bytes.sliced(headEnd + 4);
        if (response->status < 200)
            continue; // an interim response precedes the final one
        const HttpBody body = httpBodyOf(*response, bytes, input);
        if (!body)
            return tl::unexpected(body.error());
        if (!*body)
            return std::nullopt;
        response->body = **body;
        return std::optional(*response);
    }
}
} // namespace

bool isHttpWord(QByteArrayView text)
{
    return !text.isEmpty() && text.size() <= 4096
        && std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c <= '~'; });
}

QByteArray httpAuthority(const QString &host, int port)
{
    const QByteArray name = host.toUtf8();
    return (name.contains(':') ? QByteArray('[' + name + ']') : name) + ':'
        + QByteArray::number(port);
}

QByteArray serializedRequest(const HttpRequest &request, const QByteArray &authority)
{
    QByteArray text = request.method + ' ' + request.path + " HTTP/1.1\r\nHost: " + authority;
    for (const QByteArray &header : request.headers)
        text += "\r\n" + header;
    if (!request.body.isEmpty())
        text += "\r\nContent-Length: " + QByteArray::number(request.body.size());
    return text + "\r\n\r\n" + request.body;
}

Expected<std::optional<HttpResponse>> parseHttpResponse(QByteArrayView bytes, HttpInput input)
{
    if (bytes.size() > maxHttpResponseSize)
        return oversizedHttp();
    Expected<std::optional<HttpResponse>> response = completeResponseIn(bytes, input);
    if (response && !*response && input == HttpInput::Ended)
        return invalidHttp("incomplete");
    return response;
}
} // namespace Core
