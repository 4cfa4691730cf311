// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/theme.h"
#include "gui/inspector/inspector.h"
#include "gui/inspector/inspectorfacts.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>
#include <QToolButton>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

class TstInspector : public QObject
{
    Q_OBJECT
private slots:
    void aLinkShowsItsStatistics();
    void longButtonsAreNotClipped();
    void theEvidenceIsFoldedUntilItIsAskedFor();
    void aLongNoteLeavesNoGapBehind();
};

namespace
{
QString valueOf(const InspectorFacts &facts, const QString &name)
{
    for (const Fact &fact : facts.facts) {
        if (fact.name == name)
            return fact.value;
    }
    return {};
}
} // namespace

void TstInspector::aLinkShowsItsStatistics()
{
    using std::chrono::microseconds;
    Core::ClusterSnapshot snapshot = SampleCluster::healthy();
    Core::CorosyncLinkStats stats;
    stats.links = {{2, 0, true, 0, microseconds(412), {}}, {2, 1, false, 3, microseconds(390), {}}};
    snapshot.machines[SampleCluster::node(1)].corosyncLinkStats
        = SampleCluster::observedValue(SampleCluster::node(1), "corosync-link-stats", stats);
    const SampleCluster::Source source(snapshot);
    const ClusterView view = viewOf(source.snapshot());
    const Core::Link &link = view.snapshot->links.first();
    QCOMPARE(link.kind, Core::LinkKind::ClusterNetwork);
    for (const Subject &subject : {Subject{SubjectKind::Machine, u"node1"_s}, linkSubject(link)}) {
        const InspectorFacts facts = inspect(subject, view, source);
        QCOMPARE(valueOf(facts, u"Link 0 to node2"_s),
                 u"never lost since corosync started, latency 0.4 ms"_s);
        QVERIFY(valueOf(facts, u"Link 1 to node2"_s).startsWith(u"down, lost 3 time"_s));
    }
}

void TstInspector::longButtonsAreNotClipped()
{
    const Theme theme;
    Inspector inspector(theme);
    inspector.setActions({{.name = u"Back to node2…"_s}, {.name = u"Shut down…"_s}}, true);
    const QList<QPushButton *> buttons = inspector.findChildren<QPushButton *>();
    QCOMPARE(buttons.size(), 2);
    constexpr int marginsAndGaps = 40;
    inspector.setFixedSize(
        buttons[0]->sizeHint().width() + buttons[1]->sizeHint().width() + marginsAndGaps, 600);
    inspector.QWidget::show();
    for (const QPushButton *button : buttons)
        QTRY_VERIFY(button->width() >= button->sizeHint().width());
}

void TstInspector::aLongNoteLeavesNoGapBehind()
{
    const Theme theme;
    Inspector inspector(theme);
    inspector.setFixedSize(300, 600);
    InspectorFacts facts;
    facts.note = u"A long note. "_s.repeated(30);
    inspector.show(facts);
    facts.note = u"Short"_s;
    inspector.show(facts);
    const QList<QLabel *> labels = inspector.findChildren<QLabel *>();
    const auto note = std::ranges::find(labels, facts.note, &QLabel::text);
    QVERIFY(note != labels.end());
    QVERIFY((*note)->minimumHeight() < 2 * (*note)->fontMetrics().lineSpacing());
}

void TstInspector::theEvidenceIsFoldedUntilItIsAskedFor()
{
    const Theme theme;
    Inspector inspector(theme);
    InspectorFacts facts;
    facts.quoted = u"Quorate: Yes"_s;
    inspector.show(facts);
    const auto *evidence = inspector.findChild<QPlainTextEdit *>();
    QVERIFY(evidence->isHidden());
    inspector.findChild<QToolButton *>(u"unfoldEvidence"_s)->click();
    facts.quoted = u"Quorate: No"_s;
    inspector.show(facts);
    QVERIFY(!evidence->isHidden());
    QCOMPARE(evidence->toPlainText(), facts.quoted);
}

BINOME_TEST(TstInspector)
#include "tst_inspector.moc"
