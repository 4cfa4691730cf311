// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confnotice.h"

#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/configuration/confactivation.h"

#include <QPushButton>

namespace Gui
{
ConfNotice::ConfNotice(const Theme &theme, const OpenedConf &conf, ConfActivation &activation,
                       QWidget *parent)
    : QWidget(parent), m_conf(conf), m_activation(activation),
      m_notice(new ActionNotice(theme, this)),
      m_takeTheirs(withText(new QPushButton(this), [] { return tr("Load cluster version"); })),
      m_rescue(withText(new QPushButton(this), [] { return tr("Rescue…"); }))
{
    setLayout(hbox({{m_notice, 1}, m_takeTheirs, m_rescue}));
    connect(m_rescue, &QPushButton::clicked, &activation, &ConfActivation::rescue);
    connect(m_takeTheirs, &QPushButton::clicked, this, &ConfNotice::concurrentVersionRequested);
}

void ConfNotice::refresh()
{
    const std::optional<Core::ConfFiles> &theirs = m_conf.theirs();
    const bool rescuable = m_conf.isOpen() && !m_conf.isReadOnly() && !theirs
        && m_activation.rescuePlanner().has_value();
    const QString why = m_activation.rescueDisabledReason();
    m_takeTheirs->setVisible(theirs.has_value());
    m_takeTheirs->setToolTip(tr("Replaces your draft. Use Undo to restore the draft"));
    m_rescue->setVisible(rescuable);
    m_rescue->setEnabled(why.isEmpty());
    m_rescue->setToolTip(why.isEmpty() ? tr("Shows the plan before anything is sent") : why);
    // Changes the visibility only once, or the editor below would jump on every keystroke.
    const auto displayNotice = [this](Tone tone, const QString &headline, const QString &sentence) {
        m_notice->show(tone, headline, sentence);
        setVisible(true);
    };
    if (theirs)
        displayNotice(
            Tone::Warning,
            tr("%2 has changed on %1 since you opened it")
                .arg(theirs->node.text(), m_conf.fileName()),
            tr("Your draft is kept, but cannot be activated until the changes are merged."));
    else if (rescuable)
        displayNotice(Tone::Bad, tr("No quorum: activation is not possible"),
                      tr("Use Rescue to correct the file without quorum."));
    else if (const std::optional<Core::Error> &error = m_conf.error())
        displayNotice(Tone::Bad, Core::rendered(error->what), error->detail);
    else if (m_conf.isOpen() && m_conf.source().replay())
        displayNotice(Tone::Neutral, tr("Read-only: a recording contains no passwords."), {});
    else if (m_conf.isReadOnly())
        displayNotice(Tone::Warning,
                      tr("Read-only: the file contains characters that cannot be displayed."), {});
    else
        setVisible(false);
}
} // namespace Gui
