// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the window off screen: the time from process start to the first painted topology, the
// main-thread cost of a published snapshot with four clusters open, the time from a lab command to
// the painted change over real SSH, and the program's resource use with one idle cluster and with
// twenty.
// Usage: bench_window [CHANGES [QUIET-SECONDS]]
#include "core/base/wholefile.h"
#include "core/config/clusterprofile.h"
#include "core/config/profilefile.h"
#include "core/session/session.h"
#include "gui/base/storesource.h"
#include "gui/base/theme.h"
#include "gui/topology/topologypanel.h"
#include "gui/topology/topologyview.h"
#include "gui/window/mainwindow.h"
#include "tests/bench/asked.h"
#include "tests/bench/benchlab.h"
#include "tests/gui/samplecluster.h"
#include "tests/place.h"
#include "tests/privatedata.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <unistd.h>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr int manyClusters = 20;

// The fields of /proc/PROCESS/stat, from the third one on; see proc(5).
QList<QByteArray> procStatFields(const QString &process)
{
    QFile stat(u"/proc/%1/stat"_s.arg(process));
    const QByteArray text = stat.open(QIODevice::ReadOnly) ? stat.readAll() : QByteArray();
    return text.mid(text.lastIndexOf(')') + 2).split(' ');
}

// Milliseconds since the kernel created this process: the user's wait, including the loader.
double sinceProcessStart()
{
    const double startTicks = procStatFields(u"self"_s).value(19).toDouble();
    timespec now{};
    clock_gettime(CLOCK_BOOTTIME, &now);
    return double(now.tv_sec) * 1e3 + double(now.tv_nsec) / 1e6
        - startTicks * 1e3 / double(sysconf(_SC_CLK_TCK));
}

// Counts the paint events of the topology and of the rest of the window.
class PaintCounter : public QObject
{
public:
    explicit PaintCounter(Gui::MainWindow &window)
    {
        qApp->installEventFilter(this);
        m_topologyViewport = window.topology().view().viewport();
    }
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && watched == m_topologyViewport)
            ++picture;
        return false;
    }
    int picture = 0;

private:
    const QObject *m_topologyViewport = nullptr;
};

double percentile(QList<double> values, double part)
{
    if (values.isEmpty())
        return 0;
    std::sort(values.begin(), values.end());
    return values[qsizetype(part * double(values.size() - 1))];
}

// `allowed` is the target for the 95th percentile, in milliseconds.
void printTimings(const char *what, const QList<double> &values, int allowed)
{
    const double most = percentile(values, 0.95);
    std::printf("%-58s median %7.1f ms  p95 %7.1f ms  max %7.1f ms  (%lld)%s\n", what,
                percentile(values, 0.5), most, percentile(values, 1),
                static_cast<long long>(values.size()),
                targetText(("p95 < " + QByteArray::number(allowed) + " ms").constData(),
                           !values.isEmpty() && most < allowed)
                    .constData());
}

void startToPainted()
{
    Gui::Theme theme;
    theme.prepare(*qApp); // in the order of Gui::Application
    SampleCluster::Source source(SampleCluster::healthy());
    Gui::MainWindow window(theme);
    theme.applyTo(*qApp);
    PaintCounter paintCounter(window);
    window.resize(1280, 800);
    window.addCluster(u"pve-ha"_s, source);
    window.show();
    if (!QTest::qWaitFor([&] { return paintCounter.picture > 0; }))
        std::printf("the topology was never painted\n");
    const double taken = sinceProcessStart();
    std::printf("%-58s %.0f ms%s\n", "process start to painted topology", taken,
                targetText("< 250 ms", taken < 250).constData());
}

// A typical snapshot, as published twice a second: all counters change and a resync advances.
ClusterSnapshot snapshotForTurn(int turn)
{
    ClusterSnapshot snapshot = SampleCluster::resyncing();
    for (const int node : {1, 2}) {
        DrbdResource &side = SampleCluster::drbd(snapshot, node, 1);
        side.counters.ns = quint64(turn) * 4096;
        if (side.peers.first().sync)
            side.peers.first().sync->percent = 10 + turn % 80;
    }
    return snapshot;
}

