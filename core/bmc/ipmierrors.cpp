// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/ipmierrors.h"

#include <OpenIPMI/ipmi_err.h>
#include <cerrno>

namespace Core
{
const BmcErrorTemplate wrongPassword{
    ErrorKind::AuthRefused, QT_TRANSLATE_NOOP("Core", "The BMC %1 rejected the password.")};
const BmcErrorTemplate unknownUser{
    ErrorKind::AuthRefused, QT_TRANSLATE_NOOP("Core", "The BMC %1 does not recognize this user.")};
const BmcErrorTemplate noFreeSession{
    ErrorKind::Refused, QT_TRANSLATE_NOOP("Core", "The BMC %1 has reached its session limit.")};
const BmcErrorTemplate privilegeTooLow{
    ErrorKind::Refused,
    QT_TRANSLATE_NOOP("Core",
                      "The user has insufficient privileges on the BMC %1. Power control requires "
                      "OPERATOR, and reading the power state requires USER.")};
const BmcErrorTemplate silentBmc{ErrorKind::Unreachable,
                                 QT_TRANSLATE_NOOP("Core", "The BMC %1 is not responding.")};
const BmcErrorTemplate unknownHost{
    ErrorKind::Unreachable,
    QT_TRANSLATE_NOOP("Core", "The address of the BMC %1 cannot be resolved.")};
const BmcErrorTemplate outcomeUnknown{
    ErrorKind::Timeout,
    QT_TRANSLATE_NOOP("Core",
                      "The BMC %1 did not respond to the power command. The command may or may not "
                      "have been executed.")};
const BmcErrorTemplate unusableLogin{
    ErrorKind::AuthRefused,
    QT_TRANSLATE_NOOP("Core",
                      "The credentials for the BMC %1 are too long: IPMI allows 16 bytes for the "
                      "user name and 20 for the password.")};

namespace
{
constexpr BmcErrorTemplate noSharedSuite{
    ErrorKind::Refused,
    QT_TRANSLATE_NOOP("Core",
                      "The BMC %1 does not accept cipher suite 3, and probably requires suite 17. "
                      "Use Redfish, or connect through a node.")};
constexpr BmcErrorTemplate noIpmiResponse{
    ErrorKind::Unreachable,
    QT_TRANSLATE_NOOP("Core",
                      "The BMC %1 is not responding. IPMI over LAN may be disabled, a firewall may "
                      "block UDP, or the BMC may have no power.")};
constexpr BmcErrorTemplate olderProtocol{
    ErrorKind::Refused,
    QT_TRANSLATE_NOOP("Core",
                      "The BMC %1 only supports IPMI 1.5, which Binôme does not use. Connect "
                      "through a node instead.")};
constexpr BmcErrorTemplate genericBmcError{
    ErrorKind::CommandFailed, QT_TRANSLATE_NOOP("Core", "The BMC %1 returned an error.")};
constexpr BmcErrorTemplate incompleteAnswer{
    ErrorKind::ParseFailed, QT_TRANSLATE_NOOP("Core", "The BMC %1 sent an incomplete response.")};
constexpr BmcErrorTemplate notIpmi{
    ErrorKind::ParseFailed,
    QT_TRANSLATE_NOOP("Core", "The BMC %1 sent an invalid IPMI 2.0 response.")};
constexpr BmcErrorTemplate invalidInCurrentState{
    ErrorKind::Refused,
    QT_TRANSLATE_NOOP("Core",
                      "The BMC %1 cannot run this command in the machine's current state.")};
constexpr BmcErrorTemplate busy{ErrorKind::Refused,
                                QT_TRANSLATE_NOOP("Core", "The BMC %1 is busy.")};
constexpr BmcErrorTemplate cancelledBeforeCommand{
    ErrorKind::Cancelled,
    QT_TRANSLATE_NOOP("Core", "Cancelled. No power command was sent to the BMC %1.")};
constexpr BmcErrorTemplate cancelledAfterCommand{
    ErrorKind::Cancelled,
    QT_TRANSLATE_NOOP("Core",
                      "Cancelled after the power command was sent to the BMC %1. The command may "
                      "or may not have been executed.")};

QString codeText(const char *what, int code)
{
    return QStringLiteral("%1 0x%2").arg(QLatin1String(what)).arg(code, 2, 16, QLatin1Char('0'));
}

// Status codes of RMCP+ and RAKP (IPMI 2.0, table 13-15).
Error rmcpError(int code, const BmcAddress &bmc)
{
    const QString detail = codeText("RMCP+ status", code);
    switch (code) {
    case IPMI_RMCPP_UNAUTHORIZED_NAME:
    case IPMI_RMCPP_INVALID_NAME_LENGTH:
        return unknownUser(bmc, detail);
    case IPMI_RMCPP_INVALID_INTEGRITY_CHECK_VALUE:
        return wrongPassword(bmc, detail);
    case IPMI_RMCPP_INVALID_ROLE:
    case IPMI_RMCPP_UNAUTHORIZED_ROLE_OR_PRIVILEGE:
        return privilegeTooLow(bmc, detail);
    case IPMI_RMCPP_INSUFFICIENT_RESOURCES_FOR_SESSION:
    case IPMI_RMCPP_INSUFFICIENT_RESOURCES_FOR_ROLE:
        return noFreeSession(bmc, detail);
    case IPMI_RMCPP_INVALID_AUTHENTICATION_ALGORITHM:
    case IPMI_RMCPP_INVALID_INTEGRITY_ALGORITHM:
    case IPMI_RMCPP_NO_MATCHING_AUTHENTICATION_PAYLOAD:
    case IPMI_RMCPP_NO_MATCHING_INTEGRITY_PAYLOAD:
    case IPMI_RMCPP_INVALID_CONFIDENTIALITY_ALGORITHM:
    case IPMI_RMCPP_NO_CIPHER_SUITE_MATCHES:
        return noSharedSuite(bmc, detail);
    default:
        return genericBmcError(bmc, detail);
    }
}

// Completion codes during session setup; 80h and 81h belong to Set Session Privilege Level.
Error setUpError(int code, const BmcAddress &bmc)
{
    const QString detail = codeText("completion code", code);
    if (code == answerTimedOut)
        return silentBmc(bmc);
    if (code == 0x80 || code == 0x81 || code == IPMI_INSUFFICIENT_PRIVILEGE_CC)
        return privilegeTooLow(bmc, detail);
    if (code == IPMI_OUT_OF_SPACE_CC)
        return noFreeSession(bmc, detail);
    return genericBmcError(bmc, detail);
}

// EINVAL without a log message means that the check of RAKP message 2 failed: a wrong password.
// With a message, it means that the library could not parse a response.
Error invalidArgument(const QString &libraryMessage, const BmcAddress &bmc)
{
    if (libraryMessage.isEmpty())
        return wrongPassword(bmc, QStringLiteral("RAKP 2 HMAC"));
    if (libraryMessage.contains(QLatin1String("algorithm")))
        return noSharedSuite(bmc, libraryMessage);
    return notIpmi(bmc, libraryMessage);
}
} // namespace

Error BmcErrorTemplate::operator()(const BmcAddress &bmc, const QString &detail) const
{
    return {kind, message(sentence, {bmcLabel(bmc)}), detail};
}

QString bmcLabel(const BmcAddress &bmc)
{
    if (bmc.port == (bmc.protocol == BmcProtocol::Redfish ? defaultRedfishPort : defaultIpmiPort))
        return bmc.host;
    const bool colons = bmc.host.contains(u':'); // an IPv6 address
    return (colons ? QStringLiteral("[%1]:%2") : QStringLiteral("%1:%2"))
        .arg(bmc.host, QString::number(bmc.port));
}

bool mayBePrivilegeError(int error)
{
    return error == IPMI_RMCPP_ERR_VAL(IPMI_RMCPP_UNAUTHORIZED_NAME) || error == ENOENT;
}

Error sessionError(int error, const QString &libraryMessage, const BmcAddress &bmc)
{
    if (IPMI_IS_RMCPP_ERR(error))
        return rmcpError(IPMI_GET_RMCPP_ERR(error), bmc);
    if (IPMI_IS_IPMI_ERR(error))
        return setUpError(IPMI_GET_IPMI_ERR(error), bmc);
    switch (error) {
    case EINVAL:
        return invalidArgument(libraryMessage, bmc);
    case ENOENT:
        return olderProtocol(bmc, libraryMessage);
    case ETIMEDOUT:
        return silentBmc(bmc);
    default:
        return genericBmcError(bmc, codeText("error", error));
    }
}

Error unsentError(int error, const BmcAddress &bmc)
{
    return error == EINVAL ? genericBmcError(bmc, codeText("error", error))
                           : sessionError(error, {}, bmc);
}

bool isDoubtfulRejection(const Error &error, bool hasWorked, std::chrono::milliseconds took)
{
    constexpr std::chrono::seconds retransmitsAfter{1}; // OpenIPMI and ipmitool alike
    return qstrcmp(error.what.source, wrongPassword.sentence) == 0
        && (hasWorked || took >= retransmitsAfter);
}

Error chassisError(quint8 completionCode, const BmcAddress &bmc)
{
    const QString detail = codeText("completion code", completionCode);
    switch (completionCode) {
    case answerTimedOut:
        return silentBmc(bmc);
    case IPMI_INSUFFICIENT_PRIVILEGE_CC:
        return privilegeTooLow(bmc, detail);
    case notInPresentState:
        return invalidInCurrentState(bmc, detail);
    case IPMI_NODE_BUSY_CC:
    case IPMI_DEVICE_IN_FIRMWARE_UPDATE_CC:
    case IPMI_BMC_INIT_IN_PROGRESS_CC:
        return busy(bmc, detail);
    default:
        return genericBmcError(bmc, detail);
    }
}

Error withLikelyCause(const Error &error, const BmcAddress &bmc)
{
    const bool isIpmiSilence
        = bmc.protocol != BmcProtocol::Redfish && error.what == silentBmc(bmc).what;
    return isIpmiSilence ? noIpmiResponse(bmc, error.detail) : error;
}

Error noBmcRouteError(const BmcRoute &route)
{
    return {ErrorKind::Unreachable,
            route.through.isEmpty()
                ? Message::tr("This computer has no access to the BMC of %1. No command was sent",
                              {route.of.text()})
                : Message::tr("The BMC of %2 cannot be reached through %1. No command was sent",
                              {route.through.text(), route.of.text()}),
            {}};
}

Error stopped(bool commandSent, const BmcAddress &bmc)
{
    return (commandSent ? cancelledAfterCommand : cancelledBeforeCommand)(bmc);
}

Error malformedResponseError(const BmcAddress &bmc, const QByteArray &answer)
{
    return incompleteAnswer(bmc, QString::fromLatin1(answer.left(32).toHex(' ')));
}
} // namespace Core
