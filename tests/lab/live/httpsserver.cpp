// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "httpsserver.h"

#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>
#include <sstream>

namespace Lab
{

namespace
{

constexpr std::size_t largestHttpRequest = 65536;

std::shared_ptr<SSL_CTX> selfSignedContext(const std::string &name)
{
    constexpr long year = 365L * 24 * 3600;
    const std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
    const std::shared_ptr<EVP_PKEY> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"),
                                        EVP_PKEY_free);
    const std::shared_ptr<X509> certificate(X509_new(), X509_free);
    if (!context || !key || !certificate)
        return {};
    X509_NAME *subject = X509_get_subject_name(certificate.get());
    X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_ASC,
                               reinterpret_cast<const unsigned char *>(name.c_str()), -1, -1, 0);
    X509_set_issuer_name(certificate.get(), subject);
    ASN1_INTEGER_set(X509_get_serialNumber(certificate.get()), 1);
    X509_gmtime_adj(X509_getm_notBefore(certificate.get()), 0);
    X509_gmtime_adj(X509_getm_notAfter(certificate.get()), year);
    X509_set_pubkey(certificate.get(), key.get());
    const bool ready = X509_sign(certificate.get(), key.get(), EVP_sha256()) > 0
        && SSL_CTX_use_certificate(context.get(), certificate.get()) == 1
        && SSL_CTX_use_PrivateKey(context.get(), key.get()) == 1;
    return ready ? context : nullptr;
}

// Removes the first request from the input, if it is complete.
std::optional<HttpRequest> takeHttpRequest(std::string &input)
{
    const std::size_t headEnd = input.find("\r\n\r\n");
    if (headEnd == std::string::npos)
        return std::nullopt;
    HttpRequest request;
    std::istringstream head(input.substr(0, headEnd + 2));
    std::string line;
    head >> request.method >> request.target;
    std::getline(head, line);
    for (std::string name; std::getline(head, name, ':') >> std::ws && std::getline(head, line);) {
        std::transform(name.begin(), name.end(), name.begin(),
                       [](unsigned char letter) { return std::tolower(letter); });
        request.headers[name] = line.substr(0, line.find('\r'));
    }
    const std::size_t size = std::strtoul(request.headers["content-length"].c_str(), nullptr, 10);
    if (input.size() - headEnd - 4 < size)
        return std::nullopt;
    request.body = input.substr(headEnd + 4, size);
    input.erase(0, headEnd + 4 + size);
    return request;
}

std::string httpText(const HttpReply &reply)
{
    std::string text = "HTTP/1.1 " + std::to_string(reply.status)
        + (reply.status < 300 ? " OK" : " Error") + "\r\nOData-Version: 4.0\r\n" + reply.headers;
    if (reply.status != 204)
        text += "Content-Type: application/json\r\nContent-Length: "
            + std::to_string(reply.json.size()) + "\r\n";
    return text + "\r\n" + reply.json;
}

} // namespace

struct HttpsServer::Client {
    Fd socket;
    std::shared_ptr<SSL> tls;
    std::string input;
};

HttpsServer::HttpsServer(Loop &loop, const Endpoint &endpoint, Handler handler)
    : m_loop(loop), m_handler(std::move(handler)), m_tls(selfSignedContext(endpoint.address))
{
    Fd socket(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    const sockaddr_in address = socketAddress(endpoint);
    if (!m_tls || !socket
        || ::bind(socket.get(), reinterpret_cast<const sockaddr *>(&address), sizeof address) != 0
        || ::listen(socket.get(), 16) != 0)
        return;
    m_listener = std::move(socket);
    m_loop.watch(m_listener.get(), EPOLLIN, [this](std::uint32_t) { accept(); });
}

HttpsServer::~HttpsServer()
{
    for (const auto &[fd, client] : m_clients)
        m_loop.unwatch(fd);
    if (m_listener)
        m_loop.unwatch(m_listener.get());
}

void HttpsServer::accept()
{
    auto client = std::make_unique<Client>();
    client->socket.reset(
        ::accept4(m_listener.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    client->tls.reset(SSL_new(m_tls.get()), SSL_free);
    if (!client->socket || !client->tls)
        return;
    const int fd = client->socket.get();
    const int on = 1;
    ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    SSL_set_fd(client->tls.get(), fd);
    SSL_set_accept_state(client->tls.get());
    m_clients[fd] = std::move(client);
    m_loop.watch(fd, EPOLLIN, [this, fd](std::uint32_t) {
        if (serve(*m_clients.at(fd)))
            return;
        m_loop.unwatch(fd);
        m_clients.erase(fd);
    });
}

// Replies are small, so a client whose socket cannot take one is not reading and is dropped.
bool HttpsServer::serve(Client &client)
{
    std::array<char, 4096> bytes{};
    while (client.input.size() < largestHttpRequest) {
        ERR_clear_error();
        const int count = SSL_read(client.tls.get(), bytes.data(), static_cast<int>(bytes.size()));
        if (count <= 0)
            return SSL_get_error(client.tls.get(), count) == SSL_ERROR_WANT_READ;
        client.input.append(bytes.data(), static_cast<std::size_t>(count));
        while (const std::optional<HttpRequest> request = takeHttpRequest(client.input)) {
            const std::string reply = httpText(m_handler(*request));
            if (SSL_write(client.tls.get(), reply.data(), static_cast<int>(reply.size())) <= 0)
                return false;
        }
    }
    return false;
}

} // namespace Lab
