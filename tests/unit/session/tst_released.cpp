// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/messagecatalog.h"
#include "core/collect/replay.h"
#include "core/config/clusterprofile.h"
#include "core/config/profilefile.h"
#include "core/config/settings.h"
#include "core/model/health/health.h"
#include "core/plan/verbs.h"
#include "core/session/historykeeper.h"
#include "core/store/confhistory.h"
#include "core/store/historyfile.h"
#include "core/store/journal.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QTemporaryDir>
#include <QTest>
#include <QTranslator>

using namespace Core;
using namespace Qt::StringLiterals;

// Files as users have stored them. Commit fba9e6e wrote them on the training cluster, while guest
// 100 was migrated, the replication link was disconnected and cluster.conf was activated. They are
// never regenerated.
class TstReleased : public QObject
{
    Q_OBJECT

    QString copyOf(const QString &name)
    {
        const QString copy = m_folder.filePath(name);
        QFile::remove(copy);
        QFile::copy(Testing::source(u"tests/unit/session/released/"_s + name), copy);
        QFile::setPermissions(copy, QFile::ReadOwner | QFile::WriteOwner);
        return copy;
    }

    QTemporaryDir m_folder;

private slots:
    void releasedProfileOpens()
    {
        const ClusterProfile profile = loadProfile(copyOf(u"profile.json"_s)).value().profile;
        QCOMPARE(profile.name, u"lab"_s);
        QCOMPARE(profile.machines.size(), 3);
        QCOMPARE(profile.machines.first().port, 34015);
        QCOMPARE(profile.machines.last().kind, ProfileMachineKind::QuorumServer);
    }

    void settings()
    {
        const Settings settings(copyOf(u"settings.json"_s));
        QVERIFY(!settings.trouble());
        QCOMPARE(settings.value<SettingKey::Language>(), Language::French);
        QCOMPARE(settings.value<SettingKey::Theme>(), Theme::Dark);
        QCOMPARE(settings.value<SettingKey::EvidenceFontSize>(), 13);
        QCOMPARE(settings.value<SettingKey::WindowState>(u"lab"_s), "docks");
    }

    void releasedAuditLogOpens()
    {
        Journal journal(copyOf(u"journal.db"_s));
        const QList<JournalEntry> entries = journal.entries().result().value();
        QCOMPARE(entries.size(), 2);
        QCOMPARE(entries.first().reason, u"a later number"_s);
        QCOMPARE(entries.last().outcome.value().kind, OutcomeKind::Done);
        QCOMPARE(requestFromJson(entries.last().userRequest).value().kind, VerbKind::Migrate);
        QCOMPARE(logText(entries.last().title), u"Migrate 100 intranet to node2"_s);
        QVERIFY(journal.recordIntent(entries.last()).result());
        QCOMPARE(journal.check().result().value().firstBad, std::nullopt);
    }

    void aJournalHasCodesAndFrenchTextForEverySentence()
    {
        QTranslator french;
        QVERIFY(french.load(u":/i18n/fr.qm"_s));
        Journal journal(copyOf(u"journal.db"_s));
        const QList<JournalEntry> entries = journal.entries().result().value();
        MessageList messages;
        for (const JournalEntry &entry : entries) {
            messages << entry.title;
            for (const Finding &finding : entry.findings)
                messages << finding.text;
            for (const JournalStep &step : entry.steps)
                messages << step.title;
            for (const JournalLine &line : entry.lines)
                messages << line.message;
        }
        QVERIFY(!messages.isEmpty());
        for (const Message &one : std::as_const(messages)) {
            if (one.isEmpty() || one.source == QByteArrayView("%1"))
                continue;
            QVERIFY2(!codeOf(one).isEmpty(), one.source);
            QVERIFY2(!french.translate("Core", one.source, nullptr, one.n).isEmpty(), one.source);
        }
    }

    void releasedConfigurationHistoryOpens()
    {
        ConfHistory history(copyOf(u"configurations.db"_s));
        const ConfVersions versions = history.versions().result().value();
        QCOMPARE(versions.size(), 2);
        QCOMPARE(versions.first().authors.value(0).reason, u"a later number"_s);
        QVERIFY(history.text(versions.last().id).result().value().contains("config_version=\"5\""));
    }

    void releasedGraphsOpen()
    {
        HistoryFile history(copyOf(u"history.db"_s));
        QVERIFY(history.open(HistoryFile::Access::Write) && !history.wasDamaged());
        const SeriesKey key{NodeName(u"node1"_s), u"r1"_s, Quantity::OutOfSync};
        QVERIFY(history.series().value().contains(key));
        QVERIFY(!history.chunks(key, 0, 0, 1LL << 32).value().isEmpty());
        QVERIFY(history.past(0)); // readable, although that release stored no events
    }

    void aHistoryWithoutEventsCanBeReadWithoutUpgradingIt()
    {
        const Expected<Past> past = readStoredHistory(copyOf(u"history.db"_s), 0).result();
        QVERIFY(past && past->notes.isEmpty());
    }

    void releasedRecordingOpens()
    {
        QFile file(copyOf(u"lab.binrec"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        Replay replay(std::make_shared<const Recording>(readRecording(file).value()));
        const auto hostOf100
            = [&replay] { return guestsOf(*replay.store().current()).value(0).hosts; };
        replay.seek(std::chrono::seconds(3));
        QCOMPARE(hostOf100(), QList{NodeName(u"node1"_s)});
        QCOMPARE(healthOf(*replay.store().current()).data.state, VerdictState::Ok);
        replay.seek(replay.duration());
        QCOMPARE(hostOf100(), QList{NodeName(u"node2"_s)});
        QCOMPARE(healthOf(*replay.store().current()).service.state, VerdictState::Ok);
    }
};

BINOME_TEST(TstReleased)
#include "tst_released.moc"
