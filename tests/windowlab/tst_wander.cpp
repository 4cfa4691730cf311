// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/application.h"
#include "gui/base/clusterview.h"
#include "tests/corelab/openlab.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/windowlab/walkhands.h"
#include "tests/windowlab/walkincidents.h"
#include "tests/windowlab/walkpulse.h"
#include "tests/windowlab/walktruth.h"
#include "tests/windowlab/walkwarnings.h"

#include <QApplication>
#include <QDesktopServices>

using namespace Gui;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// A random walk over the real window while faults are injected into the lab and repaired. After
// each step, checks that the window is alive, Qt has logged no warning, the GUI thread has not
// stalled, and the window does not contradict the lab's state. BINOME_WALK_SEED=N sets the seed and
// BINOME_WALK_STEPS=N the number of steps; a failure prints both.
class TstWander : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase();
    void randomInputCausesNoFailure();
    void cleanup();

public slots:
    void swallow(const QUrl &) { } // no browser is opened

private:
    static int fromEnvironment(const char *name, int otherwise);
    bool openLab();
    void openCluster();
    void sendLabEvent(const QString &event);
    void queryLabFacts();
    QString performWalkStep();
    QString findWalkFailure();
    QString findWrongVerdict() const;
    QString walkFailureReport(const QString &what) const;

    WalkRandom m_random{quint64(fromEnvironment("BINOME_WALK_SEED", 1))};
    std::unique_ptr<OpenLab> m_lab;
    std::unique_ptr<Application> m_application;
    MainWindow *m_window = nullptr;
    std::unique_ptr<RandomUser> m_randomUser;
    std::unique_ptr<WindowPulse> m_stallMonitor;
    std::unique_ptr<QtWarnings> m_warnings;
    WalkIncidents m_incidents;
    WalkLabState m_labStatus;
    QProcess m_factsQuery;
    QMap<QString, int> m_stepsByPage;
    QStringList m_walkLog; // the steps taken, newest last
};

namespace
{
// A debug build is several times slower, and is not used in production.
#ifdef __OPTIMIZE__
constexpr auto longestStallAllowed = 100ms;
#else
constexpr auto longestStallAllowed = 500ms;
#endif
constexpr int shortWalk = 400;
constexpr int stepsOfAnIncident = 250; // healthy and faulty phases alternate at this interval
constexpr auto noticed = 30s; // 300 s of lab time
constexpr auto forgotten = 60s;
constexpr auto fencePathSeen = 330s; // probed every five minutes
} // namespace

int TstWander::fromEnvironment(const char *name, int otherwise)
{
    bool given = false;
    const int value = qEnvironmentVariableIntValue(name, &given);
    return given ? value : otherwise;
}

bool TstWander::openLab()
{
    m_lab = std::make_unique<OpenLab>();
    m_incidents = {};
    m_labStatus = {};
    return m_lab->started();
}

void TstWander::initTestCase()
{
    for (const char *scheme : {"http", "https", "file", "mailto"})
        QDesktopServices::setUrlHandler(QString::fromLatin1(scheme), this, "swallow");
    QVERIFY2(openLab(), m_lab->lastOutput().constData());
    qputenv("PATH", "/nowhere"); // prevents terminals and viewers from opening
    connect(&m_factsQuery, &QProcess::finished, this, [this] {
        m_labStatus.updateFromFacts(m_factsQuery.readAllStandardOutput(), m_incidents.faults());
    });
}

void TstWander::openCluster()
{
    m_application->handleSecondLaunch(m_lab->folder() + u"/profile.json"_s);
}

// Sends the event to the lab without blocking the window.
void TstWander::sendLabEvent(const QString &event)
{
    QProcess process;
    process.start(Testing::program("binome-lab"),
                  QStringList{u"do"_s} + event.split(u' ')
                      + QStringList{u"--dir"_s, m_lab->folder()});
    static_cast<void>(OpenLab::within([&] { return process.state() == QProcess::NotRunning; }));
}

void TstWander::queryLabFacts()
{
    if (m_factsQuery.state() == QProcess::NotRunning)
        m_factsQuery.start(Testing::program("binome-lab"),
                           {u"facts"_s, u"--dir"_s, m_lab->folder()});
}

