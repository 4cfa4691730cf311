// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confformpage.h"

#include "core/clusterconf/edit.h"
#include "gui/base/widgets.h"
#include "gui/configuration/confform.h"
#include "gui/configuration/confsummary.h"
#include "gui/configuration/openedconf.h"

#include <QScopedValueRollback>

namespace Gui
{
namespace
{
ConfRecipeId recipeIdOf(Core::FormRecipe recipe)
{
    switch (recipe) {
    case Core::FormRecipe::QuorumDisk:
        return ConfRecipeId::QuorumDisk;
    case Core::FormRecipe::GuestUnderHa:
        return ConfRecipeId::GuestUnderHa;
    case Core::FormRecipe::SecondLink:
        return ConfRecipeId::SecondLink;
    case Core::FormRecipe::LinkAway:
        return ConfRecipeId::LinkAway;
    case Core::FormRecipe::QuorumServer:
        return ConfRecipeId::QuorumServer;
    case Core::FormRecipe::QuorumServerAway:
        return ConfRecipeId::QuorumServerAway;
    }
    Q_UNREACHABLE();
}
} // namespace

ConfFormPage::ConfFormPage(const Theme &theme, const OpenedConf &conf, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_conf(conf), m_form(new ConfForm(theme, this)),
      m_summary(new ConfSummary(theme, this))
{
    setLayout(hbox({{m_form, 1}, m_summary}, 8, {0, 0, 0, 4}));
    arrange();
    connect(m_form, &ConfForm::inputEntered, this, &ConfFormPage::enter);
    connect(m_form, &ConfForm::actionRequested, this, &ConfFormPage::run);
    connect(m_form, &ConfForm::fixRequested, this, &ConfFormPage::applyFix);
}

Core::ConfSyntax ConfFormPage::syntax() const
{
    return m_conf.isCorosync() ? Core::ConfSyntax::Corosync : Core::ConfSyntax::Cman;
}

// The keyboard can be faster than the validation.
Core::SettingsForm ConfFormPage::currentForm() const
{
    return m_isCurrent ? m_verdict.review.form
                       : Core::SettingsForm::of(m_conf.file(), syntax(), m_conf.facts());
}

void ConfFormPage::followText()
{
    m_isCurrent = false;
    if (!m_isEntering)
        dropInputs();
}

void ConfFormPage::showVerdict(const ConfVerdict &verdict)
{
    m_verdict = verdict;
    m_isCurrent = true;
    refresh();
}

void ConfFormPage::dropInputs()
{
    m_baseField.clear();
    m_form->dropInputs();
    refresh();
    emit rejectedInputChanged();
}

bool ConfFormPage::hasRejectedInput() const
{
    return m_form->rejectedInputs() > 0;
}

void ConfFormPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void ConfFormPage::resizeEvent(QResizeEvent *event)
{
    arrange();
    QWidget::resizeEvent(event);
}

// Beside an action sheet, the form needs the whole width, so the summary goes below it.
void ConfFormPage::arrange()
{
    const int summaryWidth = m_theme.scaled(256);
    const bool isWide = width() >= summaryWidth + m_theme.scaled(580);
    static_cast<QBoxLayout *>(layout())->setDirection(isWide ? QBoxLayout::LeftToRight
                                                             : QBoxLayout::TopToBottom);
    m_summary->setMinimumWidth(summaryWidth);
    m_summary->setMaximumWidth(isWide ? summaryWidth : QWIDGETSIZE_MAX);
    m_summary->setMaximumHeight(isWide ? QWIDGETSIZE_MAX : m_theme.scaled(210));
}

void ConfFormPage::refresh()
{
    if (!m_isCurrent || !isVisible())
        return;
    m_form->show(m_verdict.review.form, m_verdict.lint.timing, m_conf.isReadOnly());
    m_summary->show(m_verdict.review, m_form->rejectedInputs());
}

void ConfFormPage::requestDraft(const QString &text)
{
    Core::ConfText draft = m_conf.file();
    if (draft.text == text)
        return;
    draft.text = text;
    const QString opened = Core::ConfText::fromBytes(m_conf.files().opened()).text;
    const QString versioned
        = Core::withDraftVersion(draft, syntax(), opened, m_conf.highestKnownVersion());
    if (versioned != m_conf.file().text)
        emit draftRequested(versioned);
}

void ConfFormPage::enter(const QString &id, const QString &input)
{
    if (id != m_baseField)
        m_base = currentForm();
    m_baseField = id;
    const Core::FormField *field = m_base.field(id);
    if (!field)
        return;
    const Core::FieldEdit edit = Core::editField(m_base, *field, input);
    m_form->keepInput(id, input, edit.issue);
    {
        const QScopedValueRollback entering(m_isEntering, true);
        requestDraft(edit.text);
    }
    refresh();
    emit rejectedInputChanged();
    if (edit.recipe)
        emit recipeRequested(recipeIdOf(*edit.recipe));
}

void ConfFormPage::run(const QString &id)
{
    const Core::SettingsForm form = currentForm();
    const Core::FormAction *action = form.action(id);
    if (action && action->recipe)
        emit recipeRequested(recipeIdOf(*action->recipe));
    else if (action)
        requestDraft(action->apply());
}

// The positions of the edits are those of the validated text.
void ConfFormPage::applyFix(const QList<Core::TextEdit> &edits)
{
    if (m_isCurrent)
        requestDraft(Core::applied(m_conf.file().text, edits));
}
} // namespace Gui
