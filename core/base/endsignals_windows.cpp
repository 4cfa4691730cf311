// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/endsignals.h"

#include <QCoreApplication>

#include <windows.h>

#include <atomic>

namespace Core
{
namespace
{
std::function<void()> endSignalHandler;
std::atomic<bool> wasEndRequested = false;

// Returns false if the end was already requested.
bool requestEnd()
{
    if (wasEndRequested.exchange(true))
        return false;
    QMetaObject::invokeMethod(
        qApp, [] { endSignalHandler(); }, Qt::QueuedConnection);
    return true;
}

// Runs on a thread that Windows creates. Returning FALSE terminates the program at once.
BOOL WINAPI handleConsoleEvent(DWORD event)
{
    if (event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT)
        return requestEnd() ? TRUE : FALSE;
    if (event == CTRL_CLOSE_EVENT) {
        // Any return from this event terminates the program. The wait ends when the main thread
        // exits, or when Windows gives up after 5 s.
        requestEnd();
        ::Sleep(INFINITE);
    }
    return FALSE;
}
} // namespace

void onEndSignal(std::function<void()> handler)
{
    endSignalHandler = std::move(handler);
    ::SetConsoleCtrlHandler(handleConsoleEvent, TRUE);
}
} // namespace Core
