// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/redactedconf.h"
#include "core/collect/conffeed.h"
#include "core/store/confhistory.h"
#include "tests/testmain.h"
#include "tests/unit/fulldisk.h"

#include <QDir>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QDateTime day(QDate(2014, 3, 1), QTime(2, 14, 5, 250), Qt::UTC);
const NodeName alpha(u"alpha"_s);
const NodeName beta(u"beta"_s);

QByteArray confOf(int version, const QByteArray &password = "hunter2")
{
    return "<cluster name=\"pair\" config_version=\"" + QByteArray::number(version)
        + "\">\n <fencedevices>\n  <fencedevice name=\"bmc1\" agent=\"fence_ipmilan\" passwd=\""
        + password + "\"/>\n </fencedevices>\n <clusternodes/>\n</cluster>\n";
}

ConfObservation makeObservation(const NodeName &node, ConfPlace place, int seconds,
                                const QByteArray &bytes)
{
    return {node, place, day.addSecs(seconds), redactedConf(bytes)};
}

template <typename T> T awaitStoreResult(QFuture<T> future)
{
    future.waitForFinished();
    return future.result();
}

ProbeResult makeConfResult(const char *probe, const QByteArray &output, const NodeName &by = alpha)
{
    ProbeResult result;
    result.machine = by;
    result.probe = ProbeId(QString::fromLatin1(probe));
    result.output = output;
    result.at = day;
    return result;
}
} // namespace

// The history of all observed cluster.conf versions, in memory and on disk.
class TstConfhistory : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void textIsStoredWithoutItsSecrets();
    void possibleSecretsInBrokenTextAreMasked();
    void binaryContentIsNotStored();
    void versionIsReadFromABrokenText();
    void sameTextOnBothNodesIsOneVersion();
    void aPeriodEndsWhenAnotherVersionIsSeen();
    void aRestoredTextHasTwoPeriods();
    void removingThePendingFileEndsItsPeriod();
    void authorIsListedOnceTheVersionIsSeen();
    void anUnchangedObservationIsNotStored();
    void versionsSurviveARestart();
    void historyFileIsPrivate();
    void oldestVersionsArePrunedFirst();
    void versionsStillOnANodeAreNeverPruned();
    void damagedFileIsMovedAside();
    void fullDiskIsReportedAndRecoverable();
    void newerReleaseIsRefused();
    void noSecretIsInTheFile();
    void versionsAreSelectedByNumberOrId();
    void feedStoresTheNodesFiles();
    void feedKeepsPasswordsOfAnUnreachableNode();
    void feedDetectsDifferingCopies();

private:
    QString path() const { return m_folder->filePath(u"conf/pair.db"_s); }
    std::unique_ptr<QTemporaryDir> m_folder;
};

void TstConfhistory::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
}

void TstConfhistory::textIsStoredWithoutItsSecrets()
{
    const RedactedConf kept = redactedConf(confOf(7));
    QVERIFY(kept.wellFormed);
    QCOMPARE(kept.number, std::optional<quint32>(7));
    QCOMPARE(kept.text, confOf(7, "***"));
    QCOMPARE(kept.bytes, confOf(7).size());
    // Files that differ only in the password are indistinguishable, even by checksum.
    QCOMPARE(redactedConf(confOf(7, "hunter3")).text, kept.text);
    const QByteArray latin
        = "<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>\n<!-- \xe9 -->" + confOf(3);
    QVERIFY(redactedConf(latin).text.contains("<!-- \xe9 -->"));
}

void TstConfhistory::possibleSecretsInBrokenTextAreMasked()
{
    for (const QByteArray &written :
         {QByteArray("passwd \"hunter2\""), QByteArray("passwd=hunter2"),
          QByteArray("passwd\"hunter2\""), QByteArray("passwd='hunter2"),
          QByteArray("PASSWORD: hunter2")}) {
        const RedactedConf kept
            = redactedConf("<cluster config_version=\"7\"><x " + written + " <");
        QVERIFY(!kept.wellFormed);
        QVERIFY2(!kept.text.contains("hunter2"), kept.text.constData());
        QVERIFY(kept.text.startsWith("<cluster config_version=\"7\"><x "));
    }
}

