// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QElapsedTimer>
#include <QMap>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <chrono>

namespace Testing
{
// The lab's actual state, from the output of `binome-lab facts`, and how long it has lasted.
class WalkLabState
{
public:
    void updateFromFacts(const QByteArray &facts, const QStringList &faults)
    {
        m_lines = QString::fromUtf8(facts).split(u'\n', Qt::SkipEmptyParts);
        const QStringList currentFaults = labFaultsIn(m_lines);
        for (auto it = m_faultTimers.begin(); it != m_faultTimers.end();)
            it = currentFaults.contains(it.key()) ? std::next(it) : m_faultTimers.erase(it);
        for (const QString &activeFault : currentFaults) {
            if (!m_faultTimers.contains(activeFault))
                m_faultTimers[activeFault].start();
        }
        const bool whole = faults.isEmpty() && isFullyHealthy(m_lines);
        m_untouched = m_untouched && whole;
        if (!whole)
            m_healthyTimer.invalidate();
        else if (!m_healthyTimer.isValid())
            m_healthyTimer.start();
    }
    const QStringList &lines() const { return m_lines; }
    // Whether the lab has been in its initial healthy state for `time`, or since the start.
    bool healthyFor(std::chrono::seconds time) const
    {
        return m_untouched
            || (m_healthyTimer.isValid()
                && std::chrono::milliseconds(m_healthyTimer.elapsed()) >= time);
    }
    // A fault that has lasted for `time`; empty if there is none.
    QString findFaultOlderThan(std::chrono::seconds time) const
    {
        for (auto it = m_faultTimers.cbegin(); it != m_faultTimers.cend(); ++it) {
            if (std::chrono::milliseconds(it->elapsed()) >= time)
                return it.key();
        }
        return {};
    }

private:
    // Returns only the faults that a node reports about itself within seconds. An ambiguous state,
    // such as a guest that may have been stopped on purpose, counts as neither healthy nor faulty.
    static QStringList labFaultsIn(const QStringList &lines)
    {
        static const QRegularExpression machine(QStringLiteral("^(node\\d|quorum) (?!up$|up )"));
        static const QRegularExpression cluster(
            QStringLiteral("^node\\d up (without-cman|inquorate)|^node\\d up .* victims "));
        static const QRegularExpression copy(
            QStringLiteral("^r\\d node\\d (?!Connected|Sync|Verify|Paused|WFBitMap)"));
        QStringList currentFaults;
        for (const QString &line : lines) {
            if (machine.match(line).hasMatch() || cluster.match(line).hasMatch()
                || copy.match(line).hasMatch())
                currentFaults << line.section(u' ', 0, 2);
        }
        return currentFaults;
    }
    static bool isFullyHealthy(const QStringList &lines)
    {
        static const QRegularExpression good(
            QStringLiteral("^(node\\d up quorate votes 3 of 2 members node1,node2 config \\d+ "
                           "qdisk domain rgmanager"
                           "|quorum up"
                           "|r\\d node\\d Connected Primary/Primary UpToDate/UpToDate"
                           "|\\d+ running node\\d"
                           "|pvevm:\\d+ started node\\d"
                           "|ping \\d+ answers)$"));
        return !lines.isEmpty()
            && std::all_of(lines.cbegin(), lines.cend(),
                           [](const QString &line) { return good.match(line).hasMatch(); });
    }

    QStringList m_lines;
    QMap<QString, QElapsedTimer> m_faultTimers;
    QElapsedTimer m_healthyTimer;
    bool m_untouched = true;
};
} // namespace Testing
