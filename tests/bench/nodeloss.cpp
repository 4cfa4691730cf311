// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QApplication>
#include <QElapsedTimer>

#include <cstdio>

// How long the loss of a node with 200 guests blocks the window, and how many incidents it opens.
namespace
{
Core::ClusterSnapshot withTwoHundredGuests()
{
    Core::ClusterSnapshot snapshot = Sample::proven();
    for (int guest = 200; guest < 400; ++guest) {
        for (const int id : {1, 2})
            snapshot.machines[Sample::node(id)].ha.value->services << Sample::service(guest, 1);
        snapshot.machines[Sample::node(1)].running.value->ids << guest;
    }
    return Core::applied(snapshot, QList<Core::Patch>());
}

qint64 millisecondsToShow(SampleCluster::Source &source, const Core::ClusterSnapshot &snapshot)
{
    source.pass(std::chrono::seconds(1));
    QElapsedTimer timer;
    timer.start();
    source.publish(snapshot);
    QCoreApplication::processEvents();
    return timer.elapsed();
}
} // namespace

int main(int argc, char **argv)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    const Core::ClusterSnapshot healthy = withTwoHundredGuests();
    Core::ClusterSnapshot lost
        = Core::applied(Sample::withLostNode(1, 0, healthy), QList<Core::Patch>());
    lost.machines[Sample::node(1)].contact.since = SampleCluster::now();
    Gui::Theme theme;
    SampleCluster::Source source(healthy);
    Gui::MainWindow window(theme);
    window.addCluster(QStringLiteral("duo"), source);
    window.resize(1280, 800);
    window.show();
    window.showPanel(QStringLiteral("diagnosis"));
    QCoreApplication::processEvents();

    Core::ClusterSnapshot changed = healthy;
    changed.machines[Sample::node(2)].running.value->ids << 999;
    const qint64 ordinary = millisecondsToShow(source, changed);
    const qint64 loss = millisecondsToShow(source, lost);
    const qsizetype incidents = source.monitor().incidents().records().size();
    std::printf("node loss: %lld ms, %.1f times an ordinary change; incidents: %lld\n", loss,
                double(loss) / double(std::max<qint64>(ordinary, 1)), qint64(incidents));
    return incidents == 1 ? 0 : 1;
}
