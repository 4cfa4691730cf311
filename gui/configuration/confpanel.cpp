// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confpanel.h"

#include "core/clusterconf/confreader.h"
#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/secretmask.h"
#include "core/store/confhistory.h"
#include "gui/base/languagechange.h"
#include "gui/base/switcher.h"
#include "gui/base/widgets.h"
#include "gui/base/wrappingrow.h"
#include "gui/configuration/confchanges.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/conffindings.h"
#include "gui/configuration/confform.h"
#include "gui/configuration/confformpage.h"
#include "gui/configuration/confnotice.h"
#include "gui/configuration/confsummary.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>
#include <QStackedWidget>

namespace Gui
{
namespace
{
constexpr int versionWidth = 88; // px: seven digits
constexpr int pause = 300; // ms; delays the validation of an oversized text
} // namespace

ConfPanel::ConfPanel(const Theme &theme, ClusterSource &source, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_conf(new OpenedConf(source, this)),
      m_activation(new ConfActivation(*m_conf, this))
{
    QLayout *head = buildHeaderLayout();
    m_notice = new ConfNotice(theme, *m_conf, *m_activation, this);
    setLayout(vbox({head, m_notice, {buildPages(), 1}}, 8, {8, 0, 8, 4}));
    setMinimumHeight(240);
    connectParts();
    connectForm();
    connect(&theme, &Theme::changed, this, &ConfPanel::update);
    whenLanguageChanges(this, [this] {
        updateFileNameLabels();
        updatePageTitles();
    });
}

QLayout *ConfPanel::buildHeaderLayout()
{
    const auto link
        = [this](const std::function<QString()> &text, const std::function<QString()> &hint) {
              QToolButton *button = withText(linkButton(this, Qt::StrongFocus), text);
              whenLanguageChanges(button, [button, hint] { button->setToolTip(hint()); });
              return button;
          };
    m_switcher = new Switcher(2, this);
    m_versionLabel = withText(new QLabel(this), [] { return tr("Version"); });
    m_version = new QSpinBox(this);
    m_version->setRange(1, int(Core::highestVersion));
    m_version->setKeyboardTracking(false);
    m_version->setFixedWidth(versionWidth);
    m_versionLabel->setBuddy(m_version);
    m_state = new QLabel(this);
    m_state->setProperty("role", QStringLiteral("muted"));
    m_state->setTextFormat(Qt::PlainText);
    m_state->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_find = link([] { return tr("Find"); },
                  [] { return tr("Find and replace in the text (Ctrl+F)"); });
    connect(m_find, &QToolButton::clicked, this, [this] {
        showPage(ConfPage::Text);
        m_text->find();
    });
    m_recipes = new ConfRecipeButton(m_theme, *m_conf, this);
    m_secrets = link(
        [] { return tr("Passwords"); },
        [] {
            return tr("Passwords are masked on screen and in the clipboard until you show them");
        });
    m_secrets->setCheckable(true);
    m_reload = withText(linkButton(this, Qt::StrongFocus), [] { return tr("Reload"); });
    m_activate = withText(new QPushButton(this), [] { return tr("Activate…"); });
    // The status is a sentence, so it gets its own line.
    auto *controls = new WrappingRow(hbox({m_switcher, m_versionLabel, m_version}),
                                     hbox({m_find, m_recipes, m_secrets, m_reload, m_activate}));
    return vbox({controls, m_state}, 4);
}

QWidget *ConfPanel::buildPages()
{
    m_pages = new QStackedWidget(this);
    m_form = new ConfFormPage(m_theme, *m_conf, this);
    m_text = new ConfTextPage(m_theme, this);
    m_pages->addWidget(m_form);
    m_pages->addWidget(m_text);
    m_titles << [] { return tr("Form"); } << [] { return tr("Text"); };
    return m_pages;
}

void ConfPanel::connectParts()
{
    connect(m_switcher, &Switcher::chosen, this, [this](int page) { showPage(ConfPage(page)); });
    connect(m_version, &QSpinBox::valueChanged, this, &ConfPanel::setVersion);
    connect(m_recipes, &ConfRecipeButton::recipeApplied, this, &ConfPanel::setText);
    connect(m_secrets, &QToolButton::toggled, &editor(), &ConfEditor::setSecretsShown);
    connect(m_reload, &QToolButton::clicked, m_conf, &OpenedConf::reload);
    connect(m_activate, &QPushButton::clicked, m_activation, &ConfActivation::activate);
    connect(m_notice, &ConfNotice::concurrentVersionRequested, this,
            &ConfPanel::loadConcurrentVersion);
    connect(m_activation, &ConfActivation::planRequested, this, &ConfPanel::activationRequested);
    connect(m_conf, &OpenedConf::opened, this, &ConfPanel::open);
    connect(m_conf, &OpenedConf::concurrentChangeFound, this, &ConfPanel::concurrentChangeFound);
    connect(m_conf, &OpenedConf::filesRead, &m_asking, qOverload<>(&QTimer::start));
    connect(m_conf, &OpenedConf::confStateChanged, this, &ConfPanel::update);
    connect(&editor(), &QsciScintilla::textChanged, this, &ConfPanel::changed);
    connect(&findings(), &ConfFindings::quickFixRequested, this, [this](const Core::Fix &fix) {
        if (isValidated())
            apply(fix.edits);
    });
    m_asking.setSingleShot(true);
    connect(&m_asking, &QTimer::timeout, this, &ConfPanel::requestValidation);
    connect(&m_check, &ConfCheck::validationFinished, this, &ConfPanel::applyVerdict);
    const Core::ConfReader *reader = m_conf->source().confReader();
    if (reader && reader->history) // the other node's file may differ
        connect(reader->history, &Core::ConfHistory::changed, this, &ConfPanel::revalidateDraft);
}

void ConfPanel::connectForm()
{
    connect(m_form, &ConfFormPage::draftRequested, this, [this](const QString &text) {
        if (!m_conf->isReadOnly())
            editor().replaceAll(text);
    });
    connect(m_form, &ConfFormPage::recipeRequested, this,
            [this](ConfRecipeId recipe) { openRecipe(recipe); });
    connect(m_form, &ConfFormPage::rejectedInputChanged, this, &ConfPanel::update);
    connect(&form(), &ConfForm::textRequested, this, [this] {
        showPage(ConfPage::Text);
        focusPage();
    });
    const ConfSummary *summary = &m_form->summary();
    connect(summary, &ConfSummary::issuesRequested, this, [this] {
        if (!form().revealIssue())
            showPage(ConfPage::Text);
    });
    connect(summary, &ConfSummary::diffRequested, this, &ConfPanel::diffRequested);
    connect(summary, &ConfSummary::discardRequested, this, [this] {
        focusPage(); // the button is about to be disabled
        if (isChanged())
            setText(files().opened());
        m_form->dropInputs();
    });
    connect(summary, &ConfSummary::activationRequested, m_activation, &ConfActivation::activate);
}

// ---- the file and its text

void ConfPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!isOpen())
        m_conf->read();
}

