// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/jobintent.h"

#include "core/model/facts/guests.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

bool ExpectedEffect::matches(const QString &problemId, int guest) const
{
    const QString code = problemId.section(u':', 0, 0);
    const auto isExpected = [&code](const QString &expected) {
        return expected.endsWith(u'.') ? code.startsWith(expected) : code == expected;
    };
    if (std::ranges::none_of(codes, isExpected))
        return false;
    if (subjects.isEmpty() && guests.isEmpty())
        return true;
    const QString subject = problemId.section(u':', 1).section(u'/', 0, 0); // without a volume
    // A Pacemaker resource that is not a guest has only its name.
    return subjects.contains(subject)
        || guests.contains(guest != 0 ? guest : idFromGuestName(subject));
}

QString JobIntent::jobId() const
{
    const QString name = QString::fromLatin1(enumWords<JobKind>.at(size_t(kind)));
    return subject.isEmpty() || kind == JobKind::DiskReplacement ? name
                                                                 : QString(name + u'-' + subject);
}

ExpectedEffect nodeAbsenceEffect(const QString &node, EffectEnd end)
{
    ExpectedEffect effect{.codes = {u"node.lost"_s, u"node.silent"_s, u"node.poweredOff"_s,
                                    u"node.recovering"_s, u"node.down"_s},
                          .end = end};
    if (!node.isEmpty())
        effect.subjects << node;
    if (end != EffectEnd::Lasting)
        effect.limit = nodeReturnsWithin;
    return effect;
}

ExpectedEffect nodeFenceEffect(const QString &node)
{
    return {.codes = {u"node.fencing"_s}, .subjects = {node}, .limit = nodeReturnsWithin};
}

ExpectedEffect clusterStopEffect()
{
    ExpectedEffect effect = nodeAbsenceEffect({}, EffectEnd::AfterAction);
    effect.codes << u"cluster.stopped"_s << u"cluster.unreachable"_s << u"quorum.lost"_s
                 << u"quorum.serverLost"_s << u"node.fencing"_s;
    return effect;
}

ExpectedEffect setupEffect()
{
    return {
        .codes
        = u"failover. quorum.serverLost corosync. pacemaker. pve.services fence.path C15 replica. "
          "replication.interrupted replication.resync replication.outOfSync node.held"_s.split(
              u' ')};
}
} // namespace Core
