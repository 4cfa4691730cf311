// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/keytypes.h"
#include "core/transport/loginrefusal.h"
#include "tests/testmain.h"

#include <QTest>

#include <libssh/libssh.h>

using namespace Core;
using namespace Qt::StringLiterals;

// The message for a refused login: the methods tried, the methods accepted, and the next step.
class TstLoginRefusal : public QObject
{
    Q_OBJECT
private slots:
    void theErrorNamesTheNextStep_data()
    {
        QTest::addColumn<QStringList>("tried");
        QTest::addColumn<OldSignatures>("signatures");
        QTest::addColumn<QString>("detail");
        QTest::addColumn<QString>("advice");
        const QStringList key{u"~/.ssh/id_rsa"_s};
        const QStringList password{u"agent"_s, u"password"_s};
        using enum OldSignatures;
        QTest::newRow("nothing to try") << QStringList() << NotNeeded << u""_s << u"key file"_s;
        QTest::newRow("key") << key << NotNeeded << u""_s << u"authorized_keys"_s;
        QTest::newRow("password") << password << NotNeeded << u""_s << u"PermitRootLogin"_s;
        QTest::newRow("old server, only a password")
            << QStringList{u"password"_s} << NotAllowed << u""_s << u"PermitRootLogin"_s;
        QTest::newRow("Fedora") << key << PerhapsForbidden << u""_s << u"DEFAULT:SHA1"_s;
        QTest::newRow("Fedora, then a password")
            << key + password << PerhapsForbidden << u""_s << u"DEFAULT:SHA1"_s;
        QTest::newRow("Fedora, only a password")
            << QStringList{u"password"_s} << PerhapsForbidden << u""_s << u"PermitRootLogin"_s;
        QTest::newRow("too many") << QStringList{u"agent"_s} << NotNeeded
                                  << u"Too many authentication failures"_s << u"offered first"_s;
    }
    void theErrorNamesTheNextStep()
    {
        QFETCH(const QStringList, tried);
        QFETCH(const OldSignatures, signatures);
        QFETCH(const QString, detail);
        QFETCH(const QString, advice);
        constexpr int publickey = 0x4; // SSH_AUTH_METHOD_PUBLICKEY
        const QStringList types
            = tried.contains(u"~/.ssh/id_rsa"_s) ? QStringList{u"RSA"_s} : QStringList();
        const Error error = loginRefusedError(
            {u"node1"_s, u"root"_s, tried, publickey, signatures, detail, types});
        QCOMPARE(error.kind, ErrorKind::AuthRefused);
        const QString text = rendered(error.what);
        for (const QString &word : QStringList{u"node1"_s, u"publickey"_s, advice} + tried)
            QVERIFY2(text.contains(word), qPrintable(text));
    }
    void theKeyTypesOfAServerAreKnownOrNotNamed_data()
    {
        QTest::addColumn<int>("version");
        QTest::addColumn<QByteArray>("announced");
        QTest::addColumn<QString>("types");
        const QByteArray onlyRsa = "rsa-sha2-256,rsa-sha2-512";
        QTest::newRow("5.3") << SSH_VERSION_INT(5, 3, 0) << QByteArray() << u"RSA"_s;
        QTest::newRow("6.4") << SSH_VERSION_INT(6, 4, 0) << QByteArray() << u"ECDSA RSA"_s;
        QTest::newRow("7.2") << SSH_VERSION_INT(7, 2, 0) << onlyRsa << u"Ed25519 ECDSA RSA"_s;
        QTest::newRow("FIPS") << SSH_VERSION_INT(9, 9, 0)
                              << QByteArray("ecdsa-sha2-nistp256,ecdsa-sha2-nistp384," + onlyRsa)
                              << u"ECDSA RSA"_s;
        QTest::newRow("silent") << SSH_VERSION_INT(9, 9, 0) << QByteArray() << QString();
        QTest::newRow("another server") << 0 << onlyRsa << QString();
    }
    void theKeyTypesOfAServerAreKnownOrNotNamed()
    {
        QFETCH(const int, version);
        QFETCH(const QByteArray, announced);
        QFETCH(const QString, types);
        QCOMPARE(acceptedKeyTypes(version, announced).join(u' '), types);
    }
    // OpenSSH before 6 has only host keys that use the old signature algorithms.
    void anUnverifiableHostKeyIsNotReportedAsALostConnection()
    {
        const Error fedora = unverifiedHostKeyError(u"node1"_s, true, {});
        QCOMPARE(fedora.kind, ErrorKind::Refused);
        QVERIFY(rendered(fedora.what).contains(u"DEFAULT:SHA1"_s));
        QVERIFY(rendered(unverifiedHostKeyError(u"node1"_s, false, {}).what)
                    .contains(u"man-in-the-middle"_s));
    }
};

BINOME_TEST(TstLoginRefusal)
#include "tst_loginrefusal.moc"
