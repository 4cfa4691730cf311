// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/formgroupview.h"

#include "gui/actions/actiontext.h"
#include "gui/base/widgets.h"
#include "gui/configuration/formeditors.h"
#include "gui/configuration/formissuelist.h"
#include "gui/configuration/formtext.h"

#include <QLabel>
#include <QToolButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
using Core::GroupKind;

constexpr int sectionLabelWidth = 156; // px
constexpr int cardLabelWidth = 84;

bool isClosedFold(const Core::FormGroup &group, const FormState &state)
{
    return group.kind == GroupKind::Fold && !state.unfolded.contains(group.id);
}

// A name from the file may be longer than its card.
QLabel *shrinkableLabel(const char *role)
{
    QLabel *label = textLabel({}, role);
    label->setWordWrap(false);
    label->setMinimumWidth(1);
    return label;
}

void fillActionButtons(const QList<QToolButton *> &buttons, const QList<Core::FormAction> &actions)
{
    for (int i = 0; i < buttons.size(); ++i) {
        buttons[i]->setText(formButtonText(actions.at(i).text));
        buttons[i]->setAccessibleName(Core::rendered(actions.at(i).name));
    }
}
} // namespace

std::optional<Core::Severity> worstIssueIn(const Core::FormGroup &group, const FormState &state)
{
    std::optional<Core::Severity> worst;
    const auto add = [&](const QList<Core::FormIssue> &issues) {
        for (const Core::FormIssue &issue : issues)
            worst = std::max(worst.value_or(issue.severity), issue.severity);
    };
    Core::visitGroups(group, [&](const Core::FormGroup &inner) { add(inner.issues); });
    Core::visitFields(group, [&](const Core::FormField &field) { add(state.issuesOf(field)); });
    return worst;
}

QString FormGroupView::shapeOf(const Core::FormGroup &group, const FormState &state)
{
    QString shape = group.id + u'{';
    if (isClosedFold(group, state))
        return shape;
    const auto addActions = [&](const QList<Core::FormAction> &actions) {
        for (const Core::FormAction &action : actions)
            shape += action.id + u' ';
    };
    for (const Core::FormRow &row : group.rows) {
        for (const Core::FormField &field : row.fields)
            shape += field.id + u':' + QString::number(int(field.kind)) + u' ';
        addActions(row.actions);
        shape += u'\n';
    }
    for (const Core::FormGroup &inner : group.groups)
        shape += shapeOf(inner, state);
    addActions(group.actions);
    return shape + u'}';
}

FormGroupView::FormGroupView(const Core::FormGroup &group, const FormState &state, bool inCard)
    : m_state(state), m_id(group.id), m_inCard(inCard || group.kind == GroupKind::Card)
{
    QVBoxLayout *box = vbox({}, 4);
    setLayout(box);
    if (group.kind == GroupKind::Card) {
        setObjectName(u"panelCard"_s);
        box->setContentsMargins(10, 8, 10, 6);
    }
    if (!group.title.isEmpty())
        box->addLayout(buildHeader(group));
    if (isClosedFold(group, state))
        return;
    for (const Core::FormRow &row : group.rows)
        box->addLayout(buildRow(row));
    m_issues = new FormIssueList(state);
    // The issues of a card are about its methods as a whole, so they follow them.
    if (group.kind != GroupKind::Card)
        box->addLayout(m_issues);
    buildGroups(group, *box);
    if (group.kind == GroupKind::Card)
        box->addLayout(m_issues);
    if (group.kind != GroupKind::Part)
        m_actions = addActions(group.actions, *box);
    box->addStretch();
}

QLayout *FormGroupView::buildHeader(const Core::FormGroup &group)
{
    QHBoxLayout *line = hbox({}, 6);
    if (group.kind == GroupKind::Fold) {
        m_fold = new QToolButton;
        m_fold->setObjectName(u"fold/"_s + group.id);
        m_fold->setProperty("role", u"fold"_s);
        m_fold->setFocusPolicy(Qt::TabFocus);
        m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        m_fold->setCheckable(true);
        connect(m_fold, &QToolButton::clicked, this, [this, id = group.id] { m_state.toggle(id); });
        line->addWidget(m_fold);
    }
    if (group.kind == GroupKind::Fold || group.kind == GroupKind::Card) {
        m_icon = new QLabel;
        line->addWidget(m_icon);
    }
    if (!m_fold) {
        m_title = shrinkableLabel(group.kind == GroupKind::Part ? "section" : "");
        if (group.kind != GroupKind::Part)
            m_title->setFont(m_state.theme.font(TextSize::Body, true));
        m_note = shrinkableLabel("muted");
        line->addWidget(m_title);
        line->addWidget(m_note);
    }
    line->addStretch();
    if (group.kind == GroupKind::Section)
        line->setContentsMargins(0, 6, 0, 2);
    if (group.kind == GroupKind::Part)
        m_actions = addActions(group.actions, *line);
    return line;
}

