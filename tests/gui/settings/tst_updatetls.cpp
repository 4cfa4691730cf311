// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/updatecheck.h"
#include "tests/gui/noticeserver.h"
#include "tests/testmain.h"

#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslKey>
#include <QSslServer>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray sample = "{\"version\":\"1.2.0\",\"page\":\"https://example.org/new\"}";

// A self-signed certificate for 127.0.0.1. Its key is used only by this test and is not a secret.
const QByteArray keyText = R"(-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgMRQXb4dSTFtXhwkH
oUCPHYhRZy7oB6sqCZJXC02DQ9WhRANCAAQZyERJvljgObp4G02h2Jj+EdXY3bgR
BBWVaZrOIMTtARgUNcs+9wAUxuvQJ/jCGqIgW4zLi/gSiMa31qauE+oo
-----END PRIVATE KEY-----
)";
const QByteArray certificateText = R"(-----BEGIN CERTIFICATE-----
MIIBWjCCAQCgAwIBAgIBATAKBggqhkjOPQQDAjATMREwDwYDVQQDDAhsb29wYmFj
azAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowEzERMA8GA1UEAwwI
bG9vcGJhY2swWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQZyERJvljgObp4G02h
2Jj+EdXY3bgRBBWVaZrOIMTtARgUNcs+9wAUxuvQJ/jCGqIgW4zLi/gSiMa31qau
E+ooo0MwQTAPBgNVHREECDAGhwR/AAABMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0O
BBYEFDyLu2OzP0mx4dRm8PwnaQOYZVFYMAoGCCqGSM49BAMCA0gAMEUCIHHHxx0C
XDIVdsJ/3dZaOqWEa5smI8wqpRifw8IYVWvPAiEApRu2Luj9nJ9HUN4h98JcZ7rp
sswWiLXAFaYAxsP5TPw=
-----END CERTIFICATE-----
)";

std::unique_ptr<QTcpServer> tlsServer()
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setLocalCertificate(QSslCertificate(certificateText));
    tls.setPrivateKey(QSslKey(keyText, QSsl::Ec));
    auto server = std::make_unique<QSslServer>();
    server->setSslConfiguration(tls);
    return server;
}

// Returns the error message, or the version from the notice, such as "1.2.0".
QString fetchVersionOrError(const QString &address)
{
    UpdateCheck check;
    QString answer;
    QObject::connect(&check, &UpdateCheck::answered, &check,
                     [&answer](const Core::Expected<Core::ReleaseNotice> &notice) {
                         answer = notice ? notice->version.toString()
                                         : Core::rendered(notice.error().what, QLocale::c());
                     });
    check.requestLatestVersion(QUrl(address));
    static_cast<void>(QTest::qWaitFor([&answer] { return !answer.isEmpty(); }, 30'000));
    return answer;
}

// Makes the certificate trusted, as if the system knew its issuer.
class ScopedTrustedCertificate
{
public:
    ScopedTrustedCertificate()
    {
        QSslConfiguration tls = m_before;
        tls.addCaCertificate(QSslCertificate(certificateText));
        QSslConfiguration::setDefaultConfiguration(tls);
    }
    ~ScopedTrustedCertificate() { QSslConfiguration::setDefaultConfiguration(m_before); }
    Q_DISABLE_COPY_MOVE(ScopedTrustedCertificate)

private:
    const QSslConfiguration m_before = QSslConfiguration::defaultConfiguration();
};
} // namespace

// Tests the update request over TLS, on loopback.
class TstUpdateTls : public QObject
{
    Q_OBJECT
private slots:
    void anUntrustedCertificateIsRefused()
    {
        NoticeServer server(tlsServer());
        server.answerWith(sample);
        QCOMPARE(fetchVersionOrError(server.address("https")),
                 u"The connection to 127.0.0.1 is not secure: TLS failed."_s);
        QVERIFY(server.requests.isEmpty());
    }

    void aTrustedServerIsQueried()
    {
        const ScopedTrustedCertificate trusted;
        NoticeServer server(tlsServer());
        server.answerWith(sample);
        QCOMPARE(fetchVersionOrError(server.address("https")), u"1.2.0"_s);
        QCOMPARE(server.requests.size(), 1);
    }

    void aRedirectToHttpsIsFollowed()
    {
        const ScopedTrustedCertificate trusted;
        NoticeServer last(tlsServer());
        last.answerWith(sample);
        NoticeServer first(tlsServer());
        first.answerWith({}, "302 Found\r\nLocation: " + last.address("https").toLatin1());
        QCOMPARE(fetchVersionOrError(first.address("https")), u"1.2.0"_s);
        QCOMPARE(first.requests.size(), 1);
        QCOMPARE(last.requests.size(), 1);
    }

    void aRedirectToHttpIsRefused()
    {
        const ScopedTrustedCertificate trusted;
        NoticeServer last;
        last.answerWith(sample);
        NoticeServer first(tlsServer());
        first.answerWith({}, "302 Found\r\nLocation: " + last.address().toLatin1());
        QCOMPARE(fetchVersionOrError(first.address("https")),
                 u"The redirect from 127.0.0.1 was refused: only https to https is followed."_s);
        QVERIFY(!last.waitForRequest());
    }

    void aRedirectLoopIsStopped()
    {
        const ScopedTrustedCertificate trusted;
        NoticeServer server(tlsServer());
        server.answerWith({}, "302 Found\r\nLocation: " + server.address("https").toLatin1());
        QCOMPARE(fetchVersionOrError(server.address("https")),
                 u"The redirect from 127.0.0.1 was refused: only https to https is followed."_s);
        QCOMPARE(server.requests.size(), 4); // the first request and three redirects
    }
};

BINOME_TEST(TstUpdateTls)
#include "tst_updatetls.moc"
