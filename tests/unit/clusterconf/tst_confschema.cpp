// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/schema.h"
#include "core/clusterconf/vocabulary.h"
#include "tests/testmain.h"

#include <QTest>

#include <atomic>
#include <thread>
#include <vector>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QByteArray cluster(const QByteArray &inside)
{
    return "<cluster name=\"a\" config_version=\"1\">\n<clusternodes/>\n" + inside + "\n</cluster>";
}

SchemaVerdict validateAgainstSchema(const QByteArray &text)
{
    const Expected<Document> document = Document::fromBytes(text);
    if (!document)
        qFatal("%s", qPrintable(rendered(document.error().what)));
    return schemaVerdict(*document);
}
} // namespace

class TstConfschema : public QObject
{
    Q_OBJECT
private slots:
    void validDocumentsPassTheSchema_data();
    void validDocumentsPassTheSchema();
    void invalidTextsReportPositionAndReason_data();
    void invalidTextsReportPositionAndReason();
    void aDanglingDeviceReferenceIsInvalidWithoutAFinding();
    void externalDtdsAreNotFetched();
    void validationIsThreadSafe();
    void everyWordOfTheVocabularyIsValid();
    void vocabularyMarksRequiredAttributes();
};

void TstConfschema::validDocumentsPassTheSchema_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("least") << cluster("");
    QTest::newRow("sections in any order") << cluster("<rm/><cman/><uidgid/><totem/><uidgid/>");
    QTest::newRow("resources nest")
        << cluster("<rm><service name=\"s\"><ip ref=\"1\"><fs any=\"1\"><action name=\"status\" "
                   "depth=\"*\"/></fs></ip></service></rm>");
    QTest::newRow("a device used")
        << cluster(
               "<fencedevices><fencedevice name=\"d\" agent=\"mine\" tls1.0=\"1\"/></fencedevices>")
               .replace(
                   "<clusternodes/>",
                   "<clusternodes><clusternode name=\"n\" nodeid=\" +3 \"><fence><method "
                   "name=\"1\"><device name=\"d\"/></method></fence></clusternode></clusternodes>");
    QTest::newRow("comments and instructions")
        << "<?xml version=\"1.0\"?><!-- a --><?x y?>" + cluster("<!-- b --><?x?>");
    QTest::newRow("text of an event")
        << cluster("<rm><events><event name=\"e\">notify();</event></events></rm>");
}

void TstConfschema::validDocumentsPassTheSchema()
{
    QFETCH(QByteArray, text);
    const SchemaVerdict found = validateAgainstSchema(text);
    QVERIFY2(found.valid,
             found.findings.isEmpty() ? "" : qPrintable(rendered(found.findings.first().text)));
    QVERIFY(found.findings.isEmpty());
}

void TstConfschema::invalidTextsReportPositionAndReason_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("wanted"); // line, column: message
    const auto row = [](const char *wanted, const QByteArray &text) {
        QTest::newRow(wanted) << text << QString::fromUtf8(wanted);
    };
    row("1, 1: the root element of cluster.conf must be “<cluster>”", "<clustat/>");
    row("1, 1: “<cluster>” must contain “<clusternodes>”",
        "<cluster name=\"a\" config_version=\"1\"/>");
    row("1, 1: “<cluster>” requires the attribute “name”", cluster("").replace("name=\"a\" ", ""));
    row("1, 10: “<cluster>” has no attribute “alias”",
        cluster("").replace("name=", "alias=\"b\" name="));
    row("3, 1: unknown element “<grub>” in “<cluster>”", cluster("<grub><menu/></grub>"));
    row("3, 8: “<cman>” is allowed only once here", cluster("<cman/><cman/>"));
    row("3, 10: “<quorumd>” has no attribute “master_wait”",
        cluster("<quorumd master_wait=\"5\"/>"));
    row("3, 5: unknown element “<fs>” in “<rm>”", cluster("<rm><fs/></rm>"));
    row("3, 7: “expected_votes” must be a whole number above 0, not “0”",
        cluster("<cman expected_votes=\"0\"/>"));
    row("3, 7: “expected_votes” must be a whole number above 0, not “1000000000000000000000000”",
        cluster("<cman expected_votes=\"1000000000000000000000000\"/>"));
    row("3, 7: “transport” must be one of udp, udpb, udpu, rdma, not “tcp”",
        cluster("<cman transport=\"tcp\"/>"));
    row("3, 28: “1st” is not a valid fence device name",
        cluster("<fencedevices><fencedevice name=\"1st\" agent=\"x\"/></fencedevices>"));
    row("3, 28: “µ” is not a valid fence device name",
        cluster("<fencedevices><fencedevice name=\"µ\" agent=\"x\"/></fencedevices>"));
    row("3, 7: “<cman>” cannot contain text", cluster("<cman>two_node</cman>"));
}

