// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/finalcall.h"

#include <QObject>

#include <memory>
#include <mutex>

namespace Core
{
void postFinalCall(QObject *receiver, std::function<void()> call)
{
    const auto posting = std::make_shared<std::mutex>();
    const std::lock_guard whilePosting(*posting);
    QMetaObject::invokeMethod(
        receiver,
        [posting, call = std::move(call)] {
            const std::lock_guard afterPosting(*posting);
            call();
        },
        Qt::QueuedConnection);
}
} // namespace Core
