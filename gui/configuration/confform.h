// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/settingsform.h"
#include "core/clusterconf/quorumtiming.h"
#include "gui/configuration/formstate.h"

#include <QScrollArea>

namespace Gui
{
class ConfTimingLine;
class FormGroupView;

// Shows the settings of a cluster.conf or corosync.conf, and reports what the user enters. It
// changes no text itself. Main thread.
class ConfForm : public QScrollArea
{
    Q_OBJECT
public:
    explicit ConfForm(const Theme &theme, QWidget *parent = nullptr);
    void show(const Core::SettingsForm &form, const std::optional<Core::QuorumTiming> &timing,
              bool readOnly);

    // Keeps the input in its field, with its error if it has one. Takes effect at the next show().
    void keepInput(const QString &field, const QString &input,
                   const std::optional<Core::FormIssue> &error);
    void dropInputs();
    int rejectedInputs() const { return int(m_state.rejected.size()); }
    bool revealIssue(); // moves to the worst one; false if the form shows none

signals:
    void inputEntered(const QString &field, const QString &input);
    void fixRequested(const QList<Core::TextEdit> &edits);
    void actionRequested(const QString &action);
    void textRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void refresh();
    void rebuild();
    QWidget *buildContent();
    void unfoldIssues(Core::Severity least);
    void applyFix(const QString &field, const Core::FormIssue &issue);
    void arrangeCards();
    QList<QWidget *> controls() const; // in reading order

    FormState m_state;
    Core::SettingsForm m_form;
    std::optional<Core::QuorumTiming> m_timing;
    QSet<QString> m_foldsWithErrors;
    QString m_shape;
    FormGroupView *m_view = nullptr;
    ConfTimingLine *m_line = nullptr;
};
} // namespace Gui
