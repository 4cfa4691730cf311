// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/machines/viewer.h"

#include "core/access/des.h"

#include <QDir>
#include <QFile>
#include <QOperatingSystemVersion>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryFile>

namespace Gui
{
namespace
{
constexpr bool onWindows
    = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;

// The supported viewers by program name, in order of preference.
QList<ViewerProgram> knownViewers()
{
    if (onWindows) // TightVNC and RealVNC accept a password only as an argument, so they prompt
        return {{QStringLiteral("remote-viewer.exe"), ViewerKind::ConnectionFile},
                {QStringLiteral("tvnviewer.exe"), ViewerKind::Asking},
                {QStringLiteral("vncviewer.exe"), ViewerKind::Asking}};
    // vncviewer can be any implementation; all of them support -passwd FILE.
    return {{QStringLiteral("remote-viewer"), ViewerKind::ConnectionFile},
            {QStringLiteral("xtigervncviewer"), ViewerKind::PasswordFile},
            {QStringLiteral("xtightvncviewer"), ViewerKind::PasswordFile},
            {QStringLiteral("vncviewer"), ViewerKind::PasswordFile},
            {QStringLiteral("gvncviewer"), ViewerKind::AskingByDisplay}};
}

// Install folders to search besides PATH. Only Windows sets these variables.
QStringList viewerFolders()
{
    QStringList folders;
    for (const char *variable : {"ProgramFiles", "ProgramW6432", "ProgramFiles(x86)"}) {
        const QString programs = QDir::fromNativeSeparators(qEnvironmentVariable(variable));
        if (programs.isEmpty())
            continue;
        for (const QString &virtViewer :
             QDir(programs).entryList({QStringLiteral("VirtViewer*")}, QDir::Dirs))
            folders << programs + u'/' + virtViewer + QStringLiteral("/bin");
        for (const char *folder : {"/TigerVNC", "/TightVNC", "/RealVNC/VNC Viewer"})
            folders << programs + QLatin1String(folder);
    }
    return folders;
}

Core::Expected<QString> writePrivateFile(const QByteArray &bytes, const QString &name)
{
    QTemporaryFile file(name); // created with owner-only permissions
    file.setAutoRemove(false);
    if (!file.open() || file.write(bytes) != bytes.size() || !file.flush()) {
        file.remove();
        return Core::failure(Core::ErrorKind::Storage,
                             Core::Message::tr("Cannot write the viewer file %1", {name}),
                             file.errorString());
    }
    return file.fileName();
}

// Two colons introduce a port; a single colon would introduce a display number.
QStringList viewerArguments(ViewerKind kind, const QString &file, quint16 port)
{
    const QString address = QStringLiteral("127.0.0.1::%1").arg(port);
    switch (kind) {
    case ViewerKind::ConnectionFile:
        return {file};
    case ViewerKind::PasswordFile:
        return {QStringLiteral("-passwd"), file, address};
    case ViewerKind::AskingByDisplay:
        return {QStringLiteral("127.0.0.1:%1").arg(port - 5900)};
    case ViewerKind::Asking:
        break;
    }
    return {address};
}
} // namespace

QStringList viewersToInstall()
{
    return {QStringLiteral("virt-viewer"),
            onWindows ? QStringLiteral("TigerVNC") : QStringLiteral("tigervnc-viewer")};
}

std::optional<ViewerProgram> viewerProgram(const QStringList &folders)
{
    for (const ViewerProgram &known : knownViewers()) {
        QString found = QStandardPaths::findExecutable(known.program, folders);
        if (found.isEmpty() && folders.isEmpty() && !viewerFolders().isEmpty())
            found = QStandardPaths::findExecutable(known.program, viewerFolders());
        if (!found.isEmpty())
            return ViewerProgram{found, known.kind};
    }
    return std::nullopt;
}

QByteArray connectionFile(const ViewerTarget &goal)
{
    QString title = goal.title;
    for (QChar &c : title)
        c = c.category() == QChar::Other_Control ? QChar(u' ') : c;
    return "[virt-viewer]\ntype=vnc\nhost=127.0.0.1\nport=" + QByteArray::number(goal.port)
        + "\npassword=" + goal.password + "\ntitle=" + title.toUtf8() + "\ndelete-this-file=1\n";
}

Core::Expected<QString> openViewer(const ViewerProgram &viewer, const ViewerTarget &goal,
                                   const QString &folder)
{
    Core::Expected<QString> file = QString();
    if (viewer.kind == ViewerKind::ConnectionFile)
        file
            = writePrivateFile(connectionFile(goal), folder + QStringLiteral("/console-XXXXXX.vv"));
    else if (viewer.kind == ViewerKind::PasswordFile)
        file = writePrivateFile(Core::vncPasswordFile(goal.password),
                                folder + QStringLiteral("/console-XXXXXX.vnc"));
    if (!file)
        return file;
    if (QProcess::startDetached(viewer.program, viewerArguments(viewer.kind, *file, goal.port)))
        return file;
    QFile::remove(*file);
    return Core::failure(Core::ErrorKind::Internal,
                         Core::Message::tr("The viewer %1 did not start", {viewer.program}));
}
} // namespace Gui
