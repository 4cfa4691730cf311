// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/agentanswer.h"
#include "tests/testmain.h"

#include <QTest>
#include <QtEndian>

using namespace Core;

namespace
{
QByteArray agentFramed(const QByteArray &text)
{
    char length[4];
    qToBigEndian(quint32(text.size()), length);
    return QByteArray(length, sizeof length) + text;
}

QByteArray agentAnswerOf(const QByteArrayList &keys)
{
    QByteArray answer = '\x0c' + agentFramed(QByteArray(keys.size(), '\0')).first(4);
    for (const QByteArray &key : keys)
        answer += agentFramed(key) + agentFramed("comment of " + key);
    return answer;
}
} // namespace

class TstAgentAnswer : public QObject
{
    Q_OBJECT
private slots:
    void preferredKeysAreListedFirst()
    {
        QCOMPARE(withKeysFirst(agentAnswerOf({"one", "two", "three"}), {"three"}),
                 agentAnswerOf({"three", "one", "two"}));
        QCOMPARE(withKeysFirst(agentAnswerOf({"one", "two"}), {"four"}),
                 agentAnswerOf({"one", "two"}));
        QCOMPARE(withKeysFirst(agentAnswerOf({}), {"four"}), agentAnswerOf({}));
    }

    void anAgentWithoutKeysIsRecognized()
    {
        QVERIFY(isNonEmptyKeyList(agentAnswerOf({"one"})));
        QVERIFY(!isNonEmptyKeyList(agentAnswerOf({})));
        QVERIFY(!isNonEmptyKeyList({}));
    }
    void otherKeysCanBeLeftOut()
    {
        QCOMPARE(withOnlyKeys(agentAnswerOf({"one", "two"}), {"two"}), agentAnswerOf({"two"}));
        QCOMPARE(withOnlyKeys(agentAnswerOf({"one"}), {}), agentAnswerOf({}));
    }
    void otherRepliesAreUnchanged_data()
    {
        QTest::addColumn<QByteArray>("answer");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("failure") << QByteArray("\x05");
        QTest::newRow("signature") << QByteArray("\x0e\0\0\0\3abc", 8);
        QTest::newRow("cut") << agentAnswerOf({"one", "two"}).chopped(3);
        QTest::newRow("length beyond the end")
            << agentAnswerOf({}) + QByteArray("\xff\xff\xff\xff", 4);
        QTest::newRow("two lengths beyond it")
            << agentAnswerOf({}) + QByteArray("\0\0\0\0\xff\xff\xff\xff", 8);
    }
    void otherRepliesAreUnchanged()
    {
        QFETCH(const QByteArray, answer);
        QCOMPARE(withKeysFirst(answer, {"two"}), answer);
    }
};

BINOME_TEST(TstAgentAnswer)
#include "tst_agentanswer.moc"
