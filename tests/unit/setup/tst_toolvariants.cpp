// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "tests/testmain.h"
#include "tests/unit/toolsinpath.h"

#include <QProcess>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// The setup's scripts on machines with uutils.
class TstToolVariants : public QObject
{
    Q_OBJECT
private slots:
    void aDetachedCommandShowsItsOutputEarlyAndInFull()
    {
        const ToolsInPath tools;
        tools.add("tail", "true"); // does not follow
        const Command command = detachedCommand(
            {.program = u"sh"_s, .arguments = {u"-c"_s, u"echo a; cat; exit 3"_s}});
        QProcess process;
        process.start(command.program, command.arguments);
        QVERIFY(process.waitForReadyRead());
        process.write("b\n");
        process.closeWriteChannel();
        QVERIFY(process.waitForFinished());
        QCOMPARE(process.readAllStandardOutput(), "a\nb\n");
        QCOMPARE(process.exitCode(), 3);
    }
};

BINOME_TEST(TstToolVariants)
#include "tst_toolvariants.moc"
