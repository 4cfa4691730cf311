// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/fd.h"

#include <netinet/in.h>

#include <string>

namespace Lab
{

struct Endpoint {
    std::string address; // IPv4, dotted
    int port = 0;
};

sockaddr_in socketAddress(const Endpoint &endpoint);
// Returns a free port of that socket type on the address, or 0. Another process could take the port
// before it is used, but only this lab uses the address.
int freePort(const std::string &address, int type);
bool portFree(const Endpoint &endpoint, int type);
// Makes the kernel drop every packet for the socket without a reply, including connection attempts
// and TCP acknowledgements.
void dropAllPackets(int socket);
void acceptPacketsAgain(int socket);
// Makes close() send a TCP reset.
void resetOnClose(int socket);

} // namespace Lab
