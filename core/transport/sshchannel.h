// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/transport/sshlibrary.h"

#include <libssh/callbacks.h>

#include <functional>
#include <utility>
#include <vector>

namespace Core
{
// One channel of a non-blocking session, from queueing to closing. Worker thread. The receiver is
// never called from inside libssh: incoming data is buffered until deliver().
class SshChannel
{
public:
    // A libssh call that performs one step of opening the channel. Returns SSH_OK, SSH_ERROR or
    // SSH_AGAIN; after SSH_AGAIN it is called again.
    using Request = std::function<int(ssh_channel)>;
    struct Receiver {
        std::function<void(const QByteArray &bytes, bool isError)> data;
        std::function<void()> opened;
        std::function<void(const Expected<int> &exitCode)> ended; // exactly once
    };

    SshChannel(ssh_session session, std::vector<Request> requests, Receiver receiver);
    ~SshChannel(); // closes the channel
    Q_DISABLE_COPY_MOVE(SshChannel)

    void write(const QByteArray &bytes);
    void closeInput();
    qsizetype queued() const { return m_input.size() - m_sent; } // bytes not yet sent
    // Returns the number of bytes sent since the last call. To avoid an extra signal, a small write
    // that was sent immediately is reported only if `force` is set.
    qsizetype takeSentByteCount(bool force);
    // While held, incoming data stays in libssh, which then stops extending the window.
    void hold(bool on);

    // Takes a session slot and proceeds as far as possible without blocking. Call it whenever data
    // arrives. Returns true if it made progress.
    bool advance();
    // Passes the buffered data to the receiver, then the exit status if the channel has closed.
    void deliver();
    // Ends the channel immediately with this result. Data that arrives later is dropped.
    void end(const Expected<int> &result);
    // Ends without notifying the receiver.
    void abandon() { m_ended = true; }

    bool started() const { return m_channel != nullptr; }
    bool ended() const { return m_ended; }
    bool remoteEnded() const { return m_remoteClosed || m_exitKnown; }
    // Output received after the channel ended.
    QByteArray takeLateOutput() { return std::exchange(m_out, {}); }
    bool hasPendingOutput() const;
    // Whether the server has yet to answer the open request. Until then the channel cannot be
    // closed, and sshd would keep an abandoned channel for the rest of the connection.
    bool isOpenPending() const;

private:
    enum class Phase : quint8 { Opening, Running, Failed };

    bool create();
    void destroy();
    bool advanceOpening();
    bool advanceWriting();
    void refuse();

    ssh_session m_session;
    ssh_channel m_channel = nullptr; // libssh frees it once the remote side has closed it too
    ssh_channel_callbacks_struct m_callbacks{};
    std::vector<Request> m_requests;
    Receiver m_receiver;
    size_t m_request = 0; // index of the current request
    bool m_reopened = false;
    Phase m_phase = Phase::Opening;
    QByteArray m_out;
    QByteArray m_err;
    QByteArray m_input;
    qsizetype m_sent = 0;
    qsizetype m_newlySent = 0;
    bool m_held = false;
    bool m_waited = false; // data was still queued at the last takeSentByteCount()
    bool m_inputClosed = false;
    bool m_eofSent = false;
    bool m_remoteClosed = false;
    bool m_ended = false;
    bool m_exitKnown = false;
    int m_exitCode = -1;
};
} // namespace Core
