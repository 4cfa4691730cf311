// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actioncenter.h"
#include "gui/tour/touractions.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QTest>

class TstTourSheets : public QObject
{
    Q_OBJECT
private slots:
    void aSheetKeepsItsPlanWhenTheClusterChanges()
    {
        Gui::Theme theme;
        SampleCluster::Source source(SampleCluster::healthy());
        Gui::MainWindow window(theme);
        window.addCluster(QStringLiteral("pve-ha"), source);
        window.show();
        QVERIFY(Gui::TourActions::plan(window, Gui::TourActions::Kind::Safe));
        const Core::ActionPlan shown = window.actionCenter().sheet()->plan();

        source.publish(SampleCluster::healthy());

        QVERIFY(window.actionCenter().sheet()->plan().sameAs(shown));
    }
};

BINOME_TEST(TstTourSheets)
#include "tst_toursheets.moc"
