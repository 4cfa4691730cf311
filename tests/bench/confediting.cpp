// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Measures typing in the cluster.conf editor: the delay until the findings appear after each key,
// the CPU time, and the main thread's total and longest busy time. Other load on the machine
// affects only the delay. Larger files are compared with a real one in the same run.
// Usage: bench_confediting
#include "gui/base/theme.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/confpanel.h"
#include "tests/bench/asked.h"
#include "tests/bench/conftexts.h"
#include "tests/gui/confsource.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTest>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <optional>

using namespace Gui;

namespace
{
constexpr int keys = 20;

// The CPU time of this thread.
double processorTime()
{
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return double(used.tv_sec) * 1e3 + double(used.tv_nsec) / 1e6; // ms
}

// Measures how long the main thread is busy with each event. Nested events are not counted
// separately.
class Program : public QApplication
{
public:
    using QApplication::QApplication;
    bool notify(QObject *receiver, QEvent *event) override
    {
        if (m_depth++ > 0) {
            const bool done = QApplication::notify(receiver, event);
            --m_depth;
            return done;
        }
        const double before = processorTime();
        const bool done = QApplication::notify(receiver, event);
        const double took = processorTime() - before;
        --m_depth;
        m_all += took;
        m_longest = std::max(m_longest, took);
        return done;
    }
    void reset() { m_all = m_longest = 0; }
    double all() const { return m_all; } // ms
    double longest() const { return m_longest; }

private:
    int m_depth = 0;
    double m_all = 0;
    double m_longest = 0;
};

struct Costs {
    QList<double> findings, processor, busy, longest; // ms, per key
};

double medianOf(QList<double> times)
{
    std::sort(times.begin(), times.end());
    return times[times.size() / 2];
}

// `allowed` is the target for the median, in milliseconds; 0: no target.
void print(const char *what, const QList<double> &times, int allowed = 0)
{
    const double median = medianOf(times);
    const QByteArray wanted = "< " + QByteArray::number(allowed) + " ms";
    std::printf("  %-40s median %7.1f ms   worst %7.1f ms%s\n", what, median,
                *std::max_element(times.begin(), times.end()),
                allowed > 0 ? targetText(wanted.constData(), median < allowed).constData() : "");
}

bool waitForValidation(ConfPanel &panel)
{
    return QTest::qWaitFor([&panel] { return panel.isOpen() && panel.isValidated(); }, 60'000);
}

Costs typed(Program &program, ConfPanel &panel)
{
    Costs costs;
    ConfEditor &editor = panel.editor();
    editor.jumpTo({2, 1, 1});
    for (int key = 0; key < keys; ++key) {
        QElapsedTimer timer;
        program.reset();
        timer.start();
        const std::clock_t before = std::clock();
        QTest::keyClick(&editor, Qt::Key_Space);
        while (!panel.isValidated())
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        costs.findings << double(timer.nsecsElapsed()) / 1e6;
        costs.processor << 1e3 * double(std::clock() - before) / CLOCKS_PER_SEC;
        QTest::qWait(50); // includes the painting that follows
        costs.busy << program.all();
        costs.longest << program.longest();
    }
    return costs;
}

// The main-thread cost of a key, in ms; none if a text was not checked.
std::optional<double> measure(Program &program, const char *what, const QByteArray &text)
{
    const Theme theme;
    ConfSample::Source source(text);
    ConfPanel panel(theme, source);
    panel.showPage(ConfPage::Text);
    panel.resize(1280, 700);
    program.reset();
    panel.setVisible(true);
    if (!waitForValidation(panel))
        return std::nullopt;
    const double opening = program.longest();
    panel.editor().apply(
        {{0, 0, QString()}, {text.indexOf("config_version") - 1, 0, QStringLiteral(" ")}});
    if (!waitForValidation(panel)) // the version is raised by the first key
        return std::nullopt;
    const Costs costs = typed(program, panel);
    std::printf("%s, %lld KiB\n", what, static_cast<long long>(text.size() / 1024));
    print("key to findings", costs.findings, 50);
    print("processor for it, all threads", costs.processor);
    print("main thread busy", costs.busy, text.size() < 8 * 1024 ? 16 : 0);
    print("in one stretch at most", costs.longest);
    print("the same while it is opened", {opening});
    return medianOf(costs.busy);
}
} // namespace

int main(int argc, char **argv)
{
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    Program program(argc, argv);
    const auto real = measure(program, "A real file", BenchText::conf(2, 140));
    const std::pair<const char *, QByteArray> larger[]{
        {"As large as pmxcfs keeps", BenchText::conf(270, 1'100)},
        {"A mebibyte", BenchText::mebibyteConf()}};
    for (const auto &[what, text] : larger) {
        const auto busy = real ? measure(program, what, text) : std::nullopt;
        if (!busy) {
            std::fprintf(stderr, "bench_confediting: a text was not checked\n");
            return 1;
        }
        std::printf("  %-40s %14.1f times that of a real file\n", "main thread for a key",
                    *busy / *real);
    }
    return 0;
}
