// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/bmc.h"

namespace Core
{
QFuture<Expected<QByteArray>> Bmc::query(quint8, quint8, const QByteArray &)
{
    return QtFuture::makeReadyFuture(Expected<QByteArray>(failure(
        ErrorKind::Refused, Message::tr("This BMC connection can only read the power state"))));
}
} // namespace Core

// The interface has no code of its own. Its meta object is compiled here, so that a program that
// uses it links no unrelated class.
#include "moc_bmc.cpp"