void TstConfhistory::binaryContentIsNotStored()
{
    QByteArray wide; // UTF-16: masking cannot find a password in it
    for (const char c : confOf(7))
        wide += QByteArray(1, c) + '\0';
    const RedactedConf kept = redactedConf(wide);
    QCOMPARE(kept.text, QByteArray());
    QCOMPARE(kept.bytes, wide.size());
    QVERIFY(!kept.wellFormed);
}

void TstConfhistory::versionIsReadFromABrokenText()
{
    QCOMPARE(redactedConf("<cluster config_version='12'>").number, std::optional<quint32>(12));
    QCOMPARE(redactedConf("<cluster config_version='99999999999999'>").number, std::nullopt);
    QCOMPARE(redactedConf("<cluster>").number, std::nullopt);
    QCOMPARE(redactedConf("<cluster config_version=\"x\"/>").number, std::nullopt);
}

void TstConfhistory::sameTextOnBothNodesIsOneVersion()
{
    ConfHistory history(path());
    history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 0, confOf(7)));
    history.recordObservation(makeObservation(beta, ConfPlace::Committed, 1, confOf(7)));
    history.recordObservation(makeObservation(beta, ConfPlace::Local, 2, confOf(7)));
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 1);
    QCOMPARE(versions[0].number, std::optional<quint32>(7));
    QCOMPARE(versions[0].firstSeen(), day);
    QCOMPARE(versions[0].stays.size(), 3);
    QCOMPARE(versions[0].stays[2], (ConfPeriod{beta, ConfPlace::Local, day.addSecs(2), {}}));
    QVERIFY(versions[0].isAt(ConfPlace::Local));
    QVERIFY(!versions[0].isAt(ConfPlace::Pending));
    QCOMPARE(*awaitStoreResult(history.text(versions[0].id)), confOf(7, "***"));
    QCOMPARE(awaitStoreResult(history.text(99)).error().kind, ErrorKind::Storage);
}

void TstConfhistory::aPeriodEndsWhenAnotherVersionIsSeen()
{
    ConfHistory history(path());
    history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 0, confOf(7)));
    history.recordObservation(makeObservation(beta, ConfPlace::Committed, 1, confOf(7)));
    history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 60, confOf(8)));
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 2);
    QCOMPARE(versions[0].number, std::optional<quint32>(8)); // the newest first
    QVERIFY(!versions[0].stays[0].until);
    QCOMPARE(versions[1].stays[0].until, std::optional(day.addSecs(60)));
    QVERIFY(!versions[1].stays[1].until); // beta has not loaded it
}

void TstConfhistory::aRestoredTextHasTwoPeriods()
{
    ConfHistory history(path());
    for (const int version : {7, 8, 7})
        history.recordObservation(
            makeObservation(alpha, ConfPlace::Local, version == 8 ? 10 : 20, confOf(version)));
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 2);
    QCOMPARE(versions[1].stays.size(), 2);
    QVERIFY(versions[1].isAt(ConfPlace::Local));
    QVERIFY(!versions[0].isAt(ConfPlace::Local));
}

void TstConfhistory::removingThePendingFileEndsItsPeriod()
{
    ConfHistory history(path());
    history.recordObservation({alpha, ConfPlace::Pending, day, {}}); // no such file ever existed
    history.recordObservation(makeObservation(alpha, ConfPlace::Pending, 5, confOf(8)));
    history.recordObservation({alpha, ConfPlace::Pending, day.addSecs(9), {}});
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 1);
    QCOMPARE(versions[0].stays[0].until, std::optional(day.addSecs(9)));
}

void TstConfhistory::authorIsListedOnceTheVersionIsSeen()
{
    ConfHistory history(path());
    const ConfAuthor ann{u"ann"_s, u"desk"_s, u"“why”\nnot"_s, day};
    history.recordAuthor(redactedConf(confOf(8)), ann);
    QCOMPARE(awaitStoreResult(history.versions())->size(), 0); // sent, but never observed
    history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 3, confOf(8)));
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 1);
    QCOMPARE(versions[0].authors, QList<ConfAuthor>{ann});
}

