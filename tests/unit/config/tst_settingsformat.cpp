// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/settings.h"
#include "tests/testmain.h"
#include "tests/unit/fulldisk.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using Key = SettingKey;

// Settings files from other releases, and damaged or unreadable ones.
class TstSettingsFormat : public QObject
{
    Q_OBJECT
private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void theFileContainsItsFormatVersion()
    {
        Settings settings(path());
        settings.set<Key::Theme>(Theme::Dark);
        QVERIFY(settings.save());
        QCOMPARE(QJsonDocument::fromJson(content()).object().value(u"formatVersion").toInt(), 1);
        QVERIFY(!settings.trouble());
    }

    void anOlderFileIsBackedUpBeforeOverwriting()
    {
        const QByteArray older = "{\"theme\": \"dark\", \"evidenceFontSize\": 20}\n";
        QVERIFY(writeTestFile(older));
        Settings settings(path());
        QVERIFY(!settings.trouble());
        QVERIFY(!QFile::exists(path() + QStringLiteral(".v0"))); // reading creates no file
        settings.set<Key::EvidenceFontSize>(30);
        QVERIFY(settings.save());
        QCOMPARE(content(QStringLiteral(".v0")), older);
        const Settings again(path());
        QCOMPARE(again.value<Key::Theme>(), Theme::Dark);
        QCOMPARE(again.value<Key::EvidenceFontSize>(), 30);
    }

    void aNewerFileIsReadAndLeftAsItIs()
    {
        const QByteArray newer = "{\"formatVersion\": 7, \"theme\": \"dark\", \"sound\": {}}\n";
        QVERIFY(writeTestFile(newer));
        {
            Settings settings(path());
            QCOMPARE(settings.value<Key::Theme>(), Theme::Dark);
            QVERIFY(settings.trouble());
            QCOMPARE(settings.trouble()->kind, ErrorKind::Refused);
            settings.set<Key::Theme>(Theme::Light);
            QCOMPARE(settings.value<Key::Theme>(), Theme::Light); // applies to this run only
            const Expected<void> saved = settings.save();
            QVERIFY(!saved);
            QCOMPARE(saved.error().kind, ErrorKind::Refused);
        }
        QCOMPARE(content(), newer);
        QVERIFY(!QFile::exists(path() + QStringLiteral(".bak")));
    }

    void aDamagedFileIsReportedAndKept()
    {
        const QByteArray cut = "{\"theme\": \"da";
        QVERIFY(writeTestFile(cut));
        QVERIFY(writeTestFile("{\"theme\": \"dark\"}\n", QStringLiteral(".bak")));
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("damaged settings")));
        Settings settings(path());
        QVERIFY(settings.trouble());
        QCOMPARE(settings.trouble()->kind, ErrorKind::ParseFailed);
        QCOMPARE(settings.value<Key::Theme>(), Theme::Dark);
        settings.set<Key::EvidenceFontSize>(30);
        QVERIFY(settings.save());
        QCOMPARE(content(QStringLiteral(".damaged")), cut);
        QCOMPARE(Settings(path()).value<Key::EvidenceFontSize>(), 30);
    }

    void aDamagedFileWithANewerBackupIsNotOverwritten()
    {
        const QByteArray newer = "{\"formatVersion\": 7}\n";
        QVERIFY(writeTestFile("{"));
        QVERIFY(writeTestFile(newer, QStringLiteral(".bak")));
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QStringLiteral("damaged settings")));
        Settings settings(path());
        QVERIFY(!settings.save());
        QCOMPARE(content(), QByteArray("{"));
        QCOMPARE(content(QStringLiteral(".bak")), newer);
    }

    void anUnreadableFileIsNotOverwritten()
    {
        QVERIFY(QDir().mkpath(path())); // a folder in its place: unreadable for root, too
        Settings settings(path());
        QVERIFY(settings.trouble());
        QCOMPARE(settings.trouble()->kind, ErrorKind::Storage);
        QVERIFY(!settings.save());
    }

    void aFullDiskKeepsTheOlderFile()
    {
        if (!FullDisk::possible)
            QSKIP("no full disk can be played here");
        const QByteArray older = "{\"theme\": \"dark\", \"evidenceFont\": \"Courier\"}\n";
        QVERIFY(writeTestFile(older));
        Settings settings(path());
        settings.set<Key::EvidenceFontSize>(30);
        {
            const FullDisk disk(16);
            const Expected<void> saved = settings.save();
            QVERIFY(!saved);
            QCOMPARE(saved.error().kind, ErrorKind::Storage);
        }
        QCOMPARE(content(), older);
        QVERIFY(settings.save());
        QCOMPARE(content(QStringLiteral(".v0")), older);
    }

private:
    QString path() const { return m_folder->filePath(QStringLiteral("settings.json")); }
    bool writeTestFile(const QByteArray &bytes, const QString &suffix = {}) const
    {
        QFile file(path() + suffix);
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
    }
    QByteArray content(const QString &suffix = {}) const
    {
        QFile file(path() + suffix);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    std::unique_ptr<QTemporaryDir> m_folder;
};

BINOME_TEST(TstSettingsFormat)
#include "tst_settingsformat.moc"
