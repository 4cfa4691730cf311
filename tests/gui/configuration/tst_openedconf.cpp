// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/openedconf.h"
#include "tests/bench/conftexts.h"
#include "tests/gui/confsource.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Gui;

class TstOpenedConf : public QObject
{
    Q_OBJECT
private slots:
    void theTextIsAvailableBeforeTheFilesAreRead();
    void aSecondOpenSupersedesTheFirst();
};

void TstOpenedConf::theTextIsAvailableBeforeTheFilesAreRead()
{
    ConfSample::Source source;
    OpenedConf conf(source, nullptr);
    const QByteArray large = BenchText::mebibyteConf();
    conf.open({SampleCluster::node(1), large, ConfSample::fenced(20), large});
    QVERIFY(conf.isOpen());
    QCOMPARE(conf.file().text, QString::fromUtf8(large));
    QVERIFY(!conf.areFilesRead()); // the read is asynchronous
    QTRY_VERIFY_WITH_TIMEOUT(conf.areFilesRead(), 60'000);
    QVERIFY(conf.running());
    QCOMPARE(conf.running()->bytes(), large);
    QCOMPARE(conf.highestKnownVersion(), quint32(20));
}

void TstOpenedConf::aSecondOpenSupersedesTheFirst()
{
    ConfSample::Source source;
    OpenedConf conf(source, nullptr);
    conf.open({SampleCluster::node(1), ConfSample::fenced(50), {}, {}});
    conf.open({SampleCluster::node(1), ConfSample::fenced(40), {}, {}});
    QTRY_VERIFY(conf.areFilesRead());
    QCoreApplication::processEvents();
    QCOMPARE(conf.highestKnownVersion(), quint32(40));
}

BINOME_TEST(TstOpenedConf)
#include "tst_openedconf.moc"
