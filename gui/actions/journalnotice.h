// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/store/journalentry.h"
#include "gui/base/theme.h"

#include <QWidget>

class QPushButton;

namespace Gui
{
class ActionNotice;

// Above the panels, until it was read: what a program that died left behind, and what to look at.
class JournalNotice : public QWidget
{
    Q_OBJECT
public:
    explicit JournalNotice(const Theme &theme, QWidget *parent = nullptr);
    void tell(const QList<Core::JournalEntry> &entries); // beside what is said already
    void retranslate();
    const ActionNotice &notice() const { return *m_notice; }

signals:
    void journalWanted(qint64 id);
    void planWanted(const QString &cluster, const Core::Verb &verb); // to finish what was begun

private:
    void dismiss();
    std::optional<Core::Verb> newestRequest() const; // none: it cannot be planned by its verb

    QList<Core::JournalEntry> m_entries;
    ActionNotice *m_notice;
    QPushButton *m_open;
    QPushButton *m_dismiss;
    QPushButton *m_again;
};
} // namespace Gui
