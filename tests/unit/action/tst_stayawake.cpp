// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/safefile.h"
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"
#include "tests/unit/toolsinpath.h"

#include <QScopeGuard>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

class TstStayAwake : public QObject
{
    Q_OBJECT
private slots:
    void sleepIsBlockedUntilTheActionEnds()
    {
        const ToolsInPath tools;
        // The subshell outlives a kill of the script, so only the closed pipe releases it.
        tools.add("systemd-inhibit",
                  "cd \"${0%/*}\"; echo \"$*\" >words; (: >held; cat; rm held); exit");
        const auto restoreBus = qScopeGuard([bus = qgetenv("DBUS_SYSTEM_BUS_ADDRESS")] {
            qputenv("DBUS_SYSTEM_BUS_ADDRESS", bus);
        });
        qputenv("DBUS_SYSTEM_BUS_ADDRESS",
                QFile::encodeName(u"unix:path="_s + tools.filePath("bus")));
        const QString held = tools.filePath("held");
        Rig rig;
        rig.plan.steps = {shellScriptStep(u"until [ -e '%1' ]; do sleep 0.01; done"_s.arg(held))};
        const ActionRunPtr run = rig.start();
        QVERIFY(rig.waitForRunEnd(run));
        QCOMPARE(run->outcome().value_or(Outcome{OutcomeKind::Unknown, -1, {}}).kind,
                 OutcomeKind::Done);
        QTRY_VERIFY_WITH_TIMEOUT(!QFile::exists(held), 60'000);
        const QByteArray words = readSmallFile(tools.filePath("words")).value();
        QVERIFY2(words.contains("--what=sleep") && words.contains("--mode=block"),
                 words.constData());
    }
};

BINOME_TEST(TstStayAwake)
#include "tst_stayawake.moc"
