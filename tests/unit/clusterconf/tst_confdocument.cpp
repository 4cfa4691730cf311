// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/reader.h"
#include "tests/testmain.h"
#include "tests/unit/wholeconf.h"

#include <QTest>

using namespace Core;
using namespace WholeConf;

// The text of a cluster.conf and positions in it. TstClusterconf covers its meaning.
class TstConfDocument : public QObject
{
    Q_OBJECT
private slots:
    void elementsHavePositions();
    void attributesHavePositions();
    void entitiesAreResolvedAndKeepSourcePositions();
    void documentBytesRoundTripUnchanged_data();
    void documentBytesRoundTripUnchanged();
    void linesAndColumnsAreOneBased();
    void childrenAreFoundByNameInDocumentOrder();
    void badTextReportsItsPosition_data();
    void badTextReportsItsPosition();
    void theErrorPointsToAWronglySelfClosedElement();
    void everyTruncationIsAnError();
    void hostileTextIsRefused_data();
    void hostileTextIsRefused();
    void failureNeverShowsAPassword_data();
    void failureNeverShowsAPassword();
};

void TstConfDocument::elementsHavePositions()
{
    const Expected<Document> document = Document::fromBytes(whole);
    QVERIFY(document);
    for (const ConfElement &element : document->elements()) {
        const QString tag = document->text().mid(element.startTag.start, element.startTag.size);
        QVERIFY2(tag.startsWith(QChar(u'<') + element.name), qPrintable(tag));
        QVERIFY2(tag.endsWith(u'>'), qPrintable(tag));
        const QString all = document->text().mid(element.whole.start, element.whole.size);
        const QString end
            = element.empty ? QStringLiteral("/>") : QStringLiteral("</%1>").arg(element.name);
        QVERIFY2(all.endsWith(end), qPrintable(all));
    }
    QCOMPARE(document->elements().size(), 25);
}

void TstConfDocument::attributesHavePositions()
{
    const Expected<Document> document
        = Document::fromBytes("<a\n  x = '1'\ty=\"\"  xmlns:z=\"u\"/>");
    QVERIFY(document);
    const auto text
        = [&](TextRange range) { return document->text().mid(range.start, range.size); };
    const QList<ConfAttribute> &attributes = document->root().attributes;
    QCOMPARE(attributes.size(), 3);
    QCOMPARE(text(attributes[0].range), QStringLiteral("x = '1'"));
    QCOMPARE(text(attributes[0].valueRange), QStringLiteral("1"));
    QCOMPARE(text(attributes[1].range), QStringLiteral("y=\"\""));
    QCOMPARE(text(attributes[2].range), QStringLiteral("xmlns:z=\"u\""));
}

void TstConfDocument::entitiesAreResolvedAndKeepSourcePositions()
{
    const Expected<Document> document = Document::fromBytes("<a>&amp;<b x=\"1&lt;2 &#65;\"/></a>");
    QVERIFY(document);
    const ConfAttribute &attribute = document->elements().at(1).attributes.at(0);
    QCOMPARE(attribute.value, QStringLiteral("1<2 A"));
    QCOMPARE(document->text().mid(attribute.valueRange.start, attribute.valueRange.size),
             QStringLiteral("1&lt;2 &#65;"));
}

void TstConfDocument::documentBytesRoundTripUnchanged_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("plain") << whole;
    QTest::newRow("carriage returns") << QByteArray("<a>\r\n<b/>\r\n</a>\r\n");
    QTest::newRow("byte order mark") << QByteArray("\xEF\xBB\xBF<a/>");
    QTest::newRow("accents") << QByteArray("<a x=\"n\xC5\x93ud \xF0\x9F\x8E\xBA\"/>");
    QTest::newRow("latin 1") << QByteArray("<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>"
                                           "<a x=\"\xE9t\xE9\"/>");
}

void TstConfDocument::documentBytesRoundTripUnchanged()
{
    QFETCH(QByteArray, bytes);
    const Expected<Document> document = Document::fromBytes(bytes);
    QVERIFY(document);
    QCOMPARE(document->bytes(), bytes);
}

void TstConfDocument::linesAndColumnsAreOneBased()
{
    const Expected<Document> document = Document::fromBytes("<a>\n  <b x=\"12\"/>\n</a>");
    QVERIFY(document);
    const TextSpan wanted{2, 9, 2};
    QVERIFY(document->span(document->elements().at(1).attributes.at(0).valueRange) == wanted);
    const TextSpan root{1, 1, 3};
    QVERIFY(document->span(document->root().startTag) == root);
}

void TstConfDocument::childrenAreFoundByNameInDocumentOrder()
{
    const Expected<Document> document = Document::fromBytes("<a><b i=\"1\"/><c/><b i=\"2\"/></a>");
    QVERIFY(document);
    const QList<int> wanted{1, 3};
    QCOMPARE(document->children(0, u"b"), wanted);
    QCOMPARE(document->find({u"b"})->value(u"i"), QStringLiteral("1"));
    QVERIFY(!document->find({u"b", u"c"}));
}

