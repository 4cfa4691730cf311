// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/configuration/confactivation.h"
#include "gui/configuration/confcheck.h"
#include "gui/configuration/confpage.h"
#include "gui/configuration/confrecipebutton.h"
#include "gui/configuration/conftextpage.h"

#include <QTimer>

class QLabel;
class QPushButton;
class QSpinBox;
class QStackedWidget;

namespace Gui
{
class ConfChanges;
class ConfForm;
class ConfFormPage;
class ConfNotice;
class Switcher;

// Edits the cluster.conf or corosync.conf of one cluster, validates it while the user types, and
// activates it. Separate classes handle the file, the text, the recipes and the activation; this
// panel combines them. Main thread.
class ConfPanel : public QWidget
{
    Q_OBJECT
public:
    // The source must outlive the panel.
    ConfPanel(const Theme &theme, ClusterSource &source, QWidget *parent = nullptr);

    void show(const ClusterView &view); // call it for each new snapshot

    // Adds the next page of ConfPage. `title` is called again after each language change.
    void addPage(QWidget *page, std::function<QString()> title);
    void showPage(ConfPage page);
    void focusPage(); // gives the current page the keyboard focus
    // Shows the changes of the draft in place of the current page, for review beside their plan.
    void beginReview();
    void endReview();
    const ConfChanges *review() const { return m_review; } // null outside a review

    // The files as they were read, and the current text. Both include passwords.
    const Core::ConfFiles &files() const { return m_conf->files(); }
    const QByteArray &text() const { return m_conf->text(); }
    // The file as another user has changed it since it was opened; none if it is unchanged.
    const std::optional<Core::ConfFiles> &theirs() const { return m_conf->theirs(); }
    bool isOpen() const { return m_conf->isOpen(); }
    bool isChanged() const { return m_conf->isChanged(); }
    // Replaces the whole text as one undo step, and raises its version.
    void setText(const QByteArray &text);
    void loadConcurrentVersion(); // replaces the text with theirs(); can be undone

    ConfEditor &editor() { return m_text->editor(); }
    ConfFindings &findings() { return m_text->findings(); }
    ConfForm &form();
    const ConfVerdict &verdict() const { return m_verdict; } // may be for an older text
    // Returns true if verdict() applies to the current text.
    bool isValidated() const { return m_verdict.change == m_change; }

    // See ConfRecipeButton and ConfActivation.
    QDialog *openRecipe(ConfRecipeId recipe, int guest = 0)
    {
        return m_recipes->openRecipe(recipe, guest);
    }
    // Opens the recipe as soon as the file has been read and is well-formed.
    void openRecipeWhenReady(ConfRecipeId recipe, int guest);
    QString activationDisabledReason() const { return m_activation->activationDisabledReason(); }
    QString rescueDisabledReason() const { return m_activation->rescueDisabledReason(); }
    Core::Planner planner() const { return m_activation->planner(); }
    void activate() { m_activation->activate(); }

signals:
    void activationRequested(const Core::Planner &planner);
    void diffRequested(); // between the committed file and the draft
    void textChanged();
    void validationFinished(); // verdict() is now up to date
    void fileRead(); // files() has changed
    void concurrentChangeFound();

protected:
    void showEvent(QShowEvent *event) override;

private:
    QLayout *buildHeaderLayout();
    QWidget *buildPages();
    void connectParts();
    void connectForm();
    void open(bool same);
    void changed();
    void apply(const QList<Core::TextEdit> &edits); // does nothing if read-only
    void requestValidation();
    void revalidateDraft(); // validates again if the context has changed
    void applyVerdict(const ConfVerdict &verdict);
    void raiseVersion();
    void setVersion(int version);
    void openPendingRecipe();
    void updateFileNameLabels();
    void updatePageTitles();
    void update();

    const Theme &m_theme;
    OpenedConf *const m_conf;
    ConfActivation *const m_activation;
    QString m_displayedFileName; // the file name used in the displayed texts
    quint64 m_change = 1;
    bool m_typed = false; // whether the user has typed since the last verdict
    quint32 m_raisedAbove = 0; // prevents raising the version again after an undo
    ConfCheck m_check;
    Core::LintContext m_facts; // the context of the last or running validation
    ConfVerdict m_verdict;
    QTimer m_asking;
    std::optional<std::pair<ConfRecipeId, int>> m_pendingRecipe;

    Switcher *m_switcher = nullptr;
    QLabel *m_versionLabel = nullptr;
    QSpinBox *m_version = nullptr;
    QLabel *m_state = nullptr;
    ConfRecipeButton *m_recipes = nullptr;
    QToolButton *m_find = nullptr;
    QToolButton *m_secrets = nullptr;
    QToolButton *m_reload = nullptr;
    QPushButton *m_activate = nullptr;
    ConfNotice *m_notice = nullptr;
    QStackedWidget *m_pages = nullptr;
    QList<std::function<QString()>> m_titles;
    ConfTextPage *m_text = nullptr;
    ConfFormPage *m_form = nullptr;
    ConfChanges *m_review = nullptr;
};
} // namespace Gui
