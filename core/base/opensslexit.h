// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// By default, OpenSSL frees its state at exit. A thread can still be using it then: QThread::wait()
// and QThreadPool return before a thread's local storage is destroyed, and a program does not wait
// for a stalled SSH connection. Initializing this variable disables the cleanup, which is possible
// only before OpenSSL's first use. core/CMakeLists.txt links it into every program.
extern "C" const int binomeOpenSslOutlivesThreads;
