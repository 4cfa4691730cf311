// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/planrunbook.h"

#include "core/action/safety/verbcommand.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// An indented block cannot be closed by its content, unlike a fenced one.
QString asMarkdownBlock(QString text)
{
    return u"\n    "_s + text.replace(u'\n', u"\n    "_s) + u'\n';
}
} // namespace

QString stepsAsMarkdown(const std::vector<Step> &steps)
{
    QString text;
    for (const Step &step : steps)
        text
            += u"\n### "_s + rendered(step.info.title) + u'\n' + asMarkdownBlock(step.info.preview);
    return text;
}

QString planRunbook(const ActionPlan &plan, const QString &cluster)
{
    QString text = u"# %1 (%2)\n"_s.arg(rendered(plan.title), cluster);
    for (const Finding &finding : plan.findings)
        text += asMarkdownBlock(rendered(finding.text));
    return withClusterName(text + stepsAsMarkdown(plan.steps), cluster);
}
} // namespace Core
