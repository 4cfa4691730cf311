// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/config/bmcpasswordfile.h"
#include "core/config/profilefile.h"
#include "core/config/safefile.h"
#include "tests/testmain.h"

#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QString sample = u"{\n"
                       "  \"formatVersion\": 1,\n"
                       "  \"name\": \"Orléans // 1\",\n"
                       "  \"machines\": [\n"
                       "    {\"name\": \"alder\", \"address\": \"10.0.0.1\"},\n"
                       "    {\"name\": \"birch\", \"address\": \"10.0.0.2\"}\n"
                       "  ]\n"
                       "}\n"_s;

QByteArray edited(const QString &from, const QString &to)
{
    return QString(sample).replace(from, to).toUtf8();
}

QByteArrayList savedByEditors(const QString &text)
{
    QByteArrayList files;
    for (const QString &lineEnd : {u"\n"_s, u"\r\n"_s, u"\r"_s, u"\n\n"_s}) {
        for (const auto encoding :
             {QStringEncoder::Utf8, QStringEncoder::Utf16LE, QStringEncoder::Utf16BE}) {
            QStringEncoder encode(encoding, QStringEncoder::Flag::WriteBom);
            files << encode(QString(text).replace(u'\n', lineEnd));
            QStringEncoder encodeWithoutMark(encoding);
            files << encodeWithoutMark(QString(text).replace(u'\n', lineEnd));
        }
    }
    return files;
}
} // namespace

class TstHandWritten : public QObject
{
    Q_OBJECT
private slots:
    void everyFileVariantLoadsTheSameProfile()
    {
        const ClusterProfile plain = profileFromJson(sample.toUtf8()).value();
        QCOMPARE(plain.name, u"Orléans // 1"_s);
        const QString relaxed = u"/* \"a\": { */ "_s
            + QString(sample).replace(u"\"}"_s, u"\",}"_s).replace(u"\n  ]"_s, u", // ]\n  ],"_s)
            + u"// end"_s;
        for (const QByteArray &file : savedByEditors(sample) + savedByEditors(relaxed)) {
            const Expected<CheckedProfile> checked = checkProfile(file);
            QVERIFY2(checked && checked->profile == plain && checked->warnings.isEmpty(),
                     file.toPercentEncoding().constData());
        }
    }

