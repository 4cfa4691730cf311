// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/sbd.h"

#include "core/parse/cursor.h"

namespace Core
{
namespace
{
void takeSbdDeviceLine(SbdDevice &device, Cursor &cursor)
{
    if (cursor.skip("header-watchdog "))
        device.watchdogTimeout = cursor.readRequired<int>();
    else if (cursor.skip("header-msgwait "))
        device.messageWait = cursor.readRequired<int>();
    else if (cursor.skip("slot "))
        device.nodes << QString::fromUtf8(cursor.word());
}
} // namespace

Expected<SbdStatus> parseSbdStatus(QByteArrayView text)
{
    return parsed([text] {
        SbdStatus status;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(lines.number());
            Cursor cursor = lines.cursor();
            if (cursor.skip("running"))
                status.isRunning = true;
            else if (cursor.skip("denied"))
                status.mayReadDevices = false;
            else if (cursor.skip("watchdog "))
                status.watchdogTimeout = cursor.readRequired<int>();
            else if (cursor.skip("qdevice "))
                status.qdeviceSyncTimeout = cursor.readRequired<int>();
            else if (cursor.skip("device "))
                status.devices << SbdDevice{QString::fromUtf8(cursor.rest())};
            else if (!status.devices.isEmpty())
                takeSbdDeviceLine(status.devices.last(), cursor);
            else
                throw cursor.failure(Message::tr("the state of a file or device"));
        }
        return status;
    });
}
} // namespace Core
