// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/pairjudge.h"

#include <QRegularExpression>

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
bool hasLossInTitle(const Watch::Alert &alert)
{
    return alert.title.contains(u"data loss", Qt::CaseInsensitive);
}

bool statesLossOf(int guest, const Watch::Alert &alert)
{
    return alert.message.contains(QRegularExpression(u"Data loss: .*\\b%1\\b"_s.arg(guest)));
}
} // namespace

void PairJudge::tell(const QString &line)
{
    m_story << u"%1 s: %2"_s.arg(m_site.cluster().now() / 1s).arg(line);
}

void PairJudge::complain(const QString &check, const QString &line)
{
    const QString complaint = check + u": "_s + line;
    if (m_complaints.contains(complaint))
        return;
    m_complaints << complaint;
    tell(u"WRONG, "_s + complaint);
}

void PairJudge::operatorActs()
{
    checkWrites();
    m_isOperatorResponsible = true;
}

void PairJudge::faultStrikes()
{
    checkWrites();
    m_isOperatorResponsible = false;
}

void PairJudge::confirmLoss(const QList<int> &guests)
{
    for (const int guest : guests) {
        tell(u"  confirms the loss of writes of guest %1"_s.arg(guest));
        m_confirmed.insert(guest);
        m_site.giveUpWrites(guest);
    }
}

void PairJudge::checkWrites()
{
    for (const LostWrites &loss : m_site.takeLostWrites()) {
        // The loss needs a confirmation or an alert once the guest runs without these writes.
        if (loss.kind == LostWrites::Kind::GoneWithDisk) {
            m_hasLostDiskWithWrites = true;
            continue;
        }
        const QString text = (loss.kind == LostWrites::Kind::RolledBack
                                  ? u"guest %1 runs on an older copy"_s
                                  : u"the last copy of writes of guest %1 is overwritten"_s)
                                 .arg(loss.guest);
        m_lost.insert(loss.guest);
        const bool followsFence
            = loss.kind == LostWrites::Kind::RolledBack && m_site.hasFailedOverByItself(loss.guest);
        if (m_isOperatorResponsible && !followsFence && !m_confirmed.contains(loss.guest))
            complain(u"loss"_s, text + u", and the operator has not confirmed that"_s);
        else
            tell(u"  "_s + text);
    }
}

// A copy that is called older, or whose peer is called current, has no write of its own.
void PairJudge::checkSentence(const QString &sentence, const QString &subject,
                              const QString &observer)
{
    static const QRegularExpression older(
        u"(node\\d) is [^:;]*behind|(?:outdated|older|old) copy (?:of \\S+ )?on (node\\d)"_s);
    static const QRegularExpression newer(
        u"(?:current|newer|newest) (?:data|copy) (?:is )?on (node\\d)"
        "|(node\\d)(?:, which)? (?:has|holds) (?:the|its) (?:only )?(?:good|current|newer|newest)"_s);
    for (const QRegularExpression *pattern : {&older, &newer}) {
        for (const QRegularExpressionMatch &match : pattern->globalMatch(sentence)) {
            const int named = nodeNumber(NodeName(match.captured(match.lastCapturedIndex())));
            const int node = pattern == &older ? named : Lab::World::peerOf(named);
            static const QRegularExpression amount(u"[\\d.]+\\s\\w*B\\b"_s);
            if (m_site.hasExclusiveWrites(node, subject))
                complain(u"statement"_s,
                         u"%1 says “%2” of %3, but node%4 has writes that its peer lacks"_s
                             .arg(observer, match.captured().replace(amount, u"…"_s), subject)
                             .arg(node));
        }
    }
}

void PairJudge::checkStatements(const ClusterView &view, const QString &observer)
{
    for (const ReplicationView &volume : view.replication) {
        checkSentence(logText(volume.summary), volume.name.text(), observer);
        for (const int node : {1, 2}) {
            if ((volume.copies.isOlderOn(nodeName(node)) || volume.copies.order == CopyOrder::Same)
                && m_site.hasExclusiveWrites(node, volume.name.text()))
                complain(u"statement"_s,
                         u"%1 finds no newer writes of %2 on node%3, but it has some"_s
                             .arg(observer, volume.name.text())
                             .arg(node));
        }
    }
    for (const Problem &problem : view.health.problems) {
        for (const Message &text :
             {problem.title, problem.consequence, problem.summary, problem.nextStep})
            checkSentence(logText(text), problem.subject, observer);
    }
}

void PairJudge::noteAlerts(const QList<Watch::Alert> &alerts)
{
    for (const Watch::Alert &alert : alerts) {
        tell(u"  alert: "_s + alert.title + u" | "_s + alert.message.simplified());
        m_alerts << alert;
        m_open.removeAll(alert.incident);
        if (alert.event != Watch::AlertEvent::Ended)
            m_open << alert.incident;
    }
}

void PairJudge::checkAnnouncementOfLoss(int guest)
{
    QMap<QString, Watch::Alert> latest; // of each incident that has stated the loss
    for (const Watch::Alert &alert : std::as_const(m_alerts)) {
        if (statesLossOf(guest, alert) || latest.contains(alert.incident))
            latest.insert(alert.incident, alert);
    }
    if (latest.isEmpty())
        complain(u"silence"_s, u"no alert states the loss of guest %1"_s.arg(guest));
    for (const Watch::Alert &alert : std::as_const(latest)) {
        if (alert.event == Watch::AlertEvent::Ended && !hasLossInTitle(alert))
            complain(u"silence"_s, u"the closing alert omits the loss: "_s + alert.title);
    }
}

void PairJudge::conclude()
{
    checkWrites();
    for (const int guest : m_site.cluster().guestsThatRanTwice())
        complain(u"twice"_s, u"guest %1 ran twice"_s.arg(guest));
    for (const int guest : m_lost)
        checkAnnouncementOfLoss(guest);
    if (!m_site.hasCopyOfEveryGuest()) {
        if (!hasOpenAlerts())
            complain(u"silence"_s, u"a guest has no copy left, and no alert is open"_s);
    } else if (m_lost.empty() && !m_hasLostDiskWithWrites
               && std::ranges::any_of(m_alerts, hasLossInTitle)) {
        complain(u"statement"_s, u"an alert reports a loss, but no write was lost"_s);
    }
}
} // namespace Faults
