// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/settingkeys.h"

#include <QStringList>

#include <optional>

namespace Gui
{
// The command-line options.
struct Options {
    // The name of a saved cluster or a profile file. If empty, the last clusters are opened.
    QString profile;
    QStringList otherProfiles; // opened too, but not shown
    static constexpr QChar profileSeparator = u'\t'; // in a request to the running instance
    bool demo = false;
    QString replay; // the recording to open, if any
    QString tour; // the output folder of the tour, if any
    // The IDs of the pages that the tour saves. If empty, the full tour runs.
    QStringList pages;
    std::optional<Core::Language> language; // overrides the settings for this run
    std::optional<Core::Theme> theme;
    // Set when the program only has to print a text and exit.
    QString output;
    int exitCode = 0; // 64: usage error
    bool done = false;

    // Tours, training and replays open their own window, even if an instance is running.
    bool needsOwnWindow() const { return demo || !replay.isEmpty() || !tour.isEmpty(); }
};
Options parseStartupOptions(const QStringList &arguments);
} // namespace Gui
