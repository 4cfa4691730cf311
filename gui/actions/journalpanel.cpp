// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/journalpanel.h"

#include "core/base/whendone.h"
#include "gui/actions/journaltext.h"
#include "gui/base/tablepage.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"

#include <QBoxLayout>
#include <QItemSelectionModel>
#include <QLabel>
#include <QPlainTextEdit>
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr int entriesShown = 1000;
constexpr int readingDelay = 250; // ms
constexpr int minWidthForSideDetails = 860; // px
} // namespace

JournalPanel::JournalPanel(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_model(new JournalModel(this)),
      m_page(new TablePage(theme, *m_model, m_unusedSelection, this)), m_table(&m_page->table()),
      m_detailsView(makeOutputTextEdit(theme, this)), m_errorLabel(textLabel()),
      m_check(linkButton(this))
{
    m_table->setStretchColumn(JournalModel::Title);
    m_errorLabel->setObjectName(QStringLiteral("errorText"));
    m_errorLabel->hide();
    m_table->hideColumn(JournalModel::From); // the details beside the table name the host
    m_page->addToBar(m_check);
    m_panes = hbox({{m_page, 2}, {m_detailsView, 1}});
    setLayout(vbox({m_errorLabel, {m_panes, 1}}, 4));
    setFocusProxy(m_table);
    m_readTimer.setSingleShot(true);
    m_readTimer.setInterval(readingDelay);
    connect(&m_readTimer, &QTimer::timeout, this, &JournalPanel::read);
    connect(m_check, &QToolButton::clicked, this, &JournalPanel::check);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &JournalPanel::showEntryDetails);
    retranslate();
}

void JournalPanel::setJournal(Core::Journal *journal)
{
    if (m_journal)
        disconnect(m_journal, nullptr, this, nullptr);
    m_journal = journal;
    m_check->setVisible(journal != nullptr);
    if (!journal)
        return;
    connect(journal, &Core::Journal::written, this, [this] {
        m_result.reset(); // the new lines have not been verified
        if (!m_readTimer.isActive())
            m_readTimer.start();
    });
    connect(journal, &Core::Journal::quarantined, this, [this](const QString &file) {
        showReadError(tr("The audit log was damaged. It was moved to %1 and a new log was started.")
                          .arg(file));
    });
    read();
    check();
}

void JournalPanel::read()
{
    if (!m_journal)
        return;
    Core::whenDone(m_journal->entries(entriesShown), this,
                   [this](const auto &entries) { showEntries(entries); });
}

void JournalPanel::showEntries(const Core::Expected<QList<Core::JournalEntry>> &entries)
{
    if (!entries)
        return showReadError(Core::rendered(entries.error().what));
    const bool followsNewest = m_table->currentSourceRow() <= 0;
    m_model->setEntries(*entries);
    if (followsNewest && !entries->isEmpty())
        m_table->selectSourceRow(0);
    selectPending();
    m_pendingEntry = 0;
    updateCheckButton();
    showEntryDetails();
}

void JournalPanel::check()
{
    if (!m_journal)
        return;
    Core::whenDone(m_journal->check(), this, [this](const auto &result) {
        m_result = result;
        retranslate();
        emit checked(m_checkText, result.has_value() && !result->firstBad);
    });
}

void JournalPanel::showReadError(const QString &errorMessage)
{
    m_errorLabel->setText(errorMessage);
    m_errorLabel->show();
}

void JournalPanel::showEntry(qint64 id)
{
    m_pendingEntry = id;
    selectPending();
    read();
}

// Moves the details below the table when space is short, as when an action sheet is open.
void JournalPanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_panes->setDirection(width() < minWidthForSideDetails ? QBoxLayout::TopToBottom
                                                           : QBoxLayout::LeftToRight);
}

void JournalPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_pendingEntry == 0 && m_model->rowCount() > 0)
        m_table->selectSourceRow(0);
}

void JournalPanel::selectPending()
{
    const QList<Core::JournalEntry> &entries = m_model->entries();
    for (int row = 0; row < entries.size(); ++row) {
        if (entries[row].id == m_pendingEntry)
            m_table->selectSourceRow(row);
    }
}

const Core::JournalEntry *JournalPanel::selected() const
{
    const int row = m_table->currentSourceRow();
    const QList<Core::JournalEntry> &entries = m_model->entries();
    return row >= 0 && row < entries.size() ? &entries[row] : nullptr;
}

// Keeps the scroll position while a running action adds lines.
void JournalPanel::showEntryDetails()
{
    const Core::JournalEntry *entry = selected();
    const QString text = entry ? JournalText::entryDetails(*entry) : QString();
    if (text != m_detailsView->toPlainText())
        m_detailsView->setPlainText(text);
}

QString JournalPanel::entryDetails() const
{
    return m_detailsView->toPlainText();
}

void JournalPanel::retranslate()
{
    m_model->retranslate();
    m_model->refill();
    m_table->setEmptyText(tr("No actions yet. Every action that you run is recorded here."));
    m_table->setAccessibleName(tr("Audit log"));
    m_detailsView->setAccessibleName(tr("Action details"));
    m_check->setToolTip(tr("Checks that no line was altered or removed"));
    updateCheckButton();
    showEntryDetails();
}

void JournalPanel::updateCheckButton()
{
    const bool nothing
        = !m_result || (*m_result && (*m_result)->lines == 0 && !(*m_result)->firstBad);
    m_checkText = nothing ? tr("Verify the audit log")
        : *m_result       ? JournalText::checked(**m_result)
                          : Core::rendered(m_result->error().what);
    m_check->setText(m_checkText);
}
} // namespace Gui
