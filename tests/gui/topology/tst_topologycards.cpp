// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/cardlayout.h"
#include "gui/topology/chiptext.h"
#include "gui/topology/nodegauges.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

#include <QFontMetricsF>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QSizeF narrowCard(224, 320);
const QString dash = u"–"_s;

// A node with four CPUs that uses 13 of 32 GiB.
class LoadedNode : public SampleCluster::Source
{
public:
    LoadedNode() : Source(SampleCluster::healthy())
    {
        machine.capacity = SampleCluster::observedValue(
            machine.name, "capacity",
            Core::Capacity{Core::Bytes{19LL << 30}, {}, Core::Bytes{13LL << 30}});
    }
    Core::ProbeResult evidence(const Core::EvidenceRef &ref) const override
    {
        Core::ProbeResult result;
        result.output = ref.probe.text() == u"uptime" ? uptime : capacity;
        return result;
    }
    GaugeFacts cpuAfter(const QByteArray &newUptime)
    {
        uptime = newUptime;
        return gauges.update(machine, *this).first();
    }
    Core::Machine machine = SampleCluster::machine(1);
    QByteArray uptime;
    QByteArray capacity = "MemFree: 1024 kB\nmodel name\t: One\n0-2,5\n";
    NodeGauges gauges;
};

CardFacts cardOn(const Core::NodeName &node, const Core::ClusterSnapshot &snapshot)
{
    const SampleCluster::Source source(snapshot);
    return cardFacts(snapshot.machines[node], viewOf(source.snapshot()), source);
}

ChipFacts chipNamed(const QString &name, const CardFacts &card)
{
    const auto chip = std::ranges::find(card.chips, name, &ChipFacts::text);
    return chip == card.chips.end() ? ChipFacts() : *chip;
}

CardFacts cardWithGuests(int count)
{
    CardFacts card;
    card.gauges = {{u"CPU"_s, dash}, {u"RAM"_s, dash}};
    for (int id = 100; id < 100 + count; ++id)
        card.chips << ChipFacts{.id = id, .text = QString::number(id), .tone = Tone::Ok};
    return card;
}
} // namespace

class TstTopologyCards : public QObject
{
    Q_OBJECT
private slots:
    void cpuIsTheBusyTimeBetweenTwoPolls()
    {
        LoadedNode node;
        QCOMPARE(node.cpuAfter("1000.00 3000.00\n").text, dash);
        QCOMPARE(node.cpuAfter("1010.00 3031.20\n").text, u"22 %"_s);
        QCOMPARE(node.cpuAfter("1010.00 3031.20\n").text, u"22 %"_s); // no new poll yet
        QCOMPARE(node.cpuAfter("1020.00 3031.20\n").text, u"100 %"_s);
    }

    void aNodeThatHasJustBootedHasACpuFigureAtOnce()
    {
        LoadedNode node;
        QCOMPARE(node.cpuAfter("9.00 27.00\n").text, u"25 %"_s);
        QCOMPARE(node.cpuAfter("19.00 47.00\n").text, u"50 %"_s);
        LoadedNode container;
        QCOMPARE(container.cpuAfter("114.61 1303.08\n").text, dash);
    }

    void cpuIsUnknownAfterARebootOrALongGap()
    {
        LoadedNode node;
        node.cpuAfter("1000.00 3000.00\n");
        QCOMPARE(node.cpuAfter("20.00 30.00\n").text, dash);
        QCOMPARE(node.cpuAfter("4000.00 9000.00\n").text, dash);
    }

    // Recordings made by earlier releases have no list of CPUs.
    void cpuIsUnknownWithoutTheListOfCpus()
    {
        LoadedNode node;
        node.capacity = "MemFree: 1024 kB\n";
        node.cpuAfter("1000.00 3000.00\n");
        QCOMPARE(node.cpuAfter("1010.00 3031.20\n").text, dash);
    }

    void anUnreachableNodeShowsDashes()
    {
        LoadedNode node;
        node.cpuAfter("1000.00 3000.00\n");
        QVERIFY(node.cpuAfter("1010.00 3031.20\n").fraction);
        QCOMPARE(node.gauges.update(node.machine, node).last().text, u"13 / 32 GiB"_s);
        node.machine.contact.state = Core::ContactState::Silent;
        QCOMPARE(node.gauges.update(node.machine, node), cardWithGuests(0).gauges);
    }