void TstConfschema::invalidTextsReportPositionAndReason()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, wanted);
    const SchemaVerdict found = validateAgainstSchema(text);
    QVERIFY(!found.valid);
    QVERIFY(!found.findings.isEmpty());
    const Finding &first = found.findings.first();
    QCOMPARE(QStringLiteral("%1, %2: %3")
                 .arg(first.span->line)
                 .arg(first.span->column)
                 .arg(rendered(first.text)),
             wanted);
    QCOMPARE(found.findings.size(), 1);
}

void TstConfschema::aDanglingDeviceReferenceIsInvalidWithoutAFinding()
{
    const SchemaVerdict found = validateAgainstSchema(
        "<cluster name=\"a\" config_version=\"1\"><clusternodes><clusternode name=\"n\" "
        "nodeid=\"1\"><fence>"
        "<method name=\"1\"><device "
        "name=\"d\"/></method></fence></clusternode></clusternodes></cluster>");
    QVERIFY(!found.valid);
    QVERIFY(found.findings.isEmpty()); // lint rule C04 reports it
}

void TstConfschema::externalDtdsAreNotFetched()
{
    QVERIFY(validateAgainstSchema("<!DOCTYPE cluster SYSTEM \"http://127.0.0.1:1/cluster.dtd\">"
                                  + cluster(""))
                .valid);
    QVERIFY(validateAgainstSchema("<!DOCTYPE cluster SYSTEM \"file:///nowhere/cluster.dtd\">"
                                  + cluster(""))
                .valid);
}

void TstConfschema::validationIsThreadSafe()
{
    std::atomic<int> right = 0;
    std::vector<std::thread> threads;
    threads.reserve(8);
    for (int i = 0; i < 8; ++i) {
        threads.emplace_back([&right, i] {
            for (int round = 0; round < 20; ++round)
                right += validateAgainstSchema(cluster(i % 2 ? "<cman/>" : "<cmam/>")).valid
                    == (i % 2 == 1);
        });
    }
    for (std::thread &thread : threads)
        thread.join();
    QCOMPARE(right.load(), 160);
}

// The schema must accept every word that completion offers.
void TstConfschema::everyWordOfTheVocabularyIsValid()
{
    const Vocabulary &words = Vocabulary::ofClusterConf();
    for (const VocabularyChild &section : words.at({u"cluster"_s})->children) {
        const VocabularyElement &element = *words.at({u"cluster"_s, section.name});
        QByteArray tag = '<' + element.name.toUtf8();
        for (const VocabularyAttribute &attribute : element.attributes)
            tag += ' ' + attribute.name.toUtf8() + "=\""
                + (attribute.choices.isEmpty() ? "1" : attribute.choices.first().toUtf8()) + '"';
        const QByteArray text
            = element.name == QStringLiteral("clusternodes") ? cluster("") : cluster(tag + "/>");
        QVERIFY2(validateAgainstSchema(text).valid, tag.constData());
    }
}

void TstConfschema::vocabularyMarksRequiredAttributes()
{
    const Vocabulary &words = Vocabulary::ofClusterConf();
    const VocabularyElement *root = words.at({u"cluster"_s});
    const VocabularyChild *nodes = root->child(u"clusternodes");
    QVERIFY(nodes && nodes->required && !nodes->repeats);
    const VocabularyChild *node
        = words.at({u"cluster"_s, u"clusternodes"_s})->child(u"clusternode");
    QVERIFY(node && !node->required && node->repeats);
    const VocabularyAttribute *id
        = words.at({u"cluster"_s, u"clusternodes"_s, u"clusternode"_s})->attribute(u"nodeid");
    QVERIFY(id && id->required);
    QCOMPARE(id->kind, ValueKind::PositiveInteger);
    QCOMPARE(words.at({u"cluster"_s, u"cman"_s})->attribute(u"transport")->choices.size(), 4);
    QVERIFY(!root->child(u"nonsense"));
}

BINOME_TEST(TstConfschema)
#include "tst_confschema.moc"
