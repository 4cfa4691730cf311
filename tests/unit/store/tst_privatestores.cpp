// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/log.h"
#include "core/base/paths.h"
#include "core/clusterconf/redactedconf.h"
#include "core/clusterconf/secretmask.h"
#include "core/collect/recording.h"
#include "core/diagnostics/redactor.h"
#include "core/store/historyfile.h"
#include "tests/testmain.h"

#include <QDir>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
bool isReadableByOthers(const QString &path)
{
    return QFile::permissions(path).testAnyFlags(QFile::ReadGroup | QFile::ReadOther);
}

bool createWorldReadable(const QString &path)
{
    QFile file(path);
    return QDir().mkpath(QFileInfo(path).path()) && file.open(QIODevice::WriteOnly)
        && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther);
}

QStringList textsWithASecret()
{
    QStringList texts{u"totem {\n\tkey: hunter2\n}\n"_s,
                      u"totem {\n#\tkey: hunter2\n}\n"_s,
                      u"totem {\n key: secret=hunter2\n}\n"_s,
                      u"totem.key (str) = hunter2"_s,
                      u"{\"token\": \"hunter2\"}"_s,
                      u"shared-secret \"a hunter2\";"_s,
                      u"ipmitool -P 'a hunter2' -y hunter2 -k hunter2 power status"_s};
    for (const char *name :
         {"passwd", "PASSWORD", "snmp_priv_passwd", "community", "hexadecimal_kg", "client_secret",
          "secret_key", "api_token", "passphrase"}) {
        for (const char *form :
             {"<f %1=\"a hunter2\"/>", "<!-- <f %1 = 'hunter2'/> -->", "%1=hunter2\n",
              "<nvpair id=\"f-%1\" name=\"%1\" value=\"a>'hunter2\"/>",
              "<nvpair value='hunter2'\n name='%1'/>"})
            texts << QString::fromLatin1(form).arg(QLatin1StringView(name));
    }
    return texts;
}
} // namespace

class TstPrivateStores : public QObject
{
    Q_OBJECT
private slots:
    void everyStoreMasksEverySecret()
    {
        for (const QString &text : textsWithASecret()) {
            ProbeResult result;
            result.output = text.toUtf8();
            for (const QByteArray &stored :
                 {withoutSecrets(result).output, redacted(result.output),
                  Redactor(QByteArrayList())(result.output), redactedConf(result.output).text,
                  masked(text).toUtf8()})
                QVERIFY2(stored.contains("***") && !stored.contains("hunter2"), stored.constData());
        }
    }

    void nonSecretSettingsAreNotMasked()
    {
        const QByteArray text
            = "token: 3000\nkeyfile: /etc/corosync/authkey\n<totem token=\"54000\"/>\n"
              "100 api-key running\n<nvpair name=\"ip\" value=\"10.0.0.1\"/>"
              "<nvpair name=\"password_script\" value=\"/s\"/>";
        QCOMPARE(redacted(text), text);
        QCOMPARE(masked(QString::fromUtf8(text)).toUtf8(), text);
    }

    void theHistoryAndItsSideFilesArePrivate()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"pair.db"_s);
        QVERIFY(createWorldReadable(path));
        HistoryFile history(path);
        QVERIFY(history.open(HistoryFile::Access::Write));
        const QFileInfoList files = QDir(folder.path()).entryInfoList(QDir::Files);
        QCOMPARE(files.size(), 3);
        for (const QFileInfo &file : files)
            QVERIFY2(!isReadableByOthers(file.filePath()), qPrintable(file.fileName()));
    }

    void existingFilesBecomePrivateButLinksAreNotFollowed()
    {
        const QTemporaryDir folder;
        const auto restore
            = qScopeGuard([before = qgetenv("BINOME_DATA")] { qputenv("BINOME_DATA", before); });
        qputenv("BINOME_DATA", folder.path().toUtf8());
        const QString old = folder.filePath(u"state/history/pair.db.bad"_s);
        const QString outside = folder.filePath(u"other/file"_s);
        QVERIFY(createWorldReadable(old) && createWorldReadable(outside));
        QVERIFY(QFile::link(outside, folder.filePath(u"state/file"_s)));
        QVERIFY(QFile::link(u"../other"_s, folder.filePath(u"state/folder"_s)));
        QVERIFY(!isReadableByOthers(stateFolder()));
        QVERIFY(!isReadableByOthers(old));
        QVERIFY(isReadableByOthers(outside));
    }
};

BINOME_TEST(TstPrivateStores)
#include "tst_privatestores.moc"
