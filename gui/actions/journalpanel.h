// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/journal.h"
#include "gui/actions/journalmodel.h"
#include "gui/base/theme.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QBoxLayout;
class QLabel;
class QPlainTextEdit;
class QTableView;
class QToolButton;

namespace Gui
{
class TablePage;
class TablePanel;

// The audit log: a table of actions, and the details of the selected one. It opens on the newest
// entry. Main thread.
class JournalPanel : public QWidget
{
    Q_OBJECT
public:
    JournalPanel(const Theme &theme, QWidget *parent = nullptr);
    // The journal may be null, and may be destroyed before the panel.
    void setJournal(Core::Journal *journal);
    // Selects the entry, as soon as it has been loaded.
    void showEntry(qint64 id);
    void retranslate();
    JournalModel &model() { return *m_model; }
    QString entryDetails() const; // the details shown on the right
    const QString &checkText() const { return m_checkText; }

signals:
    // Emitted when the audit log's hash chain has been verified.
    void checked(const QString &sentence, bool isIntact);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void read();
    void check();
    void showEntries(const Core::Expected<QList<Core::JournalEntry>> &entries);
    void updateCheckButton();
    void showReadError(const QString &errorMessage);
    void selectPending();
    void showEntryDetails();
    const Core::JournalEntry *selected() const;

    QPointer<Core::Journal> m_journal;
    Selection m_unusedSelection; // audit log rows are not cluster subjects
    JournalModel *m_model;
    TablePage *m_page;
    TablePanel *m_table;
    QPlainTextEdit *m_detailsView;
    QLabel *m_errorLabel;
    QToolButton *m_check;
    QBoxLayout *m_panes = nullptr; // the table and the details
    QTimer m_readTimer; // merges rapid changes into one read
    std::optional<Core::Expected<Core::JournalCheck>> m_result;
    QString m_checkText;
    qint64 m_pendingEntry = 0;
};
} // namespace Gui
