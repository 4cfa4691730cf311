// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintversion.h"

#include "core/clusterconf/meaning.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr auto version = u"config_version";

bool isPlainVersion(const QString &value)
{
    return !value.isEmpty()
        && std::all_of(value.begin(), value.end(), [](QChar c) { return c >= u'0' && c <= u'9'; });
}

std::optional<Fix> versionRaiseFix(const LintSheet &sheet, quint32 above)
{
    const Expected<TextEdit> edit = versionRaiseEdit(sheet.document, above);
    if (!edit)
        return std::nullopt;
    return Fix{
        Message::tr("set %1 to %2", {QStringLiteral("config_version"), QString::number(above + 1)}),
        {*edit}};
}

void reportInvalidVersion(LintSheet &sheet, const QString &value)
{
    const bool tooLarge = isPlainVersion(value) && !leadingNumber(value);
    sheet.addIssue(
        "C02", Severity::Blocker, sheet.place(0, version), "pmxcfs dcdb.c, cman",
        tooLarge ? Message::tr("config_version %1 exceeds the maximum of %2",
                               {value, QString::number(highestVersion)})
                 : Message::tr("config_version must be a positive integer, not “%1”", {value}),
        Message::tr("cman and pmxcfs store it in 32 bits; an invalid value is read as 0 and "
                    "the file is silently ignored"),
        tooLarge ? std::nullopt : versionRaiseFix(sheet, sheet.context.highestKnown()));
}

void checkVersionNumber(LintSheet &sheet)
{
    const ConfAttribute *attribute = sheet.document.root().attribute(version);
    if (!attribute)
        return; // already reported by the schema validation
    const std::optional<int> number = leadingNumber(attribute->value);
    if (!number || *number <= 0) {
        reportInvalidVersion(sheet, attribute->value);
        return;
    }
    if (!isPlainVersion(attribute->value))
        sheet.addIssue("C02", Severity::Warning, attribute->range, "cman",
                       Message::tr("config_version “%1” is read as %2",
                                   {attribute->value, QString::number(*number)}),
                       {}, sheet.setting(0, attribute->name, QString::number(*number)));
    const quint32 known = sheet.context.highestKnown();
    if (quint32(*number) <= known)
        sheet.addIssue(
            "C02", Severity::Blocker, attribute->range, "cman_tool(8)",
            Message::tr("config_version %1 must be above %2",
                        {QString::number(*number), QString::number(known)}),
            Message::tr("cman keeps the old version, even though the activation reports OK"),
            versionRaiseFix(sheet, known));
}

void checkClusterNameLength(LintSheet &sheet)
{
    constexpr qsizetype longest = 15;
    const QString name = sheet.document.root().value(u"name");
    if (name.toUtf8().size() > longest)
        sheet.addIssue("C03", Severity::Error, sheet.place(0, u"name"), "cman(5)",
                       Message::tr("the cluster name “%1” is longer than %2 characters",
                                   {name, QString::number(longest)}),
                       cmanWillNotStart());
    else if (sheet.document.root().attribute(u"name") && name.isEmpty())
        sheet.addIssue("C03", Severity::Error, sheet.place(0, u"name"), "cman(5)",
                       Message::tr("the cluster has no name"), cmanWillNotStart());
}

void checkPeerFileMatches(LintSheet &sheet)
{
    if (sheet.context.otherFile && *sheet.context.otherFile != sheet.document.bytes())
        sheet.addIssue("C15", Severity::Error, sheet.place(0), "pmxcfs",
                       Message::tr("the file differs on the other node"),
                       Message::tr("cman reads the local copy on each node, so the configurations "
                                   "would differ after the next start"));
}
} // namespace

void checkConfVersion(LintSheet &sheet)
{
    checkVersionNumber(sheet);
    checkClusterNameLength(sheet);
    checkPeerFileMatches(sheet);
}

// A removed element has no position in this text, so it is reported at the root.
void checkEffectsOnRunningCluster(LintSheet &sheet)
{
    if (!sheet.context.running)
        return;
    for (const ConfChange &change : changesOf(*sheet.context.running, sheet.document)) {
        sheet.addIssue("C16", Severity::Note, sheet.place(0),
                       "qdisk(5), RHEL 6 Cluster Administration 9.4", change.text,
                       effectText(change.effect));
        sheet.findings.last().span = change.after.value_or(*sheet.findings.last().span);
    }
}
} // namespace Core
