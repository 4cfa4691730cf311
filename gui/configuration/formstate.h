// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formparts.h"
#include "gui/base/theme.h"

#include <QHash>
#include <QSet>

namespace Gui
{
// What the widgets of the configuration form share, besides the settings that they show.
struct FormState {
    const Theme &theme;
    bool readOnly = false;
    QSet<QString> unfolded = {}; // IDs of groups
    // By field ID, the text that stays as it was typed: that of the field being edited, and any
    // that is wrong and therefore not in the draft.
    QHash<QString, QString> inputs = {};
    QHash<QString, Core::FormIssue> rejected = {};

    std::function<void(const QString &field, const QString &input)> enter = {};
    std::function<void(const QString &field)> leave = {};
    // `field` is empty for the issue of a group.
    std::function<void(const QString &field, const Core::FormIssue &issue)> fix = {};
    std::function<void(const QString &action)> run = {};
    std::function<void(const QString &group)> toggle = {};

    QList<Core::FormIssue> issuesOf(const Core::FormField &field) const
    {
        const auto issue = rejected.constFind(field.id);
        return issue == rejected.constEnd() ? field.issues : QList{*issue};
    }
};
} // namespace Gui
