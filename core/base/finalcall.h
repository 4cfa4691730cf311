// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>

class QObject;

namespace Core
{
// Queues a call that may end the receiver's thread, after the calls already queued. Does not block.
//
// Qt queues an event first, and then wakes the receiver's event dispatcher without a lock. A thread
// that handles the event and ends in between destroys the dispatcher, and the sender crashes. This
// call starts only once the sender has finished with the dispatcher.
void postFinalCall(QObject *receiver, std::function<void()> call);
} // namespace Core
