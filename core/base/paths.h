// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace Core
{
// The program's data folders: under $BINOME_DATA if set, else in the portable folder if it exists,
// else from QStandardPaths. Folders are created on first use. If that fails the path is still
// returned, so that the caller's error message can name it.
QString profileFolder(); // one JSON file per cluster
QString stateFolder(); // audit log, history, known hosts, recordings

// The folder binome-data next to the program, for example on a USB drive; empty if there is none.
QString portableFolder(const QString &programFolder);
} // namespace Core
