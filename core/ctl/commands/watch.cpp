// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/watch.h"

namespace Ctl
{
Subcommand watchSubcommand()
{
    return {.name = "watch",
            .run = runWatch,
            .summary
            = QT_TRANSLATE_NOOP("Core", "monitor clusters, send alerts and export metrics"),
            .manual = "binomectl-watch",
            .forms
            = {{"FILE",
                QT_TRANSLATE_NOOP(
                    "Core",
                    "Monitor the clusters listed in FILE until stopped. They are never changed."),
                QList<Option>{}},
               {"FILE --validate",
                QT_TRANSLATE_NOOP("Core", "Check FILE and the profiles that it names."),
                QList<Option>{validateOption}},
               {"FILE --test [TARGET]",
                QT_TRANSLATE_NOOP("Core", "Send a test message to every target, or to TARGET."),
                QList<Option>{testOption}}},
            .options = {validateOption, testOption},
            .notes = QT_TRANSLATE_NOOP("Core", "Requires Linux."),
            .example = "watch /etc/binome/watch/watch.json --test mail"};
}
} // namespace Ctl
