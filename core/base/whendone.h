// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFutureWatcher>

#include <utility>

namespace Core
{
// Calls handler(result) in the thread of `context` when the future finishes, or does nothing if
// `context` has been destroyed. Qt 6.4's QFuture::then(context, ...) asserts in that case
// (qfuture_impl.h, Continuation::create), and objects here are often closed during a request. Call
// it in the thread of `context`.
template <typename T, typename Handler>
void whenDone(const QFuture<T> &future, QObject *context, Handler handler)
{
    auto *watcher = new QFutureWatcher<T>(context);
    QObject::connect(watcher, &QFutureWatcherBase::finished, context,
                     [watcher, handler = std::move(handler)]() mutable {
                         watcher->deleteLater();
                         if (watcher->future().resultCount() > 0)
                             handler(watcher->future().result());
                     });
    watcher->setFuture(future);
}
} // namespace Core
