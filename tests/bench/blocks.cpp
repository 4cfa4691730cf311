// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// How long each kind of change blocks the window's thread, at 1280x800. A block is the processor
// time of that thread for one turn of its event loop, so other programs do not lengthen it. Each
// snapshot of a change gives one sample: its longest block, from the store to the painted page.
// Usage: bench_blocks [GUESTS [ROUNDS [pve|pve3 [PAGE[:SELECTED],...]]]]
// SELECTED is the id of a guest, from 100 on, or a node: pve1 or pve2, or on pve3 node1 or node2.
// With BINOME_BENCH_VERDICTS=1, it prints what the window says about each snapshot.
#include "core/incidents/incidentstore.h"
#include "core/store/history.h"
#include "gui/base/storesource.h"
#include "gui/base/theme.h"
#include "gui/window/mainwindow.h"
#include "tests/bench/asked.h"
#include "tests/bench/largeclusters.h"
#include "tests/privatedata.h"
#include "tests/unit/fedcluster.h"

#include <QApplication>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QThread>

#include <algorithm>
#include <cstdio>
#include <ctime>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
double cpuMilliseconds(clockid_t of)
{
    timespec time{};
    clock_gettime(of, &time);
    return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
}

template <typename Work> double blockOf(Work work)
{
    const double start = cpuMilliseconds(CLOCK_THREAD_CPUTIME_ID);
    work();
    return cpuMilliseconds(CLOCK_THREAD_CPUTIME_ID) - start;
}

Subject subjectNamed(const QString &name)
{
    return name.toInt() > 0 ? guestSubject(name.toInt()) : machineSubject(NodeName(name));
}

struct Sample {
    double block = 0;
    double total = 0; // the processor time of all threads until the snapshot is in the view
};

class Bench
{
public:
    Bench(const LargeClusters::Cluster &cluster, const QString &page, Gui::Theme &theme)
        : m_cluster(cluster.healthy, m_pool), m_window(theme)
    {
        m_history.open().waitForFinished();
        m_cluster.monitor.recordTo(&m_history);
        m_cluster.monitor.incidents().open(m_folder.filePath(u"incidents.db"_s));
        m_window.addCluster(u"large"_s, m_source);
        m_window.resize(1280, 800);
        m_window.show();
        m_window.showPanel(page.section(u':', 0, 0));
        if (page.contains(u':'))
            m_window.selection().select(subjectNamed(page.section(u':', 1)));
        while (m_cluster.monitor.incidents().isLoading())
            settle();
        show(cluster.healthy);
    }
    ~Bench() { m_cluster.monitor.recordTo(nullptr); }

    // Includes a refresh half a minute later, when the incidents of the snapshot are due.
    Sample show(const ClusterSnapshot &snapshot)
    {
        const QList<Patch> patches = m_cluster.patchesTo(snapshot);
        Sample sample{.total = -cpuMilliseconds(CLOCK_PROCESS_CPUTIME_ID)};
        sample.block = blockOf([&] { m_cluster.store.apply(patches); });
        while (m_cluster.monitor.view().snapshot != m_cluster.store.current())
            sample.block = std::max(sample.block, turn());
        sample.total += cpuMilliseconds(CLOCK_PROCESS_CPUTIME_ID);
        sample.block = std::max(sample.block, settle());
        m_cluster.clock.advance(35s);
        m_cluster.publish(snapshot);
        m_cluster.monitor.update(m_cluster.store.current(), {}); // as the next poll would
        m_cluster.monitor.refreshAges();
        sample.block = std::max(sample.block, settle());
        if (qEnvironmentVariableIsSet("BINOME_BENCH_VERDICTS"))
            printVerdicts(sample);
        return sample;
    }

private:
    static double turn()
    {
        QThread::msleep(1);
        return blockOf([] { QCoreApplication::processEvents(); });
    }

    // Returns the longest block until the assessments, layouts and painting are done.
    double settle()
    {
        double longest = 0;
        // On a slow machine, the timers always have another refresh waiting.
        const QSignalSpy refreshes(&m_cluster.monitor, &ClusterMonitor::agesRefreshed);
        while (m_cluster.monitor.isAssessing() && refreshes.size() < 2)
            longest = std::max(longest, turn());
        constexpr int turnsToPaint = 8;
        for (int i = 0; i < turnsToPaint; ++i)
            longest = std::max(longest, turn());
        return longest;
    }

    void printVerdicts(const Sample &sample) const
    {
        const ClusterView &view = m_cluster.monitor.view();
        std::printf("  %5.1f ms; %lld guests, %lld problems, %lld incidents: %s | %s | %s\n",
                    sample.block, qint64(view.guests.size()), qint64(view.health.problems.size()),
                    qint64(m_cluster.monitor.incidents().records().size()),
                    qPrintable(logText(view.health.service.headline)),
                    qPrintable(logText(view.health.data.headline)),
                    qPrintable(logText(view.health.nextFailure.headline)));
    }

    QTemporaryDir m_folder;
    History m_history{m_folder.filePath(u"history.db"_s)};
    QThreadPool m_pool;
    Testing::FedCluster m_cluster;
    Gui::StoreSource m_source{m_cluster.store, m_cluster.monitor, m_cluster.clock};
    Gui::MainWindow m_window;
};

double percentile(QList<Sample> samples, double Sample::*field, int percent)
{
    std::ranges::sort(samples, {}, field);
    return samples[(samples.size() * percent + 99) / 100 - 1].*field;
}

void measure(const LargeClusters::Cluster &cluster, const QString &page, int rounds,
             Gui::Theme &theme)
{
    Bench bench(cluster, page, theme);
    QList<QList<Sample>> samples(cluster.changes.size());
    for (int round = 0; round < rounds; ++round) {
        for (qsizetype change = 0; change < cluster.changes.size(); ++change) {
            for (const ClusterSnapshot &snapshot : cluster.changes[change].steps)
                samples[change] << bench.show(snapshot);
        }
    }
    for (qsizetype change = 0; change < cluster.changes.size(); ++change) {
        const double p95 = percentile(samples[change], &Sample::block, 95);
        std::printf(
            "%-4s %-9s %-11s block: median %5.1f ms, p95 %5.1f ms; all threads: p95 %4.0f ms%s\n",
            cluster.name, qPrintable(page), cluster.changes[change].name,
            percentile(samples[change], &Sample::block, 50), p95,
            percentile(samples[change], &Sample::total, 95),
            targetText("p95 < 16 ms", p95 < 16).constData());
    }
}
} // namespace

int main(int argc, char **argv)
{
    const Testing::PrivateData data;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    std::setvbuf(stdout, nullptr, _IOLBF, 0);
    QApplication app(argc, argv);
    Gui::Theme theme;
    theme.applyTo(app);
    const QStringList arguments = QApplication::arguments();
    const int guests = std::max(2, arguments.value(1, u"1000"_s).toInt());
    const int rounds = std::max(1, arguments.value(2, u"10"_s).toInt());
    const QStringList stacks = arguments.value(3, u"pve,pve3"_s).split(u',');
    const QStringList pages = arguments.value(4, u"topology,guests,diagnosis,events"_s).split(u',');
    for (const QString &stack : stacks) {
        const LargeClusters::Cluster cluster = stack == u"pve3" ? LargeClusters::proxmoxVe3(guests)
                                                                : LargeClusters::proxmoxVe(guests);
        for (const QString &page : pages)
            measure(cluster, page, rounds, theme);
    }
    return 0;
}
