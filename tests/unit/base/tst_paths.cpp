// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/paths.h"
#include "tests/testmain.h"

#include <QDir>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;

class TstPaths : public QObject
{
    Q_OBJECT
private slots:
    void portableModeIsUsedIfItsFolderExists();
    void allPathsFollowTheEnvironmentVariable();
};

void TstPaths::portableModeIsUsedIfItsFolderExists()
{
    const QTemporaryDir stick;
    const QString folder = stick.filePath(QStringLiteral("binome-data"));
    QCOMPARE(portableFolder(stick.path()), QString());
    QVERIFY(QDir().mkdir(folder));
    QCOMPARE(portableFolder(stick.path()), folder);
}

void TstPaths::allPathsFollowTheEnvironmentVariable()
{
    const QTemporaryDir wanted;
    const QByteArray before = qgetenv("BINOME_DATA");
    const auto back = qScopeGuard([&before] {
        before.isEmpty() ? qunsetenv("BINOME_DATA") : qputenv("BINOME_DATA", before);
    });
    qputenv("BINOME_DATA", QFile::encodeName(wanted.path()));
    QCOMPARE(profileFolder(), wanted.filePath(QStringLiteral("clusters")));
    QCOMPARE(stateFolder(), wanted.filePath(QStringLiteral("state")));
    QVERIFY(QFileInfo(stateFolder()).isDir());
}

BINOME_TEST(TstPaths)
#include "tst_paths.moc"