QString TstWander::performWalkStep()
{
    const int phase = m_random.step() % (2 * stepsOfAnIncident);
    if (phase == stepsOfAnIncident) {
        const QString event = m_incidents.next(m_random);
        sendLabEvent(event);
        return u"lab: "_s + event;
    }
    if (phase == 0 && m_random.step() > 0) {
        for (const QString &repairEvent : m_incidents.repairEvents())
            sendLabEvent(repairEvent);
        m_incidents.markRepaired();
        return u"lab: put right again"_s;
    }
    if (m_window->currentCluster().isEmpty()) {
        openCluster();
        return u"opened the cluster"_s;
    }
    return m_randomUser->step();
}

QString TstWander::findWrongVerdict() const
{
    if (!m_window->source() || m_labStatus.lines().isEmpty())
        return {};
    const Core::Health health = viewOf(m_window->source()->snapshot()).health;
    const auto is = [](Core::VerdictState state) {
        return [state](const Core::Verdict *verdict) { return verdict->state == state; };
    };
    const QList<const Core::Verdict *> cells{&health.service, &health.data, &health.nextFailure};
    for (const Core::Verdict *cell : cells) {
        const auto patience = cell == &health.nextFailure ? fencePathSeen : forgotten;
        if (cell->state == Core::VerdictState::Bad && m_labStatus.healthyFor(patience))
            return u"red without a cause: "_s + Core::rendered(cell->headline) + u" "_s
                + Core::rendered(cell->reason);
    }
    const QString activeFault = m_labStatus.findFaultOlderThan(noticed);
    const bool green = std::all_of(cells.cbegin(), cells.cend(), is(Core::VerdictState::Ok));
    return green && !activeFault.isEmpty() ? u"green although: "_s + activeFault : QString();
}

QString TstWander::findWalkFailure()
{
    const QStringList warnings = QtWarnings::takeAll();
    if (!warnings.isEmpty())
        return u"Qt warns: "_s + warnings.join(u'\n');
    const QString stallReport = m_stallMonitor->takeLongestStall();
    return stallReport.isEmpty() ? findWrongVerdict() : stallReport;
}

QString TstWander::walkFailureReport(const QString &what) const
{
    const qsizetype last = std::max<qsizetype>(0, m_walkLog.size() - 30);
    return u"BINOME_WALK_SEED=%1, step %2: %3\nafter\n  %4\nlab status:\n  %5"_s.arg(
        QString::number(m_random.seed()), QString::number(m_random.step()), what,
        m_walkLog.mid(last).join(u"\n  "_s), m_labStatus.lines().join(u"\n  "_s));
}

void TstWander::randomInputCausesNoFailure()
{
    const int steps = fromEnvironment("BINOME_WALK_STEPS", shortWalk);
    qInfo("BINOME_WALK_SEED=%llu BINOME_WALK_STEPS=%d", m_random.seed(), steps);
    Options options;
    options.language = Core::Language::English;
    m_application = std::make_unique<Application>(options);
    for (QWidget *widget : QApplication::topLevelWidgets())
        m_window = m_window ? m_window : qobject_cast<MainWindow *>(widget);
    m_randomUser = std::make_unique<RandomUser>(*m_window, m_random);
    openCluster();
    QVERIFY(OpenLab::within([this] {
        return viewOf(m_window->source()->snapshot()).health.service.state
            == Core::VerdictState::Ok;
    }));
    m_warnings = std::make_unique<QtWarnings>();
    m_stallMonitor = std::make_unique<WindowPulse>(longestStallAllowed);
    for (; m_random.step() < steps; m_random.next()) {
        queryLabFacts();
        m_walkLog << QString::number(m_random.step()) + u' ' + performWalkStep();
        if (!m_window->currentCluster().isEmpty())
            ++m_stepsByPage[m_window->currentPanel()];
        QTest::qWait(m_random.number(u"pause"_s, 40));
        const QString trouble = findWalkFailure();
        QVERIFY2(trouble.isEmpty(), qPrintable(walkFailureReport(trouble)));
    }
    qInfo("longest stall: %lld ms", qint64(m_stallMonitor->longest().count()));
    for (const QString &page : MainWindow::panelIds())
        qInfo("%d steps on the page %s", m_stepsByPage.value(page), qPrintable(page));
}

void TstWander::cleanup()
{
    m_stallMonitor.reset();
    m_warnings.reset();
    m_randomUser.reset();
    m_application.reset();
    m_factsQuery.waitForFinished();
    m_lab.reset();
}

BINOME_TEST(TstWander)
#include "tst_wander.moc"
