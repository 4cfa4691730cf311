// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/snapshotstore.h"
#include "core/session/laststack.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"

#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Core;
using namespace Qt::StringLiterals;

class TstLastStack : public QObject
{
    Q_OBJECT

    // Opens the cluster, lets its node report these providers, and returns the HA manager's name.
    QString openWith(const QStringList &providers)
    {
        const QString path = m_folder.filePath(QString::fromLatin1(QTest::currentTestFunction()));
        const SystemClock clock;
        SnapshotStore store(clock);
        Machine node;
        node.name = NodeName(u"n1"_s);
        store.reset(u"pair"_s, {node}, readLastStack(path));
        persistDetectedStack(store, path);
        store.apply({Patch{node.name, Observer(node.name), {ProvidersFact{providers}}}});
        QThreadPool::globalInstance()->waitForDone();
        return stackOf(*store.current()).words().haManager;
    }
    QTemporaryDir m_folder;

private slots:
    void theTypeIsKnownWhileTheNodesAreOff()
    {
        QCOMPARE(openWith({}), u"rgmanager"_s);
        openWith({u"corosync"_s, u"pacemaker"_s});
        QCOMPARE(openWith({}), u"Pacemaker"_s);
    }

    void aReinstalledClusterGetsItsNewType()
    {
        openWith({u"corosync"_s, u"pacemaker"_s});
        QCOMPARE(openWith({u"cman"_s}), u"rgmanager"_s);
        QCOMPARE(openWith({}), u"rgmanager"_s);
    }
};

BINOME_TEST(TstLastStack)
#include "tst_laststack.moc"
