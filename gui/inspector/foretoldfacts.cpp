// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/foretoldfacts.h"

#include "core/model/nextfailure.h"
#include "core/model/verdicts.h"
#include "gui/base/words.h"

#include <QCoreApplication>

namespace Gui
{
namespace
{
struct ForetoldText {
    Q_DECLARE_TR_FUNCTIONS(Gui::ForetoldFacts)
};

// Empty if the timeline already contains the same sentence.
QString outcomeWords(const Core::Foretold &foretold)
{
    const Core::Message outcome = Core::outcomeOf(foretold);
    for (const Core::Consequence &line : foretold.timeline) {
        if (Core::sentenceOf(line) == outcome)
            return {};
    }
    return Core::rendered(outcome);
}
} // namespace

QString outcomeLine(const Core::Foretold &foretold)
{
    return Words::joined({Core::rendered(Core::sentenceOf(foretold)), outcomeWords(foretold)});
}

QList<Fact> timelineFacts(const Core::Foretold &foretold)
{
    QList<Fact> lines;
    for (const Core::Consequence &line : foretold.timeline)
        lines << Fact{{},
                      Words::joined({Core::rendered(Core::timeOf(line)),
                                     Core::rendered(Core::sentenceOf(line))})};
    return lines;
}

QList<Fact> foretoldFacts(const ClusterView &view)
{
    QList<Fact> facts;
    const QList<Core::Foretold> &single = view.health.failures;
    const QList<Core::Foretold> pairs
        = Core::hurtingPairs(single, *view.snapshot, view.replication);
    for (const Core::Foretold &foretold : single) {
        if (!foretold.designRisk)
            facts << Fact{{}, outcomeLine(foretold), toneOf(foretold.state)}
                  << timelineFacts(foretold);
    }
    if (!view.health.designRisks.isEmpty())
        facts << Fact{{}, ForetoldText::tr("Design risks (see the Failover page):")};
    for (const Core::Foretold &risk : view.health.designRisks) {
        if (risk.accepted)
            facts << Fact{
                {}, ForetoldText::tr("Accepted: %1").arg(outcomeLine(risk)), Tone::Neutral};
        else
            facts << Fact{{}, outcomeLine(risk), Tone::Warning};
    }
    if (!pairs.isEmpty())
        facts << Fact{{}, ForetoldText::tr("Double failures that are not covered:")};
    for (const Core::Foretold &pair : pairs)
        facts << Fact{{},
                      Words::joined({Core::rendered(Core::orderOf(pair.failures)),
                                     Core::rendered(Core::outcomeOf(pair))}),
                      toneOf(pair.state)};
    return facts;
}
} // namespace Gui