void measurePublishing(int turns)
{
    Gui::Theme theme;
    Gui::MainWindow window(theme);
    std::vector<std::unique_ptr<SampleCluster::Source>> sources;
    for (int i = 0; i < 4; ++i) {
        sources.push_back(std::make_unique<SampleCluster::Source>(SampleCluster::healthy()));
        window.addCluster(u"cluster%1"_s.arg(i), *sources.back());
    }
    window.resize(1920, 1080);
    window.show();
    QTest::qWait(300);
    QList<double> published;
    QList<double> painted;
    for (int turn = 0; turn < turns; ++turn) {
        QElapsedTimer timer;
        timer.start();
        for (const auto &source : sources)
            source->publish(snapshotForTurn(turn));
        published << double(timer.nsecsElapsed()) / 1e6;
        timer.start();
        QCoreApplication::processEvents();
        painted << double(timer.nsecsElapsed()) / 1e6;
    }
    printTimings("main thread, four clusters publish at once", published, 16);
    printTimings("main thread, the events and painting after that", painted, 16);
}

void measureSwitching()
{
    Gui::Theme theme;
    Gui::MainWindow window(theme);
    std::vector<std::unique_ptr<SampleCluster::Source>> sources;
    for (int i = 0; i < manyClusters; ++i) {
        sources.push_back(std::make_unique<SampleCluster::Source>(
            i % 2 == 0 ? SampleCluster::resyncing() : SampleCluster::fencedNode2()));
        window.addCluster(u"cluster%1"_s.arg(i), *sources.back());
    }
    window.resize(1280, 800);
    window.show();
    QList<double> taken;
    for (int turn = 0; turn < 3 * manyClusters; ++turn) {
        QTest::qWait(30);
        QElapsedTimer timer;
        timer.start();
        window.setCurrentCluster(u"cluster%1"_s.arg(turn % manyClusters));
        window.repaint();
        taken << double(timer.nsecsElapsed()) / 1e6;
    }
    printTimings("switching between twenty clusters", taken, 100);
}

bool isNode2Diskless(const SnapshotPtr &snapshot)
{
    const auto drbd = snapshot->machines.value(NodeName(u"node2"_s)).drbd;
    return drbd.value && drbd.value->resources.size() > 1
        && drbd.value->resources[1].disk == DiskState::Diskless;
}

bool hasFrozenGuest(const SnapshotPtr &snapshot)
{
    for (const GuestView &guest : guestsOf(*snapshot)) {
        if (guest.service && guest.service->frozen)
            return true;
    }
    return false;
}

struct Toggle {
    const char *name;
    QStringList on, off;
    bool (*seen)(const SnapshotPtr &);
    int allowed; // ms
};

