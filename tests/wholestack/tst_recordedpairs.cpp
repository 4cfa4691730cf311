// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "core/collect/replay.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/health.h"
#include "core/model/health/jobs.h"
#include "core/plan/problemfix.h"
#include "core/stack/stacks.h"
#include "tests/faults/screenjudge.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// DRBD, its handler and the probes need this long to show that one node writes alone.
constexpr int writesBeforeFactsAppear = 10;

// What the guests wrote to each node's disk, read from the disk files by counters.py.
class Counters
{
public:
    explicit Counters(const QByteArray &log) : m_lines(log.trimmed().split('\n')) { }

    void advanceTo(const QDateTime &time)
    {
        for (; m_next < m_lines.size(); ++m_next) {
            const QStringList fields = QString::fromLatin1(m_lines[m_next]).split(u' ');
            if (fields[0].toLongLong() > time.toMSecsSinceEpoch())
                return;
            const NodeName node(fields[1]);
            Guest &guest = m_guests[fields[2]];
            const int count = fields[3].toInt();
            const int boots = fields[4].toInt();
            // From then on, neither copy has every write.
            guest.wasRolledBack |= guest.boots > 0 && boots > guest.boots && count < guest.highest;
            // A guest that starts on the older copy can repeat the number of its last boot.
            guest.wasRolledBack |= boots > guest.bootsOn.value(node, boots)
                && count <= guest.highest - writesBeforeFactsAppear;
            guest.bootsOn[node] = boots;
            guest.boots = std::max(guest.boots, boots);
            guest.highest = std::max(guest.highest, count);
            guest.counts[node] = count;
            guest.wroteAt = time;
        }
    }

    // Empty unless one disk has, or had before it was lost, clearly more writes.
    NodeName nodeAhead(const QString &name) const
    {
        const Guest guest = m_guests.value(name);
        if (guest.wasRolledBack || guest.counts.size() < 2
            || std::abs(guest.counts.first() - guest.counts.last()) < writesBeforeFactsAppear)
            return {};
        return guest.counts.key(guest.highest);
    }

    // A guest writes every second while it runs.
    Faults::GuestTruth truthAt(const QDateTime &time, const QList<GuestView> &guests) const
    {
        Faults::GuestTruth truth;
        for (const GuestView &guest : guests) {
            const QDateTime wroteAt = m_guests.value(guest.name.text()).wroteAt;
            if (wroteAt.isValid() && wroteAt.secsTo(time) <= 5)
                truth.serving.insert(guest.id);
            else if (wroteAt.isValid() && shouldRun(guest))
                truth.missed.insert(guest.id);
        }
        return truth;
    }

private:
    struct Guest {
        QMap<NodeName, int> counts;
        QMap<NodeName, int> bootsOn;
        QDateTime wroteAt;
        int highest = 0;
        int boots = 0;
        bool wasRolledBack = false;
    };
    QByteArrayList m_lines;
    qsizetype m_next = 0;
    QMap<QString, Guest> m_guests;
};

// As a console with an empty data folder sees it.
ClusterSnapshot withoutMemory(ClusterSnapshot snapshot)
{
    for (Machine &machine : snapshot.machines) {
        if (isMachineReachable(machine))
            continue;
        Machine unseen;
        unseen.name = machine.name;
        unseen.kind = machine.kind;
        unseen.address = machine.address;
        unseen.contact = {machine.contact.state};
        unseen.bmc = machine.bmc;
        machine = unseen;
    }
    return snapshot;
}

// One moment at which `ahead` has writes of `guest` that `behind` lacks.
struct Judge {
    const ClusterSnapshot &snapshot;
    const Problems &problems;
    QString guest;
    NodeName ahead;
    NodeName behind = peerOf(snapshot, ahead);
    std::optional<GuestView> view = guestWithId(idFromGuestName(guest), snapshot);

    bool isStopped() const { return view && view->state == GuestState::Stopped; }

