// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/runbuttons.h"

#include "gui/actions/actiontext.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QPushButton>

namespace Gui
{
RunButtons::RunButtons()
{
    const auto button = [this](const char *name, auto does) {
        auto *made = new QPushButton;
        made->setObjectName(QString::fromLatin1(name));
        made->setAutoDefault(false); // EnterKey presses what has the focus
        connect(made, &QPushButton::clicked, this, [this, does] {
            if (m_record)
                (m_record->*does)();
        });
        return made;
    };
    m_recall = worded(button("recall", &ActionRecord::recall), [] { return tr("Call it back"); });
    m_stop = button("stop", &ActionRecord::cancel);
    setLayout(inRow({m_recall, m_stop}));
}

QString RunButtons::follow(ActionRecord *record)
{
    m_record = record && record->running() ? record : nullptr;
    setVisible(m_record);
    if (!m_record) {
        m_recall->hide();
        return {};
    }
    const QString stop = followStop();
    m_stop->setToolTip(stop);
    return (stop + u' ' + followRecall()).trimmed();
}

QString RunButtons::followStop()
{
    const int step = m_record->step();
    const Core::ActionPlan &plan = m_record->plan();
    m_stop->setText(plan.watches(step) ? tr("Stop waiting") : tr("Cancel the action"));
    m_stop->setEnabled(m_record->cancellable());
    const int noReturn = ActionText::pointOfNoReturn(plan);
    const bool between = noReturn >= 0 && step >= noReturn;
    if (m_record->cancelAsked())
        return between ? tr("It stops as soon as the step that runs has ended.")
                       : tr("It is being cancelled.");
    if (!m_record->cancellable())
        return tr("Past the point of no return: it can no longer be cancelled.");
    if (const int left = int(plan.steps.size()) - step - 1; plan.watches(step) && left > 0)
        return tr("If you stop waiting, the remaining %n step(s) will not run.", nullptr, left);
    if (plan.watches(step))
        return tr(
            "Nothing more is sent: Binôme only waits for the result. You may stop waiting, so "
            "that the cluster is free for other actions.");
    return between ? tr("A cancel now lets the step that runs end, and begins no other.")
                   : QString();
}

// Shown while the step that runs can be called back, or was; where one would look for it and it
// cannot, why not.
QString RunButtons::followRecall()
{
    const int step = m_record->step();
    const bool runs = step >= 0 && step < int(m_record->plan().steps.size());
    const Core::StepInfo info = runs ? m_record->plan().steps[size_t(step)].info : Core::StepInfo();
    m_recall->setVisible(!info.recall.isEmpty());
    m_recall->setEnabled(m_record->recallable());
    m_recall->setToolTip(info.recall);
    if (m_record->recallAsked())
        return tr("It is being called back as soon as QEMU copies; then it is checked where the "
                  "guest runs.");
    if (!info.recall.isEmpty())
        return tr("A guest that moves can still be called back.");
    return info.noRecall.isEmpty()
        ? QString()
        : tr("It cannot be called back: %1.").arg(Core::rendered(info.noRecall));
}
} // namespace Gui
