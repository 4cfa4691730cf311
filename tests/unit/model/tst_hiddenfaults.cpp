// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/corosync.h"
#include "core/parse/corosynclinks.h"
#include "core/parse/pacemaker.h"
#include "core/stack/corosync/corosyncproblems.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

#include <QFile>
#include <QTest>

using namespace Core;

namespace
{
QByteArray captured(const QString &file)
{
    QFile opened(Testing::source(QStringLiteral("tests/golden/") + file + QStringLiteral(".in")));
    return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
}

Problems problemsIn(const QString &file)
{
    const QByteArray text = captured(file);
    if (file.startsWith(QStringLiteral("corosync-quorum")))
        return missingVoteProblems(parseQuorumtool(text).value(), {});
    if (file.startsWith(QStringLiteral("corosync-links")))
        return downLinkProblems(parseCfgtool(text).value(), {});
    PacemakerPair::Outputs outputs;
    for (auto &probes : outputs.byNode)
        probes[QStringLiteral("crm-mon")] = text;
    Problems problems = healthOf(outputs.snapshot()).problems;
    problems.removeIf([](const Problem &problem) { return !problem.statusEntry; });
    return problems;
}
} // namespace

// Captured faulty states in which the cluster's own tools report no problem.
class TstHiddenFaults : public QObject
{
    Q_OBJECT
private slots:
    void hiddenFaultIsReported_data();
    void hiddenFaultIsReported();
    void healthyStateHasNoFinding_data();
    void healthyStateHasNoFinding();
};

void TstHiddenFaults::hiddenFaultIsReported_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("sentence");
    const auto row = [](const char *file, const char *sentence) {
        QTest::newRow(file) << QString::fromLatin1(file) << QString::fromUtf8(sentence);
    };
    row("corosync-quorum/3.1/third_vote_service_stopped",
        "corosync-qdevice is not running on n2, so the node has no QDevice vote");
    row("corosync-quorum/3.1/third_vote_unreachable",
        "n2 does not get the vote of the quorum server");
    row("corosync-links/3.1/second_link_cut",
        "Cluster link 1 is down from 10.78.0.11 to 10.78.0.12. The cluster is using the remaining "
        "links");
    row("crm-mon/2.1/guest_banned",
        "A move or ban command has banned vm-100 from n1, so it cannot fail over to that node");
    row("crm-mon/2.1/fencing_path_broken",
        "The fence device fence-n2 failed on n1. Fencing of its target node may fail");
    row("crm-mon/3.0/guest_blocked",
        "Fencing is disabled (stonith-enabled=false). If the nodes lose contact, both may run the "
        "same resource");
    row("crm-mon/2.1/cluster_maintenance",
        "Pacemaker is in maintenance mode. Monitoring, failover and fencing are suspended until "
        "maintenance mode is turned off");
    row("crm-mon/2.1/node_standby",
        "n2 is in standby. No resource starts there until standby ends");
    row("crm-mon/2.1/node_maintenance",
        "n2 is in maintenance mode. Its resources are not monitored and none starts there until "
        "maintenance is ended");
    row("crm-mon/2.1/fencing_confirmed",
        "Fencing of n2 was confirmed manually, not by a fence device");
}

void TstHiddenFaults::hiddenFaultIsReported()
{
    QFETCH(QString, file);
    QFETCH(QString, sentence);
    QStringList renderedFindingTexts;
    for (const Problem &problem : problemsIn(file))
        renderedFindingTexts << rendered(problem.consequence, QLocale::c());
    QVERIFY2(renderedFindingTexts.contains(sentence), qPrintable(renderedFindingTexts.join(u'\n')));
}

void TstHiddenFaults::healthyStateHasNoFinding_data()
{
    QTest::addColumn<QString>("file");
    for (const char *file : {"corosync-quorum/3.1/healthy", "corosync-quorum/3.1/two_node",
                             "corosync-quorum/pve9/healthy", "corosync-links/3.1/healthy",
                             "crm-mon/2.1/healthy", "crm-mon/2.1/not_running"})
        QTest::newRow(file) << QString::fromLatin1(file);
}

void TstHiddenFaults::healthyStateHasNoFinding()
{
    QFETCH(QString, file);
    QCOMPARE(problemsIn(file).size(), 0);
}

BINOME_TEST(TstHiddenFaults)
#include "tst_hiddenfaults.moc"
