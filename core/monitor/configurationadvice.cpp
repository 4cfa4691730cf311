// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/configurationadvice.h"

#include "core/clusterconf/lintfacts.h"
#include "core/model/health/raised.h"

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

Problem lintAdvice(const Finding &result, const QString &subject, EvidenceRef file)
{
    file.firstLine = file.lastLine = result.span ? result.span->line : 0;
    return {.kind = ProblemKind::ConfigurationWarning,
            .subject = subject,
            .title = result.text,
            .consequence = result.reason,
            .evidence = {file},
            .nextStep = result.fix ? result.fix->title : Message(),
            .node = result.about,
            .guest = result.guest};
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
    QHash<QString, int> counts;
    for (const Finding &result : results) {
        if (result.severity == Severity::Note)
            continue;
        QString name = subjectOfLintResult(result);
        if (const int count = ++counts[result.id + u':' + name]; count > 1)
            name += u'/' + QString::number(count);
        const QString subject
            = name.isEmpty() ? result.id : result.id + u'/' + name.replace(u':', u'/');
        m_problems << lintAdvice(result, subject, file);
    }
    raiseProblems(m_problems);
}
} // namespace Core
