// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandline.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/console.h"
#include "core/ctl/output/splitsides.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/splitsample.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

// binomectl drbd and split-brain: the report on both sides, and the requests that are refused
// before any machine is contacted.
class TstBinomectlDrbd : public QObject
{
    Q_OBJECT
private slots:
    void eachSideReportsItsPossibleLoss();
    void unknownSideValuesAreNull();
    void textOutputListsTheSavedVolumes();
    void invalidArgumentsAreRejected_data();
    void invalidArgumentsAreRejected();
    void invalidRepairOptionsAreExplained_data();
    void invalidRepairOptionsAreExplained();
};

namespace
{
QJsonObject sideOfR1(const ClusterSnapshot &snapshot, int side)
{
    const QByteArray document = Ctl::sidesDocument(u"pair"_s, splitBrains(snapshot), snapshot);
    const QJsonArray resources
        = QJsonDocument::fromJson(document).object()[u"resources"_s].toArray();
    return resources.first().toObject()[u"sides"_s].toArray().at(side).toObject();
}
} // namespace

void TstBinomectlDrbd::eachSideReportsItsPossibleLoss()
{
    const QJsonObject second = sideOfR1(Sample::bothWrote(), 1);
    QCOMPARE(second[u"node"_s].toString(), Sample::node(2).text());
    QCOMPARE(second[u"writtenAlone"_s].toInteger(), 3 * Sample::mib);
    QCOMPARE(second[u"guests"_s].toArray().size(), 1);
    const QJsonArray volumes = second[u"volumes"_s].toArray();
    // Guest 100 stayed on node1, but another program may have written to its disk.
    QCOMPARE(volumes.at(0)[u"mustSave"_s].toBool(), true);
    QCOMPARE(volumes.at(1)[u"mustSave"_s].toBool(), true);
}

void TstBinomectlDrbd::unknownSideValuesAreNull()
{
    ClusterSnapshot snapshot = Sample::bothWrote();
    snapshot.machines[Sample::node(2)].running.value.reset();
    QVERIFY(sideOfR1(snapshot, 1)[u"guests"_s].isNull());
}

void TstBinomectlDrbd::textOutputListsTheSavedVolumes()
{
    const QString text = Ctl::sidesText(splitBrains(Sample::bothWrote()));
    QVERIFY2(text.contains(u"saved first: r1vg/vm-101-disk-1"_s), qPrintable(text));
    QVERIFY(Ctl::sidesText({}).contains(u"No resource"_s));
}

void TstBinomectlDrbd::invalidArgumentsAreRejected_data()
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

void TstBinomectlDrbd::invalidArgumentsAreRejected()
{
    QFETCH(const QStringList, words);
    const Ctl::CommandLine line(words.first(), Ctl::subcommands(), words.mid(1));
    QVERIFY(!line.error().isEmpty() || line.run() == Ctl::WrongUsage);
}

void TstBinomectlDrbd::invalidRepairOptionsAreExplained_data()
{
    QTest::addColumn<QString>("arguments");
    QTest::addColumn<QByteArray>("error");
    const std::pair<const char *, const char *> rows[]{
        {"--restore 101 --drop 101", "--drop does not apply"},
        {"r1 --acknowledge --finish", "--acknowledge does not apply"},
        {"r1 --discard node2 --restore 101", "--restore does not apply"},
        {"--acknowledge", "--acknowledge does not apply"},
        {"r1 --restore 101", "are: list, repair, finish"},
        {"r1 --discard node2 --force", "--force does not apply"},
        {"--from node2", "--from does not apply"},
        {"repair r1", "--discard must name the node"},
        {"r1 --discard=", "--discard must name the node"},
        {"finish r1 --discard node2", "--discard does not apply"},
        {"--restore", "--restore requires a value"},
        {"--drop", "--drop requires a value"},
        {"--drop 101 --from", "--from requires a value"}};
    for (const auto &[arguments, error] : rows)
        QTest::newRow(arguments) << QString::fromLatin1(arguments) << QByteArray(error);
}

// An unknown cluster has the same exit status, so the message is compared too.
void TstBinomectlDrbd::invalidRepairOptionsAreExplained()
{
    QFETCH(const QString, arguments);
    QFETCH(const QByteArray, error);
    QProcess process;
    process.start(Testing::program("binomectl"),
                  QStringList{u"split-brain"_s, u"pair"_s} + arguments.split(u' '));
    QVERIFY(process.waitForFinished());
    QCOMPARE(process.exitCode(), int(Ctl::WrongUsage));
    const QByteArray printed = process.readAllStandardError();
    QVERIFY2(printed.contains(error), printed.constData());
}

BINOME_TEST(TstBinomectlDrbd)
#include "tst_binomectl_drbd.moc"
