// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/loglines.h"
#include "core/transport/transport.h"

#include <QTimer>

namespace Core
{
// Follows a log of one machine with one remote process, which ends with this object. Main thread.
// Lines are delivered at most 20 times a second, and only the newest MiB is kept between two
// deliveries. ended() is emitted exactly once, as the last signal.
class LogFollower : public QObject
{
    Q_OBJECT
public:
    // `stream` is a newly started followCommand().
    LogFollower(std::unique_ptr<Stream> stream, NodeName machine, const Redactor &redactor);
    // A follower that cannot start. ended() reports the error after the constructor returns.
    explicit LogFollower(const Error &error);
    ~LogFollower() override;

signals:
    void arrived(const QStringList &lines); // sanitized and redacted
    void bytesDropped(qint64 bytes); // number of bytes dropped before the next lines
    // The error is that of the connection, or has the tool's stderr as its detail. CommandFailed
    // means that the tool exited by itself.
    void ended(const Core::Error &reason);

private:
    void take(const QByteArray &bytes);
    void deliverLines();
    void end(const Expected<int> &exitCode);

    std::unique_ptr<Stream> m_stream;
    const NodeName m_machine;
    const Redactor m_redactor;
    LogLines m_lines;
    QByteArray m_waiting;
    qint64 m_leftOut = 0;
    QByteArray m_stderrTail; // tail of the tool's stderr
    QTimer m_deliveryTimer;
};
} // namespace Core