void measureToggles(const BenchLab &lab, Session &session, PaintCounter &paintCounter,
                    const Toggle &toggle, int times)
{
    QList<double> taken;
    for (int i = 0; i < times; ++i) {
        QTest::qWait(900 + 61 * (i % 17)); // varies the phase within the period
        const bool wanted = i % 2 == 0;
        if (!lab.call(QStringList{u"do"_s} + (wanted ? toggle.on : toggle.off)))
            continue;
        QElapsedTimer timer;
        timer.start();
        const auto shown = [&] { return toggle.seen(session.store().current()) == wanted; };
        if (!QTest::qWaitFor(shown, 20'000))
            continue;
        const int before = paintCounter.picture;
        if (!QTest::qWaitFor([&] { return paintCounter.picture > before; }, 5000))
            continue;
        taken << double(timer.elapsed());
    }
    printTimings(toggle.name, taken, toggle.allowed);
}

double processorSeconds(const QString &process)
{
    const QList<QByteArray> fields = procStatFields(process);
    return (fields.value(11).toDouble() + fields.value(12).toDouble())
        / double(sysconf(_SC_CLK_TCK));
}

double residentMiB(const QString &process)
{
    return procStatFields(process).value(21).toDouble() * double(sysconf(_SC_PAGESIZE)) / (1 << 20);
}

// Each copy has its own name, and so its own connections and files.
QStringList copiesOfProfile(const BenchLab &lab, int count)
{
    QFile original(lab.folder() + u"/profile.json"_s);
    if (!original.open(QIODevice::ReadOnly))
        return {};
    QJsonObject profile = QJsonDocument::fromJson(original.readAll()).object();
    QStringList files;
    for (int i = 0; i < count; ++i) {
        profile[u"name"] = u"cluster%1"_s.arg(i);
        files << u"%1/copy%2.json"_s.arg(lab.folder()).arg(i);
        if (!writeAtomically(files.last(), QJsonDocument(profile).toJson()))
            return {};
    }
    return files;
}

// Runs the real program with its own settings, because this process has already run benchmarks.
bool measureIdleProgram(const BenchLab &lab, int clusters, int seconds)
{
    const int warmingUp
        = 20 + 2 * clusters; // seconds: connections, first snapshots, one-time reads
    const QTemporaryDir home;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const char *folder : {"BINOME_DATA", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"})
        environment.insert(QString::fromLatin1(folder), home.path());
    QProcess program;
    program.setProcessEnvironment(environment);
    program.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    program.start(Testing::program("binome"), copiesOfProfile(lab, clusters));
    if (!program.waitForStarted() || program.waitForFinished(warmingUp * 1000))
        return false;
    const QString process = QString::number(program.processId());
    const double before = processorSeconds(process);
    if (program.waitForFinished(seconds * 1000))
        return false;
    const double share = 100 * (processorSeconds(process) - before) / seconds;
    const double resident = residentMiB(process);
    const bool isOne = clusters == 1;
    std::printf(
        "%-58s %.2f %% of a core%s, %.0f MiB resident%s\n",
        isOne ? "window on a quiet lab" : "window on twenty quiet clusters", share,
        targetText(isOne ? "< 0.5 %" : "< 5 %", share < (isOne ? 0.5 : 5)).constData(), resident,
        targetText(isOne ? "< 100 MiB" : "< 250 MiB", resident < (isOne ? 100 : 250)).constData());
    program.terminate();
    program.waitForFinished();
    return true;
}

bool eventsToPixels(const BenchLab &lab, int times)
{
    const auto loaded = loadProfile(lab.folder() + u"/profile.json"_s);
    if (!loaded)
        return false;
    Session session(loaded->profile);
    const SystemClock clock;
    Gui::StoreSource source(session.store(), session.monitor(), clock);
    Gui::Theme theme;
    Gui::MainWindow window(theme);
    PaintCounter paintCounter(window);
    window.resize(1280, 800);
    window.addCluster(u"lab"_s, source);
    window.show();
    session.open();
    if (!QTest::qWaitFor([&] { return session.settled(); }, 60'000))
        return false;
    measureToggles(lab, session, paintCounter,
                   {"lab's command to painted change, fast channel",
                    {u"disk-detach"_s, u"node2"_s, u"r2"_s},
                    {u"disk-attach"_s, u"node2"_s, u"r2"_s},
                    isNode2Diskless,
                    1000},
                   times);
    measureToggles(lab, session, paintCounter,
                   {"lab's command to painted change, slow channel (2 s)",
                    {u"service-freeze"_s, u"100"_s},
                    {u"service-unfreeze"_s, u"100"_s},
                    hasFrozenGuest,
                    3000},
                   times);
    return true;
}
} // namespace

int main(int argc, char **argv)
{
    const Testing::PrivateData data;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication app(argc, argv);
    startToPainted();
    measurePublishing(200);
    measureSwitching();
    const QStringList arguments = QCoreApplication::arguments();
    const int quietSeconds = arguments.value(2, u"60"_s).toInt();
    const BenchLab lab;
    if (!eventsToPixels(lab, arguments.value(1, u"20"_s).toInt())
        || !measureIdleProgram(lab, 1, quietSeconds)
        || !measureIdleProgram(lab, manyClusters, quietSeconds)) {
        std::fprintf(stderr, "the lab did not start or its cluster was not seen\n");
        return 1;
    }
    return 0;
}
