// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/configurationadvice.h"

#include "core/clusterconf/lintfacts.h"
#include "core/model/health/checkproblems.h"

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// A lint result names its node, device or key first.
QString subjectOfLintResult(const Finding &result)
{
    if (!result.about.isEmpty() || result.text.args.isEmpty())
        return result.about.text();
    const QString *name = std::get_if<QString>(&result.text.args.first());
    return name ? *name : QString();
}

Problem lintAdvice(const Finding &result, EvidenceRef file)
{
    file.firstLine = file.lastLine = result.span ? result.span->line : 0;
    return {.subject = subjectOfLintResult(result),
            .state = VerdictState::Ok,
            .title = result.text,
            .consequence = result.reason,
            .evidence = {file},
            .nextStep = result.fix ? result.fix->title : Message(),
            .node = result.about,
            .guest = result.guest,
            .specificCode = result.id};
}
} // namespace

void ConfigurationAdvice::update(const ClusterSnapshot &snapshot,
                                 const std::function<QByteArray(const EvidenceRef &)> &output)
{
    const auto node = std::ranges::find_if(snapshot.machines, [&snapshot](const Machine &machine) {
        return machine.configuration.known()
            && machine.configuration.value == snapshot.configuration;
    });
    if (!output || node == snapshot.machines.end())
        return;
    const EvidenceRef &file = node->configuration.evidence;
    const QByteArray text = output(file);
    LintContext context = lintFacts(snapshot);
    context.knownVersions.clear(); // these two fields only matter for an edit
    context.holders.clear();
    if (text.isEmpty() || (text == m_text && context == m_context))
        return;
    m_text = text;
    m_context = context;

    const bool isXml = text.trimmed().startsWith('<');
    const QList<Finding> results
        = (isXml ? lint(text, context) : lintCorosync(text, context)).findings;
    m_problems.clear();
    for (const Finding &result : results) {
        if (result.severity != Severity::Note)
            m_problems << lintAdvice(result, file);
    }
    numberRepeatedIds(m_problems);
    for (Problem &problem : m_problems) {
        problem.subject = problem.id().replace(u':', u'/');
        problem.specificCode = u"configuration.warning"_s;
    }
}
} // namespace Core
