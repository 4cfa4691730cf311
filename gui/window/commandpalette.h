// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>
#include <QPointer>

class QAction;
class QLabel;
class QLineEdit;
class QListWidget;
class QListWidgetItem;

namespace Gui
{
// An action and its text in each language, so that the user can search for it in any of them.
struct PaletteEntry {
    QPointer<QAction> action;
    QStringList names; // without '&'; the first one is displayed
};

// The command palette (Ctrl+K): typing filters the actions by name, and Enter runs one. An
// unavailable action is still listed, and shows the reason when it is highlighted.
class CommandPalette : public QDialog
{
    Q_OBJECT
public:
    explicit CommandPalette(QList<PaletteEntry> entries, QWidget *parent = nullptr);

    // Shows that the list is incomplete, until addEntries() is called.
    void showLoadingIndicator();
    // Keeps the typed text and the selection.
    void addEntries(const QList<PaletteEntry> &entries);

    // Whether the name contains every word of `typed`, ignoring case and accents.
    static bool matches(const QString &name, const QString &typed);

private:
    void fill(const QString &typed);
    void run(const QListWidgetItem *item);
    QAction *actionOf(const QListWidgetItem *item) const; // null if the action has been deleted
    void showDisabledReason();

    QList<PaletteEntry> m_entries;
    QLineEdit *m_input;
    QListWidget *m_list;
    QLabel *m_disabledReason;
    bool m_isLoading = false;
};
} // namespace Gui
