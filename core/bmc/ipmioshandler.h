// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

struct os_handler_s;

namespace Core
{
// OpenIPMI's event loop hooks, implemented with QSocketNotifier and QTimer in the calling thread.
// There are no locks, so all library calls must come from one thread. The first call initializes
// the library, which is never shut down because it registers global state. Null if that fails.
os_handler_s *ipmiOsHandler();

// The error that the library logged while handling the current event, or empty. It is often the
// only way to distinguish two of its errors. Never contains a secret.
QString lastIpmiLogError();
} // namespace Core
