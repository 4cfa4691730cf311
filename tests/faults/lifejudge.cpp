// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/lifejudge.h"

#include <QSet>

#include <algorithm>

namespace Faults
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The token of this cluster, or the lease of a killed console, expires after a minute.
constexpr auto announcedWithin = 100s;

constexpr auto volumesAreReadEvery = 60s;

bool isAbout(const Watch::Alert &alert, const QString &trouble)
{
    const QString name = trouble.section(u' ', 1);
    if (alert.type == u"guest-failure")
        return trouble.startsWith(u"guest") && alert.subject == name;
    if (alert.type == u"replication-lost" || alert.type == u"split-brain")
        return trouble.startsWith(u"copy");
    if (alert.type == u"node-failure")
        return trouble.startsWith(u"node") && alert.subject.endsWith(name);
    return alert.type == u"quorum-server-lost" && trouble == u"vote";
}

bool covers(const Watch::Alert &alert, const QString &trouble)
{
    static const QStringList wholeCluster{u"quorum-lost"_s, u"cluster-unreachable"_s,
                                          u"fencing-failure"_s, u"fence-loop"_s};
    if (isAbout(alert, trouble) || wholeCluster.contains(alert.type))
        return true;
    if (trouble.startsWith(u"guest"))
        return alert.severity == u"critical" && alert.message.contains(trouble.section(u' ', 1));
    if (trouble.startsWith(u"node"))
        return alert.type == u"problem" && alert.subject == QString(trouble).remove(u' ');
    const QString text = alert.title + alert.message;
    if (trouble.startsWith(u"replica"))
        return alert.type == u"node-failure" || text.contains(u"link")
            || (text.contains(u"replica", Qt::CaseInsensitive)
                && text.contains(trouble.section(u' ', 1)));
    if (trouble == u"backup")
        return text.contains(u"Backup") || alert.type == u"node-failure";
    if (trouble.startsWith(u"pool"))
        return text.contains(u"rpool") && text.contains(trouble.section(u' ', 1));
    if (trouble == u"link")
        return text.contains(u"link", Qt::CaseInsensitive) || text.contains(u"unreachable")
            || alert.type == u"node-failure";
    return trouble.startsWith(u"copy") && alert.type == u"node-failure";
}
} // namespace

bool LifeJudge::isAnnounced(const QString &trouble) const
{
    return std::ranges::any_of(
        m_open, [&trouble](const Watch::Alert &alert) { return covers(alert, trouble); });
}

QStringList LifeJudge::checkMessages(bool hadOneCause)
{
    QStringList titles;
    QSet<QString> incidents;
    for (const Watch::Alert &alert : std::exchange(m_sent, {})) {
        if (alert.title.contains(u"Backup")) // it must be repeated, whatever interrupted it
            continue;
        titles << alert.title.section(u' ', 1);
        incidents << alert.incident;
    }
    if (!hadOneCause || (incidents.size() <= 1 && titles.size() <= 3))
        return {};
    return {u"one cause sent: "_s + titles.join(u" | ")};
}

void LifeJudge::measureOutages(QStringList down, const QDateTime &now)
{
    for (Core::IncidentOutage &outage : m_measured) {
        if (!outage.until.isValid() && !down.removeOne(outage.guest))
            outage.until = now;
    }
    for (const QString &guest : std::as_const(down))
        m_measured << Core::IncidentOutage{guest, now};
}

QStringList LifeJudge::checkOutages(const QList<Core::IncidentRecord> &reported) const
{
    QStringList complaints;
    for (const Core::IncidentRecord &incident : reported) {
        for (const Core::IncidentOutage &outage : incident.outages) {
            if (!outage.until.isValid() || outage.fromBasis != Core::TimeBasis::Measured
                || outage.untilBasis != Core::TimeBasis::Measured)
                continue;
            const auto real
                = std::ranges::find_if(m_measured, [&outage](const Core::IncidentOutage &measured) {
                      return measured.guest == outage.guest && measured.from <= outage.until
                          && measured.until >= outage.from;
                  });
            const qint64 lasted = real == m_measured.end() ? 0 : real->from.secsTo(real->until);
            if (const qint64 said = outage.from.secsTo(outage.until); std::abs(said - lasted) > 5)
                complaints << u"in “%1”, guest %2 was down for %3 s, not %4 s"_s
                                  .arg(Core::logText(incident.title), outage.guest)
                                  .arg(lasted)
                                  .arg(said);
        }
    }
    return complaints;
}

QStringList LifeJudge::check(const QStringList &troubles, Lab::Time now,
                             const QList<Watch::Alert> &alerts)
{
    QStringList complaints;
    m_sent << alerts;
    if (troubles.contains(u"backup")) // an action can interrupt one, which must then be repeated
        expectsSilence = false;
    for (const Watch::Alert &alert : alerts) {
        if (expectsSilence)
            complaints << u"an alert although all went as planned: "_s + alert.title;
        // A second cause can add a message, but only as another type of failure.
        if (const QString news = alert.incident + alert.type;
            alert.event == Watch::AlertEvent::Worsened && std::exchange(m_hasWorsened[news], true))
            complaints << u"worse again, with the same type of failure: "_s + alert.title;
        if (alert.event == Watch::AlertEvent::Ended)
            m_open.remove(alert.incident);
        else
            m_open.insert(alert.incident, alert);
    }
    const QMap<QString, Lab::Time> earlier = std::exchange(m_unannouncedSince, {});
    for (const QString &trouble : troubles) {
        const auto isIntended
            = [&trouble](const QString &start) { return trouble.startsWith(start); };
        if (isAnnounced(trouble) || std::ranges::any_of(intended, isIntended))
            continue;
        const Lab::Time since = *m_unannouncedSince.insert(trouble, earlier.value(trouble, now));
        if (now - since
            > announcedWithin + (trouble.startsWith(u"replica") ? volumesAreReadEvery : 0s))
            complaints << u"not announced: "_s + trouble;
        for (const Watch::Alert &alert : alerts) {
            if (isAbout(alert, trouble))
                complaints << u"resolved while it lasts: "_s + trouble;
        }
    }
    return complaints;
}
} // namespace Faults
