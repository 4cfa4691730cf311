// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/splitbrain.h"

#include "core/action/drbd/splitbrain.h"
#include "core/action/drbd/splitbrainplan.h"
#include "core/base/terminal.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/splitsides.h"
#include "core/model/clusterkind.h"
#include "core/store/journal.h"

#include <QCoreApplication>

#include <limits>

namespace Ctl
{
using namespace Core;

namespace
{
struct RepairWords {
    ResourceName resource;
    std::optional<QString> discard, folder;
    QStringList save, giveUp;
    bool finish = false;
    bool leaveCopies = false; // in the folder, and the kept side's data in the volumes
    bool onlyPlans = false;
};

// What earlier repairs left behind. Who only plans concludes none that was cut short: it counts as
// ended here.
Expected<SplitBrainPast> pastOf(Session &session, const RepairWords &words)
{
    const auto entries = session.journal().entries(std::numeric_limits<int>::max()).result();
    return entries.map([&](QList<JournalEntry> all) {
        for (JournalEntry &entry : all) {
            if (words.onlyPlans && !entry.outcome)
                entry.outcome = Outcome{OutcomeKind::Unknown, -1, {}};
        }
        return splitBrainPast(all, session.profile().name, words.resource,
                              kindOf(*session.store().current()).haTool());
    });
}

// As the window proposes it: guests go on with what they wrote, where nobody else wrote there.
QStringList returningOf(const SplitBrain &brain, const SplitBrainWish &wish)
{
    QStringList back;
    for (const SplitSide &side : brain.sides) {
        if (side.node != wish.victim)
            continue;
        for (const SplitVolume &volume : side.mustSave.value_or(QList<SplitVolume>())) {
            if (!wish.giveUp.contains(volume.path()) && mayPutBack(brain, side.node, volume))
                back << volume.path();
        }
    }
    return back;
}

std::variant<Planner, int> repairPlanner(Session &session, const RepairWords &words)
{
    const std::optional<SplitBrain> brain
        = splitBrainOf(*session.store().current(), words.resource);
    if (brain && words.finish)
        return ended(NotAllowed,
                     Message::tr("The sides of %1 are apart: say which is given up, --discard",
                                 {words.resource.text()}));
    const Expected<SplitBrainPast> past = pastOf(session, words);
    if (!past)
        return ended(NotWell, past.error().what);
    SplitBrainWish wish{words.resource, NodeName(words.discard.value_or(QString())),
                        words.folder.value_or(QString()), words.save, words.giveUp};
    wish.past = *past;
    if (brain && !words.leaveCopies)
        wish.putBack = returningOf(*brain, wish);
    return [wish](const ClusterSnapshot &now) { return planSplitBrain(wish, now); };
}

int tellSides(const ClusterProfile &profile, bool json)
{
    OneCluster cluster(profile, toAct);
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [&cluster, json] {
        const QList<SplitBrain> all = splitBrains(*cluster.session().store().current());
        if (json)
            writeTo(stdout, sidesDocument(cluster.session().profile().name, all));
        else
            say(sidesText(all));
        QCoreApplication::exit(all.isEmpty() ? Done : NotWell);
    });
    return QCoreApplication::exec();
}

std::optional<int> takeRepairWords(QStringList &arguments, RepairWords &words)
{
    std::optional<QString> save, giveUp;
    const std::pair<const char *, std::optional<QString> *> texts[]
        = {{"--discard", &words.discard},
           {"--folder", &words.folder},
           {"--save", &save},
           {"--give-up", &giveUp}};
    for (const auto &[name, text] : texts) {
        const QString option = QString::fromLatin1(name);
        if (!takeText(arguments, option, *text))
            return wrongUsage(Message::tr("%1 needs a text", {option}), "split-brain");
    }
    words.save = save.value_or(QString()).split(u',', Qt::SkipEmptyParts);
    words.giveUp = giveUp.value_or(QString()).split(u',', Qt::SkipEmptyParts);
    words.finish = arguments.removeAll(QStringLiteral("--finish")) > 0;
    words.leaveCopies = arguments.removeAll(QStringLiteral("--leave-copies")) > 0;
    return std::nullopt;
}
} // namespace

int runSplitBrain(const QStringList &given)
{
    QStringList arguments = given;
    RepairWords words;
    ActionOptions options;
    if (const std::optional<int> wrong = takeRepairWords(arguments, words))
        return *wrong;
    if (const std::optional<int> wrong = takeActionOptions(arguments, options, "split-brain"))
        return *wrong;
    const bool acts = words.finish != words.discard.has_value();
    if (arguments.size() != (acts ? 2 : 1) || (words.finish && words.discard))
        return wrongUsage(
            Message::tr(
                "one CLUSTER is needed; for a repair one RESOURCE too, and --discard or --finish"),
            "split-brain");
    const std::variant<ClusterProfile, int> profile = profileOf(arguments.at(0), "split-brain");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    if (!acts)
        return tellSides(std::get<ClusterProfile>(profile), options.json);
    words.resource = ResourceName(arguments.at(1));
    words.onlyPlans = options.plan;
    return runAction(
        std::get<ClusterProfile>(profile), options,
        MakePlanner([words](Session &session) { return repairPlanner(session, words); }),
        "split-brain");
}
} // namespace Ctl
