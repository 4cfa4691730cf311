// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/probestream.h"

#include "core/base/log.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto longestSilence = 15s; // a third of the reader's $CONSOLE_TIMEOUT
constexpr auto recentPing = 100ms;

QList<qint64> outputCapsOf(const QList<Probe> &probes)
{
    QList<qint64> caps;
    for (const Probe &probe : probes)
        caps << probe.outputCap;
    return caps;
}
} // namespace

Error probeTimeoutError(const Probe &probe)
{
    return {ErrorKind::Timeout, Message::tr("No response within %1", {probe.timeout}), {}};
}

ProbeResult missingProbeResult(const NodeName &machine, const Probe &probe, const Clock &clock,
                               const Error &error)
{
    ProbeResult result;
    result.machine = machine;
    result.probe = probe.id;
    result.at = clock.now();
    result.error = error;
    return result;
}

ProbeStream::ProbeStream(ProbeStreamSetup setup, Transport &transport, const Clock &clock,
                         QObject *parent)
    : QObject(parent), m_setup(std::move(setup)), m_clock(clock), m_parser({}, {})
{
    const QByteArray nonce = randomNonce();
    m_parser = FrameParser(nonce, outputCapsOf(m_setup.probes));
    m_waitingSince = m_clock.elapsed();
    m_lastWrite = m_waitingSince;
    Command command
        = channelCommand({m_setup.probes, nonce, m_setup.marker, m_setup.channel}, m_setup.sudo);
    command.claim = m_setup.claim;
    m_stream = transport.start(command);
    connect(m_stream.get(), &Stream::data, this, &ProbeStream::handleOutput);
    connect(m_stream.get(), &Stream::closed, this, &ProbeStream::end);
    connect(m_stream.get(), &Stream::errorData, this,
            [this](const QByteArray &bytes) { m_errorTail = (m_errorTail + bytes).right(1024); });
}

void ProbeStream::ask(const QList<int> &indexes, bool withEcho, bool ignoreTraces)
{
    Q_ASSERT(idle());
    QByteArray line;
    if (withEcho) {
        line += '!';
        m_pings << std::chrono::steady_clock::now();
    }
    for (const int index : indexes) {
        line += line.isEmpty() ? "" : " ";
        line += ignoreTraces && index == indexes.first() ? "+" : "";
        line += QByteArray::number(index);
    }
    m_requestedProbes = indexes;
    m_done.clear();
    m_waitingSince = m_clock.elapsed();
    m_overdueReported = false;
    m_lastWrite = m_waitingSince;
    m_stream->write(line + '\n');
}

void ProbeStream::ping()
{
    // Two pending pings are enough; more would only burden a recovering machine.
    if (!hasReceivedHello() || m_finishing || m_ended || m_pings.size() >= 2)
        return;
    m_pings << std::chrono::steady_clock::now();
    m_lastWrite = m_clock.elapsed();
    m_stream->write("!\n");
}

bool ProbeStream::requestEcho()
{
    const auto now = std::chrono::steady_clock::now();
    if (m_pings.isEmpty())
        ping();
    // The shell loop echoes only between probes.
    return m_reader == ReaderKind::Perl && !m_pings.isEmpty() && now - m_pings.first() < recentPing;
}

void ProbeStream::pingIfSilent()
{
    if (m_clock.elapsed() - m_lastWrite >= longestSilence)
        ping();
}

void ProbeStream::finish()
{
    if (m_finishing || m_ended)
        return;
    m_finishing = true;
    m_stream->closeInput();
}

std::chrono::milliseconds ProbeStream::deadline() const
{
    if (!hasReceivedHello())
        return 10s;
    return m_setup.probes.at(m_requestedProbes.first()).timeout + 1s;
}

QList<int> ProbeStream::running() const
{
    const auto isCommand = [this](int index) { return m_setup.probes.at(index).file.isEmpty(); };
    if (m_requestedProbes.isEmpty() || !mayBufferResults(m_setup.channel)
        || !isCommand(m_requestedProbes.first()))
        return m_requestedProbes.mid(0, 1);
    QList<int> commands;
    std::copy_if(m_requestedProbes.cbegin(), m_requestedProbes.cend(), std::back_inserter(commands),
                 [&](int index) { return isCommand(index) && !m_done.contains(index); });
    return commands;
}

void ProbeStream::keepAlive(const QStringList &plainIds)
{
    for (const int index : running()) {
        const Probe &probe = m_setup.probes.at(index);
        if (probe.file.isEmpty() && !plainIds.contains(QString::fromLatin1(plainId(probe.id))))
            m_done << index;
    }
}

