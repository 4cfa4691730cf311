// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/configuration/formstate.h"

#include <QVBoxLayout>

namespace Gui
{
// The issues of a row or group of the form, each with its fix. It has no widgets while it is empty.
class FormIssueList : public QVBoxLayout
{
    Q_OBJECT
public:
    struct Entry {
        QString field; // empty for the issue of a group
        Core::FormIssue issue;
    };
    explicit FormIssueList(const FormState &state);
    void show(const QList<Entry> &entries);

private:
    QWidget *lineFor(qsizetype index);

    const FormState &m_state;
    QList<Entry> m_entries;
    QStringList m_look; // what the current widgets show
};
} // namespace Gui
