// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The frame time of each page at 1280x800 with 1,000 guests, while a resync and a migration run.
// Every frame has a new snapshot; a real cluster sends two a second.
// Usage: bench_frames [GUESTS]
#include "gui/base/theme.h"
#include "gui/window/mainwindow.h"
#include "tests/bench/asked.h"
#include "tests/gui/resyncsource.h"
#include "tests/privatedata.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTest>

#include <algorithm>
#include <cstdio>

using namespace Core;
using SampleCluster::node;

namespace
{
constexpr int framesPerPage = 100;
constexpr int migrating = 100;

ClusterSnapshot busyCluster(int guestCount)
{
    ClusterSnapshot snapshot = SampleCluster::resyncing();
    const auto existing = int(guestsOf(snapshot).size());
    for (int id = 200; id < 200 + guestCount - existing; ++id) {
        const NodeName host = node(1 + id % 2);
        snapshot.machines[host].running.value->ids << id;
        for (const int number : {1, 2})
            snapshot.machines[node(number)].placements.value->append({id, host, false});
    }
    for (const int number : {1, 2}) {
        HaService &service = snapshot.machines[node(number)].ha.value->services.first();
        service.state = ServiceState::Migrating;
        service.owner = node(2);
    }
    return applied(snapshot, QList<Patch>());
}

ClusterSnapshot advanceSnapshot(ClusterSnapshot snapshot, int frame)
{
    for (const int number : {1, 2})
        SampleCluster::drbd(snapshot, number, 1).peers.first().sync->percent = frame;
    snapshot.machines[node(1)].moves[migrating] = double(frame) / framesPerPage;
    return snapshot;
}

// In milliseconds, sorted.
QList<double> frameTimes(SampleCluster::Source &source, const ClusterSnapshot &cluster)
{
    QList<double> times;
    for (int frame = 0; frame < framesPerPage; ++frame) {
        const ClusterSnapshot snapshot = advanceSnapshot(cluster, frame);
        QElapsedTimer timer;
        timer.start();
        source.publish(snapshot);
        QCoreApplication::processEvents();
        times << double(timer.nsecsElapsed()) / 1e6;
        QTest::qWait(16);
    }
    std::ranges::sort(times);
    return times;
}
} // namespace

int main(int argc, char **argv)
{
    const Testing::PrivateData data;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication app(argc, argv);
    Gui::Theme theme;
    theme.applyTo(app);
    const ClusterSnapshot cluster
        = busyCluster(app.arguments().value(1, QStringLiteral("1000")).toInt());
    ResyncSource source(cluster);
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("pve-ha"), source);
    window.setTrainingCluster(QStringLiteral("pve-ha"));
    window.resize(1280, 800);
    window.show();
    for (const QString &page : Gui::MainWindow::panelIds()) {
        window.showPanel(page);
        QTest::qWait(200);
        const QList<double> times = frameTimes(source, cluster);
        const double p95 = times[times.size() * 95 / 100];
        std::printf("%-16s median %5.1f ms  p95 %5.1f ms%s\n", qPrintable(page),
                    times[times.size() / 2], p95, targetText("p95 < 16 ms", p95 < 16).constData());
    }
    return 0;
}
