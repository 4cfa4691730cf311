// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/conffiles.h"

namespace Core
{
namespace
{
constexpr qint64 mostBytes = 4 * 1024 * 1024; // three files of Document's limit, plus a margin
constexpr const char *script = "for f; do if [ -e \"$f\" ]; then wc -c < \"$f\" || exit; "
                               "cat \"$f\" || exit; else echo -; fi; done; echo .";

// Removes and returns the first line. The wc of busybox pads its output.
QByteArray takeFirstLine(QByteArrayView &rest)
{
    const qsizetype end = rest.indexOf('\n');
    const QByteArrayView line = end < 0 ? rest : rest.first(end);
    rest = end < 0 ? QByteArrayView() : rest.sliced(end + 1);
    return line.trimmed().toByteArray();
}
} // namespace

Command confFilesCommand(const QString &rootPrefix, const ConfigurationFiles &files)
{
    Command command;
    command.program = QStringLiteral("sh");
    command.arguments
        = {QStringLiteral("-c"),         QString::fromLatin1(script), QStringLiteral("sh"),
           rootPrefix + files.committed, rootPrefix + files.pending,  rootPrefix + files.local};
    command.outputCap = mostBytes;
    return command;
}

// If a file changed size while it was read, the next size or the end marker is misplaced.
Expected<ConfFiles> parseConfFiles(const NodeName &node, QByteArrayView answer)
{
    const auto changed = failure(
        ErrorKind::Stale, Message::tr("The file changed while it was being read. Try again"));
    ConfFiles files{node, {}, {}, {}};
    for (std::optional<QByteArray> *file : {&files.committed, &files.pending, &files.local}) {
        const QByteArray head = takeFirstLine(answer);
        if (head == "-")
            continue;
        bool number = false;
        const qlonglong size = head.toLongLong(&number);
        if (!number || size < 0)
            return failure(ErrorKind::ParseFailed,
                           Message::tr("expected a file size in the output"));
        if (size > answer.size())
            return changed;
        *file = answer.first(size).toByteArray();
        answer = answer.sliced(size);
    }
    if (takeFirstLine(answer) != ".")
        return changed;
    return files;
}
} // namespace Core