void TstConfDocument::badTextReportsItsPosition_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("where");
    QTest::addColumn<QString>("words");
    const auto row
        = [](const char *name, const QByteArray &text, const char *where, const char *words) {
              QTest::newRow(name) << text << QString::fromLatin1(where) << QString::fromUtf8(words);
          };
    row("empty", "", "1, 1", "unexpected end of file");
    row("no XML", "\ntotem {\n}\n", "2, 1", "not XML");
    row("no quotes", "<a>\n  <b x=1/>\n</a>", "2, 8", "“x” needs a value in quotes");
    row("no value", "<a>\n<b x y=\"1\"/></a>", "2, 6", "“x” needs a value in quotes");
    row("attribute twice", "<a>\n<b x=\"1\" x=\"2\"/></a>", "2, 10", "duplicate attribute “x”");
    row("raw ampersand", "<a x=\"R&D\"/>", "1, 8", "“&amp;”");
    row("ampersand in text", "<a>\nR & D</a>", "2, 3", "“&amp;”");
    row("unknown entity", "<a x=\"&oops;\"/>", "1, 7", "“&amp;”");
    row("raw less", "<a x=\"1<2\"/>", "1, 8", "“&lt;”");
    row("quote forgotten", "<a x=\"1>\n<b/></a>", "2, 1", "a quote is missing before it");
    row("quote at the end", "<a x=\"1\" y\" z>\n", "1, 11", "“y” needs a value in quotes");
    row("quote never closed", "<a x=\"1\" b=\"2 c>\n", "2, 1", "unexpected end of file");
    row("wrong end", "<a>\n <b>\n </c>\n</a>", "3, 2", "expected “</b>” (opened in line 2)");
    row("open at the end", "<a>\n<b>\n</b>\n", "4, 1", "“<a>” in line 1 is not closed");
    row("two roots", "<a/>\n<b/>\n", "2, 1", "unexpected content after the end of “<a>”");
    row("control character", "<a>\n\x01</a>", "2, 1", "not well-formed");
    row("not UTF-8", "<a>\n<b x=\"\xE9\"/></a>", "2, 7", "not UTF-8");
    row("entities", "<!DOCTYPE a [<!ENTITY e \"e\">]><a>&e;</a>", "1, 1",
        "entity declarations are not allowed");
}

void TstConfDocument::badTextReportsItsPosition()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, where);
    QFETCH(QString, words);
    const Expected<Document> document = Document::fromBytes(text);
    QVERIFY(!document);
    QCOMPARE(document.error().kind, ErrorKind::ParseFailed);
    const QString sentence = rendered(document.error().what);
    QVERIFY2(sentence.contains(words), qPrintable(sentence));
    QCOMPARE(placeText(document.error()), where);
}

void TstConfDocument::theErrorPointsToAWronglySelfClosedElement()
{
    const Expected<ClusterConfig> config
        = readClusterConfig("<cluster name=\"a\" config_version=\"2\">\n"
                            "  <clusternodes>\n"
                            "    <clusternode name=\"basson\" votes=\"1\" nodeid=\"2\"/>\n"
                            "      <fence><method name=\"1\"/></fence>\n"
                            "    </clusternode>\n"
                            "  </clusternodes>\n"
                            "</cluster>\n");
    QVERIFY(!config);
    QCOMPARE(placeText(config.error()), QStringLiteral("5, 5"));
    const QString sentence = rendered(config.error().what);
    QVERIFY2(sentence.contains(QStringLiteral("line 3 already ends")), qPrintable(sentence));
}

void TstConfDocument::everyTruncationIsAnError()
{
    const qsizetype end = whole.lastIndexOf('>');
    for (qsizetype size = 0; size <= end; ++size)
        QVERIFY2(!Document::fromBytes(whole.first(size)), QByteArray::number(size).constData());
}

void TstConfDocument::hostileTextIsRefused_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("64 MiB") << QByteArray(64 * 1024 * 1024, '<');
    QTest::newRow("one long tag") << "<a " + QByteArray("b=\"\" ").repeated(100'000) + "/>";
    QTest::newRow("deep") << QByteArray("<a>").repeated(300'000);
    QTest::newRow("only openings") << QByteArray(1024 * 1024, '<');
    QTest::newRow("zeroes") << QByteArray(1024 * 1024, '\0');
}

void TstConfDocument::hostileTextIsRefused()
{
    QFETCH(QByteArray, text);
    const Expected<Document> document = Document::fromBytes(text);
    QVERIFY(!document);
    QCOMPARE(document.error().kind, ErrorKind::ParseFailed);
}

void TstConfDocument::failureNeverShowsAPassword_data()
{
    QTest::addColumn<QByteArray>("tag");
    QTest::newRow("plain") << QByteArray("<f passwd=\"hunter2\" x=1/>");
    QTest::newRow("single quotes") << QByteArray("<f passwd = 'hunter2' x=1/>");
    QTest::newRow("no quotes") << QByteArray("<f passwd=hunter2/>");
    QTest::newRow("open quote") << QByteArray("<f passwd=\"hunter2 />");
    QTest::newRow("broken line") << QByteArray("<f passwd=\n\"hunter2\" x=1/>");
    QTest::newRow("a community") << QByteArray("<f community=\"hunter2\" x=1/>");
    QTest::newRow("other spelling") << QByteArray("<f password=\"hunter2\" x=1/>");
}

void TstConfDocument::failureNeverShowsAPassword()
{
    QFETCH(QByteArray, tag);
    const Expected<QList<FenceSecret>> secrets = fenceSecrets(cluster(tag));
    QVERIFY(!secrets);
    QVERIFY2(!secrets.error().detail.contains(QStringLiteral("hunter2")),
             qPrintable(secrets.error().detail));
    QVERIFY(!rendered(secrets.error().what).contains(QStringLiteral("hunter2")));
}

BINOME_TEST(TstConfDocument)
#include "tst_confdocument.moc"
