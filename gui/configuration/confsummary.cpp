// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confsummary.h"

#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/configuration/formtext.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace Gui
{
ConfSummary::ConfSummary(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_version(textLabel()), m_count(textLabel({}, "muted")),
      m_changes(vbox({}, 2)), m_issues(linkButton()),
      m_diff(withText(linkButton(), [] { return tr("Show the diff"); })),
      m_reason(textLabel({}, "muted")),
      m_discard(withText(new QPushButton, [] { return tr("Discard"); })),
      m_activate(withText(new QPushButton, [] { return tr("Activate…"); }))
{
    setObjectName(u"panelCard"_s);
    m_version->setFont(theme.font(TextSize::Body, true));
    m_count->setWordWrap(false);
    m_issues->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_discard->setObjectName(u"discard"_s);
    m_activate->setObjectName(u"activate"_s);
    m_activate->setProperty("role", u"primary"_s);
    auto *list = new QWidget;
    list->setObjectName(u"panelText"_s);
    list->setLayout(vbox({m_changes, space}, 0));
    QScrollArea *area = makeScrollArea(list);
    whenLanguageChanges(area, [area] { area->setAccessibleName(tr("Changes")); });
    setLayout(vbox({hbox({{m_version, 1}, m_count}),
                    {area, 1},
                    {m_issues, 0, Qt::AlignLeft},
                    {m_diff, 0, Qt::AlignLeft},
                    m_reason,
                    hbox({m_discard, space, m_activate})},
                   6, {12, 10, 12, 12}));
    connect(m_issues, &QToolButton::clicked, this, &ConfSummary::issuesRequested);
    connect(m_diff, &QToolButton::clicked, this, &ConfSummary::diffRequested);
    connect(m_discard, &QPushButton::clicked, this, &ConfSummary::discardRequested);
    connect(m_activate, &QPushButton::clicked, this, &ConfSummary::activationRequested);
    connect(&theme, &Theme::changed, this, &ConfSummary::fill);
    whenLanguageChanges(this, [this] {
        fill();
        fillChanges();
    });
}

void ConfSummary::show(const Core::FormReview &review, int rejected)
{
    const bool isSame
        = review.changes == m_review.changes && review.isCompared == m_review.isCompared;
    m_review = review;
    m_rejected = rejected;
    fill();
    if (!isSame)
        fillChanges();
}

void ConfSummary::setDraftState(bool hasDraft, const QString &whyNot)
{
    m_discard->setEnabled(hasDraft);
    m_diff->setVisible(hasDraft);
    m_activate->setEnabled(whyNot.isEmpty());
    m_reason->setText(whyNot);
    m_reason->setVisible(!whyNot.isEmpty());
}

void ConfSummary::fill()
{
    if (m_review.version.isEmpty())
        m_version->setText(tr("Changes"));
    else if (m_review.openedVersion.isEmpty() || m_review.openedVersion == m_review.version)
        m_version->setText(tr("Version %1").arg(m_review.version));
    else
        m_version->setText(tr("Version %1 → %2").arg(m_review.openedVersion, m_review.version));
    const int changes = int(m_review.changes.size());
    m_count->setText(changes > 0 ? tr("%n change(s)", nullptr, changes) : QString());
    const int errors = m_review.errors + m_rejected;
    QStringList counts;
    if (errors > 0 || m_review.warnings == 0)
        counts << tr("%n error(s)", nullptr, errors);
    if (m_review.warnings > 0)
        counts << tr("%n warning(s)", nullptr, m_review.warnings);
    m_issues->setText(counts.join(u", "_s));
    m_issues->setIcon(toneIcon(m_theme.colors(), errors > 0 ? Tone::Bad : Tone::Warning));
    m_issues->setVisible(errors + m_review.warnings > 0);
}

void ConfSummary::fillChanges()
{
    constexpr qsizetype mostListed = 30;
    clear(*m_changes);
    for (const Core::FormChange &change : m_review.changes.mid(0, mostListed)) {
        QLabel *title = textLabel(formSentence(change.title));
        title->setContentsMargins(0, 6, 0, 0);
        m_changes->addWidget(title);
        if (!change.detail.isEmpty()) {
            title->setFont(m_theme.font(TextSize::Body, true));
            m_changes->addWidget(textLabel(Core::rendered(change.detail)));
        }
        m_changes->addWidget(textLabel(formSentence(Core::effectText(change.effect)), "muted"));
    }
    if (m_review.changes.isEmpty() && m_review.isCompared)
        m_changes->addWidget(
            textLabel(tr("Each setting that you change appears here, with its effect."), "muted"));
    if (m_review.changes.size() > mostListed)
        m_changes->addWidget(textLabel(tr("The diff shows the other changes."), "muted"));
}
} // namespace Gui
