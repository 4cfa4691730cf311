// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFile>
#include <QTemporaryDir>

#include <cstdio>
#include <cstdlib>

namespace Testing
{
// Redirects the settings and state of this process and its children to a temporary folder, so that
// the user's data is neither read nor written. Create it first in main().
class PrivateData
{
public:
    PrivateData()
    {
        if (!m_folder.isValid()) {
            std::fprintf(stderr, "Cannot create a temporary folder: %s\n",
                         qPrintable(m_folder.errorString()));
            std::exit(EXIT_FAILURE);
        }
        // BINOME_DATA overrides the portable folder and the standard locations on every platform.
        redirect("BINOME_DATA", "binome");
        // Qt stores its own files here, such as the state of file dialogs.
        redirect("XDG_CONFIG_HOME", "config");
        redirect("XDG_DATA_HOME", "data");
        qputenv("DBUS_SYSTEM_BUS_ADDRESS", "disabled:"); // an action would contact logind
    }

private:
    void redirect(const char *variable, const char *name) const
    {
        qputenv(variable, QFile::encodeName(m_folder.filePath(QString::fromLatin1(name))));
    }

    QTemporaryDir m_folder;
};
} // namespace Testing
