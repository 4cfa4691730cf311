// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionoffers.h"
#include "gui/window/commandpalette.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QAction>
#include <QLineEdit>
#include <QListWidget>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;

class TstCommandPalette : public QObject
{
    Q_OBJECT
private slots:
    void searchIgnoresAccentsAndCase();
    void runsTheSelectedAction();
    void doesNotRunADisabledAction();
    void lateEntriesKeepTheSelection();
    void actionsAreFoundByTheirUsualWords();
    void anActionComesFirstForItsOwnName();
};

void TstCommandPalette::searchIgnoresAccentsAndCase()
{
    QVERIFY(CommandPalette::matches(QString::fromUtf8("Réplication"), QStringLiteral("replic")));
    QVERIFY(
        CommandPalette::matches(QString::fromUtf8("Migrer la VM…"), QStringLiteral("vm MIGRER")));
    QVERIFY(!CommandPalette::matches(QStringLiteral("Refresh"), QStringLiteral("fence")));
}

void TstCommandPalette::runsTheSelectedAction()
{
    QAction refresh(QStringLiteral("Refresh"));
    QAction theme(QStringLiteral("Theme"));
    QSignalSpy refreshed(&refresh, &QAction::triggered);
    QSignalSpy themed(&theme, &QAction::triggered);
    CommandPalette palette({{&refresh, {QStringLiteral("Refresh"), QStringLiteral("Actualiser")}},
                            {&theme, {QStringLiteral("Theme")}}});
    palette.open();
    auto *input = palette.findChild<QLineEdit *>();
    QTest::keyClicks(input, QStringLiteral("actual"));
    QTest::keyClick(input, Qt::Key_Return);
    QCOMPARE(refreshed.size(), 1);
    QCOMPARE(themed.size(), 0);
}

void TstCommandPalette::doesNotRunADisabledAction()
{
    QAction fence(QStringLiteral("Fence"));
    fence.setEnabled(false);
    QSignalSpy fenced(&fence, &QAction::triggered);
    CommandPalette palette({{&fence, {QStringLiteral("Fence")}}});
    palette.open();
    QTest::keyClick(palette.findChild<QLineEdit *>(), Qt::Key_Return);
    QCOMPARE(fenced.size(), 0);
    QCOMPARE(palette.findChild<QListWidget *>()->count(), 1);
}

void TstCommandPalette::lateEntriesKeepTheSelection()
{
    QAction action;
    CommandPalette palette(
        {{&action, {QStringLiteral("Refresh")}}, {&action, {QStringLiteral("Theme")}}});
    auto *list = palette.findChild<QListWidget *>();
    list->setCurrentRow(1);
    palette.addEntries({{&action, {QStringLiteral("Fence")}}});
    QCOMPARE(list->count(), 3);
    QCOMPARE(list->currentItem()->text(), QStringLiteral("Theme"));
}

void TstCommandPalette::actionsAreFoundByTheirUsualWords()
{
    using namespace Qt::StringLiterals;
    using enum Core::VerbKind;
    const SampleCluster::Source source(SampleCluster::healthy());
    const QList<ActionOffer> offers = allOffers(viewOf(source.snapshot()));
    const QList<std::pair<QString, Core::VerbKind>> searches{
        {u"drill node1"_s, DrillPowerLoss}, {u"exercice"_s, DrillQuorumLoss},
        {u"stonith node2"_s, Fence},        {u"move 100"_s, Migrate},
        {u"standby"_s, Maintenance},        {u"reboot node1"_s, RebootNode}};
    for (const auto &search : searches) {
        const auto isFound = [&search](const ActionOffer &offer) {
            return offer.verb.kind == search.second
                && std::ranges::any_of(searchNamesOf(offer), [&search](const QString &name) {
                       return CommandPalette::matches(name, search.first);
                   });
        };
        QVERIFY2(std::ranges::any_of(offers, isFound), qPrintable(search.first));
    }
}

void TstCommandPalette::anActionComesFirstForItsOwnName()
{
    const SampleCluster::Source source(SampleCluster::fencedNode2());
    QAction action;
    QList<PaletteEntry> entries;
    for (const ActionOffer &offer : allOffers(viewOf(source.snapshot())))
        entries << PaletteEntry{&action, searchNamesOf(offer)};
    QVERIFY(entries.size() > 20);
    const CommandPalette palette(entries);
    for (const PaletteEntry &entry : std::as_const(entries)) {
        palette.findChild<QLineEdit *>()->setText(entry.names.first());
        QCOMPARE(palette.findChild<QListWidget *>()->currentItem()->text(), entry.names.first());
    }
}

BINOME_TEST(TstCommandPalette)
#include "tst_commandpalette.moc"