std::optional<QList<int>> ProbeStream::takeOverdueProbes()
{
    const bool waiting = !hasReceivedHello() || !m_requestedProbes.isEmpty();
    if (m_ended || m_overdueReported || !waiting
        || m_clock.elapsed() - m_waitingSince <= deadline())
        return std::nullopt;
    m_overdueReported = true;
    return running();
}

void ProbeStream::handleOutput(const QByteArray &bytes)
{
    if (m_broken || m_ended)
        return;
    const Expected<QList<Frame>> frames = m_parser.feed(bytes);
    if (!frames) {
        fail(frames.error());
        return;
    }
    for (const Frame &frame : *frames) {
        if (m_broken)
            return;
        takeFrame(frame);
    }
}

void ProbeStream::takeFrame(const Frame &frame)
{
    switch (frame.kind) {
    case FrameKind::Hello:
        m_overdueReported = false;
        m_reader = frame.reader;
        if (m_reader != ReaderKind::None)
            emit started();
        else
            fail({ErrorKind::CommandFailed,
                  Message::tr("Probes are disabled because the machine has no `timeout` command to "
                              "stop them"),
                  {}});
        return;
    case FrameKind::Echo:
        takeEcho();
        return;
    case FrameKind::Moved:
        emit moved(frame.index);
        return;
    case FrameKind::Answer:
    case FrameKind::Same:
    case FrameKind::TooMuch:
        takeResultFrame(frame);
        return;
    }
}

void ProbeStream::takeEcho()
{
    if (m_pings.isEmpty())
        return;
    const auto taken = std::chrono::steady_clock::now() - m_pings.takeFirst();
    emit echoed(std::chrono::duration_cast<std::chrono::microseconds>(taken));
}

void ProbeStream::takeResultFrame(const Frame &frame)
{
    const bool same = frame.kind == FrameKind::Same;
    if (m_requestedProbes.value(0, -1) != frame.index || (same && !m_last.contains(frame.index))) {
        fail({ErrorKind::ParseFailed, Message::tr("The machine sent an unexpected response"),
              m_setup.probes.at(frame.index).id.text()});
        return;
    }
    m_requestedProbes.removeFirst();
    if (timedOut(frame.status))
        m_requestedProbes.clear(); // the script skipped the rest of the line
    m_waitingSince = m_clock.elapsed();
    m_overdueReported = false;
    const ProbeResult result = resultOf(frame);
    m_last.insert(frame.index, result);
    emit answered(frame.index, result, same);
}

ProbeResult ProbeStream::resultOf(const Frame &frame)
{
    const Probe &probe = m_setup.probes.at(frame.index);
    ProbeResult result = frame.kind == FrameKind::Same ? m_last.value(frame.index) : ProbeResult();
    result.duration = frame.duration;
    result.at = m_clock.now();
    if (frame.kind == FrameKind::Same)
        return result;
    result.machine = m_setup.machine;
    result.probe = probe.id;
    result.exitCode = frame.status;
    result.output = frame.output;
    result.errors = frame.errors;
    if (frame.kind == FrameKind::TooMuch)
        result.error = Error{ErrorKind::ParseFailed,
                             Message::tr("The output is larger than %1", {Bytes{probe.outputCap}}),
                             {}};
    return result;
}

void ProbeStream::fail(const Error &error)
{
    qCWarning(lcCollect) << m_setup.machine.text() << "channel" << int(m_setup.channel)
                         << logText(error.what) << error.detail;
    m_broken = true;
    finish();
    emit broken(error);
}

// A message such as "sudo: a password is required" is more useful than "channel closed".
Error ProbeStream::exitError(int status) const
{
    const QString stderrText = QString::fromUtf8(redacted(m_errorTail)).trimmed();
    if (hasReceivedHello())
        return {ErrorKind::Unreachable, Message::tr("The channel to the machine was closed"),
                stderrText};
    if (stderrText.isEmpty())
        return {ErrorKind::CommandFailed,
                Message::tr("The login shell exited with status %1 instead of running the probes",
                            {QString::number(status)}),
                {}};
    return {ErrorKind::CommandFailed,
            Message::tr("Cannot query the machine: %1", {stderrText.section(u'\n', -1)}),
            stderrText};
}

void ProbeStream::end(const Expected<int> &status)
{
    if (m_ended)
        return;
    m_ended = true;
    const Error error = status ? exitError(*status) : status.error();
    const QList<int> unanswered = std::exchange(m_requestedProbes, {});
    for (const int index : unanswered)
        emit answered(index,
                      missingProbeResult(m_setup.machine, m_setup.probes.at(index), m_clock, error),
                      false);
    if (!hasReceivedHello() && !m_broken)
        emit broken(error);
    emit closed();
}
} // namespace Core
