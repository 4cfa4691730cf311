// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"

#include <QDialog>
#include <QElapsedTimer>
#include <QTimer>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QStackedWidget;

namespace Gui
{
class MachineForm;
class MachineTable;

// Adds a cluster in three pages: one node, waiting for what it tells, and the machines found, to
// look over before the first connection to each. A known cluster is changed on the last one. Knows
// no session: whoever opens it does the asking. What could not be kept is not let out.
class ClusterDialog : public QDialog
{
    Q_OBJECT
public:
    explicit ClusterDialog(QWidget *parent = nullptr);

    void showProposal(const Core::ClusterProfile &profile, const QList<Core::Message> &notes);
    // A server that is not in a cluster. After the first, the dialog asks for the second.
    void addBareServer(const Core::ProfileMachine &server);
    bool isNewCluster() const { return m_bareServers.size() == 2; }
    void change(const Core::ClusterProfile &profile); // of a known cluster, which keeps its name
    void showError(const Core::Error &error); // back on the first page, which keeps what was typed
    Core::ClusterProfile profile() const; // as edited on the last page

signals:
    void discoveryRequested(const Core::ProfileMachine &first);
    void discoveryCancelled();
    void profileReady(const Core::ClusterProfile &profile);

protected:
    void reject() override;

private:
    enum Page { First, Waiting, Review };
    QWidget *reviewPage();
    void retranslate();
    void showPage(Page page);
    void showProfile(const Core::ClusterProfile &profile);
    void grow(); // for the table
    void goOn();
    void finish();
    void askToReplace();
    QString fault() const; // what is wrong with what was typed, in a sentence; empty: nothing
    void updateButtons();
    void updateElapsed();

    QStackedWidget *m_pages;
    QLabel *m_title;
    QLabel *m_intro;
    MachineForm *m_form;
    QLabel *m_waiting;
    QLineEdit *m_name;
    QComboBox *m_role;
    QLineEdit *m_watcher;
    QCheckBox *m_ipmi;
    MachineTable *m_table;
    QLabel *m_notes;
    QLabel *m_error;
    QPushButton *m_back;
    QPushButton *m_next;
    QTimer m_ticker;
    QElapsedTimer m_since;
    Core::ClusterProfile m_proposal;
    bool m_changing = false; // a cluster that is known
    QList<Core::ProfileMachine> m_bareServers;
    QList<Core::Message> m_noteList;
    std::optional<Core::Error> m_lastError;
};
} // namespace Gui
