// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confform.h"

#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/configuration/conftimingline.h"
#include "gui/configuration/formgroupview.h"

#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
void appendControls(const QLayout *layout, QList<QWidget *> &controls)
{
    for (int i = 0; layout && i < layout->count(); ++i) {
        QWidget *widget = layout->itemAt(i)->widget();
        if (widget && widget->focusPolicy() != Qt::NoFocus)
            controls << widget;
        else
            appendControls(widget ? widget->layout() : layout->itemAt(i)->layout(), controls);
    }
}
} // namespace

ConfForm::ConfForm(const Theme &theme, QWidget *parent) : QScrollArea(parent), m_state{theme}
{
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    m_state.enter
        = [this](const QString &field, const QString &input) { emit inputEntered(field, input); };
    m_state.leave = [this](const QString &field) {
        if (!m_state.rejected.contains(field))
            m_state.inputs.remove(field);
    };
    m_state.fix
        = [this](const QString &field, const Core::FormIssue &issue) { applyFix(field, issue); };
    m_state.run = [this](const QString &action) { emit actionRequested(action); };
    m_state.toggle = [this](const QString &group) {
        if (!m_state.unfolded.remove(group))
            m_state.unfolded << group;
        refresh();
    };
    connect(&theme, &Theme::changed, this, &ConfForm::refresh);
    whenLanguageChanges(this, [this] {
        setAccessibleName(tr("Form"));
        m_shape.clear();
        refresh();
    });
}

void ConfForm::show(const Core::SettingsForm &form, const std::optional<Core::QuorumTiming> &timing,
                    bool readOnly)
{
    m_form = form;
    m_timing = timing;
    m_state.readOnly = readOnly;
    m_state.rejected.removeIf([&](const auto &entry) { return !form.field(entry.key()); });
    unfoldIssues(Core::Severity::Error);
    refresh();
}

// A fold opens once for its errors, so that the user can close it again.
void ConfForm::unfoldIssues(Core::Severity least)
{
    QSet<QString> folds;
    Core::visitGroups(std::as_const(m_form.root), [&](const Core::FormGroup &group) {
        if (group.kind == Core::GroupKind::Fold && worstIssueIn(group, m_state) >= least)
            folds << group.id;
    });
    m_state.unfolded += folds - m_foldsWithErrors;
    m_foldsWithErrors = folds;
}

void ConfForm::keepInput(const QString &field, const QString &input,
                         const std::optional<Core::FormIssue> &error)
{
    m_state.inputs.removeIf(
        [this](const auto &entry) { return !m_state.rejected.contains(entry.key()); });
    m_state.inputs.insert(field, input);
    if (error)
        m_state.rejected.insert(field, *error);
    else
        m_state.rejected.remove(field);
}

void ConfForm::dropInputs()
{
    m_state.inputs.clear();
    m_state.rejected.clear();
}

void ConfForm::applyFix(const QString &field, const Core::FormIssue &issue)
{
    // The button is about to disappear.
    QWidget *editor = field.isEmpty() ? nullptr : widget()->findChild<QWidget *>(field);
    (editor ? editor : this)->setFocus(Qt::TabFocusReason);
    if (issue.fixInput.isEmpty())
        emit fixRequested(issue.fixEdits);
    else
        emit inputEntered(field, issue.fixInput);
}

bool ConfForm::revealIssue()
{
    const std::optional<Core::Severity> worst = worstIssueIn(m_form.root, m_state);
    if (!worst)
        return false;
    const Core::Severity least = std::min(*worst, Core::Severity::Error);
    m_foldsWithErrors.clear();
    unfoldIssues(least);
    refresh();
    QWidget *editor = nullptr;
    Core::visitFields(std::as_const(m_form.root), [&](const Core::FormField &field) {
        const QList<Core::FormIssue> issues = m_state.issuesOf(field);
        if (!editor && !issues.isEmpty() && issues.first().severity >= least)
            editor = widget()->findChild<QWidget *>(field.id);
    });
    (editor ? editor : this)->setFocus(Qt::TabFocusReason);
    const QString textName = least == Core::Severity::Error ? u"errorText"_s : u"warningText"_s;
    // Queued, because an opened fold has no geometry yet.
    if (QWidget *shown = editor ? editor : widget()->findChild<QWidget *>(textName))
        QTimer::singleShot(0, shown, [this, shown] { ensureWidgetVisible(shown); });
    return true;
}

