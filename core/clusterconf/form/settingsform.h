// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formparts.h"
#include "core/clusterconf/form/settingsfile.h"
#include "core/clusterconf/lint.h"

namespace Core
{
// A cluster.conf or corosync.conf as settings. Pure; any thread.
struct SettingsForm {
    static SettingsForm of(const ConfText &text, ConfSyntax syntax,
                           const LintContext &context = {});

    std::shared_ptr<const SettingsFile> file; // null if the text has no form
    Message unavailable; // why it has none
    FormGroup root; // has no title; its issues belong to no other group

    // These return null for an unknown ID.
    const FormField *field(const QString &id) const;
    const FormAction *action(const QString &id) const;
};

// The result of an input in a field.
struct FieldEdit {
    QString text; // the whole file, which is unchanged if one of the next two is set
    std::optional<FormIssue> issue = {};
    std::optional<FormRecipe> recipe = {};
};
// The field must belong to the form. The input that it already has changes nothing.
FieldEdit editField(const SettingsForm &form, const FormField &field, const QString &input);
} // namespace Core
