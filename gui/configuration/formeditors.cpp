// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/formeditors.h"

#include "core/clusterconf/form/fieldinput.h"
#include "gui/actions/actiontext.h"
#include "gui/base/widgets.h"
#include "gui/configuration/formtext.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QLineEdit>
#include <QRadioButton>
#include <QWheelEvent>

#include <algorithm>

namespace Gui
{
namespace
{
using Core::FieldKind;
using Core::FormField;

class FormEditors
{
    Q_DECLARE_TR_FUNCTIONS(Gui::FormEditors)
};

// Scrolling through the form must not change the setting under the pointer.
class WheellessComboBox : public QComboBox
{
protected:
    void wheelEvent(QWheelEvent *event) override { event->ignore(); }
};

QWidget *makeLineEditor(const FormField &field, const FormState &state)
{
    constexpr int numberWidth = 68;
    constexpr int widestText = 320; // fits an IPv6 address
    auto *edit = new QLineEdit;
    edit->setMinimumWidth(state.theme.scaled(numberWidth));
    edit->setMaximumWidth(state.theme.scaled(isNumericField(field) ? numberWidth : widestText));
    if (field.kind == FieldKind::Password)
        edit->setEchoMode(QLineEdit::Password);
    QObject::connect(edit, &QLineEdit::textEdited, edit,
                     [&state, id = field.id](const QString &text) { state.enter(id, text); });
    QObject::connect(edit, &QLineEdit::editingFinished, edit,
                     [&state, id = field.id] { state.leave(id); });
    return edit;
}

QWidget *makeAlternativesEditor(const FormField &field, const FormState &state)
{
    auto *box = new QWidget;
    box->setLayout(hbox({}, 16));
    for (const Core::FormChoice &choice : field.choices) {
        auto *button = new QRadioButton;
        button->setObjectName(field.id + u'/' + choice.value);
        box->layout()->addWidget(button);
        QObject::connect(button, &QRadioButton::clicked, button,
                         [&state, id = field.id, value = choice.value] { state.enter(id, value); });
    }
    return box;
}

QWidget *makeEditorOfKind(const FormField &field, const FormState &state)
{
    if (field.kind == FieldKind::Alternative)
        return makeAlternativesEditor(field, state);
    if (field.kind == FieldKind::Flag) {
        auto *box = new QCheckBox;
        QObject::connect(box, &QCheckBox::clicked, box, [&state, id = field.id](bool on) {
            state.enter(id, QString::number(on ? 1 : 0));
        });
        return box;
    }
    if (field.kind != FieldKind::Choice)
        return makeLineEditor(field, state);
    auto *combo = new WheellessComboBox;
    combo->setFocusPolicy(Qt::StrongFocus);
    combo->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    combo->setMinimumWidth(state.theme.scaled(96));
    QObject::connect(combo, &QComboBox::activated, combo, [&state, combo, id = field.id] {
        state.enter(id, combo->currentData().toString());
    });
    return combo;
}

QString localizedInput(const FormField &field, QString input)
{
    return field.kind == FieldKind::Milliseconds ? input.replace(u'.', QLocale().decimalPoint())
                                                 : input;
}

QString placeholderOf(const FormField &field)
{
    if (field.kind == FieldKind::Password)
        return field.isSet ? FormEditors::tr("Hidden; type to replace")
                           : FormEditors::tr("Not set");
    if (field.byDefault.isEmpty() && isNumericField(field) && !field.required)
        return FormEditors::tr("auto");
    return localizedInput(field, Core::inputFor(field, field.byDefault));
}

void fillLineEditor(QLineEdit &edit, const FormField &field, const FormState &state)
{
    const QString text = state.inputs.value(field.id, localizedInput(field, Core::inputOf(field)));
    if (edit.text() != text) {
        edit.setText(text);
        if (!edit.hasFocus())
            edit.setCursorPosition(0); // else a narrow field hides the start of the value
    }
    edit.setPlaceholderText(placeholderOf(field));
    edit.setReadOnly(state.readOnly);
    const QList<Core::FormIssue> issues = state.issuesOf(field);
    const bool isWrong = std::ranges::any_of(issues, [](const Core::FormIssue &issue) {
        return issue.severity >= Core::Severity::Error;
    });
    setStyleProperty(edit, "wanted", isWrong);
    setStyleProperty(edit, "doubtful", !isWrong && !issues.isEmpty());
    setStyleProperty(edit, "edited", field.changed && issues.isEmpty());
}

void fillChoiceEditor(QComboBox &combo, const FormField &field)
{
    while (combo.count() > field.choices.size())
        combo.removeItem(combo.count() - 1);
    for (int i = 0; i < field.choices.size(); ++i) {
        if (i == combo.count())
            combo.addItem({});
        combo.setItemText(i, Core::rendered(field.choices[i].text));
        combo.setItemData(i, field.choices[i].value);
    }
    const auto current
        = std::ranges::find(field.choices, Core::inputOf(field), &Core::FormChoice::value);
    combo.setCurrentIndex(int(current - field.choices.begin()));
}

void fillAlternatives(QWidget &box, const FormField &field)
{
    const QList<QRadioButton *> buttons = box.findChildren<QRadioButton *>();
    for (int i = 0; i < buttons.size(); ++i) {
        buttons[i]->setText(formButtonText(field.choices.at(i).text));
        buttons[i]->setAccessibleName(FormEditors::tr("%1: %2").arg(
            Core::rendered(field.name), Core::rendered(field.choices.at(i).text)));
        if (field.choices.at(i).value == Core::inputOf(field))
            buttons[i]->setChecked(true);
    }
}

bool isInSeconds(const FormField &field)
{
    return field.kind == FieldKind::Seconds || field.kind == FieldKind::Milliseconds;
}
} // namespace

bool isNumericField(const FormField &field)
{
    return field.kind == FieldKind::Number || isInSeconds(field);
}

QString fieldSuffix(const FormField &field)
{
    if (isInSeconds(field))
        return QStringLiteral("s");
    return field.kind == FieldKind::Flag ? QString() : Core::rendered(field.caption);
}

QWidget *makeFieldEditor(const FormField &field, const FormState &state)
{
    QWidget *editor = makeEditorOfKind(field, state);
    editor->setObjectName(field.id);
    return editor;
}

void fillFieldEditor(QWidget &editor, const FormField &field, const FormState &state)
{
    const QString name = Core::rendered(field.name);
    editor.setAccessibleName(isInSeconds(field) ? FormEditors::tr("%1, in seconds").arg(name)
                                                : name);
    const QString help = formSentence(field.help);
    QStringList description;
    for (const Core::FormIssue &issue : state.issuesOf(field))
        description << formSentence(issue.text);
    editor.setAccessibleDescription(description.isEmpty() ? help : description.join(u'\n'));
    editor.setToolTip(ActionText::plainToolTip(help));
    if (auto *edit = qobject_cast<QLineEdit *>(&editor))
        return fillLineEditor(*edit, field, state);
    editor.setEnabled(!state.readOnly && !field.locked);
    if (auto *combo = qobject_cast<QComboBox *>(&editor)) {
        fillChoiceEditor(*combo, field);
    } else if (auto *box = qobject_cast<QCheckBox *>(&editor)) {
        box->setText(formButtonText(field.caption));
        box->setChecked(Core::inputOf(field) == u"1");
    } else {
        fillAlternatives(editor, field);
    }
}
} // namespace Gui