QList<QWidget *> ConfForm::controls() const
{
    QList<QWidget *> all;
    appendControls(widget() ? widget()->layout() : nullptr, all);
    return all;
}

void ConfForm::refresh()
{
    if (!m_form.file && m_form.unavailable.isEmpty()) // nothing has been shown yet
        return;
    const QString shape = FormGroupView::shapeOf(m_form.root, m_state)
        + Core::rendered(m_form.unavailable) + QString::number(int(m_state.readOnly));
    if (std::exchange(m_shape, shape) != shape)
        rebuild();
    else if (m_view)
        m_view->fill(m_form.root);
    if (m_line)
        m_line->show(m_timing);
    QWidget *previous = this;
    for (QWidget *control : controls())
        setTabOrder(std::exchange(previous, control), control);
}

QWidget *ConfForm::buildContent()
{
    auto *content = new QWidget;
    content->setObjectName(u"panelText"_s);
    m_view = nullptr;
    m_line = nullptr;
    if (m_form.file) {
        m_view = new FormGroupView(m_form.root, m_state);
        content->setLayout(vbox({m_view, space}, 0, {0, 0, 8, 4}));
        if (m_timing && m_state.unfolded.contains(u"advanced"_s)) {
            m_line = new ConfTimingLine(m_state.theme);
            m_view->addToGroup(u"advanced"_s, m_line);
        }
        m_view->fill(m_form.root);
    } else {
        QToolButton *open = linkButton();
        open->setText(tr("Open the text"));
        connect(open, &QToolButton::clicked, this, &ConfForm::textRequested);
        content->setLayout(
            vbox({textLabel(Core::rendered(m_form.unavailable)), {open, 0, Qt::AlignLeft}, space}));
    }
    return content;
}

// Keeps the scroll position, the focus and the caret.
void ConfForm::rebuild()
{
    QWidget *focused = window()->focusWidget();
    const qsizetype position = controls().indexOf(focused);
    const QString name = position < 0 ? QString() : focused->objectName();
    const auto *typing = qobject_cast<QLineEdit *>(focused);
    const int caret = typing ? typing->cursorPosition() : 0;
    const int scrolled = verticalScrollBar()->value();
    const QHash<QString, QString> inputs = m_state.inputs; // losing the focus would drop one
    if (position >= 0)
        setFocus();
    m_state.inputs = inputs;
    if (QWidget *former = takeWidget())
        former->deleteLater(); // one of its buttons may be the caller
    QWidget *content = buildContent();
    arrangeCards();
    setWidget(content);
    verticalScrollBar()->setValue(scrolled);
    const QList<QWidget *> all = controls();
    if (position < 0 || all.isEmpty())
        return;
    QWidget *again = name.isEmpty() ? nullptr : content->findChild<QWidget *>(name);
    again = again ? again : all.at(std::min(position, all.size() - 1));
    again->setFocus(qobject_cast<QLineEdit *>(again) ? Qt::OtherFocusReason : Qt::TabFocusReason);
    if (auto *edit = qobject_cast<QLineEdit *>(again))
        edit->setCursorPosition(caret);
}

void ConfForm::arrangeCards()
{
    constexpr int widthOfTwoCards = 680;
    if (m_view)
        m_view->setCardsStacked(width() < m_state.theme.scaled(widthOfTwoCards));
}

void ConfForm::resizeEvent(QResizeEvent *event)
{
    arrangeCards();
    QScrollArea::resizeEvent(event);
}
} // namespace Gui
