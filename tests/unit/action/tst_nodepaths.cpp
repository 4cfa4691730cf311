// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionshell.h"
#include "core/action/engine/clusterlock.h"
#include "core/base/nodescript.h"
#include "core/parse/nodejobs.h"
#include "core/provider/jobprobes.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <sys/file.h>
#include <unistd.h>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// A node's root folder, with a /var/lock that every account can write to.
class MultiUserNode
{
public:
    MultiUserNode()
    {
        sh(u"mkdir -p etc var/run var/lock && chmod 1777 var/lock && echo intact >etc/marker"_s);
    }

    QString path(const QString &name) const { return m_root.filePath(name); }
    QString lease() const { return leasePath({.rootPrefix = m_root.path()}); }
    CommandOutput run(const Command &command) const
    {
        const Command whole = wrappedForTransport(command, {.rootPrefix = m_root.path()}, false);
        QProcess process;
        process.setWorkingDirectory(m_root.path());
        process.start(whole.program, whole.arguments);
        process.waitForFinished(-1);
        return {process.exitCode(),
                process.readAllStandardOutput(),
                process.readAllStandardError(),
                {}};
    }
    CommandOutput sh(const QString &script) const { return run(scriptCommand(script)); }
    LeaseReply request(const QString &who, LeaseRequest what = LeaseRequest::Take) const
    {
        return parseLeaseReply(run(leaseCommand(lease(), {who, who}, what)).out);
    }
    LeaseReply takeAsOlderRelease() const
    {
        const QString script = Testing::source(u"tests/unit/action/released/lease-script.txt"_s);
        return parseLeaseReply(
            run({u"sh"_s, {script, lease(), u"60"_s, u"old"_s, u"old"_s, u"take"_s}}).out);
    }
    bool holdsBackAlerts() const
    {
        const QByteArray probe = jobProbes({.rootPrefix = m_root.path()}).first().script;
        return parseNodeJobs(sh(QString::fromUtf8(probe)).out).value().action.has_value();
    }

private:
    QTemporaryDir m_root;
};
} // namespace

class TstNodePaths : public QObject
{
    Q_OBJECT
private slots:
    void aPlantedLeaseFolderHasNoEffect_data()
    {
        QTest::addColumn<QString>("plant");
        QTest::newRow("writable folder") << u"chmod 777 planted && mv planted binome"_s;
        QTest::newRow("sticky folder") << u"chmod 1777 planted && mv planted binome"_s;
        QTest::newRow("link to a lease") << u"ln -s planted binome"_s;
        QTest::newRow("link to /etc") << u"ln -s ../../etc binome"_s;
        QTest::newRow("dangling link") << u"ln -s ../../etc/new binome"_s;
        QTest::newRow("pipe") << u"mkfifo binome"_s;
        if (::geteuid() == 0)
            QTest::newRow("other owner") << u"chown 65534 planted && mv planted binome"_s;
    }

    void aPlantedLeaseFolderHasNoEffect()
    {
        QFETCH(QString, plant);
        const MultiUserNode node;
        QCOMPARE(node.takeAsOlderRelease().kind, LeaseReply::Kind::Granted);
        const QString prepare
            = u"cd var/lock && mv binome planted && ln -s ../../../etc/marker planted/action.new && "_s;
        QCOMPARE(node.sh(prepare + plant).exitCode, 0);
        QVERIFY(!node.holdsBackAlerts());
        const LeaseReply reply = node.request(u"ann"_s);
        QCOMPARE(reply.kind, LeaseReply::Kind::Granted);
        QVERIFY(reply.replacedFolder);
        QCOMPARE(node.sh(u"ls etc; cat etc/marker"_s).out, "marker\nintact\n");
        QVERIFY(node.holdsBackAlerts());
        QCOMPARE(node.takeAsOlderRelease().owner, u"ann"_s);
    }

