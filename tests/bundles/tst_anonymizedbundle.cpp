// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/acceptancesresult.h"
#include "core/collect/recordindex.h"
#include "core/config/clusterprofile.h"
#include "core/model/facts/powerprobe.h"
#include "core/session/anonymizedbundle.h"
#include "core/session/recordedmoment.h"
#include "core/session/replayedverdicts.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QBuffer>
#include <QDirIterator>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// Makes up names, addresses and secrets, each different from all the others.
class Plants
{
public:
    QString name() { return planted(u"plant%1name"_s.arg(m_planted.size())); }
    QString address()
    {
        return planted(u"10.%1.%2."_s.arg(100 + m_planted.size() / 200).arg(m_planted.size() % 200))
            + u'7';
    }
    // Nothing marks the secret as one, so only an allowlist can remove it.
    QString text()
    {
        return name() + u' ' + address() + u' ' + planted(u"Pl4nt%1s3cret"_s.arg(m_planted.size()));
    }
    Message sentence() { return message("%1", {text()}); }
    Error error() { return {ErrorKind::Unreachable, sentence(), text()}; }

    QStringList foundIn(const QByteArray &bytes) const
    {
        const QString lower = QString::fromUtf8(bytes).toLower();
        QStringList found = m_planted;
        found.removeIf([&lower](const QString &plant) { return !lower.contains(plant.toLower()); });
        return found;
    }

private:
    QString planted(const QString &value)
    {
        m_planted << value;
        return value;
    }
    QStringList m_planted;
};

RecordedMoment plantedMoment(Plants &plants)
{
    const NodeName node(plants.name());
    const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000, Qt::UTC);
    RecordedMoment moment{{plants.name(), at, {{node, MachineKind::Node, plants.address()}}}, {}};
    moment.records << Record{{},
                             RecordedContact{node, {ContactState::Refused, at, plants.error()}}};
    QList<ProbeId> probes{powerProbe(), powerProbe(NodeName(plants.name())),
                          ProbeId(u"acceptances"_s)};
    for (const auto &provider : allProviders()) {
        for (const Probe &probe : provider->probes({node, MachineKind::Node, {}}))
            probes << probe.id;
    }
    for (const ProbeId &probe : std::as_const(probes))
        moment.records << Record{{},
                                 ProbeResult{.machine = node,
                                             .probe = probe,
                                             .output = plants.text().toUtf8(),
                                             .errors = plants.text().toUtf8(),
                                             .at = at,
                                             .error = plants.error()}};
    return moment;
}

ClusterProfile plantedProfile(Plants &plants)
{
    const ProfileMachine machine{.name = NodeName(plants.name()),
                                 .address = plants.address(),
                                 .user = plants.name(),
                                 .identityFile = u"/home/"_s + plants.name(),
                                 .knownHostsFile = u"/home/"_s + plants.name(),
                                 .rootPrefix = u'/' + plants.name(),
                                 .jumpHost = plants.name() + u'@' + plants.address(),
                                 .bmc = plants.name() + u'@' + plants.address(),
                                 .supply = plants.name(),
                                 .networkSwitch = plants.name(),
                                 .unknown = {{plants.name(), plants.text()}},
                                 .sshAlias = plants.name()};
    return {.name = plants.name(),
            .machines = {machine},
            .unknown = {{plants.name(), plants.text()}},
            .acceptedRisks = {plants.name()},
            .watcher = plants.name() + u'@' + plants.address()};
}

Bundle plantedBundle(Plants &plants)
{
    Bundle bundle;
    // Does not compile if Bundle gets another source. Plant something in it.
    auto &[at, versions, profile, snapshot, verdicts, outputs, confs, events, journal, programLog,
           secrets]
        = bundle;
    const RecordedMoment moment = plantedMoment(plants);
    at = moment.header.started;
    versions = plants.text().toUtf8();
    profile = toJson(plantedProfile(plants));
    snapshot = recordingOf(moment, {}, {});
    verdicts = verdictsText(replayedView({moment.header, moment.records}).health);
    outputs = probeOutputsOf(moment.records);
    confs = {{NodeName(plants.name()), u"local"_s, plants.text().toUtf8()}};
    events = {{at, {.machine = NodeName(plants.name()), .text = plants.sentence()}}};
    JournalEntry entry;
    entry.user = plants.name();
    entry.title = plants.sentence();
    entry.reason = plants.text();
    journal = QList<JournalEntry>{entry};
    programLog = {plants.text().toUtf8()};
    secrets = {plants.name().toUtf8()};
    return bundle;
}

// Includes the blocks of a recording, decompressed, and with the zero bytes of UTF-16 removed.
QByteArray readableContent(const ArchiveFile &file)
{
    constexpr qsizetype blockHeader = 20;
    QByteArray content = file.name.toUtf8() + '\n' + file.bytes;
    for (qsizetype at = 0; (at = file.bytes.indexOf("BLOK", at)) >= 0; ++at)
        content += qUncompress(file.bytes.mid(at + blockHeader));
    return content.replace('\0', QByteArrayView());
}

Recording recordingIn(QIODevice &&file)
{
    return file.open(QIODevice::ReadOnly) ? readRecording(file).value_or(Recording()) : Recording();
}

Recording snapshotOf(const BundleContent &content)
{
    QByteArray bytes = content.files.last().bytes;
    return recordingIn(QBuffer(&bytes));
}

Recording momentOf(const Recording &recording, qsizetype recordCount)
{
    const std::chrono::milliseconds position = recording.records[recordCount - 1].at;
    LatestRecords latest;
    for (const Record &record : recording.records.first(recordCount))
        latest.add(record);
    Recording moment{recording.header, latest.stateAt({})};
    moment.header.started = moment.header.started.addMSecs(position.count());
    return moment;
}

