// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/configurationadvice.h"

#include "core/clusterconf/lintfacts.h"
#include "core/model/health/checkproblems.h"

using namespace Qt::StringLiterals;

namespace Core
{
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
    QList<Finding> results = (isXml ? lint(text, context) : lintCorosync(text, context)).findings;
    results.removeIf([](const Finding &result) { return result.severity == Severity::Note; });
    for (Finding &result : results) {
        EvidenceRef lines = file;
        lines.firstLine = lines.lastLine = result.span ? result.span->line : 0;
        result.evidence = {lines};
    }
    m_problems = adviceFrom(results);
    for (qsizetype i = 0; i < m_problems.size(); ++i) {
        Problem &problem = m_problems[i];
        problem.subject = problem.id().replace(u':', u'/');
        problem.specificCode = u"configuration.warning"_s;
        if (const std::optional<Fix> &fix = results.at(i).fix)
            problem.nextStep = fix->title;
    }
}
} // namespace Core
