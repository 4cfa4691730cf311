// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/nodesideipmi.h"

#include "core/base/dispatch.h"
#include "core/bmc/ipmierrors.h"
#include "core/collect/probescript.h"

#include <QPromise>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto toolPatience = 30s; // ipmitool itself gives up after some twenty
} // namespace

// As the probes are: sbin is in nobody's PATH.
Command ipmitoolOn(const NodeShell &shell, const FenceLogin &login, const QStringList &words)
{
    Command command
        = shellCommand("LC_ALL=C; export LC_ALL; PATH=$PATH:/usr/sbin:/sbin:/usr/bin:/bin; export "
                       "PATH\n"
                           + ipmitoolLine(login, words),
                       shell.sudo);
    command.input = ipmitoolInput(login);
    command.timeout = toolPatience;
    command.claim = Claim::Acting;
    return command;
}

NodeSideIpmi::NodeSideIpmi(std::function<std::optional<NodeShell>()> shell, FenceLogin login,
                           QObject *parent)
    : Bmc(parent), m_shell(std::move(shell)), m_login(std::move(login))
{
}

template <typename T, typename Read>
QFuture<Expected<T>> NodeSideIpmi::ran(const QStringList &words, std::stop_token stop, Read read)
{
    const std::optional<NodeShell> shell = m_shell();
    if (!shell || shell->transport->state() != TransportState::Ready) {
        QPromise<Expected<T>> promise;
        promise.start();
        promise.addResult(
            Expected<T>(failure(ErrorKind::Unreachable,
                                Message::tr("The node used to query the BMC is not connected"))));
        promise.finish();
        return promise.future();
    }
    const auto dispatch = std::make_shared<Dispatch>();
    Command command = ipmitoolOn(*shell, m_login, words);
    command.dispatch = dispatch;
    return shell->transport->run(command, std::move(stop))
        .then([read, dispatch,
               login = m_login](const Expected<CommandOutput> &output) -> Expected<T> {
            if (output)
                return read(*output, login);
            const bool ordered = std::is_void_v<T> && !dispatch->takeBack();
            const bool unseen = ordered && output.error().kind != ErrorKind::Cancelled;
            return tl::unexpected(unseen ? outcomeUnknown(login.address) : output.error());
        });
}

QFuture<Expected<PowerState>> NodeSideIpmi::power(std::stop_token stop)
{
    return ran<PowerState>(ipmitoolStatus, std::move(stop), ipmitoolPower);
}

QFuture<Expected<void>> NodeSideIpmi::setPower(PowerState wanted, std::stop_token stop)
{
    return ran<void>(ipmitoolWords(wanted), std::move(stop), ipmitoolAccepted);
}

QFuture<Expected<void>> NodeSideIpmi::order(BmcOrder order, std::stop_token stop)
{
    return ran<void>(ipmitoolWords(order), std::move(stop), ipmitoolAccepted);
}
} // namespace Core

#include "moc_nodesideipmi.cpp"
