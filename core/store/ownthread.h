// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFuture>
#include <QPromise>
#include <QThreadPool>

#include <functional>
#include <memory>

namespace Core
{
// A worker thread for disk I/O. It runs jobs in order, and exits after the last one.
class OwnThread
{
public:
    OwnThread()
    {
        m_pool.setMaxThreadCount(1);
        m_pool.setExpiryTimeout(-1); // SQLite's connection belongs to the thread that made it
    }
    // The future always receives the return value of `job`. May be called from any thread.
    template <typename Job> auto run(Job job)
    {
        auto promise = std::make_shared<QPromise<decltype(job())>>();
        promise->start();
        const auto future = promise->future();
        m_pool.start([promise, job = std::move(job)]() mutable {
            promise->addResult(job());
            promise->finish();
        });
        return future;
    }
    // Runs `last` in the worker thread after all queued jobs, and waits for it to finish.
    void end(const std::function<void()> &last)
    {
        m_pool.start(last);
        m_pool.waitForDone();
    }

private:
    QThreadPool m_pool;
};
} // namespace Core
