// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/target.h"

#include <QMap>

// HTTP requests, through libcurl. They block; any thread.
namespace Watch
{
struct Server {
    QString url;
    QString user = {};
    QString password = {};
    QString token = {}; // a bearer token, for HTTP or XOAUTH2
    QString caFile = {}; // if empty, the system's certificates are used
    QStringList otherSecrets = {}; // parts of the request that no error may quote
};

// These succeed for a 2xx status only, and follow no redirect. An error quotes the reply, and has
// the status as its detail. Its kind is AuthRefused if the server refused the credentials.
SendResult httpGet(const Server &server, const SendLimits &limits);
SendResult httpPostJson(Server server, const QByteArray &json, const SendLimits &limits);
// Returns the first 64 KiB of the reply.
tl::expected<QByteArray, SendError>
httpPostForm(const Server &server, const QMap<QString, QString> &fields, const SendLimits &limits);
} // namespace Watch