void TstConfhistory::anUnchangedObservationIsNotStored()
{
    ConfHistory history(path());
    QSignalSpy changes(&history, &ConfHistory::changed);
    history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 0, confOf(7)));
    history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 50, confOf(7)));
    QCOMPARE(awaitStoreResult(history.versions())->at(0).stays.size(), 1);
    QTRY_COMPARE(changes.size(), 1);
}

void TstConfhistory::versionsSurviveARestart()
{
    {
        ConfHistory history(path());
        history.recordObservation(
            makeObservation(alpha, ConfPlace::Committed, 0, confOf(7))); // not awaited
    }
    ConfHistory history(path());
    QCOMPARE(awaitStoreResult(history.versions())->size(), 1);
}

void TstConfhistory::historyFileIsPrivate()
{
#ifdef Q_OS_WIN
    QSKIP("permissions are kept by the profile's folder there");
#endif
    ConfHistory history(path());
    history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 0, confOf(7)));
    QCOMPARE(awaitStoreResult(history.versions())->size(), 1);
    QCOMPARE(QFileInfo(path()).permissions() & (QFile::ReadGroup | QFile::ReadOther), 0);
}

void TstConfhistory::oldestVersionsArePrunedFirst()
{
    ConfHistory history(path(), {3, 1'000'000, 1'000});
    for (int version = 1; version <= 9; ++version)
        history.recordObservation(
            makeObservation(alpha, ConfPlace::Committed, version, confOf(version)));
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 3);
    QCOMPARE(versions.last().number, std::optional<quint32>(7));
    QCOMPARE(versions.last().id, 7); // ids are not reused
}

void TstConfhistory::versionsStillOnANodeAreNeverPruned()
{
    ConfHistory history(path(), {1, 1, 2});
    history.recordObservation(makeObservation(beta, ConfPlace::Local, 0, confOf(1)));
    for (int version = 2; version <= 5; ++version)
        history.recordObservation(
            makeObservation(alpha, ConfPlace::Committed, version, confOf(version)));
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 2);
    QCOMPARE(versions[0].number, std::optional<quint32>(5));
    QCOMPARE(versions[1].number, std::optional<quint32>(1));
}

void TstConfhistory::damagedFileIsMovedAside()
{
    QVERIFY(QDir(m_folder->path()).mkpath(u"conf"_s));
    QFile file(path());
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(QByteArray(8'192, 'x')) == 8'192);
    file.close();
    ConfHistory history(path());
    QSignalSpy aside(&history, &ConfHistory::quarantined);
    QVERIFY(awaitStoreResult(
        history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 0, confOf(7)))));
    QCOMPARE(awaitStoreResult(history.versions())->size(), 1);
    QTRY_COMPARE(aside.size(), 1);
    QCOMPARE(QFileInfo(aside[0][0].toString()).size(), 8'192);
}

void TstConfhistory::fullDiskIsReportedAndRecoverable()
{
    if (!FullDisk::possible)
        QSKIP("this system cannot limit the size of a file");
    ConfHistory history(path());
    QVERIFY(awaitStoreResult(history.versions()));
    QSignalSpy failures(&history, &ConfHistory::failed);
    {
        const FullDisk full(1'024);
        const auto done = awaitStoreResult(
            history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 0, confOf(7))));
        QVERIFY(!done);
        QCOMPARE(done.error().kind, ErrorKind::Storage);
        QVERIFY(!awaitStoreResult(
            history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 1, confOf(8)))));
    }
    QVERIFY(awaitStoreResult(
        history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 2, confOf(9)))));
    QCOMPARE(awaitStoreResult(history.versions())->size(), 1);
    QTRY_COMPARE(failures.size(), 1);
}

void TstConfhistory::newerReleaseIsRefused()
{
    QVERIFY(QDir(m_folder->path()).mkpath(u"conf"_s));
    {
        Sqlite newer(path(), "%1");
        QVERIFY(newer.open({}) && newer.run(u"PRAGMA user_version=2"_s));
    }
    ConfHistory history(path());
    const auto versions = awaitStoreResult(history.versions());
    QVERIFY(!versions);
    QCOMPARE(versions.error().kind, ErrorKind::Storage);
    QVERIFY(QFile::exists(path()));
}

