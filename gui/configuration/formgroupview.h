// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/configuration/formstate.h"

#include <QFrame>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace Gui
{
class FormIssueList;

// A section, card or fold of the configuration form, with the groups in it. A closed fold has only
// its title.
class FormGroupView : public QFrame
{
    Q_OBJECT
public:
    FormGroupView(const Core::FormGroup &group, const FormState &state, bool inCard = false);
    // Groups with the same shape have the same widgets, whatever their values.
    static QString shapeOf(const Core::FormGroup &group, const FormState &state);
    void fill(const Core::FormGroup &group); // requires the shape that the view was built for
    void addToGroup(const QString &id, QWidget *widget); // below its rows; it must be open
    void setCardsStacked(bool stacked); // otherwise, two cards share a line

private:
    struct Row {
        QLabel *label = nullptr;
        QList<QWidget *> editors;
        QList<QLabel *> suffixes; // null for a field without one
        QLabel *note = nullptr;
        QList<QToolButton *> actions;
        FormIssueList *issues = nullptr;
    };
    QLayout *buildHeader(const Core::FormGroup &group);
    QLayout *buildRow(const Core::FormRow &row);
    void buildGroups(const Core::FormGroup &group, QBoxLayout &box);
    QList<QToolButton *> addActions(const QList<Core::FormAction> &actions, QBoxLayout &box);
    void fillHeader(const Core::FormGroup &group);
    void fillRow(const Row &widgets, const Core::FormRow &row);

    const FormState &m_state;
    const QString m_id;
    const bool m_inCard;
    QLabel *m_icon = nullptr;
    QLabel *m_title = nullptr;
    QLabel *m_note = nullptr;
    QToolButton *m_fold = nullptr;
    FormIssueList *m_issues = nullptr; // null in a closed fold
    QList<Row> m_rows;
    QList<FormGroupView *> m_groups;
    QList<QBoxLayout *> m_cardLines;
    QList<QToolButton *> m_actions;
};

// The worst severity in a group and the groups in it; none if they have no issue.
std::optional<Core::Severity> worstIssueIn(const Core::FormGroup &group, const FormState &state);
} // namespace Gui
