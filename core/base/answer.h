// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QPromise>

#include <atomic>

namespace Core
{
// The single result of an asynchronous call, delivered even if the holder is destroyed: the first
// value given, or Cancelled if none is. Any thread.
template <typename T> class Answer
{
public:
    Answer() { m_promise.start(); }
    ~Answer() { setAnswer(failure(ErrorKind::Cancelled, Message::tr("Cancelled"))); }
    Q_DISABLE_COPY_MOVE(Answer)
    QFuture<Expected<T>> future() const { return m_promise.future(); }
    void setAnswer(Expected<T> result)
    {
        if (m_isFinished.test_and_set())
            return;
        m_promise.addResult(std::move(result));
        m_promise.finish();
    }

private:
    QPromise<Expected<T>> m_promise;
    std::atomic_flag m_isFinished;
};
} // namespace Core
