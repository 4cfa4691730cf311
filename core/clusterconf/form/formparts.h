// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/document.h"

#include <functional>
#include <vector>

// The parts of the configuration form, without widgets. None of their texts contains a password.
namespace Core
{
// A change that needs several answers and steps on the nodes, so the form opens its recipe.
enum class FormRecipe : quint8 {
    QuorumDisk,
    GuestUnderHa,
    SecondLink,
    LinkAway,
    QuorumServer,
    QuorumServerAway,
};

struct FormIssue {
    Severity severity = Severity::Error;
    Message text;
    Message reason = {};
    Message fixTitle = {}; // empty if there is no fix
    QString fixInput = {}; // the fix enters this in the field, or else
    QList<TextEdit> fixEdits = {}; // applies these edits to the text of the form
    friend bool operator==(const FormIssue &, const FormIssue &) = default;
};

enum class FieldKind : quint8 {
    Text,
    Word, // printable ASCII, without the spaces and signs that corosync reads as syntax
    Address, // an IP address or a host name
    Password, // is replaced, but never shown
    Number,
    Seconds, // entered and stored as whole seconds
    Milliseconds, // entered as seconds with up to three decimals, and stored as milliseconds
    Flag, // "1" or "0"
    Choice,
    Alternative, // a Choice whose few options are all in view
};

struct FormChoice {
    QString value;
    Message text;
    std::optional<FormRecipe> recipe = {};
};

struct FormField {
    QString id = {}; // unique in its form, and independent of the values
    FieldKind kind = FieldKind::Text;
    Message name; // complete without its row: "Fence delay (node1)"
    Message caption = {}; // the text of a checkbox, or the words after another field
    Message help = {};
    bool isSet = false;
    QString stored = {}; // as in the file; empty for a password
    QString byDefault = {}; // as it would be stored; empty if there is none or it is unknown
    bool required = false;
    bool locked = false; // another setting determines the value
    qint64 least = 0; // the range of a number, as stored
    qint64 most = 0;
    QList<FormChoice> choices = {};
    QStringList taken = {}; // values of other nodes, which this one must not repeat
    Message whenRaised = {}; // the consequence of a higher or lower number
    Message whenLowered = {};
    TextRange range = {}; // of the setting; empty if it is not set
    TextRange owner = {}; // an element whose other issues are shown at this field
    // Returns the whole text with this stored value. An empty value removes the setting.
    std::function<QString(const QString &value)> write = {};

    bool changed = false; // differs from the opened file
    QList<FormIssue> issues = {};
};

struct FormAction {
    QString id; // names its subject, so that a repeated click cannot reach another one
    Message text;
    Message name; // complete without its row
    std::optional<FormRecipe> recipe = {};
    std::function<QString()> apply = {}; // returns the whole text; unset for a recipe
};

struct FormRow {
    Message label;
    QList<FormField> fields = {};
    QList<FormAction> actions = {};
    Message note = {};
};

enum class GroupKind : quint8 { Section, Card, Part, Fold };

// Shown in this order: title, issues, rows, groups, actions.
struct FormGroup {
    QString id;
    GroupKind kind = GroupKind::Section;
    Message title;
    Message note = {};
    QList<FormRow> rows = {};
    std::vector<FormGroup> groups = {};
    QList<FormAction> actions = {};
    QList<TextRange> ranges = {}; // the elements that the group stands for
    QList<FormIssue> issues = {}; // those that belong to none of its fields
};

// Calls `visit` for the group and all groups in it, outer ones first.
template <typename Group, typename Visit> void visitGroups(Group &group, const Visit &visit)
{
    visit(group);
    for (auto &inner : group.groups)
        visitGroups(inner, visit);
}

template <typename Group, typename Visit> void visitFields(Group &group, const Visit &visit)
{
    visitGroups(group, [&](auto &inner) {
        for (auto &row : inner.rows) {
            for (auto &field : row.fields)
                visit(field);
        }
    });
}
} // namespace Core
