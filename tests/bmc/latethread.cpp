// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A thread uses OpenSSL before and after the point at which OpenSSL would clean up at exit. The
// second use must succeed, and LeakSanitizer must find nothing.
#include <openssl/rand.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <semaphore>
#include <thread>

namespace
{
void useOpenSsl()
{
    std::array<unsigned char, 8> bytes{};
    if (RAND_bytes(bytes.data(), int(bytes.size())) == 1)
        return;
    std::fputs("OpenSSL stopped working while a thread was using it\n", stderr);
    std::_Exit(EXIT_FAILURE);
}

class LateThread
{
public:
    LateThread() = default;
    LateThread(const LateThread &) = delete;
    LateThread &operator=(const LateThread &) = delete;
    ~LateThread() { m_exiting.release(); }

    void start()
    {
        m_thread = std::jthread([this] {
            useOpenSsl();
            m_started.release();
            m_exiting.acquire();
            useOpenSsl();
        });
        m_started.acquire();
    }

private:
    std::binary_semaphore m_started{0};
    std::binary_semaphore m_exiting{0};
    std::jthread m_thread;
};
} // namespace

int main()
{
    // Constructed before OpenSSL's first use, so destroyed after a cleanup that this use registers.
    static LateThread thread;
    thread.start();
    return EXIT_SUCCESS;
}