    void leasesOfOlderReleasesAreDetected()
    {
        const MultiUserNode node;
        QCOMPARE(node.request(u"ann"_s).kind, LeaseReply::Kind::Granted);
        node.run(releaseCommand(node.lease(), {u"ann"_s, u"ann"_s}, LeaseRelease::Used));
        QVERIFY(!node.holdsBackAlerts());
        QCOMPARE(node.takeAsOlderRelease().kind, LeaseReply::Kind::Granted);
        QCOMPARE(node.request(u"ann"_s).owner, u"old"_s);
    }

    void aLockOnTheLegacyMutexDoesNotBlockTheLease()
    {
        const MultiUserNode node;
        node.takeAsOlderRelease();
        QFile mutex(node.lease() + u".mutex"_s);
        QVERIFY(QFile::remove(node.lease()) && mutex.open(QIODevice::ReadOnly));
        QCOMPARE(::flock(mutex.handle(), LOCK_EX), 0);
        QCOMPARE(node.request(u"ann"_s).kind, LeaseReply::Kind::Granted);
        QCOMPARE(node.takeAsOlderRelease().owner, u"ann"_s);
        QCOMPARE(node.sh(u"find var -name action.mutex -perm /077"_s).out, "");
    }

    void theLeaseWorksWithoutVarLock()
    {
        for (const QString &fault :
             {u"ln -s /dev/full var/lock/binome/action.new"_s, u"chmod -t var/lock"_s}) {
            const MultiUserNode node;
            node.takeAsOlderRelease();
            QCOMPARE(node.sh(u"rm var/lock/binome/action && "_s + fault).exitCode, 0);
            QVERIFY(node.request(u"ann"_s).unshared);
            QCOMPARE(node.request(u"ann"_s, LeaseRequest::Renew).kind, LeaseReply::Kind::Granted);
            QCOMPARE(node.request(u"bob"_s).kind, LeaseReply::Kind::Held);
            QVERIFY(node.holdsBackAlerts());
        }
    }

    void everyPartOfAPathIsChecked_data()
    {
        QTest::addColumn<QString>("change");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("unsafe");
        QTest::newRow("safe") << ":"
                              << "a/b c/"
                              << "";
        QTest::newRow("sticky parent") << "chmod 1777 a"
                                       << "a/b c"
                                       << "";
        QTest::newRow("safe link") << "ln -s ../a etc/l"
                                   << "etc/l/b c"
                                   << "";
        QTest::newRow("sticky") << "chmod 1777 a"
                                << "a/."
                                << "a";
        QTest::newRow("open parent") << "chmod 777 a"
                                     << "a/b c"
                                     << "a";
        QTest::newRow("open file") << "chmod 666 etc/marker"
                                   << "etc/marker"
                                   << "marker";
        QTest::newRow("link through") << "chmod 777 a; ln -s ../etc a/m; ln -s \"$PWD/a/m\" l"
                                      << "l"
                                      << "a";
        QTest::newRow("loop") << "ln -s l l"
                              << "l"
                              << "l";
        QTest::newRow("missing") << ":"
                                 << "a/x/y"
                                 << "x";
        if (::geteuid() != 0)
            return;
        QTest::newRow("other owner") << "chown 1234 a"
                                     << "a/b c"
                                     << "a";
        QTest::newRow("other group") << "chgrp 1234 a; chmod 775 a"
                                     << "a/b c"
                                     << "a";
        QTest::newRow("other's link") << "ln -s ../../a var/lock/l; chown -h 1234 var/lock/l"
                                      << "var/lock/l"
                                      << "l";
    }

    void everyPartOfAPathIsChecked()
    {
        QFETCH(QString, change);
        QFETCH(QString, path);
        QFETCH(QString, unsafe);
        const MultiUserNode node;
        QCOMPARE(node.sh(u"mkdir -p 'a/b c' && "_s + change).exitCode, 0);
        const CommandOutput output = node.run(trustedPathCommand(node.path(path)));
        QCOMPARE(QString::fromUtf8(output.out).trimmed().section(u'/', -1), unsafe);
        QCOMPARE(output.exitCode == 0, unsafe.isEmpty());
    }
};

BINOME_TEST(TstNodePaths)
#include "tst_nodepaths.moc"