    void guestsKeepTheirOrderWhileAllFit()
    {
        CardFacts card = cardWithGuests(3);
        card.chips.last().tone = Tone::Bad;
        const QList<CardRow> rows = cardLayout(card, {224, cardHeight(card)}).rows;
        QCOMPARE(rows.size(), 3);
        QCOMPARE(rows.last().chip.id, 102);
    }

    void manyGuestsCollapseWithProblemsFirst()
    {
        CardFacts card = cardWithGuests(100);
        card.chips[50].migrating = true;
        card.chips[70].tone = Tone::Warning;
        card.chips[90].tone = Tone::Bad;
        const CardLayout layout = cardLayout(card, narrowCard);
        QCOMPARE(layout.rows[0].chip.id, 190);
        QCOMPARE(layout.rows[1].chip.id, 170);
        QCOMPARE(layout.rows[2].chip.id, 150);
        const CardRow &count = layout.rows.last();
        QCOMPARE(count.kind, CardRow::Kind::Summary);
        QCOMPARE(count.chip.text, u"%1 more"_s.arg(100 - layout.rows.size() + 1));
        QVERIFY(count.rect.bottom() <= layout.foot.top());
    }

    void twelveGuestsFitInTwoColumns()
    {
        const CardLayout layout = cardLayout(cardWithGuests(12), {332, 288});
        QCOMPARE(layout.rows.size(), 12);
        QCOMPARE(layout.rows.last().chip.id, 111);
        QVERIFY(!layout.rows[0].rect.intersects(layout.rows[1].rect));
        QVERIFY(layout.rows.last().rect.bottom() <= layout.foot.top());
    }

    void guestsThatAreDownDisplaceEverythingElse()
    {
        CardFacts card = cardWithGuests(30);
        card.lines = {u"Last seen"_s, u"node1 reports"_s};
        for (ChipFacts &chip : card.chips) {
            chip.isDown = chip.id >= 125;
            chip.tone = chip.isDown ? Tone::Bad : Tone::Ok;
        }
        const auto isDown = [](const CardRow &row) { return row.chip.isDown; };
        QCOMPARE(std::ranges::count_if(cardLayout(card, {224, 288}).rows, isDown), 5);
        const QList<CardRow> rows = cardLayout(card, {224, 160}).rows;
        QCOMPARE(rows.last().chip.note, u"%1 down"_s.arg(5 - std::ranges::count_if(rows, isDown)));
    }

    void theCountShowsHiddenProblems()
    {
        CardFacts card = cardWithGuests(100);
        for (ChipFacts &chip : card.chips)
            chip.tone = chip.id < 120 ? Tone::Bad : Tone::Ok;
        const QList<CardRow> rows = cardLayout(card, narrowCard).rows;
        QCOMPARE(rows.last().chip.tone, Tone::Bad);
        QCOMPARE(rows.last().chip.note, u"%1 to check"_s.arg(20 - rows.size() + 1));
    }

    void aShortCardHidesItsGaugesBeforeItsGuests()
    {
        const CardLayout layout = cardLayout(cardWithGuests(2), {224, 160});
        QVERIFY(layout.gauges.isEmpty());
        QCOMPARE(layout.rows.last().chip.id, 101);
    }

    void aGroupIsOneBoxInStartOrder()
    {
        const CardFacts card = cardOn(PacemakerPair::n1, PacemakerPair::Outputs().snapshot());
        const QList<CardRow> rows = cardLayout(card, {320, cardHeight(card)}).rows;
        const auto box = std::ranges::find(rows, CardRow::Kind::Group, &CardRow::kind);
        QVERIFY(box != rows.end());
        QCOMPARE(box->chip.text, u"Group nfs"_s);
        QStringList members;
        for (const CardRow &row : rows) {
            if (row.kind == CardRow::Kind::Chip && box->rect.contains(row.rect))
                members << row.chip.text;
        }
        QCOMPARE(members, (QStringList{u"nfs-fs"_s, u"nfs-ip"_s}));
    }

