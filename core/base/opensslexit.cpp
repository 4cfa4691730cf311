// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include <openssl/crypto.h>

// By default, OpenSSL frees its state at exit. A thread can still be using it then: QThread::wait()
// and QThreadPool return before a thread's local storage is destroyed, and a program does not wait
// for a stalled SSH connection. The option counts only before OpenSSL's first use, so it is set
// before main(). core/CMakeLists.txt links this symbol into every program.
extern "C" const int binomeOpenSslOutlivesThreads
    = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
