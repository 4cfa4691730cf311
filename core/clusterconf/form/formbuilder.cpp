// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/formbuilder.h"

#include "core/clusterconf/elementhelp.h"
#include "core/clusterconf/meaningwords.h"
#include "core/clusterconf/secretmask.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
FormBuilder::FormBuilder(std::shared_ptr<const SettingsFile> settings) : file(std::move(settings))
{
    markShown(file->versionPlace());
}

void FormBuilder::markShown(const SettingPlace &place)
{
    m_shown.insert({place.element, place.key});
}

FormField FormBuilder::bound(const SettingPlace &place, FormField field)
{
    markShown(place);
    if (const ConfAttribute *attribute = file->attribute(place)) {
        field.isSet = true;
        field.stored = attribute->value;
    }
    // A command line may contain a password.
    if (field.kind == FieldKind::Text && !secretRanges(field.stored).isEmpty())
        field.kind = FieldKind::Password;
    if (field.kind == FieldKind::Password)
        field.stored.clear();
    if (!field.choices.isEmpty()) {
        const QString current = field.isSet ? field.stored : field.byDefault;
        if (std::ranges::count(field.choices, current, &FormChoice::value) == 0)
            field.choices.append(
                {current,
                 current.isEmpty() ? Message::tr("Not set") : verbatimText(shownValue(current))});
    }
    if (field.help.isEmpty() && file->document() && field.kind != FieldKind::Flag
        && field.kind != FieldKind::Milliseconds) // their help describes the stored form
        field.help = helpTextOf(
            place.element < 0 ? place.optionalSection : file->at(place.element).name, place.key);
    field.range = file->rangeOf(place);
    field.write = [settings = file, place](const QString &value) {
        return settings->withValue(place, value);
    };
    return field;
}

FormRow FormBuilder::row(const SettingPlace &place, FormField field)
{
    const Message label = field.name;
    return {label, {bound(place, std::move(field))}};
}

QStringList FormBuilder::valuesOfOthers(const QList<int> &elements, int except,
                                        const QString &key) const
{
    QStringList values;
    for (const int element : elements) {
        if (element != except)
            values << file->at(element).value(key);
    }
    return values;
}

std::optional<FormGroup> FormBuilder::otherSettings() const
{
    constexpr int mostListed = 40;
    FormGroup group{.id = u"other"_s, .kind = GroupKind::Fold, .title = {}};
    int count = 0;
    for (int i = 0; i < file->elements().size(); ++i) {
        const ConfElement &element = file->at(i);
        QStringList keys;
        for (const ConfAttribute &attribute : element.attributes) {
            if (!m_shown.contains({i, attribute.name}))
                keys << shownValue(attribute.name);
        }
        count += int(keys.size());
        // Values are left out, because an unknown one may be a secret.
        if (!keys.isEmpty() && group.rows.size() < mostListed)
            group.rows.append({.label = verbatimText(shownValue(element.name)),
                               .note = verbatimText(keys.mid(0, mostListed).join(u", "_s))});
    }
    if (count == 0)
        return std::nullopt;
    group.title
        = message(QT_TRANSLATE_N_NOOP("Core", "%n other setting(s), in the text only"), {}, count);
    return group;
}

Message verbatimText(const QString &text)
{
    return message("%1", {text});
}

Message settingOf(const Message &setting, const QString &owner)
{
    return message("%1 (%2)", {MessageList{setting}, shownValue(owner)});
}

QList<FormChoice> verbatimChoices(const QStringList &values)
{
    QList<FormChoice> choices;
    for (const QString &value : values)
        choices.append({value, verbatimText(shownValue(value))});
    return choices;
}

FormField tokenField(const QString &byDefault)
{
    return {.id = u"token"_s,
            .kind = FieldKind::Milliseconds,
            .name = Message::tr("Token timeout"),
            .help = Message::tr("A node that is silent for this long is considered lost."),
            .byDefault = byDefault,
            .least = 1,
            .most = longestFormMilliseconds,
            .whenRaised = Message::tr("Failures are detected later"),
            .whenLowered = Message::tr("Failures are detected sooner")};
}

FormField consensusField()
{
    return {.id = u"consensus"_s,
            .kind = FieldKind::Milliseconds,
            .name = Message::tr("Consensus timeout"),
            .help = Message::tr("The time that the nodes have to agree on a new membership."),
            .least = 1,
            .most = longestFormMilliseconds};
}
} // namespace Core
