// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/access/rfbgreeting.h"
#include "core/transport/transport.h"

#include <QDateTime>
#include <QPointer>
#include <QTcpServer>
#include <QTimer>

class QTcpSocket;

namespace Core
{
// Runs qm on the guest's node, with VNC on its standard input and output. The one-time password is
// the first input line, so it appears on no command line. A POSIX shell reads a pipe or socket byte
// by byte up to the line end (XCU, read) and leaves the rest to qm. Since 3.1-18, qemu-server takes
// the password from LC_PVE_TICKET and expires it after 30 s.
Command vncProxyCommand(int guest);

// A one-time VNC password from the system's random generator. It has eight characters, the most
// that VNC uses (RFC 6143, 7.2.2), out of 57 that are easy to distinguish.
QByteArray oneTimePassword();

// Connects a local viewer to the console of one guest. Accepts exactly one connection on a port of
// 127.0.0.1 and forwards it through the session to qm on the node. The remote process starts when
// the viewer connects; when either side ends, so does the other. Buffers are bounded. Main thread;
// deleting the object closes both sides.
class GuestConsole : public QObject
{
    Q_OBJECT
public:
    enum class State : quint8 { Waiting, Open, Ended };
    using Start = std::function<std::unique_ptr<Stream>()>; // runs vncProxyCommand()
    struct Place {
        int guest = 0;
        NodeName node;
    };

    // `viewerTimeout`: how long to wait for the viewer to connect.
    GuestConsole(Start start, Place place,
                 std::chrono::milliseconds viewerTimeout = std::chrono::seconds(60));
    // A console that cannot be opened. ended() reports the error after the constructor returns.
    GuestConsole(const Error &error, Place place);
    ~GuestConsole() override;

    const Place &place() const { return m_place; }
    State state() const { return m_state; }
    // The local port on 127.0.0.1, or 0 if there is none.
    quint16 port() const { return m_port; }
    // Empty once the console has ended. For the viewer only: never log it or pass it in argv or the
    // environment.
    const QByteArray &password() const { return m_password; }
    // A viewer reads its password file, or prompts for the password, only after it has connected.
    bool needsPassword() const;
    QDateTime since() const { return m_since; } // when the console was opened (UTC)
    void close(); // called when the user closes the console

signals:
    void opened(); // a viewer has connected
    void passwordSent();
    // Emitted exactly once, without an error if the viewer or the user closed the console.
    void ended(const std::optional<Core::Error> &reason);

private:
    void accept();
    void forwardToNode();
    void forwardToViewer(const QByteArray &bytes);
    void updateFlowControl();
    void end(const std::optional<Error> &reason);

    const Start m_start;
    const Place m_place;
    State m_state = State::Waiting;
    quint16 m_port = 0;
    QByteArray m_password;
    QDateTime m_since;
    QTcpServer m_server;
    QTimer m_viewerTimer;
    RfbGreeting m_greeting;
    QByteArray m_stderrTail; // tail of the remote process's stderr
    QPointer<QTcpSocket> m_viewer;
    std::unique_ptr<Stream> m_stream;
    qint64 m_bytesFromViewer = 0;
    bool m_isStreamPaused = false;
};
} // namespace Core
