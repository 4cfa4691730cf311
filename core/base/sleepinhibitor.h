// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <memory>

namespace Core
{
// Keeps this computer from going to sleep until the object is destroyed or the process ends, even
// by a kill. It never blocks, and does nothing on a system without the facility. A refusal is
// logged. Main thread.
class SleepInhibitor
{
public:
    SleepInhibitor();
    ~SleepInhibitor();
    Q_DISABLE_COPY_MOVE(SleepInhibitor)

private:
    struct Request;
    std::unique_ptr<Request> m_request; // null if none was made
};
} // namespace Core
