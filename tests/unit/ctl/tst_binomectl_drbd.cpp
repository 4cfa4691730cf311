// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandtable.h"
#include "core/ctl/splitbrain.h"
#include "core/ctl/splitsides.h"
#include "core/ctl/verbs.h"
#include "tests/testmain.h"
#include "tests/unit/splitsample.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

// binomectl drbd and split-brain: what is told of the sides, and what is refused before any machine
// is asked.
class TstBinomectlDrbd : public QObject
{
    Q_OBJECT
private slots:
    void eachSideTellsWhatWouldBeLost();
    void whatIsNotKnownIsNull();
    void peopleReadWhatIsCopied();
    void wrongWords_data();
    void wrongWords();
};

namespace
{
QJsonObject sideOfR1(const ClusterSnapshot &snapshot, int side)
{
    const QByteArray document = Ctl::sidesDocument(u"pair"_s, splitBrains(snapshot));
    const QJsonArray resources
        = QJsonDocument::fromJson(document).object()[u"resources"_s].toArray();
    return resources.first().toObject()[u"sides"_s].toArray().at(side).toObject();
}
} // namespace

void TstBinomectlDrbd::eachSideTellsWhatWouldBeLost()
{
    const QJsonObject second = sideOfR1(Sample::bothWrote(), 1);
    QCOMPARE(second[u"node"_s].toString(), Sample::node(2).text());
    QCOMPARE(second[u"writtenAlone"_s].toInteger(), 3 * Sample::mib);
    QCOMPARE(second[u"guests"_s].toArray().size(), 1);
    QCOMPARE(second[u"volumes"_s].toArray().first().toObject()[u"mustSave"_s].toBool(), true);
}

void TstBinomectlDrbd::whatIsNotKnownIsNull()
{
    ClusterSnapshot snapshot = Sample::bothWrote();
    snapshot.machines[Sample::node(2)].running.value.reset();
    QVERIFY(sideOfR1(snapshot, 1)[u"guests"_s].isNull());
}

void TstBinomectlDrbd::peopleReadWhatIsCopied()
{
    const QString text = Ctl::sidesText(splitBrains(Sample::bothWrote()));
    QVERIFY2(text.contains(u"copied before: r1vg/vm-101-disk-1"_s), qPrintable(text));
    QVERIFY(Ctl::sidesText({}).contains(u"No resource"_s));
}

void TstBinomectlDrbd::wrongWords_data()
{
    QTest::addColumn<QStringList>("words");
    QTest::newRow("drbd: no node") << QStringList{u"drbd"_s, u"pair"_s, u"connect"_s, u"r1"_s};
    QTest::newRow("drbd: no such action")
        << QStringList{u"drbd"_s, u"pair"_s, u"wipe"_s, u"r1"_s, u"node1"_s};
    QTest::newRow("drbd: no rate")
        << QStringList{u"drbd"_s, u"pair"_s, u"rate"_s, u"r1"_s, u"node1"_s, u"fast"_s};
    QTest::newRow("split-brain: a resource, and nothing to do")
        << QStringList{u"split-brain"_s, u"pair"_s, u"r1"_s};
    QTest::newRow("split-brain: both at once") << QStringList{
        u"split-brain"_s, u"pair"_s, u"r1"_s, u"--finish"_s, u"--discard"_s, u"node2"_s};
    QTest::newRow("split-brain: no folder's name") << QStringList{
        u"split-brain"_s, u"pair"_s, u"r1"_s, u"--discard"_s, u"node2"_s, u"--folder"_s};
}

void TstBinomectlDrbd::wrongWords()
{
    QFETCH(const QStringList, words);
    const bool drbd = words.first() == u"drbd"_s;
    QCOMPARE((drbd ? Ctl::runDrbd : Ctl::runSplitBrain)(words.mid(1)), int(Ctl::WrongUsage));
}

BINOME_TEST(TstBinomectlDrbd)
#include "tst_binomectl_drbd.moc"
