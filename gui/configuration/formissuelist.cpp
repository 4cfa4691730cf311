// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/formissuelist.h"

#include "gui/actions/actiontext.h"
#include "gui/base/widgets.h"
#include "gui/configuration/formtext.h"

#include <QLabel>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace Gui
{
FormIssueList::FormIssueList(const FormState &state) : m_state(state)
{
    setSpacing(2);
}

void FormIssueList::show(const QList<Entry> &entries)
{
    m_entries = entries;
    QStringList look;
    for (const Entry &entry : entries)
        look << toneColor(m_state.theme.colors(), ActionText::tone(entry.issue.severity)).name()
             << Core::rendered(entry.issue.text) << Core::rendered(entry.issue.fixTitle);
    if (std::exchange(m_look, look) == look)
        return;
    clear(*this);
    for (qsizetype i = 0; i < entries.size(); ++i) {
        QWidget *line = lineFor(i);
        addWidget(line);
        line->show(); // at once, so that the next Tab reaches its fix
    }
}

QWidget *FormIssueList::lineFor(qsizetype index)
{
    constexpr qsizetype longestInlineFix = 22; // characters
    const Core::FormIssue &issue = m_entries.at(index).issue;
    auto *line = new QWidget;
    auto *icon = new QLabel;
    icon->setPixmap(tonePixmap(m_state.theme.colors(), ActionText::tone(issue.severity),
                               m_state.theme.scaled(14), parentWidget()->devicePixelRatioF()));
    QLabel *text = textLabel(formSentence(issue.text));
    text->setObjectName(issue.severity == Core::Severity::Warning ? u"warningText"_s
                                                                  : u"errorText"_s);
    text->setAccessibleName(tr("%1: %2").arg(ActionText::word(issue.severity), text->text()));
    text->setToolTip(ActionText::plainToolTip(formSentence(issue.reason)));
    QBoxLayout *words = hbox({{text, 1}}, 0);
    line->setLayout(hbox({icon, {words, 1}}, 6));
    if (issue.fixTitle.isEmpty() || m_state.readOnly)
        return line;
    QToolButton *fix = linkButton();
    fix->setObjectName(u"fix/"_s + m_entries.at(index).field);
    fix->setText(formButtonText(issue.fixTitle));
    fix->setAccessibleDescription(text->text());
    if (fix->text().size() > longestInlineFix)
        words->setDirection(QBoxLayout::TopToBottom);
    words->addWidget(fix, 0, Qt::AlignLeft);
    connect(fix, &QToolButton::clicked, this, [this, index] {
        const Entry entry = m_entries.value(index); // the fix replaces the entries
        m_state.fix(entry.field, entry.issue);
    });
    return line;
}
} // namespace Gui
