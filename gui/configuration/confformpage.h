// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/configuration/confcheck.h"
#include "gui/configuration/confrecipes.h"

#include <QWidget>

namespace Gui
{
class ConfForm;
class ConfSummary;
class OpenedConf;

// The form beside the summary of its changes. It turns each input into a new draft. Main thread.
class ConfFormPage : public QWidget
{
    Q_OBJECT
public:
    ConfFormPage(const Theme &theme, const OpenedConf &conf, QWidget *parent);
    ConfForm &form() const { return *m_form; }
    ConfSummary &summary() const { return *m_summary; }

    void followText(); // call it after each change of the draft
    void showVerdict(const ConfVerdict &verdict); // of the current draft
    void dropInputs(); // every field returns to its value in the draft
    bool hasRejectedInput() const;

signals:
    void draftRequested(const QString &text);
    void recipeRequested(Gui::ConfRecipeId recipe);
    void rejectedInputChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    Core::ConfSyntax syntax() const;
    Core::SettingsForm currentForm() const;
    void enter(const QString &id, const QString &input);
    void run(const QString &id);
    void applyFix(const QList<Core::TextEdit> &edits);
    void requestDraft(const QString &text);
    void refresh();
    void arrange();

    const Theme &m_theme;
    const OpenedConf &m_conf;
    ConfForm *const m_form;
    ConfSummary *const m_summary;
    ConfVerdict m_verdict;
    bool m_isCurrent = false; // the verdict is that of the draft
    // Successive inputs in one field all apply to the form before the first of them. A value that
    // is erased and typed again therefore keeps its place and quotes, and a wrong one leaves no
    // half-typed value in the draft.
    Core::SettingsForm m_base;
    QString m_baseField;
    bool m_isEntering = false;
};
} // namespace Gui
