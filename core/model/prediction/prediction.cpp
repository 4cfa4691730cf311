// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/prediction.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/vm.h"

#include <algorithm>
#include <array>

namespace Core
{
namespace
{
constexpr int maxNamedGuests = 4;
constexpr std::chrono::minutes longestInSeconds{10};

struct FailureTexts {
    const char *script;
    const char *sentence; // %1: the node
    const char *name;
    const char *notSurvivedText; // %1: the node
};
constexpr std::array failureKindTexts{
    FailureTexts{"node-hangs", QT_TRANSLATE_NOOP("Core", "%1 hangs"), "%1",
                 QT_TRANSLATE_NOOP("Core", "No failover if %1 fails")},
    FailureTexts{"node-power", QT_TRANSLATE_NOOP("Core", "%1 loses power"), "%1",
                 QT_TRANSLATE_NOOP("Core", "No failover if %1 fails")},
    FailureTexts{"node-network", QT_TRANSLATE_NOOP("Core", "%1 loses its network"),
                 QT_TRANSLATE_NOOP("Core", "the network of %1"),
                 QT_TRANSLATE_NOOP("Core", "No failover if %1 loses its network")},
    FailureTexts{"quorum-disk", QT_TRANSLATE_NOOP("Core", "quorum server lost"),
                 QT_TRANSLATE_NOOP("Core", "the quorum server"),
                 QT_TRANSLATE_NOOP("Core", "At risk if the quorum server fails")},
    FailureTexts{"replication-link", QT_TRANSLATE_NOOP("Core", "replication link down"),
                 QT_TRANSLATE_NOOP("Core", "the replication link"),
                 QT_TRANSLATE_NOOP("Core", "At risk if replication fails")},
    FailureTexts{"cluster-link", QT_TRANSLATE_NOOP("Core", "cluster link down"),
                 QT_TRANSLATE_NOOP("Core", "the cluster link"),
                 QT_TRANSLATE_NOOP("Core", "No failover if the cluster link fails")},
    FailureTexts{"bmc", QT_TRANSLATE_NOOP("Core", "BMC of %1 down"),
                 QT_TRANSLATE_NOOP("Core", "the BMC of %1"),
                 QT_TRANSLATE_NOOP("Core", "At risk if the BMC of %1 fails")},
};
static_assert(failureKindTexts.size() == size_t(FailureKind::Bmc) + 1);

Message formatOutcomeText(const Failure &failure, const char *FailureTexts::*member)
{
    const QList<Argument> node{failure.node.text()};
    return message(failureKindTexts[size_t(failure.kind)].*member,
                   failure.node.isEmpty() ? QList<Argument>() : node);
}

bool restartsOnOldData(const Prediction &prediction)
{
    return prediction.state == VerdictState::Bad
        && firstWith(prediction.guests, &GuestFate::fate, Fate::RestartsOnOldData);
}

bool onlySkipsFencing(const Prediction &prediction)
{
    return prediction.skipsFencing
        && !firstWith(prediction.guests, &GuestFate::fate, Fate::StaysDown);
}

// The guests of the lost node restart, and those that stop are on the other node.
bool failsOverAllTheSame(const Prediction &prediction)
{
    const auto staysDownWithItsNode = [](const GuestFate &guest) {
        return guest.fate == Fate::StaysDown && !guest.requirements.isEmpty();
    };
    return firstWith(prediction.guests, &GuestFate::fate, Fate::Restarts)
        && firstWith(prediction.guests, &GuestFate::fate, Fate::StaysDown)
        && std::ranges::none_of(prediction.guests, staysDownWithItsNode);
}

Message lossHeadline(FailureKind kind, const Argument &part, bool failsOver)
{
    if (failsOver && (kind == FailureKind::Hang || kind == FailureKind::PowerLoss))
        return Message::tr("At risk if %1 fails", {part});
    const char *const text = failureKindTexts[size_t(kind)].notSurvivedText;
    return QByteArrayView(text).contains("%1") ? message(text, {part}) : message(text);
}

// Any other outcome is a whole sentence, which belongs in the verdict's reason.
Message withStoppedGuests(const Message &headline, const Prediction &prediction)
{
    if (prediction.state != VerdictState::Warning
        || !firstWith(prediction.guests, &GuestFate::fate, Fate::StaysDown))
        return headline;
    return Message::tr("%1: %2", {MessageList{headline}, MessageList{outcomeSummary(prediction)}});
}

struct FateText {
    const char *word;
    VerdictState state;
};
constexpr std::array fateTextTable{
    FateText{"goes-on", VerdictState::Ok},
    FateText{"restarts", VerdictState::Ok},
    FateText{"unprotected", VerdictState::Ok},
    FateText{"unknown", VerdictState::Unknown},
    FateText{"restarts-on-old-data", VerdictState::Bad},
    FateText{"stays-down", VerdictState::Warning},
};
static_assert(fateTextTable.size() == size_t(Fate::StaysDown) + 1);
} // namespace

const char *word(FailureKind kind)
{
    return failureKindTexts[size_t(kind)].script;
}

Message sentenceOf(const QList<Failure> &failures)
{
    Message all;
    for (const Failure &failure : failures) {
        const Message failureText = formatOutcomeText(failure, &FailureTexts::sentence);
        all = all.isEmpty() ? failureText
                            : Message::tr("%1, %2", {MessageList{all}, MessageList{failureText}});
    }
    return all;
}

Message sentenceOf(const Prediction &prediction)
{
    const Message failures = sentenceOf(prediction.failures);
    return prediction.shared.isEmpty()
        ? failures
        : Message::tr("%1 fails: %2", {prediction.shared, MessageList{failures}});
}

Message nameOf(const Prediction &prediction)
{
    return prediction.shared.isEmpty()
        ? formatOutcomeText(prediction.failures.value(0), &FailureTexts::name)
        : message("%1", {prediction.shared});
}

Message notSurvivedText(const Prediction &prediction)
{
    if (restartsOnOldData(prediction)) {
        return Message::tr(
            "Unsafe failover if %2 fails: %1",
            {MessageList{outcomeSummary(prediction)}, MessageList{nameOf(prediction)}});
    }
    if (onlySkipsFencing(prediction))
        return Message::tr("Resources restart without fencing");
    const Failure failure = prediction.failures.value(0);
    const Message headline = prediction.shared.isEmpty()
        ? lossHeadline(failure.kind, failure.node.text(), failsOverAllTheSame(prediction))
        : lossHeadline(FailureKind::PowerLoss, prediction.shared, failsOverAllTheSame(prediction));
    return withStoppedGuests(headline, prediction);
}

Message notSurvivedText(const Prediction &ofOneNode, const Prediction &ofOtherNode)
{
    const MessageList either{Message::tr("either node")};
    if (restartsOnOldData(ofOneNode) && restartsOnOldData(ofOtherNode))
        return Message::tr("Unsafe failover if %1 fails", {either});
    if (onlySkipsFencing(ofOneNode) || restartsOnOldData(ofOneNode))
        return notSurvivedText(ofOneNode);
    const Message headline
        = lossHeadline(ofOneNode.failures.value(0).kind, either,
                       failsOverAllTheSame(ofOneNode) || failsOverAllTheSame(ofOtherNode));
    return outcomeSummary(ofOneNode) == outcomeSummary(ofOtherNode)
        ? withStoppedGuests(headline, ofOneNode)
        : headline;
}

Message failureSequenceText(const QList<Failure> &failures)
{
    Message all;
    for (const Failure &failure : failures) {
        const Message failureText = formatOutcomeText(failure, &FailureTexts::name);
        all = all.isEmpty()
            ? Message::tr("first %1", {MessageList{failureText}})
            : Message::tr("%1, then %2", {MessageList{all}, MessageList{failureText}});
    }
    return all;
}

Message lowerBoundText(const TimeRange &range)
{
    return range.least < longestInSeconds
        ? Message::tr("%1 s",
                      {qint64(std::chrono::floor<std::chrono::seconds>(range.least).count())})
        : Message::tr("%1 min",
                      {qint64(std::chrono::floor<std::chrono::minutes>(range.least).count())});
}

Message upperBoundText(const TimeRange &range)
{
    return range.most < longestInSeconds
        ? Message::tr("%1 s", {qint64(std::chrono::ceil<std::chrono::seconds>(range.most).count())})
        : Message::tr("%1 min",
                      {qint64(std::chrono::ceil<std::chrono::minutes>(range.most).count())});
}

QList<Argument> boundTexts(const TimeRange &range)
{
    return {MessageList{lowerBoundText(range)}, MessageList{upperBoundText(range)}};
}

Message timeRangeText(const Consequence &line)
{
    return line.after ? Message::tr("%1 to %2", boundTexts(*line.after)) : Message();
}

Message sentenceOf(const Consequence &line)
{
    return line.state == VerdictState::Unknown
        ? Message::tr("unknown: %1", {MessageList{line.text}})
        : line.text;
}

const char *word(Fate fate)
{
    return fateTextTable[size_t(fate)].word;
}

VerdictState stateOf(Fate fate)
{
    return fateTextTable[size_t(fate)].state;
}

Message guestIdListText(const Prediction &prediction, Fate fate)
{
    QStringList numbers;
    for (const GuestFate &guest : prediction.guests) {
        if (guest.fate == fate)
            numbers << shortGuestName(guest.id, VmName(guest.name));
    }
    if (numbers.isEmpty())
        return {};
    if (numbers.size() > maxNamedGuests)
        return message(QT_TRANSLATE_N_NOOP("Core", "%n guest(s)"), {}, int(numbers.size()));
    const QString last = numbers.takeLast();
    return numbers.isEmpty() ? message("%1", {last})
                             : Message::tr("%1 and %2", {numbers.join(QStringLiteral(", ")), last});
}

const Consequence *causeOf(const Prediction &prediction)
{
    return firstWith(prediction.timeline, &Consequence::state, prediction.state);
}

Message outcomeSummary(const Prediction &prediction)
{
    const auto formatOutcomeText = [&](Fate fate, const char *member) {
        const Message numbers = guestIdListText(prediction, fate);
        return numbers.isEmpty() ? Message() : message(member, {MessageList{numbers}});
    };
    Message outcome;
    if (prediction.state == VerdictState::Bad)
        outcome
            = formatOutcomeText(Fate::RestartsOnOldData,
                                QT_TRANSLATE_NOOP("Core", "%1 would restart with outdated data"));
    else if (prediction.state == VerdictState::Warning)
        outcome
            = formatOutcomeText(Fate::StaysDown, QT_TRANSLATE_NOOP("Core", "%1 would stay down"));
    else if (prediction.state == VerdictState::Ok)
        outcome = formatOutcomeText(Fate::Restarts, QT_TRANSLATE_NOOP("Core", "%1 would restart"));
    if (!outcome.isEmpty())
        return outcome;
    const Consequence *cause = causeOf(prediction);
    return cause ? sentenceOf(*cause) : Message();
}
} // namespace Core
