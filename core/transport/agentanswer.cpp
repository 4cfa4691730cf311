// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/agentanswer.h"

#include <QtEndian>

#include <algorithm>
#include <optional>

namespace Core
{
namespace
{
constexpr char identitiesAnswer = 12; // draft-miller-ssh-agent, 5.1: SSH_AGENT_IDENTITIES_ANSWER
constexpr qsizetype answerHead = 5; // the message type and the number of keys

// Takes a key and its comment, each length-prefixed, from `rest`. Empty if the data is malformed.
QByteArrayView nextIdentity(QByteArrayView &rest)
{
    qsizetype size = 0;
    for (int i = 0; i < 2; ++i) {
        if (rest.size() < size + 4)
            return {};
        size += 4 + qsizetype(qFromBigEndian<quint32>(rest.data() + size));
    }
    if (size > rest.size())
        return {};
    const QByteArrayView candidate = rest.first(size);
    rest = rest.sliced(size);
    return candidate;
}

struct AgentIdentities {
    QByteArrayList preferred;
    QByteArrayList others;
};

// Returns no value if the reply is not a list of keys.
std::optional<AgentIdentities> parseAgentIdentities(const QByteArray &answer,
                                                    const QByteArrayList &publicKeys)
{
    if (answer.size() < answerHead || answer.front() != identitiesAnswer)
        return std::nullopt;
    const auto isWanted = [&publicKeys](QByteArrayView identity) {
        return std::any_of(publicKeys.cbegin(), publicKeys.cend(), [&](const QByteArray &key) {
            return identity.sliced(4).startsWith(key);
        });
    };
    QByteArrayView rest = QByteArrayView(answer).sliced(answerHead);
    AgentIdentities identities;
    while (!rest.isEmpty()) {
        const QByteArrayView candidate = nextIdentity(rest);
        if (candidate.isEmpty())
            return std::nullopt;
        (isWanted(candidate) ? identities.preferred : identities.others)
            .append(candidate.toByteArray());
    }
    return identities;
}
} // namespace

QByteArray withKeysFirst(const QByteArray &answer, const QByteArrayList &publicKeys)
{
    const std::optional<AgentIdentities> identities = parseAgentIdentities(answer, publicKeys);
    if (!identities)
        return answer;
    return answer.first(answerHead) + identities->preferred.join() + identities->others.join();
}

QByteArray withOnlyKeys(const QByteArray &answer, const QByteArrayList &publicKeys)
{
    const std::optional<AgentIdentities> identities = parseAgentIdentities(answer, publicKeys);
    if (!identities)
        return answer;
    QByteArray head = answer.first(answerHead);
    qToBigEndian(quint32(identities->preferred.size()), head.data() + 1);
    return head + identities->preferred.join();
}

QByteArrayList keyAlgorithmsIn(const QByteArray &answer)
{
    QByteArrayList names;
    const AgentIdentities identities = parseAgentIdentities(answer, {}).value_or(AgentIdentities());
    // An identity has at least its two lengths. Its key starts with the length of the name.
    for (const QByteArray &identity : identities.others)
        names << identity.mid(8, qFromBigEndian<quint32>(identity.constData() + 4));
    return names;
}

bool isNonEmptyKeyList(const QByteArray &answer)
{
    const std::optional<AgentIdentities> identities = parseAgentIdentities(answer, {});
    return identities && !identities->others.isEmpty();
}
} // namespace Core
