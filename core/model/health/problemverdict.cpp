// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemverdict.h"

#include "core/base/shortlist.h"
#include "core/model/health/resourceterms.h"
#include "core/model/health/verdicts.h"

#include <QSet>

#include <algorithm>
#include <functional>

namespace Core
{
namespace
{
using ProblemRefs = QList<const Problem *>;
constexpr qsizetype subjectsInHeadline = 5;
constexpr qsizetype titlesInHeadline = 2;
constexpr qsizetype detailsInReason = 3;

ProblemRefs worstFirst(const Problems &problems, VerdictKind verdict)
{
    ProblemRefs found;
    for (const Problem &problem : problems) {
        if (problem.verdict == verdict)
            found << &problem;
    }
    std::ranges::stable_sort(found, std::ranges::greater(),
                             [](const Problem *problem) { return rank(problem->state); });
    return found;
}

template <typename Test> ProblemRefs thoseWith(ProblemRefs problems, Test test)
{
    problems.removeIf([&test](const Problem *problem) { return !test(*problem); });
    return problems;
}

ProblemRefs likeFirst(const ProblemRefs &problems)
{
    return thoseWith(problems, [first = problems.first()](const Problem &problem) {
        return problem.kind == first->kind && problem.state == first->state;
    });
}

QStringList namesOf(const ProblemRefs &problems)
{
    QStringList names;
    for (const Problem *problem : problems)
        names << problem->name;
    names.removeDuplicates();
    return names;
}

Verdict verdictOnSeveral(const ProblemRefs &problems, Message headline, Message reason)
{
    Verdict verdict{problems.first()->state, std::move(headline), std::move(reason), {}};
    for (const Problem *problem : problems)
        verdict.evidence << problem->evidence;
    return verdict;
}

// "101: its cause; 102: another"
Message detailsByName(const ProblemRefs &problems)
{
    Message text;
    for (const Problem *problem : problems.mid(0, detailsInReason)) {
        const Message one = Message::tr("%1: %2", {problem->name, MessageList{problem->detail()}});
        text = text.isEmpty() ? one : Message::tr("%1; %2", {MessageList{text}, MessageList{one}});
    }
    return text;
}

// A guest's name may follow its number: "101 mail".
bool namesSubjectOf(const QString &text, const Problem &problem)
{
    return text == problem.name || text.startsWith(problem.name + u' ');
}

// Whether the texts differ at most in the names of their subjects and in quantities.
bool saysTheSame(const Message &a, const Problem &ofA, const Message &b, const Problem &ofB)
{
    const auto isSameMessage
        = [&](const Message &x, const Message &y) { return saysTheSame(x, ofA, y, ofB); };
    const auto isSameArgument = [&](const Argument &x, const Argument &y) {
        if (x.index() != y.index())
            return false;
        if (const auto *list = std::get_if<MessageList>(&x))
            return std::ranges::equal(*list, std::get<MessageList>(y), isSameMessage);
        const auto *text = std::get_if<QString>(&x);
        return !text || x == y
            || (namesSubjectOf(*text, ofA) && namesSubjectOf(std::get<QString>(y), ofB));
    };
    return qstrcmp(a.source, b.source) == 0 && std::ranges::equal(a.args, b.args, isSameArgument);
}

// Removes and returns the problems of which the first one's text is true too.
template <typename Text> ProblemRefs takeAlike(ProblemRefs &problems, Text text)
{
    const auto isAlike = [first = problems.first(), text](const Problem &other) {
        return saysTheSame(std::invoke(text, *first), *first, std::invoke(text, other), other);
    };
    ProblemRefs alike = thoseWith(problems, isAlike);
    problems = thoseWith(problems, std::not_fn(isAlike));
    return alike;
}

Argument headlineNamesOf(const ProblemRefs &problems)
{
    return shortList(namesOf(problems), subjectsInHeadline - 1);
}

// A title may name a node, such as the one with the current data, so it stands only for the
// subjects of which it is true.
Message headlineOfSeveral(ProblemRefs problems)
{
    Message headline;
    for (qsizetype count = 0; count < titlesInHeadline && !problems.isEmpty(); ++count) {
        const ProblemRefs alike = takeAlike(problems, &Problem::title);
        Message title = alike.first()->title;
        if (alike.size() > 1)
            title = Message::tr("%1 (also affected: %2)",
                                {MessageList{title}, headlineNamesOf(alike.mid(1))});
        headline
            = count == 0 ? title : message("%1 · %2", {MessageList{headline}, MessageList{title}});
    }
    return problems.isEmpty() ? headline
                              : Message::tr("%1 · other problems: %2",
                                            {MessageList{headline}, headlineNamesOf(problems)});
}

// A detail that is not true of every subject gets the name of its own.
Message reasonOfSeveral(const ProblemRefs &problems)
{
    ProblemRefs unlike = problems;
    takeAlike(unlike, &Problem::detail);
    if (unlike.isEmpty())
        return problems.first()->detail();
    return detailsByName(
        thoseWith(problems, [](const Problem &problem) { return !problem.detail().isEmpty(); }));
}

// The headline covers every subject that has the same kind of problem as the first.
Verdict verdictOnFirst(const ProblemRefs &problems)
{
    const Problem &first = *problems.first();
    const bool lacksFacts = first.kind == ProblemKind::FailoverUnknown
        || (first.state == VerdictState::Unknown && first.subject.isEmpty());
    if (lacksFacts)
        return unknownStateVerdict(first.detail(), first.evidence);
    const ProblemRefs others = thoseWith(likeFirst(problems), [&first](const Problem &other) {
        return other.subject != first.subject && !other.name.isEmpty()
            && other.title != first.title;
    });
    if (others.isEmpty())
        return verdictOf(first);
    const ProblemRefs covered = ProblemRefs{&first} + others;
    return verdictOnSeveral(covered, headlineOfSeveral(covered), reasonOfSeveral(covered));
}

// A guest whose node is known has an unknown state for a reason of its own.
bool hasTellingDetail(const Problem *guest)
{
    return !guest->cause.isEmpty()
        || (guest->kind == ProblemKind::GuestUnknown && !guest->node.isEmpty());
}

Verdict countedGuestsVerdict(const ProblemRefs &guests, const char *headline)
{
    if (guests.size() == 1)
        return verdictOf(*guests.first());
    const bool tellsCauses
        = guests.size() <= detailsInReason && std::ranges::any_of(guests, hasTellingDetail);
    return verdictOnSeveral(guests, message(headline, {}, int(guests.size())),
                            tellsCauses ? detailsByName(guests)
                                        : message("%1", {shortList(namesOf(guests))}));
}

Verdict outageVerdict(const Problem &loss, const Outage &outage, bool inResourceTerms)
{
    const Message others = outage.outsideHaText();
    return {.headline = message(inResourceTerms ? QT_TRANSLATE_N_NOOP("Core", "%n resource(s) down")
                                                : QT_TRANSLATE_N_NOOP("Core", "%n guest(s) down"),
                                {}, int(outage.down().size())),
            .reason = others.isEmpty()
                ? message("%1", {shortList(outage.underHa)})
                : Message::tr("under HA: %1. %2", {shortList(outage.underHa), MessageList{others}}),
            .evidence = loss.evidence};
}

bool isStoppedGuest(const Problem &problem)
{
    return problem.kind == ProblemKind::GuestDown || problem.kind == ProblemKind::GuestFailed;
}

bool hasOutage(const Problem *problem)
{
    return !problem->outage.down().isEmpty();
}

// Counts each guest once, whether it has a problem of its own or is down with its node.
Verdict guestsDownVerdict(const ProblemRefs &problems, bool inResourceTerms)
{
    const ProblemRefs stopped = thoseWith(problems, isStoppedGuest);
    const auto loss = std::ranges::find_if(problems, hasOutage);
    Outage outage = loss == problems.end() ? Outage() : (*loss)->outage;
    const QStringList lost = outage.down();
    QSet<QString> down(lost.begin(), lost.end());
    for (const Problem *guest : stopped) {
        if (!down.contains(guest->subject))
            outage.withoutHa << guest->subject;
        down << guest->subject;
    }
    QSet<QString> doubtful(outage.neverSeen.cbegin(), outage.neverSeen.cend());
    for (const Problem *guest : problems) {
        if (guest->kind == ProblemKind::GuestUnknown && guest->node.isEmpty()
            && !down.contains(guest->subject))
            doubtful << guest->subject;
    }
    Verdict verdict = down.size() > stopped.size()
        ? outageVerdict(**loss, outage, inResourceTerms)
        : countedGuestsVerdict(stopped,
                               inResourceTerms
                                   ? QT_TRANSLATE_N_NOOP("Core", "%n resource(s) not running")
                                   : QT_TRANSLATE_N_NOOP("Core", "%n guest(s) not running"));
    verdict.state = problems.first()->state;
    if (!doubtful.isEmpty())
        verdict.headline = Message::tr("%1, and possibly %2 more",
                                       {MessageList{verdict.headline}, qint64(doubtful.size())});
    return verdict;
}

// The headline names the guests in the worst state; the reason also covers the less severe states.
Verdict replicasVerdict(ProblemRefs replicas)
{
    std::ranges::stable_sort(replicas, {}, &Problem::kind);
    return verdictOnSeveral(
        replicas,
        problemTitle(replicas.first()->kind,
                     {shortList(namesOf(likeFirst(replicas)), subjectsInHeadline)}),
        detailsByName(replicas));
}

// Removes the problems that the verdict covers.
Verdict takeDataVerdict(ProblemRefs &problems)
{
    const bool isAboutReplicas = isReplicaProblem(problems.first()->kind);
    const ProblemRefs covered = isAboutReplicas
        ? thoseWith(problems, [](const Problem &problem) { return isReplicaProblem(problem.kind); })
        : likeFirst(problems);
    const QSet<const Problem *> taken(covered.begin(), covered.end());
    problems.removeIf([&taken](const Problem *problem) { return taken.contains(problem); });
    return isAboutReplicas ? replicasVerdict(covered) : verdictOnFirst(covered);
}
} // namespace

Verdict verdictOf(const Problem &problem)
{
    return {problem.state, problem.title, problem.detail(), problem.evidence};
}

Verdict serviceVerdict(const Problems &problems, const Verdict &good,
                       const ClusterSnapshot &snapshot)
{
    const ProblemRefs all = worstFirst(problems, VerdictKind::Service);
    if (all.isEmpty())
        return good;
    const bool inResourceTerms = usesResourceTerms(snapshot);
    if (isStoppedGuest(*all.first()) || hasOutage(all.first()))
        return guestsDownVerdict(all, inResourceTerms);
    const ProblemRefs same = likeFirst(all);
    switch (all.first()->kind) {
    case ProblemKind::GuestPaused:
        return countedGuestsVerdict(same, QT_TRANSLATE_N_NOOP("Core", "%n guest(s) are paused"));
    case ProblemKind::GuestBlocked:
        return countedGuestsVerdict(
            same, QT_TRANSLATE_N_NOOP("Core", "%n guest(s) cannot reach their disks"));
    case ProblemKind::GuestUnknown:
        return countedGuestsVerdict(
            same,
            inResourceTerms ? QT_TRANSLATE_N_NOOP("Core", "State of %n resource(s) unknown")
                            : QT_TRANSLATE_N_NOOP("Core", "State of %n guest(s) unknown"));
    default:
        return verdictOnFirst(all);
    }
}

// Resources, jobs, pools and repairs fail independently, so the reason lists those not in the
// headline.
Verdict dataVerdict(const Problems &problems, const Verdict &good)
{
    ProblemRefs left = worstFirst(problems, VerdictKind::Data);
    Verdict verdict = left.isEmpty() ? good : takeDataVerdict(left);
    while (!left.isEmpty()) {
        const Verdict other = takeDataVerdict(left);
        verdict.reason = verdict.reason.isEmpty()
            ? other.headline
            : message("%1 · %2", {MessageList{verdict.reason}, MessageList{other.headline}});
        verdict.evidence << other.evidence;
    }
    return verdict;
}

Verdict nextFailureVerdict(const Problems &problems, const Verdict &predicted)
{
    const ProblemRefs all = worstFirst(problems, VerdictKind::Failover);
    // The prediction names the failure, and all the guests that would not survive it.
    const bool isPredicted = all.isEmpty()
        || (all.first()->state == predicted.state
            && (all.first()->kind == ProblemKind::NoFailover
                || all.first()->kind == ProblemKind::GuestCannotFailOver));
    return isPredicted ? predicted : verdictOnFirst(all);
}
} // namespace Core
