// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lint.h"

#include "core/clusterconf/lintcorosync.h"
#include "core/clusterconf/lintfence.h"
#include "core/clusterconf/lintfencemethods.h"
#include "core/clusterconf/lintfile.h"
#include "core/clusterconf/lintnodes.h"
#include "core/clusterconf/lintquorumdisk.h"
#include "core/clusterconf/lintservices.h"
#include "core/clusterconf/lintstartup.h"
#include "core/clusterconf/lintversion.h"
#include "core/clusterconf/lintvotes.h"
#include "core/clusterconf/schema.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr qsizetype largest = 1024 * 1024; // bytes; other programs may accept more

LintResult unreadableFileResult(const char *source, std::optional<TextSpan> at, Message what,
                                Message reason = {})
{
    LintResult result;
    result.findings << Finding{
        u"C01"_s, Severity::Blocker, std::move(what), {}, at, QString::fromLatin1(source),
        {},       std::move(reason)};
    return result;
}

constexpr auto rules = {checkConfFile,
                        checkConfVersion,
                        checkConfNodes,
                        checkConfVotes,
                        checkConfNetwork,
                        checkConfQuorumDisk,
                        checkConfFencing,
                        checkFenceMethods,
                        checkFenceDaemon,
                        checkServices,
                        checkEffectsOnRunningCluster,
                        checkStartup};
} // namespace

quint32 LintContext::highestKnown() const
{
    return knownVersions.isEmpty()
        ? 0
        : *std::max_element(knownVersions.cbegin(), knownVersions.cend());
}

LintResult lint(QByteArrayView bytes, const LintContext &context)
{
    const Expected<Document> document = Document::fromBytes(bytes);
    return document ? lint(*document, context) : lint(document.error(), bytes.size());
}

LintResult lint(const Error &unreadable, qsizetype size)
{
    // As in every other finding, the position is in the span and not in the text.
    const bool hasProblem = unreadable.position && !unreadable.position->problem.isEmpty();
    return unreadableFileResult(
        "XML 1.0", placeOf(unreadable), hasProblem ? unreadable.position->problem : unreadable.what,
        size > largest ? Message()
                       : Message::tr("the daemons cannot read this file; if it is "
                                     "already active, cman will fail at its next start"));
}

LintResult lint(const Document &document, const LintContext &context)
{
    LintSheet sheet(document, context);
    LintResult result;
    result.wellFormed = true;
    const SchemaVerdict verdict = schemaVerdict(document);
    result.schemaValid = verdict.valid;
    sheet.findings = verdict.findings;
    if (document.root().name == u"cluster") {
        for (const auto judge : rules)
            judge(sheet);
        result.timing = quorumTiming(document);
    }
    result.findings = sheet.findings;
    const auto rank = [](const Finding &finding) {
        return std::pair(-int(finding.severity), finding.span ? finding.span->line : 0);
    };
    std::stable_sort(result.findings.begin(), result.findings.end(),
                     [&](const auto &a, const auto &b) { return rank(a) < rank(b); });
    return result;
}

LintResult lintCorosync(QByteArrayView bytes, const LintContext &context)
{
    if (bytes.size() > largest)
        return unreadableFileResult(corosyncManual, TextSpan{1, 1, 1},
                                    Message::tr("the file is larger than %1", {Bytes{largest}}));
    const CorosyncText conf(QString::fromUtf8(bytes));
    if (conf.fault())
        return unreadableFileResult(corosyncManual, conf.span(conf.fault()->at),
                                    conf.fault()->what);
    LintResult result;
    result.wellFormed = true;
    result.findings = corosyncFindings(conf, context);
    std::stable_sort(result.findings.begin(), result.findings.end(),
                     [](const Finding &a, const Finding &b) { return a.severity > b.severity; });
    return result;
}
} // namespace Core
