// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/linkaddresses.h"

#include <algorithm>

namespace Core
{
bool namesEndOfLink(const Message &error, const Message &downLink)
{
    const QStringList words = logText(error).replace(u'@', u' ').split(u' ');
    // The first argument is the number of the link.
    return std::ranges::any_of(downLink.args.mid(1), [&words](const Argument &end) {
        const QString *address = std::get_if<QString>(&end);
        return address && !address->isEmpty() && words.contains(*address);
    });
}
} // namespace Core
