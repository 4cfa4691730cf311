// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articlepairs.h"
#include "tests/faults/officepairs.h"
#include "tests/faults/pairrun.h"
#include "tests/testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace Faults;
using namespace Qt::StringLiterals;

namespace
{
const QStringList endings{u"operator"_s, u"unattended"_s};
const QStringList interruptions{u"survivor"_s, u"move"_s, u"console"_s};

// The cases that run by default. Each of the first lines has found a fault.
const QStringList regressions{
    u"article-(bmc1-wipe2|drbd-bmc1|drbd-power2|drbd-stop1|lan-bmc2|migrate1-stop1|disk1-power2)-operator"_s,
    u"article-(drbd-bmc2|drbd-lan|drbd-wipe1|lan-disk2|power1-power2|errors1-stop1)-unattended"_s,
    u"article-(drbd-disk1|power2-drbd|quorum-wipe1|memory2-power1|drbd-wipe2|errors1-power2)-operator"_s,
    u"article-restore-(1-0-survivor|1-3-move|2-2-console)"_s,
    u"office-(bmc1-pool2|lan-sync|local1-power1|power1-quorum|start1-power1|stop1-pool1)-operator"_s,
    u"office-(power1-wipe2|wipe1-rollback1|start1-wipe1|suspend1-wipe2)-operator"_s,
    u"office-(local1-power1|migrate1-power1|power1-rollback1|wipe2-balancer)-unattended"_s,
    u"office-restore-(1-3-move|2-4-survivor)"_s};

std::unique_ptr<PairSite> makeSite(const QString &cluster)
{
    if (cluster == u"office")
        return std::make_unique<OfficePairs>();
    return std::make_unique<ArticlePairs>();
}

QStringList faultNames(const QString &cluster)
{
    QStringList names;
    for (const PairFault &fault : makeSite(cluster)->pairFaults())
        names << fault.name();
    return names;
}

// "CLUSTER-FIRST-SECOND-ENDING"
QStringList allPairs(const QString &cluster)
{
    const QStringList names = faultNames(cluster);
    QStringList cases;
    for (const QString &first : names) {
        for (const QString &second : names) {
            for (const QString &ending : endings)
                cases << QStringList{cluster, first, second, ending}.join(u'-');
        }
    }
    return cases;
}

// "CLUSTER-restore-NODE-STEP-INTERRUPTION"
QStringList allRestorations(const QString &cluster)
{
    QStringList cases;
    for (const int node : {1, 2}) {
        const std::unique_ptr<PairSite> site = makeSite(cluster);
        PairRun run(*site);
        run.cause(u"power%1"_s.arg(node));
        const size_t steps = run.prepareRestoration(node).steps.size();
        for (size_t step = 0; step < steps; ++step) {
            for (const QString &interruption : interruptions)
                cases << u"%1-restore-%2-%3-%4"_s.arg(cluster).arg(node).arg(step).arg(
                    interruption);
        }
    }
    return cases;
}

// BINOME_PAIRS is "all", or a regular expression for the names of the cases.
void addChosenCases(const QStringList &cases, const QString &byDefault)
{
    const QString choice = qEnvironmentVariable("BINOME_PAIRS", byDefault);
    QTest::addColumn<QStringList>("parts");
    for (const QString &name : cases.filter(QRegularExpression(choice == u"all" ? u"."_s : choice)))
        QTest::newRow(qPrintable(name)) << name.split(u'-');
}

Fault interruptionOf(const QString &name, int step, int node, const PairSite &site)
{
    const int survivor = Lab::World::peerOf(node);
    Fault fault{.step = step, .midway = true};
    if (name == u"console")
        fault.kind = FaultKind::KilledConsole;
    else if (name == u"survivor")
        fault.events = u"power-cut "_s + nodeName(survivor).text();
    else
        fault.events = site.migrationTo(node);
    return fault;
}

// The first letters of the failed checks; otherwise "!" if a loss was confirmed or announced.
QString scoreOf(const PairJudge &judge)
{
    static const QMap<QString, QChar> letters{
        {u"loss"_s, u'L'},  {u"silence"_s, u'A'}, {u"statement"_s, u'S'}, {u"done"_s, u'D'},
        {u"twice"_s, u'T'}, {u"stuck"_s, u'G'},   {u"screen"_s, u'V'}};
    QString score;
    for (const QString &complaint : judge.complaints()) {
        if (const QChar letter = letters.value(complaint.section(u':', 0, 0));
            !score.contains(letter))
            score += letter;
    }
    if (!score.isEmpty())
        return score;
    return judge.hasLostWrites() ? u"!"_s : u"."_s;
}
} // namespace

