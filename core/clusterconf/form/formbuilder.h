// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formparts.h"
#include "core/clusterconf/form/settingsfile.h"

#include <QSet>

namespace Core
{
// Binds the fields of a form to the settings of a file, and records which settings have none.
class FormBuilder
{
public:
    explicit FormBuilder(std::shared_ptr<const SettingsFile> settings);

    const std::shared_ptr<const SettingsFile> file;

    // Completes a field with the value at `place`, and with the function that writes it.
    FormField bound(const SettingPlace &place, FormField field);
    // The row of a single field, which has the field's name as its label.
    FormRow row(const SettingPlace &place, FormField field);
    void markShown(const SettingPlace &place); // for a setting that appears in a title
    // The values of a key in all of these elements except one.
    QStringList valuesOfOthers(const QList<int> &elements, int except, const QString &key) const;
    // Lists the settings without a field; none if there are none.
    std::optional<FormGroup> otherSettings() const;

private:
    QSet<std::pair<int, QString>> m_shown;
};

Message verbatimText(const QString &text); // a name or value, which is not translated
// "Address (node1)"
Message settingOf(const Message &setting, const QString &owner);
QList<FormChoice> verbatimChoices(const QStringList &values);
// The token timeout, which both kinds of file have.
FormField tokenField(const QString &byDefault);
FormField consensusField();
constexpr qint64 longestFormSeconds = 3'600;
constexpr qint64 longestFormMilliseconds = 600'000; // a longer one was meant as milliseconds
} // namespace Core