    void aGroupThatDoesNotFitKeepsItsWorstState()
    {
        CardFacts card = cardWithGuests(20);
        for (ChipFacts &chip : card.chips)
            chip.group = u"big"_s;
        card.chips.last().tone = Tone::Bad;
        const QList<CardRow> rows = cardLayout(card, narrowCard).rows;
        QCOMPARE(rows.size(), 1);
        QCOMPARE(rows.first().chip.text, u"big (20)"_s);
        QCOMPARE(rows.first().chip.tone, Tone::Bad);
    }

    void aCloneIsOnEachNodeWithItsRole()
    {
        const Core::ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
        const ChipFacts promoted = chipNamed(u"db-clone"_s, cardOn(PacemakerPair::n1, snapshot));
        const ChipFacts other = chipNamed(u"db-clone"_s, cardOn(PacemakerPair::n2, snapshot));
        QCOMPARE(promoted.role, u"Promoted"_s);
        QCOMPARE(promoted.id, Core::idFromGuestName(u"db-clone"_s));
        QCOMPARE(other.role, u"Unpromoted"_s);
        QCOMPARE(other.tone, Tone::Ok);
        QCOMPARE(other.id, 0);
    }

    void aFailedResourceIsRedEvenIfItIsBlocked()
    {
        const Core::ClusterSnapshot snapshot
            = PacemakerPair::Outputs()
                  .replace("blocked=\"false\" managed=\"true\" failed=\"false\"",
                           "blocked=\"true\" managed=\"false\" failed=\"true\"")
                  .snapshot();
        const ChipFacts chip = chipNamed(u"app"_s, cardOn(PacemakerPair::n1, snapshot));
        QCOMPARE(chip.tone, Tone::Bad);
        QCOMPARE(chip.note, u"FAILED"_s);
    }

    void aLongGuestNameBreaksOnlyBetweenWords()
    {
        const Theme theme;
        static const QRegularExpression separator(u"[ _-]"_s);
        for (const QString &name : {u"104 accounting"_s, u"202 sensors-archive"_s,
                                    u"103 fileserverbackup"_s, u"mail_relay_outgoing"_s}) {
            for (int width = 68; width < 200; ++width) {
                const ChipName fitted = fitChipName(theme, name, width);
                QCOMPARE(fitted.lines.join(u' ').split(separator, Qt::SkipEmptyParts),
                         name.split(separator));
                QVERIFY(fitted.isWhole || width < 116); // the room in one of two columns
                const QFontMetricsF metrics(theme.font(fitted.size));
                for (const QString &line : fitted.isWhole ? fitted.lines : QStringList())
                    QCOMPARE(metrics.elidedText(line, Qt::ElideRight, width), line);
            }
        }
    }

    void aNoteMovesBelowTheNameRatherThanBeingCut()
    {
        const Theme theme;
        const QString name = u"104 accounting"_s;
        for (const QString &note : {u"from node1"_s, u"depuis node1"_s, u"data at risk"_s}) {
            const ChipText narrow = fitChipText(theme, name, {note}, 32, 116);
            QCOMPARE(narrow.name.lines, QStringList{name});
            QCOMPARE(narrow.note, note);
            QVERIFY(narrow.isNoteBelow);
            const ChipText wide = fitChipText(theme, name, {note}, 32, 270);
            QVERIFY(wide.hasMark && !wide.isNoteBelow);
        }
    }

    void aLongLineLosesWholeWords()
    {
        const QFont font = Theme().font(TextSize::Small);
        const QString line = u"The replication of accounting has failed"_s;
        for (int width = 60; width < 200; ++width) {
            const QString shown = elideWords(font, line, width);
            QVERIFY2(line.startsWith(shown.chopped(1) + u' '), qPrintable(shown));
        }
    }

    void aCloneOnAnUnreachableNodeIsUnknown()
    {
        Core::ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
        snapshot.machines[PacemakerPair::n2].contact.state = Core::ContactState::Silent;
        const ChipFacts chip = chipNamed(u"db-clone"_s, cardOn(PacemakerPair::n2, snapshot));
        QCOMPARE(chip.text, u"db-clone"_s);
        QCOMPARE(chip.tone, Tone::Unknown);
    }
};

BINOME_TEST(TstTopologyCards)
#include "tst_topologycards.moc"
