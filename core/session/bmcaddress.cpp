// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/bmcaddress.h"

#include "core/config/writtenaddress.h"

namespace Core
{
namespace
{
constexpr QStringView redfishScheme = u"redfish://";

bool hasRedfishScheme(const QString &written)
{
    return written.startsWith(redfishScheme, Qt::CaseInsensitive);
}

WrittenAddress bmcPartsOf(const QString &written)
{
    return parseWrittenAddress(hasRedfishScheme(written) ? written.mid(redfishScheme.size())
                                                         : written);
}
} // namespace

BmcAddress bmcAddressOf(const QString &written)
{
    const WrittenAddress parts = bmcPartsOf(written);
    if (!hasRedfishScheme(written))
        return {parts.host, parts.port.value_or(defaultIpmiPort), parts.user,
                BmcProtocol::Unspecified};
    const qsizetype system = written.indexOf(u"/redfish/v1/Systems/");
    return {parts.host, parts.port.value_or(defaultRedfishPort), parts.user, BmcProtocol::Redfish,
            system < 0 ? QString() : written.mid(system).trimmed()};
}

BmcEndpoint bmcEndpointOf(const QString &written)
{
    const WrittenAddress parts = bmcPartsOf(written);
    return {parts.host, parts.port, hasRedfishScheme(written)};
}

BmcAddress toRedfishAddress(BmcAddress address)
{
    if (address.protocol != BmcProtocol::Redfish && address.port == defaultIpmiPort)
        address.port = defaultRedfishPort;
    address.protocol = BmcProtocol::Redfish;
    return address;
}
} // namespace Core