    void anErrorHasItsPositionAndCause_data()
    {
        QTest::addColumn<QByteArray>("json");
        const auto row
            = [](const char *text, const QByteArray &json) { QTest::newRow(text) << json; };
        row("Line 3, column 3: A comma", edited(u": 1,"_s, u": 1"_s));
        row("Line 3, column 11: Text must be in straight",
            edited(u"\"Orléans // 1\""_s, u"“Orléans”"_s));
        row("Line 3, column 11: The closing quote", edited(u"// 1\""_s, {}));
        row("Line 3, column 15: This text is neither UTF-8", sample.toLatin1());
        row("Line 2, column 19: Replace this no-break", edited(u": 1,"_s, u":\u00A01,"_s));
        row("Line 2, column 3: A comment must start", edited(u"\"formatV"_s, u"# a\n\"formatV"_s));
        row("Line 2, column 20: A value is expected", edited(u": 1,"_s, u": True,"_s));
        row("The file ends too early", sample.chopped(2).toUtf8());
        row("nested more than 100", "{\"a\":" + QByteArray(200'000, '['));
        row("Line 2, column 23: “role” must be one of: observer, operator, administrator",
            edited(u": 1,"_s, u": 1, \"role\": \"admin\","_s));
        row("Line 6, column 23: “machines[1].port” must be an integer from 1 to 65535",
            edited(u"\"birch\","_s, u"\"birch\", \"port\": \"22\","_s));
        row("Line 5, column 23: Unknown key “machines[0].Adress”. Did you mean “address”",
            edited(u"address"_s, u"Adress"_s));
        row("write each backslash twice",
            edited(u"\"birch\","_s, u"\"birch\", \"identityFile\": \"C:\\temp\\key\","_s));
        row("at most 100 machines", edited(u"["_s, u'[' + u"{},"_s.repeated(60'000)));
    }
    void anErrorHasItsPositionAndCause()
    {
        QFETCH(QByteArray, json);
        const Expected<ClusterProfile> profile = profileFromJson(json);
        QVERIFY(!profile);
        const QString text = logText(profile.error().what);
        QVERIFY2(text.contains(QString::fromUtf8(QTest::currentDataTag())), qPrintable(text));
    }

    void aSuspiciousKeyGivesAWarning_data()
    {
        QTest::addColumn<QString>("member");
        QTest::newRow("Did you mean “port”") << uR"("Port": 2222)"_s;
        QTest::newRow("Did you mean “user”") << uR"("username": "ops")"_s;
        QTest::newRow("Did you mean “bmc”") << uR"("BMC": "a@b")"_s;
        QTest::newRow("The allowed keys are") << uR"("colour": "red")"_s;
        QTest::newRow("appears twice") << uR"("address": "10.0.0.9")"_s;
        QTest::newRow("backslash") << uR"("identityFile": "C:\Keys")"_s;
    }
    void aSuspiciousKeyGivesAWarning()
    {
        QFETCH(QString, member);
        const auto checked = checkProfile(edited(u"\"alder\""_s, u"\"alder\", "_s + member));
        QVERIFY(checked);
        QCOMPARE(checked->warnings.size(), 1);
        const QString text = logText(checked->warnings.first());
        QVERIFY2(text.startsWith(u"Line 5")
                     && text.contains(QString::fromUtf8(QTest::currentDataTag())),
                 qPrintable(text));
    }

    void aMistakeInAJumpHostNeverLeadsToADirectConnection()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"duo.json"_s);
        QVERIFY(writeAtomically(backupOf(path), sample.toUtf8()));
        QByteArrayList files{edited(u"\"alder\""_s, u"\"alder\" \"jumpHost\": \"gate\""_s),
                             edited(u": 1,"_s, u": 1, \"jumpHost\": \"gate\","_s)};
        for (const QString &key :
             u"jumphost JumpHost jump_host jumpHosts jumHost jmupHost jump ProxyJump bastion"_s
                 .split(u' '))
            files << edited(u"\"alder\""_s, u"\"alder\", \"%1\": \"gate\""_s.arg(key));
        for (const QString &key :
             u"jumpbox hostJump viaJumpHost sshProxyJump ProxyCommand sshBastion"_s.split(u' '))
            files << edited(u"\"alder\""_s, u"\"alder\", \"%1\": \"gate\""_s.arg(key));
        for (const QString &key : {u"ssh"_s, u"setup"_s})
            files << edited(u"\"alder\""_s,
                            u"\"alder\", \"%1\": {\"jumpHost\": \"gate\"}"_s.arg(key));
        for (const QByteArray &file : std::as_const(files)) {
            QVERIFY(writeAtomically(path, file));
            QVERIFY2(!loadProfile(path), file.constData());
        }
    }

    void anEmptyDuplicateKeepsTheJumpHost()
    {
        const QString members = u", \"jumpHost\": \"gate\", /* a, b */ \"jumpHost\": \"\""_s;
        for (const QString &before : {u"\"alder\""_s, u"\"10.0.0.1\""_s}) {
            const auto checked = checkProfile(edited(before, before + members));
            QVERIFY(checked);
            QCOMPARE(checked->profile.machines.first().jumpHost, u"gate"_s);
            QCOMPARE(checked->warnings.size(), 1);
            QVERIFY(logText(checked->warnings.first()).contains(u"The empty value is ignored"));
        }
    }

    void aKeyThatNamesNoJumpHostStillLoads()
    {
        for (const QString &member :
             {u"\"snmpHost\": \"nms\""_s, u"\"snmpServer\": \"nms\""_s, u"\"bmcJumper\": \"J7\""_s,
              u"\"useJumpHost\": false"_s, u"\"bastion\": \"\""_s, u"\"proxy\": \"http://cache\""_s,
              u"\"notes\": {\"bastion\": \"in rack 3\"}"_s}) {
            for (const QString &before : {u"\"alder\""_s, u"\"formatVersion\": 1"_s}) {
                const auto checked = checkProfile(edited(before, u"%1, %2"_s.arg(before, member)));
                QVERIFY2(checked && checked->warnings.size() == 1, qPrintable(member));
            }
        }
    }

    void everyVariantOfAPasswordFileHasTheSamePasswords()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"passwords"_s);
        const ClusterProfile profile = profileFromJson(sample.toUtf8()).value();
        const auto read = [&](const QByteArray &content) {
            const auto passwords = writeAtomically(path, content).and_then([&] {
                return readNodePasswords(path, profile);
            });
            return passwords ? passwords->values().join(u'|') : u"refused"_s;
        };
        for (const QByteArray &file : savedByEditors(u" sésame\nother\n"_s))
            QCOMPARE(read(file), u" sésame|other"_s);
        QCOMPARE(read("one\n \n"), u"one|one"_s);
        QCOMPARE(read("one\n\t\ntwo\n  "), u"one|two"_s);
        QCOMPARE(read(u"sésame"_s.toLatin1()), u"sésame|sésame"_s);
        for (const QByteArray &file :
             {QByteArray(), QByteArray("a\nb\nc"), QByteArray("a\x1b"), QByteArray(2000, 'a')})
            QCOMPARE(read(file), u"refused"_s);
    }
};

BINOME_TEST(TstHandWritten)
#include "tst_handwritten.moc"
