// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/watch.h"
#include "core/ctl/console.h"

namespace Ctl
{
int runWatch(const CommandLine &)
{
    return ended(WrongUsage,
                 Core::Message::tr("The watch command requires Linux. Run it on a Linux machine "
                                   "outside the cluster."));
}
} // namespace Ctl
