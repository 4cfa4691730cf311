// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "gui/base/actionnotice.h"
#include "gui/base/switcher.h"
#include "gui/problems/acceptdialog.h"
#include "gui/problems/problemdetails.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemspage.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct ProblemsDesk {
    explicit ProblemsDesk(const Core::ClusterSnapshot &snapshot) : source(snapshot)
    {
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"diagnosis"_s);
    }
    QPushButton &button(const QString &name) const { return *page.findChild<QPushButton *>(name); }
    QString details() const { return page.findChild<QLabel *>(u"problemText"_s)->text(); }
    bool lists(const QString &id) const
    {
        page.refresh();
        page.list().select(id);
        return page.list().selectedId() == id;
    }

    Theme theme;
    SampleCluster::Source source;
    MainWindow window{theme};
    ProblemsPage &page = window.page().problems();
};

const QString splitBrainId = u"replication.splitBrain:r1"_s;
} // namespace

class TstProblemsPage : public QObject
{
    Q_OBJECT
private slots:
    void theWorstProblemIsSelectedWithItsFixAndItsEffects()
    {
        const ProblemsDesk desk(SampleCluster::provenSplit());
        QCOMPARE(desk.page.list().topLevelItem(0)->text(ProblemList::Description), u"Now"_s);
        QCOMPARE(desk.page.list().selectedId(), splitBrainId);
        QVERIFY2(desk.details().contains(u"Next step: "_s), qPrintable(desk.details()));
        const QSignalSpy remedies(&desk.page, &ProblemsPage::remedyRequested);
        QCOMPARE(desk.button(u"fixProblem"_s).text(), u"Repair…"_s);
        desk.button(u"fixProblem"_s).click();
        QCOMPARE(remedies.size(), 1);
    }

    void aProblemIsAcceptedWithAReasonAndReopened()
    {
        ProblemsDesk desk(SampleCluster::provenSplit());
        desk.button(u"acceptProblem"_s).click();
        auto *dialog = desk.page.findChild<AcceptDialog *>();
        QAbstractButton *confirm = dialog->findChild<QDialogButtonBox *>()->buttons().constFirst();
        QVERIFY(!confirm->isEnabled());
        dialog->findChild<QLineEdit *>()->setText(u"<b>planned</b> for tonight"_s);
        confirm->click();
        QTRY_VERIFY(!desk.lists(splitBrainId));

        desk.page.findChild<Switcher *>()->choose(1);
        QVERIFY(desk.lists(splitBrainId));
        QVERIFY(desk.details().contains(u"<b>planned</b> for tonight"_s));
        QCOMPARE(desk.source.monitor().view().health.data.state, Core::VerdictState::Bad);
        desk.button(u"acceptProblem"_s).click();
        QTRY_VERIFY(!desk.lists(splitBrainId));
    }

    void theEvidenceOfBothNodesIsQuoted()
    {
        const Theme theme;
        const SampleCluster::Source source(SampleCluster::provenSplit());
        Core::Problem problem;
        for (const QString &node : {u"node1"_s, u"node2"_s, u"node1"_s})
            problem.evidence << Core::EvidenceRef{Core::NodeName(node), Core::ProbeId(u"drbd"_s)};
        ProblemDetails details(theme);
        details.show({problem}, source, {});
        const QString quoted = details.findChild<QPlainTextEdit *>()->toPlainText();
        QCOMPARE(quoted.count(u"[node1] "_s), 1);
        QCOMPARE(quoted.count(u"[node2] "_s), 1);
        QCOMPARE(quoted.count(u"version: 8.3.13"_s), 2);
    }

    void cancellingAcceptsNothing()
    {
        ProblemsDesk desk(SampleCluster::provenSplit());
        desk.button(u"acceptProblem"_s).click();
        auto *dialog = desk.page.findChild<AcceptDialog *>();
        dialog->findChild<QLineEdit *>()->setText(u"no"_s);
        dialog->reject();
        QVERIFY(desk.source.monitor().incidents().acceptances().isEmpty());
    }

    void aProblemThatEndsLeavesTheList()
    {
        ProblemsDesk desk(SampleCluster::provenSplit());
        desk.source.publish(SampleCluster::healthy());
        QVERIFY(!desk.lists(splitBrainId));
    }
};

BINOME_TEST(TstProblemsPage)
#include "tst_problemspage.moc"
