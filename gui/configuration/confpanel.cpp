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
#include "gui/configuration/confnotice.h"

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
    auto *label = withText(new QLabel(this), [] { return tr("Version"); });
    m_version = new QSpinBox(this);
    m_version->setRange(1, int(Core::highestVersion));
    m_version->setKeyboardTracking(false);
    m_version->setFixedWidth(versionWidth);
    label->setBuddy(m_version);
    m_state = new QLabel(this);
    m_state->setProperty("role", QStringLiteral("muted"));
    m_state->setTextFormat(Qt::PlainText);
    m_state->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QToolButton *find = link([] { return tr("Find"); },
                             [] { return tr("Find and replace in the text (Ctrl+F)"); });
    connect(find, &QToolButton::clicked, this, [this] {
        showPage(0);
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
    auto *controls = new WrappingRow(hbox({m_switcher, label, m_version}),
                                     hbox({find, m_recipes, m_secrets, m_reload, m_activate}));
    return vbox({controls, m_state}, 4);
}

QWidget *ConfPanel::buildPages()
{
    m_pages = new QStackedWidget(this);
    m_text = new ConfTextPage(m_theme, this);
    m_form = new ConfForm(m_theme, this);
    m_pages->addWidget(m_text);
    m_pages->addWidget(m_form);
    m_titles << [] { return tr("Text"); } << [] { return tr("Form"); };
    return m_pages;
}

void ConfPanel::connectParts()
{
    connect(m_switcher, &Switcher::chosen, this, &ConfPanel::showPage);
    connect(m_version, &QSpinBox::valueChanged, this, &ConfPanel::setVersion);
    connect(m_recipes, &ConfRecipeButton::recipeApplied, this, &ConfPanel::setText);
    connect(m_secrets, &QToolButton::toggled, this, [this](bool shown) {
        editor().setSecretsShown(shown);
        m_form->setSecretsShown(shown);
    });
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
    connect(m_form, &ConfForm::editRequested, this,
            [this](const ConfForm::Change &change) { apply(change(m_conf->file())); });
    m_asking.setSingleShot(true);
    connect(&m_asking, &QTimer::timeout, this, &ConfPanel::requestValidation);
    connect(&m_check, &ConfCheck::validationFinished, this, &ConfPanel::applyVerdict);
    const Core::ConfReader *reader = m_conf->source().confReader();
    if (reader && reader->history) // the other node's file may differ
        connect(reader->history, &Core::ConfHistory::changed, this, &ConfPanel::revalidateDraft);
}

// ---- the file and its text

void ConfPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (isOpen())
        fillForm(); // the form is not updated while hidden
    else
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
    m_check.validateText(
        {m_change, m_conf->file(), m_facts, m_conf->running(), m_conf->isCorosync()});
}

void ConfPanel::applyVerdict(const ConfVerdict &verdict)
{
    m_verdict = verdict;
    if (!isValidated()) // a newer text is already being validated
        return;
    editor().showFindings(verdict.lint.findings);
    findings().show(verdict.lint.findings);
    findings().setFixable(!m_conf->isReadOnly());
    fillForm();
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

int ConfPanel::addPage(QWidget *page, std::function<QString()> title)
{
    const int number = m_pages->addWidget(page);
    m_titles << std::move(title);
    m_switcher->addChoice();
    updatePageTitles();
    return number;
}

void ConfPanel::showPage(int page)
{
    if (page < 0 || page >= m_pages->count())
        return;
    endReview();
    m_switcher->choose(page);
    m_pages->setCurrentIndex(page);
    fillForm();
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
    fillForm();
}

// Does not use a focus proxy, which would make Tab skip the buttons above the page.
void ConfPanel::focusPage()
{
    QWidget *page = m_review ? m_review : m_pages->currentWidget();
    (page == m_text ? &editor() : page)->setFocus();
}

void ConfPanel::fillForm()
{
    if (!m_form->isVisible())
        return;
    if (m_conf->isCorosync())
        m_form->show(m_conf->file().text, m_conf->isReadOnly());
    else
        m_form->show(m_verdict.document, m_verdict.lint.timing, m_conf->isReadOnly());
}

// ---- texts

void ConfPanel::updatePageTitles()
{
    QStringList titles;
    for (const auto &title : std::as_const(m_titles))
        titles << title();
    m_switcher->setTexts(titles);
    m_form->setAccessibleName(tr("Form"));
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
    const QString why = activationDisabledReason();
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
    m_secrets->setVisible(!m_conf->isReadOnly());
    m_recipes->setVisible(!m_conf->isReadOnly());
    m_recipes->setEnabled(
        editable && (m_conf->isCorosync() ? m_verdict.lint.wellFormed : !!m_verdict.document));
    m_notice->refresh();
}
} // namespace Gui
