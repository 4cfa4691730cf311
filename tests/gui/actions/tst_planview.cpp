// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionoffers.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

#include <QLabel>
#include <QPromise>
#include <QTest>
#include <QTextDocumentFragment>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// The test decides when the simulation returns.
class SimulatingSource : public FakeAction::Source
{
public:
    QFuture<Expected<CommandOutput>> answer(const PlanQuery & /*query*/) override
    {
        m_simulation.start();
        return m_simulation.future();
    }
    void finishWith(const QString &trial)
    {
        m_simulation.addResult(Expected<CommandOutput>(
            CommandOutput{.exitCode = 0, .out = PacemakerPair::captured(trial)}));
        m_simulation.finish();
    }

private:
    QPromise<Expected<CommandOutput>> m_simulation;
};

QStringList endStateTexts(const ActionDialog &dialog)
{
    const QString html = dialog.findChild<QLabel *>(u"endState"_s)->text();
    return QTextDocumentFragment::fromHtml(html).toPlainText().split(u'\n', Qt::SkipEmptyParts);
}
} // namespace

class TstPlanView : public QObject
{
    Q_OBJECT
private slots:
    void aPlanCanBeConfirmedOnceItsSimulationHasReturned()
    {
        Gui::Theme theme;
        SampleCluster::Source facts(PacemakerPair::Outputs().snapshot());
        SimulatingSource actions;
        MainWindow window(theme);
        window.addCluster(u"pair"_s, facts, &actions);
        const Verb move{.kind = VerbKind::Migrate, .vmid = numberOfName(u"nfs"_s)};
        ActionDialog *dialog = window.actionCenter().ask(
            u"pair"_s, [move](const ClusterSnapshot &now) { return planVerb(move, now); });
        dialog->confirm();
        QVERIFY(actions.plans.isEmpty());
        QVERIFY(endStateTexts(*dialog).contains(u"not predicted"_s));

        actions.finishWith(u"move-nfs.trial"_s);
        QTRY_COMPARE(dialog->whyNot(), QString());
        const QStringList texts = endStateTexts(*dialog);
        QCOMPARE(texts.mid(texts.indexOf(u"nfs-ip"_s), 3),
                 (QStringList{u"nfs-ip"_s, u"on n1"_s, u"on n2"_s}));
        QVERIFY(!texts.contains(u"not predicted"_s));
        dialog->confirm();
        QCOMPARE(actions.plans.size(), 1);
        QVERIFY(dialog->findChild<QWidget *>(u"endState"_s)->isHidden());
    }
};

BINOME_TEST(TstPlanView)
#include "tst_planview.moc"
