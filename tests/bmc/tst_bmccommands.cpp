// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/config/profilefile.h"
#include "tests/bmc/scriptedredfish.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The BMC of a server that is off.
class OwnPasswordBmc : public ScriptedRedfish
{
public:
    explicit OwnPasswordBmc(QString own) : m_own(std::move(own))
    {
        put(systemPath, "{\"PowerState\":\"Off\"}");
    }

    int acceptedLogins = 0;

protected:
    QByteArray answer(const QByteArray &request, const QByteArray &head,
                      const QByteArray &body) override
    {
        if (QJsonDocument::fromJson(body).object().value(u"Password").toString() != m_own)
            return ScriptedRedfish::answer(request, head, body);
        ++acceptedLogins;
        const QJsonObject login{{u"Password"_s, QString::fromLatin1(password)}};
        return ScriptedRedfish::answer(request, head, QJsonDocument(login).toJson());
    }

private:
    QString m_own;
};

// A Pacemaker pair that is powered off, as binomectl sees it on a computer without a keychain.
struct PoweredOffPair {
    bool prepare()
    {
        ClusterProfile profile;
        profile.name = u"pair"_s;
        profile.role = UserRole::Administrator;
        for (const OwnPasswordBmc *bmc : {&first, &second}) {
            ProfileMachine &machine = profile.machines.emplaceBack();
            machine.port = int(profile.machines.size()); // nothing listens on ports 1 and 2
            machine.name = NodeName(u"n%1"_s.arg(machine.port));
            machine.address = u"127.0.0.1"_s;
            machine.bmc = u"redfish://oper@127.0.0.1:%1"_s.arg(bmc->address().port);
        }
        return QDir(home.path()).mkpath(u"state/stacks"_s)
            && writeAtomically(home.filePath(u"state/stacks/pair.txt"_s), "pacemaker").has_value()
            && writeAtomically(home.filePath(u"passwords"_s), "one\ntwo\n").has_value()
            && saveProfile(profile, home.filePath(u"pair.json"_s)).has_value()
            && trust(u"n1"_s, first) && trust(u"n2"_s, second);
    }

    bool trust(const QString &node, const OwnPasswordBmc &bmc)
    {
        const QByteArray digest
            = QCryptographicHash::hash(bmc.certificate(), QCryptographicHash::Sha256);
        const QString fingerprint = QString::fromLatin1(digest.toHex(':').toUpper());
        return exitCodeOf(u"bmc pair.json %1 trust %2"_s.arg(node, fingerprint)) == 0;
    }

    // The event loop keeps running, because the BMCs are in this process.
    int exitCodeOf(const QString &command)
    {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"BINOME_DATA"_s, home.path());
        process.setProcessEnvironment(environment);
        process.setWorkingDirectory(home.path());
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(Testing::program("binomectl"), command.split(u' ') << u"--lang=en"_s);
        process.closeWriteChannel();
        const bool hasEnded = QTest::qWaitFor(
            [&process] { return process.state() == QProcess::NotRunning; }, 120'000);
        output = process.readAllStandardOutput();
        return hasEnded && process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1;
    }

    QTemporaryDir home;
    OwnPasswordBmc first{u"one"_s};
    OwnPasswordBmc second{u"two"_s};
    QByteArray output; // of the last command
};
} // namespace

class TstBmcCommands : public QObject
{
    Q_OBJECT
private slots:
    void eachBmcGetsOnlyItsOwnPassword_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("exitCode");
        QTest::newRow("status") << u"status pair.json"_s << 69;
        QTest::newRow("power") << u"power pair.json n2 status"_s << 0;
        QTest::newRow("fence") << u"fence pair.json n2 --plan"_s << 77;
        QTest::newRow("cold-start") << u"node pair.json cold-start n1 --plan"_s << 0;
        QTest::newRow("power-failure") << u"power-failure pair.json --deadline 600 --plan"_s << 77;
    }
    void eachBmcGetsOnlyItsOwnPassword()
    {
        QFETCH(QString, command);
        QFETCH(int, exitCode);
        PoweredOffPair pair;
        QVERIFY2(pair.prepare(), pair.output.constData());
        QCOMPARE(pair.exitCodeOf(command + u" --bmc-password-file=passwords"_s), exitCode);
        for (const OwnPasswordBmc *bmc : {&pair.first, &pair.second}) {
            QVERIFY2(bmc->acceptedLogins > 0, pair.output.constData());
            QCOMPARE(bmc->logins(), qsizetype(bmc->acceptedLogins));
        }
    }

    void aColdStartUsesTheBmcsOnceItHasTheirPasswords()
    {
        const QString command = u"node pair.json cold-start n1 --plan"_s;
        PoweredOffPair pair;
        QVERIFY2(pair.prepare(), pair.output.constData());
        QCOMPARE(pair.exitCodeOf(command), 0);
        QVERIFY2(pair.output.contains("The BMC of n2 has not been queried: its password"),
                 pair.output.constData());
        QCOMPARE(pair.exitCodeOf(command + u" --bmc-password-file=passwords"_s), 0);
        QVERIFY2(pair.output.contains("Power on n1 via its BMC")
                     && pair.output.contains("Power on n2 via its BMC"),
                 pair.output.constData());
    }

    void anOversizedReplyIsNotARefusedLogin()
    {
        PoweredOffPair pair;
        QVERIFY2(pair.prepare(), pair.output.constData());
        pair.second.script("GET /redfish/v1/Systems/1",
                           "HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n", 100);
        QCOMPARE(pair.exitCodeOf(u"bmc pair.json n2 show --bmc-password-file=passwords"_s), 65);
        QVERIFY2(pair.output.contains("is larger than"), pair.output.constData());
    }
};

BINOME_TEST(TstBmcCommands)
#include "tst_bmccommands.moc"
