// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/formreview.h"

#include "core/clusterconf/corosyncmeaning.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/form/fieldinput.h"
#include "core/clusterconf/meaningwords.h"

#include <algorithm>

namespace Core
{
namespace
{
bool rangeHolds(const TextRange &range, qsizetype offset)
{
    return offset >= range.start && offset < range.end();
}

// The fields of the setting at a position. A device that two nodes share is on both cards.
QList<FormField *> fieldsAt(SettingsForm &form, const std::optional<TextSpan> &span,
                            TextRange FormField::*range = &FormField::range)
{
    QList<FormField *> found;
    if (span)
        visitFields(form.root, [&, offset = form.file->offsetOf(*span)](FormField &field) {
            if (rangeHolds(field.*range, offset))
                found << &field;
        });
    return found;
}

FormGroup &groupAt(SettingsForm &form, const std::optional<TextSpan> &span)
{
    FormGroup *innermost = &form.root;
    if (span)
        visitGroups(form.root, [&, offset = form.file->offsetOf(*span)](FormGroup &group) {
            if (std::ranges::any_of(group.ranges, [&](const TextRange &range) {
                    return rangeHolds(range, offset);
                }))
                innermost = &group;
        });
    return *innermost;
}

// `fixed` is the form after the finding's fix. A finding about a setting that is missing has no
// position of its own, so the fix shows which field it is about.
void placeFinding(SettingsForm &form, const Finding &finding, const SettingsForm &fixed)
{
    FormIssue issue{.severity = finding.severity, .text = finding.text, .reason = finding.reason};
    if (finding.fix) {
        issue.fixTitle = finding.fix->title;
        issue.fixEdits = finding.fix->edits;
    }
    QList<FormField *> changedByFix;
    if (fixed.file)
        visitFields(form.root, [&](FormField &field) {
            const FormField *after = fixed.field(field.id);
            if (after && after->name == field.name && after->stored != field.stored)
                changedByFix << &field;
        });
    QList<FormField *> fields = fieldsAt(form, finding.span);
    if (fields.isEmpty())
        fields = changedByFix.mid(0, 1);
    if (fields.isEmpty())
        fields = fieldsAt(form, finding.span, &FormField::owner);
    if (fields.isEmpty())
        groupAt(form, finding.span).issues << issue;
    for (FormField *field : std::as_const(fields)) {
        if (changedByFix.contains(field)) {
            const QString value = fixed.field(field->id)->stored;
            if (field->kind != FieldKind::Flag)
                issue.fixTitle = Message::tr("Set to %1", {MessageList{valueText(*field, value)}});
            else
                issue.fixTitle = inputFor(*field, value) == u"1" ? Message::tr("Turn on")
                                                                 : Message::tr("Turn off");
        }
        field->issues << issue;
    }
}

void placeFindings(FormReview &review, const ConfText &draft, ConfSyntax syntax,
                   const LintContext &context, const QList<Finding> &findings)
{
    constexpr int mostPlaced = 30; // the worst come first; the text lists them all
    for (const Finding &finding : findings) {
        if (finding.severity == Severity::Note)
            continue;
        ++(finding.severity == Severity::Warning ? review.warnings : review.errors);
        if (!review.form.file || review.errors + review.warnings > mostPlaced)
            continue;
        SettingsForm fixed;
        if (finding.fix) {
            ConfText text = draft;
            text.text = applied(draft.text, finding.fix->edits);
            fixed = SettingsForm::of(text, syntax, context);
        }
        placeFinding(review.form, finding, fixed);
    }
    // Any other result about a value that is not even valid would only distract.
    visitFields(review.form.root, [&](FormField &field) {
        std::optional<FormIssue> issue = storedValueIssue(field);
        if (!issue)
            return;
        // Only lint decides whether a file can be activated.
        issue->severity
            = field.issues.isEmpty() ? Severity::Warning : field.issues.first().severity;
        review.warnings += field.issues.isEmpty() ? 1 : 0;
        field.issues = {*issue};
    });
}

FormChange fieldChange(const FormField &before, const FormField &after, Effect effect)
{
    if (after.kind == FieldKind::Password || before.kind == FieldKind::Password)
        return {after.name, Message::tr("Changed"), effect};
    const Message values = message("%1 → %2",
                                   {MessageList{valueText(before, before.stored)},
                                    MessageList{valueText(after, after.stored)}});
    const auto number = [](const FormField &field) {
        bool isNumber = false;
        const qint64 value = (field.isSet ? field.stored : field.byDefault).toLongLong(&isNumber);
        return isNumber ? std::optional(value) : std::nullopt;
    };
    const std::optional<qint64> from = number(before);
    const std::optional<qint64> to = number(after);
    if (after.whenRaised.isEmpty() || !from || !to || from == to)
        return {after.name, values, effect};
    return {to > from ? after.whenRaised : after.whenLowered,
            Message::tr("%1: %2", {MessageList{after.name}, MessageList{values}}), effect};
}

// Uses the words and units of the form if the change is that of one field.
FormChange describeChange(SettingsForm &form, SettingsForm &opened, const ConfChange &change)
{
    const QList<FormField *> current = fieldsAt(form, change.after);
    for (const FormField *field : current + fieldsAt(opened, change.before)) {
        const FormField *before = opened.field(field->id);
        const FormField *after = form.field(field->id);
        if (!before || !after || before->name != after->name
            || (before->stored == after->stored && after->kind != FieldKind::Password))
            continue;
        visitFields(form.root, [&](FormField &any) {
            any.changed = any.changed || any.id == field->id || current.contains(&any);
        });
        return fieldChange(*before, *after, change.effect);
    }
    return {change.text, {}, change.effect};
}

QString writtenVersion(const SettingsForm &form)
{
    const ConfAttribute *version
        = form.file ? form.file->attribute(form.file->versionPlace()) : nullptr;
    return version ? shownValue(version->value) : QString();
}
} // namespace

FormReview reviewDraft(const ConfText &draft, const ConfText &opened, ConfSyntax syntax,
                       const LintContext &context, const QList<Finding> &findings)
{
    FormReview review;
    review.form = SettingsForm::of(draft, syntax, context);
    SettingsForm before = SettingsForm::of(opened, syntax, context);
    placeFindings(review, draft, syntax, context, findings);
    review.version = writtenVersion(review.form);
    review.openedVersion = writtenVersion(before);
    review.isCompared = review.form.file && before.file;
    if (!review.isCompared || draft.text == opened.text)
        return review;
    const SettingsFile &file = *review.form.file;
    const QList<ConfChange> changes = file.document()
        ? changesOf(*before.file->document(), *file.document())
        : changesOf(*before.file->corosync(), *file.corosync());
    constexpr qsizetype mostDescribed = 50;
    for (const ConfChange &change : changes) {
        if (change.after
            && rangeHolds(file.rangeOf(file.versionPlace()), file.offsetOf(*change.after)))
            continue;
        review.changes << (review.changes.size() < mostDescribed
                               ? describeChange(review.form, before, change)
                               : FormChange{change.text, {}, change.effect});
    }
    return review;
}
} // namespace Core
