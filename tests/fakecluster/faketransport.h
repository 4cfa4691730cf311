// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/transport.h"
#include "tests/fakecluster/owedanswers.h"

#include <QPointer>
#include <QProcess>

#include <limits>

// A machine without a network. Commands run in a local shell, and the connection can be stalled,
// lost or refused. The product's scripts thus run in the shells that they are written for.
namespace Testing
{
// Perl simulates a typical machine. The other kinds lack Perl, and run the probes in the shell.
enum class ShellKind { Dash, Bash, Busybox, Perl };

class FakeTransport : public Core::Transport
{
    Q_OBJECT
public:
    explicit FakeTransport(ShellKind shell = ShellKind::Perl, QObject *parent = nullptr);
    ~FakeTransport() override;

    Core::TransportState state() const override { return m_state; }
    std::optional<Core::Error> lastError() const override { return m_error; }
    void open() override;
    void close() override;
    std::unique_ptr<Core::Stream> start(const Core::Command &command) override;

    // Fault injection.
    void setStalled(bool stalled); // holds back all bytes, but closes nothing
    void inject(const QByteArray &noise); // into every open stream
    void drop(); // the connection ends
    void refuseNext(Core::ErrorKind kind); // the next open() fails with this error
    void holdOpening(bool hold) { m_holdOpening = hold; } // open() stays Connecting
    void ask() { setState(Core::TransportState::NeedsAnswer); }
    void setBanner(const QByteArray &banner) { m_banner = banner; } // sent before each reply
    void setPath(const QString &path) { m_path = path; } // folder prepended to PATH
    void setStreamLimit(int places) { m_streamLimit = places; } // further commands are never sent
    void setDiskFull(bool full) { m_diskFull = full; } // in later streams, no file can grow

    int opened = 0; // times open() was called
    int started = 0; // number of streams started
    int alive() const; // streams whose process runs
    bool awaiting() const; // a script has a pending reply that it can deliver

private:
    void setState(Core::TransportState state);

    ShellKind m_shell;
    Core::TransportState m_state = Core::TransportState::Closed;
    std::optional<Core::Error> m_error;
    std::optional<Core::ErrorKind> m_refuse;
    QByteArray m_banner;
    QString m_path;
    int m_streamLimit = std::numeric_limits<int>::max();
    bool m_holdOpening = false;
    bool m_diskFull = false;
    bool m_stalled = false;
    QList<QPointer<class FakeStream>> m_streams;
};

class FakeStream : public Core::Stream
{
    Q_OBJECT
public:
    FakeStream(const QString &shell, const QStringList &arguments, const QString &path,
               const QByteArray &banner);
    ~FakeStream() override;
    void write(const QByteArray &bytes) override;
    void closeInput() override;
    void setStalled(bool stalled);
    void inject(const QByteArray &noise);
    void lose(Core::ErrorKind kind); // the connection is gone; the process sees end of input
    bool awaiting() const { return m_pendingReplies.any() && !m_stalled && !m_ended && running(); }
    bool running() const { return m_process.state() != QProcess::NotRunning; }

private:
    void pass();
    void end(const Core::Expected<int> &status);

    QProcess m_process;
    QByteArray m_out; // held back while stalled
    QByteArray m_in;
    bool m_closeInput = false;
    bool m_stalled = false;
    bool m_ended = false;
    OwedAnswers m_pendingReplies;
    std::optional<Core::Expected<int>> m_status;
};

// A stream that closes with an error, like the one start() returns if the transport is not Ready.
class FailedStream : public Core::Stream
{
    Q_OBJECT
public:
    explicit FailedStream(const Core::Error &error);
    void write(const QByteArray &) override { }
    void closeInput() override { }
};

// Returns a folder in which `sh` is that shell, or an empty string if the shell is not installed.
QString shellFolder(ShellKind kind);
} // namespace Testing
