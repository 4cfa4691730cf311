// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/replayedverdicts.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// New advice must not make every case fail.
QByteArrayList linesWithoutAdvice(const QByteArray &verdicts)
{
    QByteArrayList lines = verdicts.trimmed().split('\n');
    lines.removeIf([](const QByteArray &line) { return line.endsWith(" advice"); });
    return lines;
}
} // namespace

// Each folder in clusters/ holds two files of an anonymized bundle. See CONTRIBUTING.md.
class TstSentClusters : public QObject
{
    Q_OBJECT
private slots:
    void theSnapshotGivesTheExpectedVerdicts_data()
    {
        QTest::addColumn<QString>("folder");
        const QDir clusters(Testing::source(u"tests/bundles/clusters"_s));
        for (const QString &name : clusters.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QTest::newRow(qPrintable(name)) << clusters.filePath(name);
    }

    void theSnapshotGivesTheExpectedVerdicts()
    {
        QFETCH(QString, folder);
        QFile snapshot(folder + u"/snapshot.binrec"_s);
        QFile verdicts(folder + u"/verdicts.txt"_s);
        QVERIFY(snapshot.open(QIODevice::ReadOnly));
        QVERIFY(verdicts.open(QIODevice::ReadOnly | QIODevice::Text));
        const Expected<Recording> recording = readRecording(snapshot);
        QVERIFY(recording && recording->complete);
        QCOMPARE(linesWithoutAdvice(verdictsText(replayedView(*recording).health)),
                 linesWithoutAdvice(verdicts.readAll()));
    }
};

BINOME_TEST(TstSentClusters)
#include "tst_sentclusters.moc"
