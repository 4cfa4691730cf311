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

// Adds a cluster in three pages: the first node, the discovery, and a review of the discovered
// machines before the first connection to each. The last page also edits a known cluster. The
// dialog has no session; its owner runs the discovery. It never emits an invalid profile.
class ClusterDialog : public QDialog
{
    Q_OBJECT
public:
    explicit ClusterDialog(QWidget *parent = nullptr);

    void showProposal(const Core::ClusterProfile &profile, const QList<Core::Message> &notes);
    // Starts the discovery at once. An empty or invalid address leaves the first page open.
    void connectTo(const QString &address);
    void expectBareServers(); // affects only the form, not the discovery
    // Adds a server that is not in a cluster. After the first server, the dialog asks for the
    // second.
    void addBareServer(const Core::ProfileMachine &server);
    bool isNewCluster() const { return m_bareServers.size() == 2; }
    void change(const Core::ClusterProfile &profile); // edits a known cluster; its name is fixed
    void showError(const Core::Error &error); // returns to the first page, keeping the input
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
    void growToFitTable(); // enlarges the dialog to fit the table
    void goToNextPage();
    void finish();
    void askToReplace();
    QString fault() const; // the validation error for the input; empty if it is valid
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
    bool m_isEditing = false; // editing a known cluster
    bool m_expectsBareServers = false;
    QList<Core::ProfileMachine> m_bareServers;
    QList<Core::Message> m_noteList;
    std::optional<Core::Error> m_lastError;
};
} // namespace Gui
