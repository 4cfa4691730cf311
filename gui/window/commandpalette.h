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
// An action and every name it may be called by: its text in each language, so that an operator
// finds it by the word that comes to mind.
struct PaletteEntry {
    QPointer<QAction> action;
    QStringList names; // without '&'; the first is what is shown
};

// Ctrl+K: type some letters of any name, Enter runs it. An action that cannot run is listed all the
// same, and says why as soon as it is looked at.
class CommandPalette : public QDialog
{
    Q_OBJECT
public:
    explicit CommandPalette(QList<PaletteEntry> entries, QWidget *parent = nullptr);

    // Shows that the list is incomplete, until addEntries() is called.
    void expectEntries();
    // Keeps the typed text and the selection.
    void addEntries(const QList<PaletteEntry> &entries);

    // Every word of `typed` occurs in the name, accents and case left aside.
    static bool matches(const QString &name, const QString &typed);

private:
    void fill(const QString &typed);
    void run(const QListWidgetItem *item);
    QAction *actionOf(const QListWidgetItem *item) const; // null: it went meanwhile
    void sayWhyNot();

    QList<PaletteEntry> m_entries;
    QLineEdit *m_input;
    QListWidget *m_list;
    QLabel *m_whyNot;
    bool m_isLoading = false;
};
} // namespace Gui
