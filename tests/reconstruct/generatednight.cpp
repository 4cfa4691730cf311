// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/reconstruct/generatednight.h"

#include "scenario/script.h"
#include "scenario/virtualstage.h"
#include "tests/faults/articleprobes.h"
#include "tests/reconstruct/lablogs.h"

#include <QRandomGenerator>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace Testing
{
using namespace std::chrono_literals;

namespace
{
// In a step, %1 is the chosen node. "NODE$ " precedes a command.
struct EpisodeScript {
    const char *name;
    const char *cause;
    const char *repair;
    const char *mayOverlap = ""; // the names of the faults that may overlap it
    bool isFault = true;
};

constexpr std::array troubles{
    EpisodeScript{"reset", "kill %1", ""},
    EpisodeScript{"hang", "hang %1", ""},
    EpisodeScript{"blackout", "power-cut %1 --with-bmc", "boot %1"},
    EpisodeScript{"quorum", "power-cut quorum", "boot quorum", "disk bmc migration"},
    EpisodeScript{"bmc", "cut ipmi:%1", "heal ipmi:%1", "hang disk quorum migration"},
    EpisodeScript{"disk", "disk-detach %1 r1", "%1$ drbdadm attach r1", "bmc quorum"},

    EpisodeScript{"ssh", "cut ssh:%1", "heal ssh:%1", "quorum"},
    EpisodeScript{"iscsi", "cut iscsi:%1", "heal iscsi:%1", "disk migration"},
    EpisodeScript{"network", "cut lan:%1", "heal lan:%1"},
    EpisodeScript{"migration", "guest-migrate 103 node1", "guest-migrate 103 node2", "", false},
};

class NightPlayer
{
public:
    NightPlayer(GeneratedNight &night, quint32 seed) : m_night(night), m_stage(seed), m_random(seed)
    {
    }

    void play()
    {
        wait(90s);
        const int count = m_random.bounded(3, 6);
        while (m_night.episodes.size() < count) {
            // Not drawn among the arguments, which each compiler evaluates in its own order.
            const int node = m_random.bounded(1, 3);
            playEpisode(troubles.at(m_random.bounded(quint32(troubles.size()))), node);
            wait(200s);
            moveGuestsBack();
            wait(100s);
        }
        m_night.logged = incidentsInLogsOf(m_stage);
    }

private:
    QDateTime timeAt(Lab::Time time) const
    {
        return QDateTime::fromSecsSinceEpoch(m_stage.world().wallStart, Qt::UTC)
            .addMSecs(time.count());
    }
    QDateTime now() { return timeAt(m_stage.now()); }

    void playEpisode(const EpisodeScript &trouble, int node, bool mayOverlap = true)
    {
        const qsizetype index = m_night.episodes.size();
        m_night.episodes << GeneratedNight::Episode{.name = QString::fromLatin1(trouble.name),
                                                    .node = u"node%1"_s.arg(node),
                                                    .isFault = trouble.isFault,
                                                    .from = now()};
        run(trouble.cause, node);
        if (trouble.isFault)
            wait(std::chrono::seconds(m_random.bounded(110, 200)));
        else
            waitForMigration("node2");
        const QStringList others
            = QString::fromLatin1(trouble.mayOverlap).split(u' ', Qt::SkipEmptyParts);
        if (mayOverlap && !others.isEmpty() && m_random.bounded(2) == 0) {
            const QString &other = others.at(m_random.bounded(int(others.size())));
            playEpisode(*std::ranges::find_if(troubles,
                                              [&other](const EpisodeScript &one) {
                                                  return other == QLatin1StringView(one.name);
                                              }),
                        node, false);
        }
        m_night.episodes[index].repaired = now();
        run(trouble.repair, node);
        if (!trouble.isFault)
            waitForMigration("node1");
        m_night.episodes[index].settled = now();
    }

    void waitForMigration(const std::string &source)
    {
        for (int second = 0; second < 600 && Lab::holds(m_stage.facts(), "103 " + source); ++second)
            wait(1s);
        wait(10s); // the configuration moves last
    }

    // Guests of one DRBD resource on both nodes are a risk, which would rightly raise an alert.
    void moveGuestsBack()
    {
        for (const auto &[guest, home] : {std::pair(100, 1), {101, 1}, {102, 2}}) {
            if (Lab::holds(m_stage.facts(),
                           std::to_string(guest) + " running node" + std::to_string(home)))
                continue;
            run(qPrintable(u"%1$ clusvcadm -M pvevm:"_s + QString::number(guest) + u" -m %1"_s),
                home);
            m_night.episodes.last().settled = now();
        }
    }

    void run(const char *step, int node)
    {
        const QString text = QString::fromLatin1(step).replace(u"%1"_s, u"node%1"_s.arg(node));
        if (text.isEmpty())
            return;
        m_night.eventLog << now().toString(u"HH:mm:ss "_s) + text;
        if (text.contains(u'$')) {
            m_stage.type(text.section(u'$', 0, 0).toStdString(),
                         {Lab::splitScriptLine(text.section(u'$', 1).toStdString()), {}},
                         [this] { measure(); });
        } else if (const std::optional<std::string> refusal
                   = m_stage.apply(Lab::splitScriptLine(text.toStdString()))) {
            qFatal("%s: %s", qPrintable(text), refusal->c_str());
        }
        measure();
    }

    void wait(std::chrono::seconds time)
    {
        const Lab::Time end = m_stage.now() + time;
        while (m_stage.now() < end) {
            m_stage.pass(m_stage.now() + 1s, [] { return false; });
            measure();
            const Lab::Facts facts = m_stage.facts();
            const GeneratedNight::Poll last = m_night.polls.value(m_night.polls.size() - 1);
            if (last.snapshot && facts == m_polledFacts && last.at.secsTo(now()) < 15)
                continue;
            m_polledFacts = facts;
            m_night.polls << GeneratedNight::Poll{now(), m_probes.poll()};
        }
    }

    GeneratedNight::Outage *ongoingOutage(const QString &guest)
    {
        const auto found = std::ranges::find_if(m_night.outages, [&guest](const auto &one) {
            return one.guest == guest && !one.until.isValid();
        });
        return found == m_night.outages.end() ? nullptr : &*found;
    }

    void measure()
    {
        static const QRegularExpression start(u"(node\\d).*qm: guest (\\d+) starts"_s);
        for (const auto &[time, text] : m_stage.takeNewLogLines()) {
            const QRegularExpressionMatch match = start.match(QString::fromStdString(text));
            if (auto *outage = ongoingOutage(match.captured(2))) {
                outage->until = timeAt(time);
                outage->startedOn = match.captured(1);
            }
        }
        const Lab::Facts facts = m_stage.facts();
        for (const Lab::Guest &guest : m_stage.world().guests) {
            const QString name = QString::number(guest.vmid);
            const bool answers = Lab::holds(facts, "ping " + name.toStdString() + " answers");
            if (!answers && m_answering.remove(name))
                m_night.outages << GeneratedNight::Outage{name, now()};
            if (!answers)
                continue;
            m_answering << name;
            if (auto *outage = ongoingOutage(name)) // it was only paused
                outage->until = now();
        }
    }

    GeneratedNight &m_night;
    Lab::VirtualStage m_stage;
    Faults::LabProbes m_probes = Faults::articleProbes(m_stage.simulation());
    QRandomGenerator m_random;
    Lab::Facts m_polledFacts;
    QSet<QString> m_answering;
};
} // namespace

GeneratedNight::GeneratedNight(quint32 seed)
{
    NightPlayer(*this, seed).play();
}
} // namespace Testing
