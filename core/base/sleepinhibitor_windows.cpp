// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/sleepinhibitor.h"

#include "core/base/message.h"

#include <QLoggingCategory>

#include <windows.h>

#include <string>

namespace Core
{
namespace
{
Q_LOGGING_CATEGORY(lcPower, "binome.power", QtInfoMsg)
} // namespace

// Closing the handle withdraws its power requests.
struct SleepInhibitor::Request {
    HANDLE handle;
};

SleepInhibitor::SleepInhibitor()
{
    std::wstring reason = rendered(Message::tr("An action is running on a cluster")).toStdWString();
    REASON_CONTEXT context{};
    context.Version = POWER_REQUEST_CONTEXT_VERSION;
    context.Flags = POWER_REQUEST_CONTEXT_SIMPLE_STRING;
    context.Reason.SimpleReasonString = reason.data();
    HANDLE handle = ::PowerCreateRequest(&context);
    if (handle != INVALID_HANDLE_VALUE)
        m_request = std::make_unique<Request>(Request{handle});
    // With Modern Standby, only the second request keeps a program running once the screen is off.
    if (!m_request || !::PowerSetRequest(handle, PowerRequestSystemRequired)
        || !::PowerSetRequest(handle, PowerRequestExecutionRequired))
        qCInfo(lcPower) << "Sleep is not blocked during the action: Windows refused the request";
}

SleepInhibitor::~SleepInhibitor()
{
    if (m_request)
        ::CloseHandle(m_request->handle);
}
} // namespace Core
