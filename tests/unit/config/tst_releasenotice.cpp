// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/releasenotice.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstReleaseNotice : public QObject
{
    Q_OBJECT
private slots:
    void aReleaseNoticeIsParsed()
    {
        const auto notice = readReleaseNotice(
            "{\"version\":\"1.2.0\",\"page\":\"https://example.org/new?a=1\",\"later\":[{}]}");
        QVERIFY(notice);
        QCOMPARE(notice->version, QVersionNumber(1, 2, 0));
        QCOMPARE(notice->page, QUrl(u"https://example.org/new?a=1"_s));
    }

    void anInvalidNoticeIsReported_data()
    {
        QTest::addColumn<QByteArray>("document");
        QTest::addColumn<QString>("sentence");
        const QString noJson = u"The response is not the expected JSON and contains no version."_s;
        QTest::newRow("empty") << QByteArray() << noJson;
        QTest::newRow("a page of a portal") << QByteArray("<html>Log in</html>") << noJson;
        QTest::newRow("a list") << QByteArray("[1]") << noJson;
        QTest::newRow("cut") << QByteArray("{\"version\":\"1.2.0\",\"pa") << noJson;
        QTest::newRow("deep") << QByteArray(60'000, '[') << noJson;
        QTest::newRow("no version") << QByteArray("{\"page\":\"https://example.org\"}")
                                    << u"“version” is missing or empty."_s;
        QTest::newRow("too big") << QByteArray(64 * 1024 + 1, ' ')
                                 << u"The response is larger than 64.0 KiB."_s;
        QTest::newRow("a number") << QByteArray(
            "{\"version\":1.2,\"page\":\"https://example.org\"}")
                                  << u"“version” must be a single-line string."_s;
    }

    void anInvalidNoticeIsReported()
    {
        QFETCH(QByteArray, document);
        QFETCH(QString, sentence);
        const auto notice = readReleaseNotice(document);
        QVERIFY(!notice);
        QCOMPARE(notice.error().kind, ErrorKind::ParseFailed);
        QCOMPARE(rendered(notice.error().what, QLocale::c()), sentence);
    }

    void aVersionMustBeNumeric_data()
    {
        QTest::addColumn<QString>("version");
        for (const char *version :
             {"one", "1", "1.2-rc1", "1.2 ", " 1.2", "1..2", "1.2.", "-1.2", "1.2.3.4.5",
              "1.9999999", "<b>1.2</b>", "1.2\\n", "\xD9\xA1.\xD9\xA2"})
            QTest::newRow(version) << QString::fromUtf8(version);
    }

    void aVersionMustBeNumeric()
    {
        QFETCH(QString, version);
        QVERIFY(!readReleaseNotice(
            u"{\"version\":\"%1\",\"page\":\"https://example.org\"}"_s.arg(version).toUtf8()));
    }

    void aPageMustUseHttps_data()
    {
        QTest::addColumn<QString>("page");
        for (const char *page :
             {"http://example.org", "javascript:alert(1)", "file:///etc/passwd", "example.org",
              "https://", "https:///path", "https://known.example@example.org/", "https://a b/",
              "http://127.0.0.1/", "ftp://example.org", ""})
            QTest::newRow(page) << QString::fromUtf8(page);
        QTest::newRow("endless") << u"https://example.org/"_s + QString(3000, u'a');
    }

    void aPageMustUseHttps()
    {
        QFETCH(QString, page);
        QVERIFY(
            !readReleaseNotice(u"{\"version\":\"1.2.0\",\"page\":\"%1\"}"_s.arg(page).toUtf8()));
    }

    void versionsAreComparedAsNumbers()
    {
        QVERIFY(isNewer(QVersionNumber(1, 10), u"1.9.3"_s));
        QVERIFY(isNewer(QVersionNumber(0, 1, 1), u"0.1.0"_s));
        QVERIFY(!isNewer(QVersionNumber(1, 2), u"1.2.0"_s));
        QVERIFY(!isNewer(QVersionNumber(1, 2, 0), u"1.2"_s));
        QVERIFY(!isNewer(QVersionNumber(0, 9), u"1.0.0"_s));
    }

    void onlyASafeUrlIsRequested_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("sentence");
        const QString whole = u"The address must be a full URL starting with https://."_s;
        QTest::newRow("https") << u"https://example.org/notice.json"_s << QString();
        QTest::newRow("with blanks") << u" https://example.org/n "_s << QString();
        QTest::newRow("loopback") << u"http://127.0.0.1:8080/n"_s << QString();
        QTest::newRow("loopback 6") << u"http://[::1]:8080/n"_s << QString();
        QTest::newRow("http") << u"http://example.org/"_s << whole;
        QTest::newRow("a name that may be anything") << u"http://localhost/"_s << whole;
        QTest::newRow("looks like loopback") << u"http://127.0.0.1.example.org/"_s << whole;
        QTest::newRow("file") << u"file:///etc/passwd"_s << whole;
        QTest::newRow("file on loopback") << u"file://127.0.0.1/n"_s << whole;
        QTest::newRow("half typed") << u"https:/"_s << whole;
        QTest::newRow("empty") << u"  "_s << u"No update address is configured."_s;
        QTest::newRow("login") << u"https://me:secret@example.org/"_s
                               << u"The address must not contain a login."_s;
    }

    void onlyASafeUrlIsRequested()
    {
        QFETCH(QString, address);
        QFETCH(QString, sentence);
        const auto known = parseUpdateUrl(address);
        QCOMPARE(known ? QString() : rendered(known.error().what, QLocale::c()), sentence);
    }

    void aRedirectionIsNeverLessSafe()
    {
        const auto may = [](const char *from, const char *to) {
            return mayFollow(QUrl(QString::fromLatin1(from)), QUrl(QString::fromLatin1(to)));
        };
        QVERIFY(may("https://a.example/", "https://b.example/"));
        QVERIFY(!may("https://a.example/", "http://a.example/"));
        QVERIFY(!may("https://a.example/", "http://127.0.0.1/"));
        QVERIFY(!may("https://a.example/", "file:///etc/passwd"));
        QVERIFY(!may("https://a.example/", "https://me@b.example/"));
        QVERIFY(!may("http://127.0.0.1/", "http://127.0.0.1/other"));
        QVERIFY(!may("http://127.0.0.1/", "https://b.example/"));
    }

    void checksAtMostOnceADay()
    {
        const QDateTime now = QDateTime::fromString(u"2026-03-02T12:00:00Z"_s, Qt::ISODate);
        QVERIFY(isUpdateCheckDue({}, now));
        QVERIFY(isUpdateCheckDue(u"yesterday"_s, now));
        QVERIFY(isUpdateCheckDue(u"2026-03-01T12:00:00Z"_s, now));
        QVERIFY(!isUpdateCheckDue(u"2026-03-01T12:00:01Z"_s, now));
        QVERIFY(!isUpdateCheckDue(u"2026-03-02T12:00:00Z"_s, now));
        QVERIFY(isUpdateCheckDue(u"2031-01-01T00:00:00Z"_s, now)); // the clock was set back
    }
};

BINOME_TEST(TstReleaseNotice)
#include "tst_releasenotice.moc"
