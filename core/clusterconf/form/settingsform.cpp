// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/settingsform.h"

#include "core/clusterconf/conffiles.h"
#include "core/clusterconf/form/cmanform.h"
#include "core/clusterconf/form/corosyncform.h"
#include "core/clusterconf/form/fieldinput.h"

#include <algorithm>

namespace Core
{
namespace
{
// Each of these elements adds rows, and the window builds them all at once.
bool hasTooManyRows(const SettingsFile &file)
{
    constexpr qsizetype mostElements = 120;
    return std::ranges::count_if(file.elements(),
                                 [](const ConfElement &element) {
                                     const QString &name = element.name;
                                     return name == u"clusternode" || name == u"nodelist.node"
                                         || name == u"method" || name == u"device"
                                         || name == u"fencedevice" || name == u"heuristic";
                                 })
        > mostElements;
}

SettingsForm missingForm(Message why)
{
    SettingsForm form;
    form.unavailable = std::move(why);
    return form;
}
} // namespace

SettingsForm SettingsForm::of(const ConfText &text, ConfSyntax syntax, const LintContext &context)
{
    const Message tooLarge = Message::tr("This file is too large for the form. Edit it as text.");
    if (text.text.size() > largestClusterConf)
        return missingForm(tooLarge);
    SettingsForm form;
    form.file = SettingsFile::read(text, syntax);
    if (!form.file || (form.file->document() && form.file->at(0).name != u"cluster"))
        return missingForm(Message::tr("The file is not well-formed. Correct it as text first."));
    if (hasTooManyRows(*form.file))
        return missingForm(tooLarge);
    FormBuilder builder(form.file);
    form.root.groups
        = syntax == ConfSyntax::Cman ? cmanGroups(builder) : corosyncGroups(builder, context);
    if (std::optional<FormGroup> other = builder.otherSettings())
        form.root.groups.push_back(*std::move(other));
    return form;
}

const FormField *SettingsForm::field(const QString &id) const
{
    const FormField *found = nullptr;
    visitFields(root, [&](const FormField &candidate) {
        if (candidate.id == id)
            found = &candidate;
    });
    return found;
}

const FormAction *SettingsForm::action(const QString &id) const
{
    const FormAction *found = nullptr;
    const auto search = [&](const QList<FormAction> &actions) {
        if (const auto at = std::ranges::find(actions, id, &FormAction::id); at != actions.end())
            found = &*at;
    };
    visitGroups(root, [&](const FormGroup &group) {
        search(group.actions);
        for (const FormRow &row : group.rows)
            search(row.actions);
    });
    return found;
}

FieldEdit editField(const SettingsForm &form, const FormField &field, const QString &input)
{
    const QString &text = form.file->text();
    if (field.locked || input == inputOf(field))
        return {text};
    if (!field.choices.isEmpty()) {
        const auto choice = std::ranges::find(field.choices, input, &FormChoice::value);
        if (choice == field.choices.end())
            return {text};
        if (choice->recipe)
            return {.text = text, .recipe = choice->recipe};
    }
    const auto value = valueOfInput(field, input);
    if (!value)
        return {.text = text, .issue = value.error()};
    // Writing the same value could change the way in which it is escaped.
    const bool isSame = field.isSet && !value->isEmpty() && *value == field.stored;
    return {isSame ? text : field.write(*value)};
}
} // namespace Core
