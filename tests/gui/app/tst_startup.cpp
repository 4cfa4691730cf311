// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/options.h"
#include "gui/base/languages.h"
#include "gui/training/training.h"
#include "gui/window/windowstate.h"
#include "tests/testmain.h"

#include <QCoreApplication>
#include <QLocale>
#include <QTest>

using namespace Gui;

namespace
{
Options parsed(const QStringList &words)
{
    return parseStartupOptions(QStringList{QStringLiteral("binome")} + words);
}
} // namespace

class TstStartup : public QObject
{
    Q_OBJECT
private slots:
    void parsesCommandLineOptions()
    {
        const Options options
            = parsed({QStringLiteral("--tour"), QStringLiteral("pictures"),
                      QStringLiteral("--lang"), QStringLiteral("fr"), QStringLiteral("--theme"),
                      QStringLiteral("dark"), QStringLiteral("mine")});
        QVERIFY(!options.done);
        QCOMPARE(options.tour, QStringLiteral("pictures"));
        QCOMPARE(options.language, std::optional(Core::Language::French));
        QCOMPARE(options.theme, std::optional(Core::Theme::Dark));
        QCOMPARE(options.profile, QStringLiteral("mine"));
    }

    void invalidArgumentsExitWithUsageStatus_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("unknown option") << QStringList{QStringLiteral("--colour")};
        QTest::newRow("unknown language")
            << QStringList{QStringLiteral("--lang"), QStringLiteral("de")};
        QTest::newRow("unknown theme")
            << QStringList{QStringLiteral("--theme"), QStringLiteral("pink")};
        QTest::newRow("pages without a tour") << QStringList{QStringLiteral("--pages=guests")};
        QTest::newRow("unknown page")
            << QStringList{QStringLiteral("--tour=x"), QStringLiteral("--pages=guests,vms")};
        QTest::newRow("two demos") << QStringList{
            QStringLiteral("--demo"), QStringLiteral("office"), QStringLiteral("setup")};
    }

    void invalidArgumentsExitWithUsageStatus()
    {
        QFETCH(QStringList, words);
        const Options options = parsed(words);
        QVERIFY(options.done);
        QCOMPARE(options.exitCode, 64);
        QVERIFY(!options.output.isEmpty());
    }

    void theVersionIsPrinted()
    {
        const Options options = parsed({QStringLiteral("--version")});
        QVERIFY(options.done);
        QCOMPARE(options.exitCode, 0);
        QVERIFY(options.output.startsWith(QStringLiteral("binome")));
    }

    void theProfileOfTheTrainingClusterIsFound()
    {
        QCOMPARE(profileLine(QStringLiteral("node1  running\nprofile /tmp/x y/profile.json\n")),
                 QStringLiteral("/tmp/x y/profile.json"));
        QCOMPARE(profileLine(QStringLiteral("node1  running\n")), QString());
    }

    void theWindowStateRoundTripsThroughText()
    {
        WindowState state;
        state.detached.insert(QStringLiteral("events"), QRect(10, 20, 600, 400));
        state.panel = QStringLiteral("guests");
        state.selected = {SubjectKind::Guest, QStringLiteral("100")};
        state.moved.insert(Core::NodeName(QStringLiteral("node1")), QPointF(12, -8));
        const WindowState again = parseWindowState(serializeWindowState(state));
        QCOMPARE(again.detached, state.detached);
        QCOMPARE(again.panel, state.panel);
        QCOMPARE(again.selected, state.selected);
        QCOMPARE(again.moved, state.moved);
    }

    void aDamagedStateParsesAsEmpty()
    {
        const WindowState state
            = parseWindowState(QByteArray("{\"selectedKind\": 99, \"panels\": 7"));
        QCOMPARE(state.selected, Subject());
        QVERIFY(state.detached.isEmpty());
        QVERIFY(state.moved.isEmpty());
    }

    void aLanguageSetsTextsAndNumberFormats()
    {
        const QLocale before;
        {
            Languages languages;
            languages.choose(Core::Language::French);
            QCOMPARE(languages.code(), QStringLiteral("fr"));
            QCOMPARE(QLocale().language(), QLocale::French);
            QCOMPARE(QCoreApplication::translate("Gui::Panel", "Events"),
                     QStringLiteral("Événements"));
            languages.choose(Core::Language::English);
            QCOMPARE(QCoreApplication::translate("Gui::Panel", "Events"), QStringLiteral("Events"));
        }
        QLocale::setDefault(before);
    }
};

BINOME_TEST(TstStartup)
#include "tst_startup.moc"
