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
    QString profile; // name of a saved cluster or a file; empty: the last one
    bool demo = false;
    QString replay; // file of a recording; empty: none
    QString tour; // folder; empty: no tour
    QStringList pages; // ids of the only pages that the tour saves; empty: the full tour
    std::optional<Core::Language> language; // overrides the settings for this run
    std::optional<Core::Theme> theme;
    // Set when the program only has to print a text and exit.
    QString output;
    int exitCode = 0; // 64: usage error
    bool done = false;

    // Tours, training and replays open their own window, even if an instance is running.
    bool ownWindow() const { return demo || !replay.isEmpty() || !tour.isEmpty(); }
};
Options parsedOptions(const QStringList &arguments);
} // namespace Gui