Bundle bundleOf(const Recording &moment)
{
    return {.snapshot = recordingOf({moment.header, moment.records}, {}, {}),
            .verdicts = verdictsText(replayedView(moment).health)};
}

// The errors of all facts, without their arguments, which may be names.
QByteArrayList factErrors(const ClusterSnapshot &snapshot)
{
    QByteArrayList errors;
    const auto add = [&errors](const auto &fact) {
        if (fact.error)
            errors << fact.evidence.probe.text().toUtf8() + ": " + fact.error->what.source;
    };
    for (const Machine &machine : snapshot.machines)
        std::apply([&](auto... member) { (add(machine.*member), ...); }, factMembers);
    std::ranges::sort(errors);
    return errors;
}

QString notesOf(const BundleContent &content)
{
    QStringList notes;
    for (const Message &note : content.notes)
        notes << logText(note);
    return notes.join(u'\n');
}

Recording endOf(const QString &path)
{
    const Recording whole = recordingIn(QFile(Testing::source(path)));
    return momentOf(whole, whole.records.size());
}
} // namespace

class TstAnonymizedBundle : public QObject
{
    Q_OBJECT
private slots:
    void nothingThatWasPlantedIsLeft()
    {
        Plants plants;
        const Bundle bundle = plantedBundle(plants);
        QVERIFY(profileFromJson(bundle.profile));
        // A new file fails here, until its source is planted.
        for (const ArchiveFile &file : completeBundle(bundle).files) {
            if (!file.name.endsWith(u"/README.txt") && !file.name.endsWith(u"/verdicts.txt"))
                QVERIFY2(!plants.foundIn(readableContent({{}, file.bytes})).isEmpty(),
                         qPrintable(file.name));
        }
        const BundleContent content = anonymizedBundle(bundle);
        QVERIFY(content.files.size() > bundle.outputs.size());
        for (const ArchiveFile &file : content.files)
            QCOMPARE(plants.foundIn(readableContent(file)), QStringList());
    }

    void recordedClustersKeepTheirVerdicts_data()
    {
        QTest::addColumn<QString>("path");
        for (const QString &folder : {u"resources/training"_s, u"tests/reconstruct/days"_s,
                                      u"tests/wholestack/recorded"_s}) {
            for (QDirIterator files(Testing::source(folder), {u"*.binrec"_s}); files.hasNext();) {
                const QFileInfo file = files.nextFileInfo();
                QTest::newRow(qPrintable(file.baseName())) << file.filePath();
            }
        }
    }

    void recordedClustersKeepTheirVerdicts()
    {
        QFETCH(QString, path);
        const Recording recording = recordingIn(QFile(path));
        const int moments = std::max(1, qEnvironmentVariableIntValue("BINOME_BUNDLE_MOMENTS"));
        for (int i = 1; i <= moments; ++i) {
            const Recording moment
                = momentOf(recording, recording.records.size() * i / (moments + 1));
            const Bundle bundle = bundleOf(moment);
            const BundleContent content = anonymizedBundle(bundle);
            const ClusterView view = replayedView(snapshotOf(content));
            QCOMPARE(factErrors(*view.snapshot), factErrors(*replayedView(moment).snapshot));
            QCOMPARE(verdictsText(view.health).split('\n'), bundle.verdicts.split('\n'));
            QVERIFY(notesOf(content).contains(u"Checked:"));
        }
    }

    void anEmptyOutputIsRecordedWithItsProbe()
    {
        const Record empty{{},
                           ProbeResult{.machine = NodeName(u"a"_s),
                                       .probe = ProbeId(u"repair-records"_s),
                                       .at = QDateTime::fromSecsSinceEpoch(1, Qt::UTC)}};
        QByteArray bytes = recordingOf({{u"pair"_s, {}, {}}, {empty}}, {}, {});
        QCOMPARE(recordingIn(QBuffer(&bytes)).records, QList<Record>{empty});
    }

    void otherVerdictsAreReported()
    {
        Bundle bundle = bundleOf(endOf(u"resources/training/failover.binrec"_s));
        bundle.verdicts += "problem pool.degraded warning\n";
        QVERIFY(notesOf(anonymizedBundle(bundle)).contains(u"Warning:"));
    }

    void aNameThatIsAKeywordIsReported()
    {
        const QString notes
            = notesOf(anonymizedBundle(bundleOf(endOf(u"resources/training/failover.binrec"_s))));
        QVERIFY2(notes.contains(u"same words: quorum"), qPrintable(notes));
        QVERIFY2(notes.contains(u"node1 = zq"), qPrintable(notes));
    }

    void acceptancesFollowTheNewNames()
    {
        Recording moment = endOf(u"resources/training/pacemaker.binrec"_s);
        const ClusterView before = replayedView(moment);
        ClusterSnapshot accepted = *before.snapshot;
        accepted.acceptedRisks = {u"power:"_s + nodesOf(accepted).first().text()};
        accepted.acceptedSettings = {QString::number(before.guests.first().id) + u"/hostpci0"_s};
        moment.records << Record{{}, *acceptancesResult(accepted, moment.header.started)};

        const ClusterView after = replayedView(snapshotOf(anonymizedBundle(bundleOf(moment))));
        QCOMPARE(after.snapshot->acceptedRisks,
                 QStringList{u"power:"_s + nodesOf(*after.snapshot).first().text()});
        const int guest = after.snapshot->acceptedSettings.value(0).section(u'/', 0, 0).toInt();
        QCOMPARE(std::ranges::count(after.guests, guest, &GuestView::id), 1);
    }
};

BINOME_TEST(TstAnonymizedBundle)
#include "tst_anonymizedbundle.moc"
