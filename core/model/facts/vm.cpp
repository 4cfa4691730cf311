// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/vm.h"

#include <QStringBuilder>

namespace Core
{
namespace
{
constexpr int highestPveId = 999'999'999; // the highest Proxmox VE guest id
}

// FNV-1a, so that the id is the same on every console and after a restart.
int idFromGuestName(const QString &name)
{
    quint32 sum = 2'166'136'261U;
    for (const char byte : name.toUtf8())
        sum = (sum ^ quint8(byte)) * 16'777'619U;
    return highestPveId + 1 + int(sum % 1'000'000'000U);
}

bool isIdFromGuestName(int id)
{
    return id > highestPveId;
}

QString shortGuestName(int id, const VmName &name)
{
    return id > highestPveId && !name.isEmpty() ? name.text() : QString::number(id);
}

QString longGuestName(int id, const VmName &name)
{
    return id > highestPveId || name.isEmpty() ? shortGuestName(id, name)
                                               : QString(QString::number(id) % u' ' % name.text());
}
} // namespace Core