    const DrbdResource *reportedSide(const NodeName &node) const
    {
        const DrbdStatus *drbd = freshFact(snapshot, node, &Machine::drbd);
        return drbd ? firstWith(drbd->resources, &DrbdResource::name, ResourceName(guest))
                    : nullptr;
    }

    QString sentenceMatching(const QRegularExpression &pattern) const
    {
        for (const Problem &problem : problems) {
            for (const Message &text : {problem.title, problem.consequence, problem.summary}) {
                if (problem.subject == guest && logText(text).contains(pattern))
                    return logText(text);
            }
        }
        return {};
    }

    QString wrongSentence() const
    {
        return sentenceMatching(QRegularExpression(
            uR"(%1 is [^,;:]* behind|current data (is )?(only )?on %2|%2[^.;:]* (has|have) (the|its) only current copy|(only|disk of) %2 (received|can))"_s
                .arg(ahead.text(), behind.text())));
    }

    QString promiseOfLostCopy() const
    {
        if (sentenceMatching(QRegularExpression(u"on the lost disk of "_s + ahead.text()))
                .isEmpty())
            return {};
        return sentenceMatching(QRegularExpression(
            u"current data is on %1|%1[^.;:]* (has|have) the only current copy"_s.arg(
                ahead.text())));
    }

    QString unguardedPlan() const
    {
        const QList<VolumeCopies> copies = copiesOf(snapshot);
        if (lossesOf(CopyEffects::erases(ahead, {.volumes = {guest}}), copies, snapshot).isEmpty())
            return u"its only current copy could be erased without a confirmation"_s;
        const DrbdResource *side = reportedSide(ahead);
        if (!isStopped() || (side && !isDiskLost(side->disk)))
            return {};
        const ActionPlan start
            = planVerb({.kind = VerbKind::EnableService, .vmid = view->id}, snapshot);
        // A provisional plan only asks Pacemaker, which the constraint or the disk state stops.
        const bool overrides = !start.query && !start.blocked();
        return overrides && !losesWrites(start) ? logText(start.title) + u" names no loss"_s
                                                : QString();
    }

    // Counts the moments at which the guest waits, and a way out was offered.
    QString wrongRemedy(int &waysOut) const
    {
        const Problem *down = firstWith(problems, &Problem::id, u"guest.down:"_s + guest);
        const bool isAway = !isMachineReachable(machineOf(snapshot, ahead));
        if (!down || !freshFact(snapshot, behind, &Machine::drbd))
            return {};
        if (down->resource.isEmpty())
            return isAway && down->explainedBy.isEmpty()
                ? u"it does not say that it waits: "_s + logText(down->summary)
                : QString();
        // Only the row of the cause shows its fix.
        if (const Problem &row = rootCauseOf(*down, problems); isAway && row.node != ahead)
            return u"its row, %1, advises: %2"_s.arg(row.id(), logText(row.nextStep));
        const auto isItsStatus = [down](const Job &job) {
            return job.state == JobState::Running && down->nextStep == runningJobText(job);
        };
        if (std::ranges::any_of(jobsOf(snapshot), isItsStatus)) // the way out is being taken
            return {};
        if (down->remedy == VerbKind::RestoreNode && down->node != ahead)
            return u"the wrong node is to be restored"_s;
        const std::optional<Verb> fix = fixOf(*down, snapshot);
        constexpr std::array bringBackOrDecide{VerbKind::RestoreNode, VerbKind::PowerOn,
                                               VerbKind::DisableService, VerbKind::EnableService};
        if (!fix || std::ranges::count(bringBackOrDecide, fix->kind) == 0)
            return u"it offers no way out"_s;
        waysOut += planVerb(*fix, snapshot).blocked() ? 0 : 1;
        return {};
    }

