// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/sampleprofile.h"

#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstBinomectlCheck : public QObject
{
    Q_OBJECT
private slots:
    void fallingBackToTheProfileBackupGivesAWarning()
    {
        const QTemporaryDir home;
        ProfileMachine node = Sample::machine("node1");
        node.address = u"127.0.0.1"_s;
        node.port = 1; // nothing listens here
        const QString profile = home.filePath(u"pair.json"_s);
        QVERIFY(saveProfile({u"pair"_s, {node}, false}, profile));
        QVERIFY(QFile::copy(profile, profile + u".bak"_s));
        QVERIFY(QFile::resize(profile, 20));

        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"BINOME_DATA"_s, home.path());
        process.setProcessEnvironment(environment);
        process.start(Testing::program("binomectl"),
                      {u"--lang=en"_s, u"check"_s, profile, u"--timeout=1"_s});
        process.closeWriteChannel();
        QVERIFY(process.waitForFinished(60'000));
        const QByteArray output = process.readAllStandardOutput();
        QVERIFY2(output.contains("[WARNING] Profile") && output.contains("previous version"),
                 output.constData());
    }
};

BINOME_TEST(TstBinomectlCheck)
#include "tst_binomectl_check.moc"
