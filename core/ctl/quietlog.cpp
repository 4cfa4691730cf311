// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/quietlog.h"

#include "core/ctl/console.h"

#include <QByteArrayView>
#include <QString>

#include <atomic>

namespace Ctl
{
namespace
{
// Qt's message handler is a plain function, so its state has to be global.
std::atomic<QtMessageHandler> handlerBeforeQuietLog = nullptr;

void printOnlyWarnings(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    const bool isHidden = QByteArrayView(context.category).startsWith("binome.")
        && qEnvironmentVariableIsEmpty("QT_LOGGING_RULES");
    if (const QtMessageHandler before = handlerBeforeQuietLog; before && !isHidden)
        before(type, context, text);
    else if (type != QtDebugMsg && type != QtInfoMsg)
        printErrorLine(text);
}
} // namespace

QuietLog::QuietLog()
{
    handlerBeforeQuietLog = qInstallMessageHandler(printOnlyWarnings);
}

QuietLog::~QuietLog()
{
    qInstallMessageHandler(handlerBeforeQuietLog);
}
} // namespace Ctl
