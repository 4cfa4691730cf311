// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Opens a healthy cluster in the window, off screen, and prints the milliseconds until the overview
// is painted with its final guests and verdicts. Usage: bench_overview PROFILE GUEST-COUNT
#include "core/config/profilefile.h"
#include "core/ctl/onecluster.h"
#include "gui/base/storesource.h"
#include "gui/base/theme.h"
#include "gui/window/mainwindow.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTest>

#include <algorithm>
#include <cstdio>

using namespace Core;

namespace
{
constexpr int firstPollLimitMs = 60'000;

struct Overview {
    QList<GuestView> guests;
    QList<VerdictState> verdicts;
    friend bool operator==(const Overview &, const Overview &) = default;
};

Overview overviewOf(const ClusterView &view)
{
    Overview overview{
        view.guests,
        {view.health.service.state, view.health.data.state, view.health.nextFailure.state}};
    for (GuestView &guest : overview.guests)
        guest.evidence.clear(); // either node may supply it
    return overview;
}

bool isCompleteAndHealthy(const Overview &overview, int guestCount)
{
    const auto isKnown = [](const GuestView &guest) {
        return !guest.name.isEmpty() && guest.state != GuestState::Unknown;
    };
    return std::ranges::count_if(overview.guests, isKnown) == guestCount
        && overview.verdicts.count(VerdictState::Ok) == overview.verdicts.size();
}
} // namespace

int main(int argc, char **argv)
{
    QElapsedTimer sinceStart;
    sinceStart.start();
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication app(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const auto loaded = loadProfile(Ctl::profileFileOf(arguments.value(1)));
    if (arguments.size() != 3 || !loaded) {
        std::fprintf(stderr, "usage: bench_overview PROFILE GUEST-COUNT\n");
        return 2;
    }
    Session session(loaded->profile);
    Ctl::declineSessionPrompts(session, {});
    const SystemClock clock;
    Gui::StoreSource source(session.store(), session.monitor(), clock);
    Gui::Theme theme;
    theme.applyTo(app);
    Gui::MainWindow window(theme);
    window.resize(1280, 800);
    window.addCluster(loaded->profile.name, source, &session.actions());
    window.show();
    session.testFencePathsWhenSettled();
    session.open();

    // Waits for every probe, so that a late change to the overview counts.
    Overview shown;
    qint64 paintedAt = 0;
    const auto followFirstPoll = [&] {
        if (const Overview now = overviewOf(session.monitor().view()); now != shown) {
            shown = now;
            window.repaint();
            paintedAt = sinceStart.elapsed();
        }
        return session.settled() && session.wereFencePathsTested()
            && isCompleteAndHealthy(shown, arguments[2].toInt());
    };
    if (!QTest::qWaitFor(followFirstPoll, firstPollLimitMs)) {
        std::fprintf(stderr, "the overview is incomplete, or the cluster is not healthy\n");
        return 1;
    }
    std::printf("%lld\n", static_cast<long long>(paintedAt));
    return 0;
}