void TstConfhistory::noSecretIsInTheFile()
{
    {
        ConfHistory history(path());
        history.recordObservation(makeObservation(alpha, ConfPlace::Committed, 0, confOf(7)));
        QVERIFY(awaitStoreResult(history.recordAuthor(redactedConf(confOf(8)), {})));
    }
    Sqlite file(path(), "%1");
    QVERIFY(file.open({}));
    QByteArrayList texts;
    QVERIFY(file.read(u"SELECT text FROM conf"_s, {}, [&](const QSqlQuery &row) {
        texts << qUncompress(row.value(0).toByteArray());
    }));
    QCOMPARE(texts.size(), 2);
    QVERIFY(!texts.join().contains("hunter2"));
}

void TstConfhistory::versionsAreSelectedByNumberOrId()
{
    const auto of = [](qint64 id, std::optional<quint32> number) {
        ConfVersion version;
        version.id = id;
        version.number = number;
        return version;
    };
    const ConfVersions versions{of(4, 9), of(3, 8), of(2, 8), of(1, std::nullopt)};
    QCOMPARE(findConfVersion(versions, u"9")->id, 4);
    ConfVersions oneGood = versions;
    oneGood[2].wellFormed = true;
    QCOMPARE(findConfVersion(oneGood, u"8")->id, 2);
    QCOMPARE(findConfVersion(versions, u"@1")->id, 1);
    QVERIFY(rendered(findConfVersion(versions, u"8").error().what).contains(u"@3, @2"_s));
    for (const char16_t *wrong : {u"0", u"7", u"@9", u"x", u"", u"@", u"-9"})
        QCOMPARE(findConfVersion(versions, wrong).error().kind, ErrorKind::Refused);
}

void TstConfhistory::feedStoresTheNodesFiles()
{
    ConfHistory history(path());
    ConfFeed feed(history);
    QSignalSpy changes(&feed, &ConfFeed::changed);
    feed.take(makeConfResult("clusterconf", confOf(7)));
    feed.take(makeConfResult("clusterconf", confOf(7)));
    feed.take(makeConfResult("clusterconf-sum", "x"));
    feed.take(makeConfResult("clusterconf-pending", confOf(9)));
    feed.take(makeConfResult("clusterconf-local", "<cluster config_version=\"11\" <<"));
    QCOMPARE(changes.size(), 3);
    QCOMPARE(feed.text(alpha, ConfPlace::Committed), std::optional(confOf(7)));
    QCOMPARE(feed.text(beta, ConfPlace::Committed), std::nullopt);
    QCOMPARE(feed.highestNumber(), 11u);
    feed.take(makeConfResult("clusterconf-pending", {}));
    QCOMPARE(feed.text(alpha, ConfPlace::Pending), std::nullopt);
    const ConfVersions versions = *awaitStoreResult(history.versions());
    QCOMPARE(versions.size(), 3);
    QVERIFY(!versions[1].isAt(ConfPlace::Pending));
    QVERIFY(!versions[0].wellFormed);
}

void TstConfhistory::feedKeepsPasswordsOfAnUnreachableNode()
{
    ConfHistory history(path());
    ConfFeed feed(history);
    feed.take(makeConfResult("clusterconf", confOf(7)));
    ProbeResult gone = makeConfResult("clusterconf", {});
    gone.exitCode = 1;
    feed.take(gone);
    QCOMPARE(feed.text(alpha, ConfPlace::Committed), std::nullopt);
    QCOMPARE(feed.texts(), QByteArrayList{confOf(7)});
    QCOMPARE(awaitStoreResult(history.versions())->at(0).stays.size(), 1);
}

void TstConfhistory::feedDetectsDifferingCopies()
{
    ConfHistory history(path());
    ConfFeed feed(history);
    feed.take(makeConfResult("clusterconf", confOf(7)));
    feed.take(makeConfResult("clusterconf-local", confOf(7), beta));
    QCOMPARE(feed.differingCopy(alpha), std::nullopt);
    feed.take(makeConfResult("clusterconf-local", confOf(6), beta));
    QCOMPARE(feed.differingCopy(alpha), std::optional(confOf(6)));
    QCOMPARE(feed.differingCopy(beta), std::nullopt); // beta's own file is unknown
}

BINOME_TEST(TstConfhistory)
#include "tst_confhistory.moc"
