// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <utility>
#include <vector>

namespace Core
{
// A secret in memory. It is overwritten on destruction, is not implicitly shared like QByteArray,
// and cannot be printed. Each copy is independent and is overwritten separately.
class Password
{
public:
    Password() = default;
    explicit Password(QByteArrayView text) : m_bytes(text.begin(), text.end()) { }
    Password(const Password &) = default;
    Password(Password &&other) noexcept = default;
    Password &operator=(Password other) noexcept
    {
        m_bytes.swap(other.m_bytes);
        return *this;
    }
    ~Password() { overwrite(m_bytes.data(), m_bytes.size()); }
    QByteArrayView view() const { return {m_bytes.data(), qsizetype(m_bytes.size())}; }

    // Writes zeroes in a way that the optimiser cannot remove as a dead store.
    static void overwrite(char *bytes, size_t count)
    {
        for (volatile char *at = bytes; count > 0; ++at, --count)
            *at = '\0';
    }

private:
    std::vector<char> m_bytes;
};
} // namespace Core
