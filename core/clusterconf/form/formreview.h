// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/settingsform.h"
#include "core/clusterconf/meaning.h"

namespace Core
{
struct FormChange {
    Message title; // the consequence or the setting: "Failures are detected sooner"
    Message detail; // "Token timeout: 54 s → 15 s"; empty if the title says it all
    Effect effect = Effect::Live;
    friend bool operator==(const FormChange &, const FormChange &) = default;
};

// The form of a draft, with the lint results beside their fields, and its changes.
struct FormReview {
    SettingsForm form;
    QList<FormChange> changes; // without that of the version
    bool isCompared = false; // false if the draft or the opened file has no form
    QString openedVersion; // as written; empty if the file has no config_version
    QString version;
    int errors = 0;
    int warnings = 0;
};
// `findings` are the lint results of the draft. Pure; any thread.
FormReview reviewDraft(const ConfText &draft, const ConfText &opened, ConfSyntax syntax,
                       const LintContext &context, const QList<Finding> &findings);
} // namespace Core
