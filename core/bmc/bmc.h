// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/bmcorder.h"
#include "core/model/facts/machine.h"

#include <QFuture>
#include <QObject>

#include <stop_token>

namespace Core
{
// The service processor that controls a machine's power. Errors: AuthRefused (user or password),
// Refused (privilege too low), Unreachable (no response, and no command was sent), Timeout (a
// command was sent, and its outcome is unknown).
class Bmc : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    virtual QFuture<Expected<PowerState>> power(std::stop_token stop = {}) = 0;
    // Success only means that the BMC accepted the command. The caller verifies with power().
    virtual QFuture<Expected<void>> setPower(PowerState targetState, std::stop_token stop = {}) = 0;
    virtual QFuture<Expected<void>> order(BmcOperation order, std::stop_token stop = {}) = 0;
    // Sends one raw read-only command at USER privilege. The response starts with its completion
    // code, which is not checked here. Fails with Refused if this kind of connection does not
    // support raw commands.
    virtual QFuture<Expected<QByteArray>> query(quint8 netFunction, quint8 command,
                                                const QByteArray &data);
};

enum class BmcProtocol : quint8 {
    Ipmi,
    Redfish,
    Unspecified, // IPMI, or Redfish if IPMI fails and Redfish is detected
};
constexpr int defaultIpmiPort = 623;
constexpr int defaultRedfishPort = 443;

// Where and how to log in; the password comes from cluster.conf on a node or from the keychain and
// is kept in memory only.
struct BmcAddress {
    QString host;
    int port = defaultIpmiPort;
    QString user;
    BmcProtocol protocol = BmcProtocol::Ipmi;
    // Redfish path of the node's system; empty if the BMC has only one.
    QString system = {};
    friend bool operator==(const BmcAddress &, const BmcAddress &) = default;
};
} // namespace Core
