// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QStringList>

#include <optional>

namespace Gui
{
// How the password is passed to a local VNC viewer. It is never on the command line.
enum class ViewerKind : quint8 {
    ConnectionFile, // virt-viewer: a .vv file, which it deletes itself
    PasswordFile, // vncviewer of TigerVNC, TightVNC on X11, RealVNC: as vncpasswd writes it
    Asking, // the viewer prompts the user
    AskingByDisplay, // prompts too, and takes a display number (port - 5900)
};
struct ViewerProgram {
    QString program; // an absolute path, or a program name to search for
    ViewerKind kind = ViewerKind::Asking;
};

// The console that a viewer connects to.
struct ViewerTarget {
    QString title;
    quint16 port = 0; // on 127.0.0.1
    QByteArray password;
};

// The first viewer found in `folders`, or in PATH and the usual folders if that is empty.
std::optional<ViewerProgram> viewerProgram(const QStringList &folders = {});

// The viewers to suggest to the user when none is installed.
QStringList viewersToInstall();

// Starts the viewer. The password file is created in `folder` with mode 0600. Returns its path, or
// an empty string if none was written; the caller removes it once the viewer has sent the password.
// Errors: Storage if the file cannot be written; Internal if the viewer did not start.
Core::Expected<QString> openViewer(const ViewerProgram &viewer, const ViewerTarget &goal,
                                   const QString &folder);

// The content of a .vv file; see remote-viewer(1), "CONNECTION FILE". A value ends with its line.
QByteArray connectionFile(const ViewerTarget &goal);
} // namespace Gui
