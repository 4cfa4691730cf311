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

// One resource whose sides are apart: both beside each other, what each choice loses, and the
// choice. Nothing is chosen for the person, not even what is recommended.
class SplitBrainCard : public QFrame
{
    Q_OBJECT
public:
    SplitBrainCard(const Theme &theme, const Core::SplitBrain &split, QWidget *parent = nullptr);
    // What is told of it now, while somebody chooses: figures grow as long as guests write. False,
    // and nothing is done: other sides or another kind, which need another card.
    bool showAnew(const Core::SplitBrain &split);
    // Only a proven split brain is repaired by discarding; none: the person has not chosen.
    std::optional<Core::NodeName> victim() const;
    void choose(const Core::NodeName &victim);
    Core::RepairRequest request() const;
    void take(const Core::RepairRequest &request); // as it was chosen before
    void setRootPrefixes(const QHash<Core::NodeName, QString> &roots);
    QString missing() const; // what a repair needs beside the choice; empty: nothing
    QWidget *saving() const; // where that is chosen
    const Core::SplitBrain &split() const { return m_split; }
    static QLayout *head(const Theme &theme, const Core::SplitBrain &split); // name and verdict

signals:
    void chosen();
    void picked(); // a side, which may ask for more

private:
    QLayout *choices();
    QLayout *foldedComparison();
    void tell();
    void update();
    const Core::SplitSide *chosenSide() const;

    const Theme &m_theme;
    Core::SplitBrain m_split;
    QButtonGroup *m_choice;
    QLabel *m_reason;
    QList<QLabel *> m_told; // of each line of the comparison, side by side
    QList<SplitBrainChoice *> m_choices; // in the order of the sides that they keep
    SplitBrainSaving *m_saving = nullptr;
};
} // namespace Gui