class TstPairs : public QObject
{
    Q_OBJECT
private slots:
    void noWriteIsLostInSilence_data()
    {
        QStringList cases;
        for (const QString &cluster : chosenClusters())
            cases << allPairs(cluster) << allRestorations(cluster);
        addChosenCases(cases, u"^(%1)$"_s.arg(regressions.join(u'|')));
    }

    void noWriteIsLostInSilence()
    {
        QFETCH(QStringList, parts);
        const QString name = parts.join(u'-');
        const QString cluster = parts.takeFirst();
        const std::unique_ptr<PairSite> site = makeSite(cluster);
        PairRun run(*site);
        if (parts.first() == u"restore") {
            const int node = parts.at(1).toInt();
            run.cause(u"power%1"_s.arg(node));
            run.runWithFault(run.prepareRestoration(node),
                             interruptionOf(parts.last(), parts.at(2).toInt(), node, *site));
        } else {
            QCOMPARE(run.cause(parts.at(0)), QString());
            if (const QString reason = run.cause(parts.at(1)); !reason.isEmpty()) {
                m_impossible[reason] << name.section(u'-', 0, -2);
                return;
            }
        }
        if (parts.last() == u"unattended")
            run.endUnattended();
        else
            run.endByOperator();
        const PairJudge &judge = run.judge();
        m_scores.insert(name, scoreOf(judge));
        m_passed += judge.complaints().isEmpty() ? 1 : 0;
        if (!judge.complaints().isEmpty() || qEnvironmentVariableIsSet("BINOME_PAIR_STORIES"))
            qInfo().noquote() << judge.story().join(u'\n');
        QVERIFY2(judge.complaints().isEmpty(), qPrintable(judge.complaints().value(0)));
    }

    void cleanupTestCase()
    {
        QStringList lines{u"%1 of %2 cases pass"_s.arg(m_passed).arg(m_scores.size())};
        for (const QString &cluster : chosenClusters()) {
            if (qEnvironmentVariableIsSet("BINOME_PAIRS")
                && !m_scores.keys().filter(cluster).isEmpty())
                lines << table(cluster);
        }
        for (auto [reason, pairs] : m_impossible.asKeyValueRange()) {
            pairs.removeDuplicates();
            lines << u"Cannot occur, because %1: %2"_s.arg(reason, pairs.join(u' '));
        }
        qInfo().noquote() << lines.join(u'\n');
    }

private:
    QStringList table(const QString &cluster) const
    {
        constexpr int width = -10;
        const QStringList names = faultNames(cluster);
        QStringList lines{
            u"The first fault is on the left. Each cell is operator/unattended."_s,
            u". no loss, ! a confirmed or announced loss, - not run. Failures:"_s,
            u"L unconfirmed loss, A no alert, S false statement, D false Done, T twice, G not green"_s,
            u"%1"_s.arg(cluster, width)};
        for (const QString &second : names)
            lines.last() += u"%1"_s.arg(second, width);
        for (const QString &first : names) {
            if (m_scores.keys().filter(cluster + u'-' + first).isEmpty())
                continue;
            lines << u"%1"_s.arg(first, width);
            for (const QString &second : names) {
                QStringList scores;
                for (const QString &ending : endings)
                    scores << m_scores.value(QStringList{cluster, first, second, ending}.join(u'-'),
                                             u"-"_s);
                lines.last() += u"%1 "_s.arg(scores.join(u'/'), width + 1);
            }
        }
        lines << u"Interrupted restorations:"_s;
        for (const QString &name : m_scores.keys().filter(cluster + u"-restore-"_s))
            lines.last() += u" %1 %2"_s.arg(name.section(u'-', 2), m_scores.value(name));
        return lines;
    }

    QMap<QString, QString> m_scores; // by case
    QMap<QString, QStringList> m_impossible; // pairs, by reason
    int m_passed = 0;
};

BINOME_TEST(TstPairs)
#include "tst_pairs.moc"
