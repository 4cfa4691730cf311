// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/serveraddress.h"

namespace Core
{
QString hostInAddress(const QString &address)
{
    if (address.startsWith(u'['))
        return address.sliced(1).section(u']', 0, 0);
    if (address.startsWith(u"//"))
        return address.section(u'/', 2, 2);
    return address.count(u':') == 1 ? address.section(u':', 0, 0) : address;
}
} // namespace Core
