// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/transport.h"

#include "core/base/answer.h"

#include <QElapsedTimer>
#include <QThread>

#include <optional>

namespace Core
{
namespace
{
// Runs one command from start() to its result. It is a child of the transport and lives in its
// thread.
class Run : public QObject
{
public:
    Run(Transport *transport, const Command &command, std::shared_ptr<Answer<CommandOutput>> answer,
        Transport::Listener outputListener)
        : QObject(transport), m_command(command), m_answer(std::move(answer)),
          m_outputListener(std::move(outputListener))
    {
    }

    void begin(Transport *transport, const std::stop_token &stop)
    {
        m_clock.start();
        m_stop.emplace(stop, [this] {
            QMetaObject::invokeMethod(
                this, [this] { stopped(); }, Qt::QueuedConnection);
        });
        if (stop.stop_requested())
            return;
        m_stream = transport->start(m_command);
        connect(m_stream.get(), &Stream::data, this, &Run::takeOutput);
        connect(m_stream.get(), &Stream::errorData, this, &Run::appendErrorOutput);
        connect(m_stream.get(), &Stream::closed, this, &Run::handleCommandExit);
    }

private:
    void takeOutput(const QByteArray &bytes)
    {
        if (m_outputListener)
            m_outputListener(bytes);
        m_output.out += bytes;
        if (m_output.out.size() > m_command.outputCap) {
            finish(failure(
                ErrorKind::ParseFailed,
                Message::tr("The command output exceeded %1", {Bytes{m_command.outputCap}})));
        }
    }

    // The first lines explain a failure. The rest is dropped, which is not an error.
    void appendErrorOutput(const QByteArray &bytes)
    {
        if (m_outputListener)
            m_outputListener(bytes);
        m_output.err += bytes.left(m_command.outputCap - m_output.err.size());
    }

    void handleCommandExit(const Expected<int> &exitCode)
    {
        if (!exitCode)
            return finish(tl::unexpected(exitCode.error()));
        m_output.exitCode = *exitCode;
        m_output.duration = std::chrono::milliseconds(m_clock.elapsed());
        finish(std::move(m_output));
    }

    void stopped()
    {
        m_stream.reset(); // now rather than on deletion, so the remote command ends at once
        finish(failure(ErrorKind::Cancelled, Message::tr("Cancelled")));
    }

    void finish(Expected<CommandOutput> result)
    {
        if (m_stream)
            m_stream->disconnect(this);
        m_answer->setAnswer(std::move(result));
        deleteLater(); // with the stream; we may be inside one of its signals
    }

    Command m_command;
    std::shared_ptr<Answer<CommandOutput>> m_answer;
    Transport::Listener m_outputListener;
    CommandOutput m_output;
    QElapsedTimer m_clock;
    std::unique_ptr<Stream> m_stream;
    // Last, so that it is destroyed first: that waits for a stop callback that is running.
    std::optional<std::stop_callback<std::function<void()>>> m_stop;
};
} // namespace

QFuture<Expected<CommandOutput>> Transport::run(const Command &command, std::stop_token stop,
                                                Listener outputListener)
{
    const auto answer = std::make_shared<Answer<CommandOutput>>();
    const QFuture<Expected<CommandOutput>> future = answer->future();
    const auto begin = [this, command, answer, stop = std::move(stop),
                        outputListener = std::move(outputListener)] {
        (new Run(this, command, answer, outputListener))->begin(this, stop);
    };
    // In the transport's own thread, start at once to keep the order of run() and start() calls.
    if (QThread::currentThread() == thread())
        begin();
    else
        QMetaObject::invokeMethod(this, begin, Qt::QueuedConnection);
    return future;
}
} // namespace Core