QLayout *FormGroupView::buildRow(const Core::FormRow &row)
{
    constexpr int spacing = 8;
    const int labelWidth = m_state.theme.scaled(m_inCard ? cardLabelWidth : sectionLabelWidth);
    Row widgets;
    widgets.label = textLabel();
    widgets.label->setFixedWidth(labelWidth);
    QHBoxLayout *line = hbox({widgets.label}, spacing);
    for (const Core::FormField &field : row.fields) {
        widgets.editors << makeFieldEditor(field, m_state);
        const bool isText = widgets.editors.last()->inherits("QLineEdit") && !isNumericField(field);
        line->addWidget(widgets.editors.last(), isText ? 100 : 0);
        widgets.suffixes << (fieldSuffix(field).isEmpty() ? nullptr : shrinkableLabel(""));
        if (widgets.suffixes.last())
            line->addWidget(widgets.suffixes.last());
    }
    widgets.note = row.fields.isEmpty() ? textLabel({}, "muted") : shrinkableLabel("muted");
    line->addWidget(widgets.note, row.fields.isEmpty() ? 100 : 0);
    widgets.actions = addActions(row.actions, *line);
    widgets.issues = new FormIssueList(m_state);
    m_rows << widgets;
    // Only a single number leaves room for its issues on its own line.
    if (!m_inCard && row.fields.size() == 1 && isNumericField(row.fields.first())) {
        line->addLayout(widgets.issues, 100);
        line->addStretch(1);
        return line;
    }
    line->addStretch(1);
    widgets.issues->setContentsMargins(m_inCard ? 0 : labelWidth + spacing, 0, 0, 0);
    return vbox({line, widgets.issues}, 2);
}

void FormGroupView::buildGroups(const Core::FormGroup &group, QBoxLayout &box)
{
    for (const Core::FormGroup &inner : group.groups) {
        m_groups << new FormGroupView(inner, m_state, m_inCard);
        if (inner.kind != GroupKind::Card) {
            box.addWidget(m_groups.last());
            continue;
        }
        if (m_cardLines.isEmpty() || m_cardLines.last()->count() == 2) {
            m_cardLines << hbox({}, 10);
            box.addLayout(m_cardLines.last());
        }
        m_cardLines.last()->addWidget(m_groups.last(), 1);
    }
}

QList<QToolButton *> FormGroupView::addActions(const QList<Core::FormAction> &actions,
                                               QBoxLayout &box)
{
    QList<QToolButton *> buttons;
    if (m_state.readOnly)
        return buttons;
    for (const Core::FormAction &action : actions) {
        QToolButton *button = linkButton();
        button->setObjectName(action.id);
        button->setMinimumWidth(1);
        connect(button, &QToolButton::clicked, this, [this, id = action.id] { m_state.run(id); });
        box.addWidget(button, 0, Qt::AlignLeft);
        buttons << button;
    }
    return buttons;
}

void FormGroupView::addToGroup(const QString &id, QWidget *widget)
{
    if (id == m_id)
        static_cast<QBoxLayout *>(layout())->insertWidget(layout()->count() - 1, widget);
    for (FormGroupView *inner : std::as_const(m_groups))
        inner->addToGroup(id, widget);
}

void FormGroupView::setCardsStacked(bool stacked)
{
    for (QBoxLayout *line : std::as_const(m_cardLines)) {
        line->setDirection(stacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
        for (int i = 0; i < line->count(); ++i)
            line->setStretch(i, stacked ? 0 : 1);
    }
    for (FormGroupView *inner : std::as_const(m_groups))
        inner->setCardsStacked(stacked);
}

void FormGroupView::fillHeader(const Core::FormGroup &group)
{
    const Tokens &colors = m_state.theme.colors();
    const int size = m_state.theme.scaled(14);
    if (m_title) {
        m_title->setText(Core::rendered(group.title));
        m_note->setText(Core::rendered(group.note));
    }
    if (group.kind == GroupKind::Card)
        m_icon->setPixmap(tintedIcon(u":/icons/node.svg"_s, colors.muted)
                              .pixmap(QSize(size, size), devicePixelRatioF()));
    if (!m_fold)
        return;
    const bool isOpen = !isClosedFold(group, m_state);
    m_fold->setText(formButtonText(group.title));
    m_fold->setChecked(isOpen);
    m_fold->setIcon(tintedIcon(
        isOpen ? u":/icons/chevron-down.svg"_s : u":/icons/chevron-right.svg"_s, colors.muted));
    const std::optional<Core::Severity> worst
        = isOpen ? std::nullopt : worstIssueIn(group, m_state);
    m_icon->setPixmap(worst
                          ? tonePixmap(colors, ActionText::tone(*worst), size, devicePixelRatioF())
                          : QPixmap());
    m_fold->setAccessibleDescription(worst ? ActionText::word(*worst) : QString());
}

void FormGroupView::fillRow(const Row &widgets, const Core::FormRow &row)
{
    widgets.label->setText(Core::rendered(row.label));
    widgets.note->setText(Core::rendered(row.note));
    widgets.note->setHidden(row.note.isEmpty());
    QList<FormIssueList::Entry> issues;
    for (int i = 0; i < row.fields.size(); ++i) {
        const Core::FormField &field = row.fields[i];
        fillFieldEditor(*widgets.editors[i], field, m_state);
        if (widgets.suffixes[i])
            widgets.suffixes[i]->setText(fieldSuffix(field));
        for (const Core::FormIssue &issue : m_state.issuesOf(field))
            issues.append({field.id, issue});
    }
    widgets.issues->show(issues);
    fillActionButtons(widgets.actions, row.actions);
}

void FormGroupView::fill(const Core::FormGroup &group)
{
    fillHeader(group);
    if (!m_issues)
        return;
    for (int i = 0; i < m_rows.size(); ++i)
        fillRow(m_rows[i], group.rows.at(i));
    QList<FormIssueList::Entry> issues;
    for (const Core::FormIssue &issue : group.issues)
        issues.append({{}, issue});
    m_issues->show(issues);
    for (int i = 0; i < m_groups.size(); ++i)
        m_groups[i]->fill(group.groups.at(size_t(i)));
    fillActionButtons(m_actions, group.actions);
}
} // namespace Gui
