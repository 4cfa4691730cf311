// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/runbook.h"

#include "core/action/run/planrunbook.h"
#include "core/setup/platform.h"

namespace Core
{
using namespace Qt::StringLiterals;

QString setupRunbook(const SetupState &state)
{
    const SetupSpec &spec = state.spec;
    QString text = u"# %1\n\n%2\n"_s.arg(
        rendered(Message::tr("Setup of cluster %1", {spec.clusterName})),
        rendered(Message::tr("Run each command as root on the machine named in its prompt. The "
                             "lines that start with + or - show the changes to a file.")));
    for (const Stage &stage : platformOf(state).stages) {
        const std::vector<Step> steps = stage.allSteps(spec);
        if (steps.empty())
            continue;
        text += u"\n## %1\n\n%2\n"_s.arg(rendered(stage.title), rendered(stage.purpose));
        text += stepsAsMarkdown(steps);
    }
    return text;
}
} // namespace Core
