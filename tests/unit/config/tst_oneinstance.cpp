// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/oneinstance.h"
#include "tests/testmain.h"

#include <QDir>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace std::chrono_literals;

namespace
{
// One launch of the program, up to its single-instance check.
struct ProgramLaunch {
    explicit ProgramLaunch(const QString &folder, const QString &profile = {},
                           std::chrono::milliseconds patience = 30s)
        : instance(folder, patience),
          becameFirstInstance(&instance, &OneInstance::becameFirstInstance),
          handedOver(&instance, &OneInstance::handedOver),
          requestReceived(&instance, &OneInstance::requestReceived)
    {
        instance.sendRequest(profile);
    }
    OneInstance instance;
    QSignalSpy becameFirstInstance;
    QSignalSpy handedOver;
    QSignalSpy requestReceived;
};
} // namespace

class TstOneInstance : public QObject
{
    Q_OBJECT
private slots:
    void init() { m_home = std::make_unique<QTemporaryDir>(); }

    void theFirstInstanceOwnsTheWindow()
    {
        const ProgramLaunch first(clusters());
        QCOMPARE(first.becameFirstInstance.size(), 1);
        QCOMPARE(first.handedOver.size(), 0);
    }

    void aLaterInstanceForwardsItsRequest()
    {
        const ProgramLaunch first(clusters());
        ProgramLaunch second(clusters(), QStringLiteral("Grappe « Nord »"));
        QTRY_COMPARE_WITH_TIMEOUT(second.handedOver.size(), 1, 30'000);
        QCOMPARE(second.becameFirstInstance.size(), 0);
        QCOMPARE(first.requestReceived.size(), 1);
        QCOMPARE(first.requestReceived.first().first().toString(),
                 QStringLiteral("Grappe « Nord »"));
    }

    void requestsFromAllLaterInstancesAreReceived()
    {
        const ProgramLaunch first(clusters());
        for (int i = 1; i <= 3; ++i) {
            const ProgramLaunch later(clusters());
            QTRY_COMPARE_WITH_TIMEOUT(later.handedOver.size(), 1, 30'000);
            QTRY_COMPARE_WITH_TIMEOUT(first.requestReceived.size(), i, 30'000);
        }
    }

    void theLockIsFreeAfterTheFirstInstanceExits()
    {
        {
            const ProgramLaunch first(clusters());
            QCOMPARE(first.becameFirstInstance.size(), 1);
        }
        const ProgramLaunch next(clusters());
        QTRY_COMPARE_WITH_TIMEOUT(next.becameFirstInstance.size(), 1, 30'000);
    }

    void anotherSetOfProfilesHasItsOwnWindow()
    {
        const QTemporaryDir other;
        QVERIFY(QDir().mkpath(other.filePath(QStringLiteral("clusters"))));
        const ProgramLaunch first(clusters());
        const ProgramLaunch second(other.filePath(QStringLiteral("clusters")));
        QTRY_COMPARE_WITH_TIMEOUT(second.becameFirstInstance.size(), 1, 30'000);
        QCOMPARE(first.requestReceived.size(), 0);
    }

    void anUnresponsiveInstanceTimesOut()
    {
        QLockFile held(clusters() + QStringLiteral("/../window.lock"));
        held.setStaleLockTime(0);
        QVERIFY(held.lock());
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("nobody answers")));
        const ProgramLaunch start(clusters(), {}, 300ms);
        QTRY_COMPARE_WITH_TIMEOUT(start.becameFirstInstance.size(), 1, 30'000);
    }

    // On Windows, the lock has this variable instead of the host name.
    void anInstanceUnderTheComputerNameIsAwaited()
    {
        const QByteArray ownName = qgetenv("COMPUTERNAME");
        const auto restore = qScopeGuard([&ownName] { qputenv("COMPUTERNAME", ownName); });
        qputenv("COMPUTERNAME", "FRONT-DESK-OF-Z");
        QFile lock(clusters() + QStringLiteral("/../window.lock"));
        QVERIFY(lock.open(QIODevice::WriteOnly));
        lock.write(QByteArray::number(QCoreApplication::applicationPid() + 1)
                   + "\nbinome\nFRONT-DESK-OF-Z\n");
        QVERIFY(lock.flush());
        QTest::failOnWarning(QRegularExpression(QStringLiteral("nobody answers")));
        const ProgramLaunch start(clusters());
        QCOMPARE(start.becameFirstInstance.size(), 0);
        QVERIFY(lock.remove());
        QTRY_COMPARE_WITH_TIMEOUT(start.becameFirstInstance.size(), 1, 30'000);
    }

    // Simulates a read-only medium, where no lock file can be created, even by root.
    void anUnwritableFolderDoesNotPreventStartup()
    {
        QFile file(m_home->filePath(QStringLiteral("file")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        const QString folder = file.fileName() + QStringLiteral("/binome/clusters");
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("nobody answers")));
        const ProgramLaunch first(folder);
        QTRY_COMPARE_WITH_TIMEOUT(first.becameFirstInstance.size(), 1, 30'000);
        const ProgramLaunch second(folder, QStringLiteral("lab")); // the socket alone is enough
        QTRY_COMPARE_WITH_TIMEOUT(second.handedOver.size(), 1, 30'000);
        QCOMPARE(first.requestReceived.size(), 1);
    }

private:
    QString clusters() const
    {
        const QString path = m_home->filePath(QStringLiteral("clusters"));
        return QDir().mkpath(path) ? path : QString();
    }
    std::unique_ptr<QTemporaryDir> m_home;
};

BINOME_TEST(TstOneInstance)
#include "tst_oneinstance.moc"
