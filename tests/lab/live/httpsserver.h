// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "address.h"
#include "loop.h"

#include <map>
#include <memory>
#include <string>

struct ssl_ctx_st;

namespace Lab
{

struct HttpRequest {
    std::string method;
    std::string target; // with the query
    std::map<std::string, std::string> headers; // by lower-case name
    std::string body;
};

struct HttpReply {
    int status = 200;
    std::string json{};
    std::string headers{}; // further lines, each ending in CR LF
};

// HTTP/1.1 over TLS with persistent connections. Like a BMC, it uses a new self-signed certificate.
class HttpsServer
{
public:
    using Handler = std::function<HttpReply(const HttpRequest &)>;
    HttpsServer(Loop &loop, const Endpoint &endpoint, Handler handler);
    ~HttpsServer();
    HttpsServer(const HttpsServer &) = delete;
    HttpsServer &operator=(const HttpsServer &) = delete;

    bool listening() const { return static_cast<bool>(m_listener); }

private:
    struct Client;
    void accept();
    bool serve(Client &client); // false: the connection has ended

    Loop &m_loop;
    Handler m_handler;
    std::shared_ptr<ssl_ctx_st> m_tls;
    Fd m_listener;
    std::map<int, std::unique_ptr<Client>> m_clients;
};

} // namespace Lab
