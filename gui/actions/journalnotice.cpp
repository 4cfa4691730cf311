// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/journalnotice.h"

#include "core/plan/verbs.h"
#include "gui/actions/journaltext.h"
#include "gui/base/actionnotice.h"
#include "gui/base/widgets.h"

#include <QPushButton>

namespace Gui
{
JournalNotice::JournalNotice(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_notice(new ActionNotice(theme, this)), m_open(new QPushButton(this)),
      m_dismiss(new QPushButton(this)), m_again(new QPushButton(this))
{
    setLayout(inRow({{m_notice, 1}, m_again, m_open, m_dismiss}, 8, {12, 12, 12, 0}));
    connect(m_again, &QPushButton::clicked, this, [this] {
        if (const auto wish = newestRequest())
            emit planWanted(m_entries.last().cluster, *wish);
    });
    connect(m_open, &QPushButton::clicked, this, [this] {
        emit journalWanted(m_entries.isEmpty() ? 0 : m_entries.first().id);
        dismiss();
    });
    connect(m_dismiss, &QPushButton::clicked, this, &JournalNotice::dismiss);
    retranslate();
}

void JournalNotice::tell(const QList<Core::JournalEntry> &entries)
{
    for (const Core::JournalEntry &entry : entries) { // told again once it was looked up
        m_entries.removeIf([&](const Core::JournalEntry &one) { return one.id == entry.id; });
        m_entries << entry;
    }
    retranslate();
}

void JournalNotice::dismiss()
{
    m_entries.clear();
    retranslate();
}

std::optional<Core::Verb> JournalNotice::newestRequest() const
{
    const std::optional<Core::Verb> wish
        = m_entries.isEmpty() ? std::nullopt : Core::wishFrom(m_entries.last().wish);
    return wish && wish->kind != Core::VerbKind::ActivateConfig ? wish : std::nullopt;
}

void JournalNotice::retranslate()
{
    m_again->setText(tr("Plan it again…"));
    m_again->setToolTip(tr("Shows what is left to do; nothing is sent before it was confirmed"));
    m_again->setVisible(newestRequest().has_value());
    m_open->setText(tr("Read the journal"));
    m_dismiss->setText(tr("Understood"));
    setVisible(!m_entries.isEmpty());
    if (m_entries.isEmpty())
        return;
    QStringList sentences;
    for (const Core::JournalEntry &entry : std::as_const(m_entries))
        sentences << JournalText::leftBehind(entry);
    m_notice->show(
        Tone::Warning,
        tr("The program ended in the middle of %n action(s)", nullptr, int(m_entries.size())),
        sentences.join(u'\n'));
}
} // namespace Gui