void ConfPanel::show(const ClusterView &view)
{
    m_conf->follow(view.snapshot, isVisible());
    if (m_displayedFileName != m_conf->fileName())
        updateFileNameLabels();
    revalidateDraft();
    update();
}

void ConfPanel::open(bool same)
{
    m_raisedAbove = 0;
    if (!same) // an unchanged text keeps its undo history
        editor().begin(m_conf->file().text);
    // Depending on its version, QScintilla cuts a text at a zero byte when loading or editing it.
    if (m_conf->file().text.contains(QChar::Null) || editor().text() != m_conf->file().text)
        m_conf->setReadOnly();
    editor().setReadOnly(m_conf->isReadOnly());
    changed();
    emit fileRead();
}

void ConfPanel::changed()
{
    ++m_change;
    m_typed = true;
    m_conf->setText(editor().text());
    if (!isChanged())
        m_raisedAbove = 0;
    editor().setSecrets(Core::secretRanges(m_conf->file().text)); // masks pasted secrets too
    findings().setFixable(false);
    m_form->followText();
    m_asking.start(text().size() > Core::largestClusterConf ? pause : 0);
    update();
    emit textChanged();
}

void ConfPanel::apply(const QList<Core::TextEdit> &edits)
{
    if (!m_conf->isReadOnly())
        editor().apply(edits);
}

void ConfPanel::setText(const QByteArray &text)
{
    endReview();
    if (isOpen() && !m_conf->isReadOnly())
        editor().replaceAll(Core::ConfText::fromBytes(text).text);
}

void ConfPanel::loadConcurrentVersion()
{
    if (!theirs())
        return;
    const Core::ConfFiles files = *theirs();
    editor().replaceAll(Core::ConfText::fromBytes(files.opened()).text);
    m_conf->open(files);
}

// ---- validation

void ConfPanel::revalidateDraft()
{
    if (isOpen() && isValidated() && m_facts != m_conf->facts()) // else a validation is pending
        m_asking.start();
}

// Edits made during a validation are merged into one request. The highest version is unknown until
// the files are read; this is called again at that point.
void ConfPanel::requestValidation()
{
    if (!m_conf->areFilesRead())
        return;
    m_facts = m_conf->facts();
    m_check.validateText({m_change, m_conf->file(), m_facts, m_conf->running(),
                          m_conf->isCorosync(), files().opened()});
}

void ConfPanel::applyVerdict(const ConfVerdict &verdict)
{
    m_verdict = verdict;
    if (!isValidated()) // a newer text is already being validated
        return;
    editor().showFindings(verdict.lint.findings);
    findings().show(verdict.lint.findings);
    findings().setFixable(!m_conf->isReadOnly());
    m_form->showVerdict(verdict);
    raiseVersion();
    update();
    if (isValidated()) {
        openPendingRecipe();
        emit validationFinished();
    }
}

