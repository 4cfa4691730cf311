// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/splitbrain.h"
#include "gui/base/theme.h"

#include <QFrame>

class QButtonGroup;
class QLabel;

namespace Gui
{
class SplitBrainChoice;
class SplitBrainSaving;

// A card for one diverged resource. It compares both sides, shows the loss of each choice, and lets
// the user choose. Nothing is preselected, not even the recommended side.
class SplitBrainCard : public QFrame
{
    Q_OBJECT
public:
    SplitBrainCard(const Theme &theme, const Core::SplitBrain &split, QWidget *parent = nullptr);
    // Updates the figures, which grow while guests write. Returns false and does nothing if the
    // sides or the kind have changed, which requires a new card.
    bool updateFigures(const Core::SplitBrain &split);
    // The side to discard; none until the user chooses. Only a proven split brain has this choice.
    std::optional<Core::NodeName> victim() const;
    void choose(const Core::NodeName &victim);
    Core::RepairRequest request() const;
    void restoreRequest(const Core::RepairRequest &request); // restores an earlier choice
    void setRootPrefixes(const QHash<Core::NodeName, QString> &roots);
    QString missingInputText() const; // names the input that is still required; empty if complete
    QWidget *saving() const; // the widget for the backup options
    const Core::SplitBrain &split() const { return m_split; }
    static QLayout *makeHeadingLayout(const Theme &theme,
                                      const Core::SplitBrain &split); // name and verdict

signals:
    void chosen();
    void picked(); // a side was chosen, which may require more input

private:
    QLayout *buildChoices();
    QLayout *buildFoldedComparison();
    void refreshText();
    void update();
    const Core::SplitSide *chosenSide() const;

    const Theme &m_theme;
    Core::SplitBrain m_split;
    QButtonGroup *m_choice;
    QLabel *m_reason;
    QList<QLabel *> m_cellLabels; // the comparison's cells, by row and then by side
    QList<SplitBrainChoice *> m_choices; // in the order of the sides that they keep
    SplitBrainSaving *m_saving = nullptr;
};
} // namespace Gui