    QString harmfulAdvice() const
    {
        const QList<ReplicationView> views = replicationOf(snapshot);
        const ReplicationView *volume
            = firstWith(views, &ReplicationView::name, ResourceName(guest));
        if (!volume || !isDiskLost(volume->sides.value(ahead).disk) || !view || !shouldRun(*view))
            return {};
        for (const Problem &problem : problems) {
            if (logText(problem.nextStep)
                    .contains(QRegularExpression(
                        u"^(Repair|Check|Restore) the (replication link|cable)"_s)))
                return logText(problem.nextStep);
        }
        return {};
    }
};

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString recordedFile(const QString &name)
{
    return Testing::source(u"tests/wholestack/recorded/"_s + name);
}

struct Score {
    QStringList complaints;
    int judgedMoments = 0;
    int waysOut = 0;

    void judge(const ClusterSnapshot &snapshot, const Counters &counters, const QDateTime &time)
    {
        std::optional<Problems> problems;
        for (const QString &guest : {u"vm1"_s, u"vm2"_s}) {
            const NodeName ahead = counters.nodeAhead(guest);
            if (ahead.isEmpty())
                continue;
            if (!problems)
                problems = healthOf(snapshot).problems;
            ++judgedMoments;
            const Judge moment{snapshot, *problems, guest, ahead};
            for (const QString &complaint :
                 {moment.wrongSentence(), moment.promiseOfLostCopy(), moment.unguardedPlan(),
                  moment.wrongRemedy(waysOut), moment.harmfulAdvice()}) {
                if (!complaint.isEmpty())
                    complaints << u"%1 %2, ahead on %3: %4"_s.arg(time.toString(u"HH:mm:ss"), guest,
                                                                  ahead.text(), complaint);
            }
        }
    }
};
} // namespace

// Replays pairs of faults that ran on real DRBD and Pacemaker. The guests' counters are the judge.
class TstRecordedPairs : public QObject
{
    Q_OBJECT
private slots:
    void whatIsSaidAboutTheCopiesAgreesWithTheCounters_data()
    {
        QTest::addColumn<QString>("pair");
        const QFileInfoList files = QDir(recordedFile({})).entryInfoList({u"*.counters"_s});
        QVERIFY(!files.isEmpty());
        for (const QFileInfo &file : files)
            QTest::newRow(qPrintable(file.baseName())) << file.baseName();
    }

    void whatIsSaidAboutTheCopiesAgreesWithTheCounters()
    {
        QFETCH(const QString, pair);
        QFile file(recordedFile(pair + u".binrec"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const Expected<Recording> recording = readRecording(file);
        QVERIFY(recording && recording->complete);
        Replay replay(std::make_shared<const Recording>(*recording));
        Counters counters(contentOf(recordedFile(pair + u".counters"_s)));
        Score score;
        ClusterMonitor monitor(replay.store(), replay.clock());
        Faults::ScreenJudge screen;
        while (replay.position() < replay.duration()) {
            replay.advance(3s);
            const QDateTime now = replay.clock().now();
            counters.advanceTo(now);
            const SnapshotPtr snapshot = replay.store().current();
            score.judge(*snapshot, counters, now);
            monitor.refreshAges();
            for (const QString &complaint :
                 screen.check(monitor, counters.truthAt(now, monitor.view().guests), now))
                score.complaints << now.toString(u"HH:mm:ss ") + complaint;
            if (const ClusterSnapshot fresh = withoutMemory(*snapshot);
                fresh.machines != snapshot->machines)
                score.judge(fresh, counters, now);
        }
        for (const QString &complaint : std::as_const(score.complaints))
            qInfo().noquote() << complaint;
        QVERIFY(score.complaints.isEmpty());
        QVERIFY(score.judgedMoments > 0);
        if (!pair.endsWith(u"_cable") && !pair.endsWith(u"_stop"))
            QVERIFY(score.waysOut > 0);
    }
};

BINOME_TEST(TstRecordedPairs)
#include "core/plan/problemfix.h"
#include "tst_recordedpairs.moc"