// Raises the version once per highest known version. If the user undoes that, the checks only
// report it.
void ConfPanel::raiseVersion()
{
    const quint32 known = m_conf->highestKnownVersion();
    // Only do this after an edit, because a new snapshot may show that this text was just
    // activated.
    if (!std::exchange(m_typed, false))
        return;
    const bool low = m_verdict.version && *m_verdict.version <= known;
    if (!isChanged() || !low || !m_verdict.raise || m_raisedAbove == known)
        return;
    m_raisedAbove = known;
    apply({*m_verdict.raise});
}

void ConfPanel::setVersion(int version)
{
    m_raisedAbove = m_conf->highestKnownVersion();
    if (m_conf->isCorosync()) {
        if (const auto edit = Core::corosyncSettingEdit(Core::CorosyncText(m_conf->file().text),
                                                        QStringLiteral("totem.config_version"),
                                                        QString::number(version)))
            apply({*edit});
    } else if (const auto document = Core::Document::fromBytes(text())) {
        apply({Core::setAttribute(*document, 0, QStringLiteral("config_version"),
                                  QString::number(version))});
    }
}

void ConfPanel::openRecipeWhenReady(ConfRecipeId recipe, int guest)
{
    m_pendingRecipe = {recipe, guest};
    openPendingRecipe();
}

void ConfPanel::openPendingRecipe()
{
    if (m_pendingRecipe && isOpen() && isValidated()
        && openRecipe(m_pendingRecipe->first, m_pendingRecipe->second))
        m_pendingRecipe.reset();
}

// ---- the pages

void ConfPanel::addPage(QWidget *page, std::function<QString()> title)
{
    m_pages->addWidget(page);
    m_titles << std::move(title);
    m_switcher->addChoice();
    updatePageTitles();
}

void ConfPanel::showPage(ConfPage page)
{
    if (int(page) >= m_pages->count())
        return;
    endReview();
    m_switcher->choose(int(page));
    m_pages->setCurrentIndex(int(page));
    if (page != ConfPage::Form) // a wrong input would block the activation out of sight
        m_form->dropInputs();
    update();
}

void ConfPanel::beginReview()
{
    endReview();
    m_review = new ConfChanges(m_theme, this);
    m_review->show(files().opened(), text());
    static_cast<QBoxLayout *>(layout())->addWidget(m_review, 1);
    m_pages->hide();
}

void ConfPanel::endReview()
{
    if (!m_review)
        return;
    m_review->hide();
    std::exchange(m_review, nullptr)->deleteLater(); // it may be handling the Esc key
    m_pages->show();
}

// Does not use a focus proxy, which would make Tab skip the buttons above the page.
void ConfPanel::focusPage()
{
    QWidget *page = m_review ? m_review : m_pages->currentWidget();
    if (page == m_text)
        page = &editor();
    else if (page == m_form)
        page = &form();
    page->setFocus();
}

ConfForm &ConfPanel::form()
{
    return m_form->form();
}

// ---- texts

void ConfPanel::updatePageTitles()
{
    QStringList titles;
    for (const auto &title : std::as_const(m_titles))
        titles << title();
    m_switcher->setTexts(titles);
}

// The names depend on the cluster type, which is known from the first snapshot.
void ConfPanel::updateFileNameLabels()
{
    m_displayedFileName = m_conf->fileName();
    m_version->setAccessibleName(tr("Version of %1 (config_version)").arg(m_displayedFileName));
    editor().setAccessibleName(m_displayedFileName);
    m_recipes->rebuildRecipeMenu();
    update();
}

void ConfPanel::update()
{
    m_activation->setInputRejected(m_form->hasRejectedInput());
    const QString why = activationDisabledReason();
    m_form->summary().setDraftState(isChanged() || m_form->hasRejectedInput(), why);
    // The form has its own version and button, and never shows a password.
    const bool onForm = m_pages->currentWidget() == m_form;
    for (QWidget *control : QList<QWidget *>{m_versionLabel, m_version, m_find, m_activate})
        control->setVisible(!onForm);
    m_activate->setEnabled(why.isEmpty());
    m_activate->setToolTip(why.isEmpty() ? tr("Shows the plan before anything is sent") : why);
    m_state->setText(m_conf->stateText());
    m_state->setToolTip(m_state->text());
    const bool editable = isOpen() && !m_conf->isReadOnly() && isValidated();
    const QSignalBlocker quiet(m_version);
    if (isValidated() && m_verdict.version)
        m_version->setValue(int(std::min(*m_verdict.version, Core::highestVersion)));
    m_version->setEnabled(editable && m_verdict.version);
    m_reload->setVisible(m_conf->source().confReader());
    m_secrets->setVisible(!m_conf->isReadOnly() && !onForm);
    m_recipes->setVisible(!m_conf->isReadOnly());
    m_recipes->setEnabled(
        editable && (m_conf->isCorosync() ? m_verdict.lint.wellFormed : !!m_verdict.document));
    m_notice->refresh();
}
} // namespace Gui
