// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/safefile.h"
#include "gui/base/storesource.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/trainingwatcher.h"
#include "gui/window/mainwindow.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

// Tests that the topology shows faults on a running lab as the nodes report them.
class TstWindowOnLab : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void cleanup();
    void poweredOffNodeIsShownAsUnreachable();
    void killedNodeLeavesAndComesBack();
    void aCutPathMakesOnlyOneMachineUnreachable();
    void aCutReplicationLinkIsShownAndStaysSplit();
    void theSampleWatcherDeliversAnAlert();

private:
    CardFacts card(const QString &machine) const;
    Tone replication(const QString &resource) const;
    bool isClusterHealthy() const;

    std::unique_ptr<Testing::OpenLab> m_lab;
    const Core::SystemClock m_clock{};
    Theme m_theme;
    std::unique_ptr<StoreSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void TstWindowOnLab::init()
{
    m_lab = std::make_unique<Testing::OpenLab>();
    QVERIFY2(m_lab->up(), m_lab->lastOutput().constData());
    m_source = std::make_unique<StoreSource>(m_lab->session().store(), m_lab->session().monitor(),
                                             m_clock);
    m_window = std::make_unique<MainWindow>(m_theme);
    m_window->addCluster(u"lab"_s, *m_source);
    m_window->resize(1280, 800);
    m_window->show();
    QVERIFY(m_lab->settled());
    QVERIFY(m_lab->within([this] { return isClusterHealthy(); }));
}

void TstWindowOnLab::cleanup()
{
    m_window.reset();
    m_source.reset();
    m_lab.reset();
}

CardFacts TstWindowOnLab::card(const QString &machine) const
{
    for (const CardFacts &facts : m_window->topology().scene().cards()) {
        if (facts.name.text() == machine)
            return facts;
    }
    return {};
}

Tone TstWindowOnLab::replication(const QString &resource) const
{
    for (const LinkFacts &facts : m_window->topology().scene().links()) {
        if (facts.kind == Core::LinkKind::Replication && facts.label.startsWith(resource))
            return facts.tone;
    }
    return Tone::Neutral;
}

bool TstWindowOnLab::isClusterHealthy() const
{
    const auto good = [](const auto &facts) { return facts.tone == Tone::Ok; };
    const TopologyScene &scene = m_window->topology().scene();
    return scene.cards().size() == 3
        && std::all_of(scene.cards().cbegin(), scene.cards().cend(), good)
        && std::all_of(scene.links().cbegin(), scene.links().cend(), good);
}

void TstWindowOnLab::poweredOffNodeIsShownAsUnreachable()
{
    QVERIFY(m_lab->lab({u"power-cut"_s, u"node2"_s}));
    QVERIFY(m_lab->within([this] { return card(u"node2"_s).stale; }));
    const CardFacts facts = card(u"node2"_s);
    QVERIFY(facts.tone != Tone::Ok);
    QVERIFY2(facts.lines.join(u'|').contains(u"Last seen"_s), qPrintable(facts.lines.join(u'|')));
    QCOMPARE(card(u"quorum"_s).stale, false);
}

void TstWindowOnLab::killedNodeLeavesAndComesBack()
{
    QVERIFY(m_lab->lab({u"kill"_s, u"node2"_s}));
    QVERIFY(m_lab->within([this] { return card(u"node2"_s).stale; }));
    QVERIFY(m_lab->within([this] { return !card(u"node2"_s).stale; }));
}

void TstWindowOnLab::aCutPathMakesOnlyOneMachineUnreachable()
{
    QVERIFY(m_lab->lab({u"cut"_s, u"ssh:quorum"_s}));
    QVERIFY(m_lab->within([this] { return card(u"quorum"_s).stale; }));
    QCOMPARE(card(u"node1"_s).stale, false);
    QVERIFY(m_lab->lab({u"heal"_s, u"ssh:quorum"_s}));
    QVERIFY(m_lab->within([this] { return isClusterHealthy(); }));
}

void TstWindowOnLab::aCutReplicationLinkIsShownAndStaysSplit()
{
    QVERIFY(m_lab->lab({u"cut"_s, u"drbd"_s}));
    QVERIFY(m_lab->within([this] { return replication(u"r1"_s) == Tone::Bad; }));
    QCOMPARE(card(u"node1"_s).tone, Tone::Ok); // the cluster network is up
    QVERIFY(m_lab->lab({u"heal"_s, u"drbd"_s}));
    // Both sides were Primary, so they do not reconnect by themselves and the link stays red.
    QVERIFY(m_lab->within([this] {
        return m_lab->replication(u"node1"_s) == Core::DrbdConnection::StandAlone
            || m_lab->replication(u"node2"_s) == Core::DrbdConnection::StandAlone;
    }));
    QVERIFY(m_lab->within([this] { return replication(u"r1"_s) == Tone::Bad; }));
}

void TstWindowOnLab::theSampleWatcherDeliversAnAlert()
{
    TrainingWatcher watcher;
    std::optional<Core::WatcherState> state;
    QString alertFile;
    connect(&watcher, &TrainingWatcher::stateRead, this,
            [&](const std::optional<Core::WatcherState> &read, const QString &file) {
                state = read;
                alertFile = file;
            });
    watcher.start(u"lab"_s, m_lab->folder() + u"/profile.json"_s);
    QVERIFY(m_lab->within(
        [&] { return state && state->unreachableMachinesOf(u"lab"_s) == QStringList(); }));
    QVERIFY(m_lab->lab({u"power-cut"_s, u"node2"_s}));
    QVERIFY(m_lab->within([&] {
        return Core::readSmallFile(alertFile).value_or(QByteArray()).contains("node2 lost");
    }));
    const QString delivered = alertFile;
    watcher.stop();
    QVERIFY(!state && !QFile::exists(delivered));
}

BINOME_TEST(TstWindowOnLab)
#include "tst_windowonlab.moc"
