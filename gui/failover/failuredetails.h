// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/failover/gapfixes.h"

#include <QFrame>

class QGridLayout;
class QLabel;
class QPushButton;

namespace Gui
{
class SequenceView;
class Theme;

struct DrillStatus {
    bool isOffered = false;
    QString text = {}; // the last result, or why no drill is offered
};

// The lower card of the Failover page: the effects of the selected failure, and their fixes.
class FailureDetails : public QFrame
{
    Q_OBJECT
public:
    explicit FailureDetails(const Theme &theme, QWidget *parent = nullptr);
    void show(const Scenario &scenario, const QString &filter, const ClusterView &view,
              const ClusterSource &source);
    void showDrill(const DrillStatus &drill);
    // Updates the static texts. The next show() updates the others.
    void retranslate();
    // The layout would treat the height for width as a minimum and shrink the matrix. The texts can
    // scroll instead.
    bool hasHeightForWidth() const override { return false; }

signals:
    void fixRequested(const Gui::GapFix &fix);
    void simulationRequested();
    void drillRequested();
    void refreshRequested();

private:
    void showFixes(const QList<GapFix> &fixes);
    void addFixRow();

    struct FixRow {
        QLabel *text = nullptr;
        QPushButton *button = nullptr;
    };
    QLabel *m_title;
    SequenceView *m_sequence;
    QPushButton *m_simulate;
    QPushButton *m_drill;
    QLabel *m_fixTitle;
    QGridLayout *m_fixGrid;
    QLabel *m_lastDrill;
    QList<FixRow> m_fixRows; // reused, so that a button keeps the focus
    QList<GapFix> m_fixes;
};
} // namespace Gui
