// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/reportcontent.h"

#include "core/incidents/guestrecovery.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/replicarestarts.h"
#include "core/report/keyfigures.h"
#include "core/report/milestones.h"
#include "core/report/outagechart.h"
#include "core/report/recommendations.h"
#include "core/report/topologysection.h"

#include <QSet>

namespace Core::Report
{
using namespace Qt::StringLiterals;

namespace
{
// Always with its date, because a report is read on another day.
QString reportTime(const QDateTime &utc)
{
    return utc.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

QString reportTime(const QDateTime &utc, TimeBasis basis)
{
    return reportTime(utc) + u"\n("_s + rendered(basisName(basis)) + u')';
}

Message originSentence(const IncidentRecord &incident)
{
    if (incident.origin == IncidentOrigin::Logs)
        return Message::tr("The incident was reconstructed afterwards from the logs.");
    if (!incident.before.at.isValid())
        return Message::tr("Monitoring may have started after the incident began, because the "
                           "earlier state was not recorded.");
    if (wasMonitoringInterrupted(incident))
        return Message::tr("Monitoring was interrupted during the incident.");
    return incident.origin == IncidentOrigin::Watcher
        ? Message::tr("A watcher observed the incident as it happened.")
        : Message::tr("Binôme observed the incident as it happened.");
}

Message dataLossSentence(DataLoss loss)
{
    switch (loss) {
    case DataLoss::None:
        return Message::tr("No data was lost.");
    case DataLoss::Some:
        return Message::tr("Data was lost.");
    case DataLoss::Unknown:
        break;
    }
    return Message::tr("It is not known whether data was lost.");
}

class ReportBuilder
{
public:
    ReportBuilder(const QString &cluster, const IncidentRecord &incident, const QDateTime &now)
        : m_cluster(cluster), m_incident(incident), m_now(now)
    {
    }

    QList<Block> blocks()
    {
        addSummary();
        addChart();
        addCause();
        addRecommendations();
        addImpact();
        addNotes();
        m_blocks << PageBreak();
        addSection(Message::tr("Appendix"));
        addEvidence();
        addPredictions();
        addTimeline();
        addTopology();
        addCommands();
        return m_blocks;
    }

private:
    void addSection(const Message &title) { m_blocks << Heading{rendered(title)}; }
    void addSubsection(const Message &title)
    {
        m_blocks << Heading{rendered(title), Heading::Subsection};
    }
    void addText(const Message &text) { m_blocks << Paragraph{rendered(text)}; }

    void addTable(const Table &table, const Message &whenEmpty)
    {
        if (table.rows.isEmpty())
            addText(whenEmpty);
        else
            m_blocks << table;
    }

    Message periodSentence() const
    {
        if (!m_incident.until.isValid()) {
            return Message::tr("The incident on cluster %1 began on %2 and is still ongoing.",
                               {m_cluster, reportTime(m_incident.from)});
        }
        if (hasUnknownEnd(m_incident)) {
            return Message::tr("The incident on cluster %1 began on %2. Its end is unknown.",
                               {m_cluster, reportTime(m_incident.from)});
        }
        const std::chrono::milliseconds length(
            m_incident.from.msecsTo(lastRecoveryTime(m_incident, m_incident.until)));
        return Message::tr(
            "The incident on cluster %1 began on %2 and lasted %3.",
            {m_cluster, reportTime(m_incident.from), MessageList{exactDuration(length)}});
    }

    Message outageSentence() const
    {
        QSet<QString> guests;
        for (const IncidentOutage &outage : m_incident.outages)
            guests << outage.guest;
        if (!guests.isEmpty()) {
            return message(QT_TRANSLATE_N_NOOP("Core", "It interrupted %n guest(s)."), {},
                           int(guests.size()));
        }
        if (!m_incident.guests.isEmpty())
            return Message::tr("It affected these guests: %1.",
                               {guestTitles(m_incident, m_incident.guests)});
        return m_incident.type == IncidentType::ClusterUnreachable
            ? Message::tr("The state of the guests was unknown during that time.")
            : Message::tr("No guest outage was recorded.");
    }

    void addSummary()
    {
        addText(Message::tr("Report on incident %1, written on %2. Times are in the time zone %3.",
                            {m_incident.id, reportTime(m_now),
                             m_incident.from.toLocalTime().timeZoneAbbreviation()}));
        addSection(Message::tr("Summary"));
        QStringList sentences{rendered(periodSentence())};
        if (m_incident.planned)
            sentences << rendered(Message::tr("This was planned work."));
        sentences << rendered(outageSentence()) << rendered(dataLossSentence(m_incident.dataLoss))
                  << rendered(originSentence(m_incident));
        m_blocks << Paragraph{sentences.join(u' ')};
        m_blocks << Table{.columns = {{rendered(Message::tr("Status")), 2},
                                      {rendered(Message::tr("Likely cause")), 4},
                                      {rendered(Message::tr("Longest outage")), 4},
                                      {rendered(Message::tr("Data lost")), 3}},
                          .rows = {{{rendered(statusOf(m_incident))},
                                    {rendered(likelyCauseOf(m_incident))},
                                    {rendered(longestOutageText(m_incident, m_now))},
                                    {rendered(dataLossFigureText(m_incident))}}}};
    }

    void addChart()
    {
        if (m_incident.outages.isEmpty())
            return;
        addSection(Message::tr("Outages"));
        m_blocks << outageChart(m_incident, m_now);
        if (m_incident.outages.size() <= maxChartedOutages)
            return;
        const QList<Argument> counts{qint64(maxChartedOutages), qint64(m_incident.outages.size())};
        if (openOutagesFirst(m_incident.outages).constFirst().until.isValid())
            addText(Message::tr("The chart shows the %1 longest of %2 outages.", counts));
        else
            addText(Message::tr(
                "The chart shows %1 of %2 outages: those without an end, then the longest.",
                counts));
    }

    void addImpact()
    {
        addSection(Message::tr("Impact"));
        Table table{.columns = {{rendered(Message::tr("Guest"))},
                                {rendered(Message::tr("Down since"))},
                                {rendered(Message::tr("Running again"))},
                                {rendered(Message::tr("Outage"))}}};
        for (const IncidentOutage &outage : openOutagesFirst(m_incident.outages)) {
            const bool ended = outage.until.isValid();
            table.rows << QList<Cell>{
                {guestTitle(m_incident, outage.guest)},
                {reportTime(outage.from, outage.fromBasis)},
                {ended ? reportTime(outage.until, outage.untilBasis) : u"—"_s},
                {rendered(outageDuration(outage, m_incident, m_now))}};
        }
        addTable(table, outageSentence());
        addText(dataLossSentence(m_incident.dataLoss));
        if (!m_incident.dataLossDetail.isEmpty())
            addText(m_incident.dataLossDetail);
        addDataAges();
    }

    void addDataAges()
    {
        Table table{.columns = {{rendered(Message::tr("Guest"))},
                                {rendered(Message::tr("Replica from"))},
                                {rendered(Message::tr("Data age"))}}};
        for (const IncidentOutage &outage : m_incident.outages) {
            if (const auto age = dataAgeOf(outage))
                table.rows << QList<Cell>{{guestTitle(m_incident, outage.guest)},
                                          {reportTime(outage.replicaAt)},
                                          {rendered(exactDuration(*age))}};
        }
        if (!table.rows.isEmpty())
            m_blocks << table;
    }

    Table entryTable(const QList<TimelineEntry> &entries) const
    {
        Table table{.columns = {{rendered(Message::tr("Time")), 5},
                                {rendered(Message::tr("Event")), 14},
                                {rendered(Message::tr("Source")), 5}}};
        for (const TimelineEntry &entry : entries) {
            table.rows << QList<Cell>{
                {reportTime(entry.at, entry.basis)},
                {.text = rendered(eventTextOf(entry, m_incident)), .quote = entry.quote},
                {sourceOf(entry)}};
        }
        return table;
    }

    void addCause()
    {
        addSection(Message::tr("Likely cause"));
        addText(likelyCauseOf(m_incident));
    }

    void addEvidence()
    {
        if (m_incident.causeEvidence.isEmpty())
            return;
        addSubsection(Message::tr("Evidence for the cause"));
        m_blocks << entryTable(m_incident.causeEvidence);
    }

    void addRecommendations()
    {
        addSection(Message::tr("What to change"));
        Bullets bullets;
        for (const Message &advice : recommendationsFor(m_incident))
            bullets.items << rendered(advice);
        if (bullets.items.isEmpty())
            addText(Message::tr("No change is recommended."));
        else
            m_blocks << bullets;
    }

    static Cell differenceCell(const IncidentOutage &outage)
    {
        const auto overrun = overrunOf(outage);
        if (!overrun)
            return {u"—"_s};
        if (outage.predictedLeast && *outage.predicted + *overrun < *outage.predictedLeast)
            return {rendered(Message::tr("shorter than predicted"))};
        if (overrun->count() <= 0)
            return {.text = rendered(Message::tr("within the prediction")), .tone = Tone::Ok};
        return {.text = rendered(Message::tr("%1 longer", {MessageList{exactDuration(*overrun)}})),
                .tone = Tone::Warning};
    }

    void addPredictions()
    {
        addSubsection(Message::tr("Predicted and measured outages"));
        Table table{.columns = {{rendered(Message::tr("Guest"))},
                                {rendered(Message::tr("Predicted"))},
                                {rendered(Message::tr("Measured"))},
                                {rendered(Message::tr("Difference"))}}};
        for (const IncidentOutage &outage : m_incident.outages) {
            if (!outage.predicted)
                continue;
            table.rows << QList<Cell>{{guestTitle(m_incident, outage.guest)},
                                      {rendered(predictedRangeText(outage))},
                                      {rendered(outageDuration(outage, m_incident, m_now))},
                                      differenceCell(outage)};
        }
        addTable(table, Message::tr("No prediction was recorded for this incident."));
    }

    void addTimeline()
    {
        if (m_incident.timeline.size() > maxMilestones) {
            QList<TimelineEntry> entries;
            for (const Milestone &milestone : milestonesOf(m_incident))
                entries << milestone.entry;
            addSubsection(Message::tr("Milestones"));
            addTable(entryTable(entries), {});
        }
        addSubsection(Message::tr("Timeline"));
        addText(Message::tr("A measured time was observed or logged. An inferred time was derived "
                            "from other events."));
        addTable(entryTable(chronologyOf(m_incident)), Message::tr("No events were recorded."));
    }

    void addTopology(const Message &moment, const IncidentTopology &topology)
    {
        QString title = rendered(moment);
        if (topology.at.isValid())
            title += u" ("_s + reportTime(topology.at) + u')';
        m_blocks << Heading{title, Heading::Subsection} << topologyBlocks(topology);
    }

    void addTopology()
    {
        addTopology(Message::tr("Before the incident"), m_incident.before);
        addTopology(Message::tr("During the incident"), m_incident.during);
        if (m_incident.until.isValid())
            addTopology(Message::tr("After the incident"), m_incident.after);
    }

    void addCommands()
    {
        addSubsection(Message::tr("Commands of the actions"));
        const qsizetype before = m_blocks.size();
        for (const TimelineEntry &entry : m_incident.timeline) {
            if (entry.commands.isEmpty())
                continue;
            addText(Message::tr("%1, %2: %3",
                                {reportTime(entry.at), entry.source, MessageList{entry.text}}));
            m_blocks << Code{entry.commands.join(u'\n')};
        }
        if (m_blocks.size() == before)
            return addText(Message::tr("No commands were recorded."));
        addText(Message::tr("These are the planned commands of the steps that were started, and "
                            "may contain placeholders. The audit log has the commands that ran, "
                            "with their output."));
    }

    void addNotes()
    {
        addSection(Message::tr("Notes"));
        Table table{.columns = {{rendered(Message::tr("Time")), 5},
                                {rendered(Message::tr("Note")), 14},
                                {rendered(Message::tr("Author")), 5}}};
        for (const IncidentNote &note : m_incident.notes)
            table.rows << QList<Cell>{{reportTime(note.at)}, {note.text}, {note.author}};
        addTable(table, Message::tr("No notes."));
        const std::optional<IncidentNote> &acknowledged = m_incident.acknowledgement;
        if (!acknowledged)
            return addText(Message::tr("The incident has not been acknowledged."));
        addText(Message::tr("Acknowledged by %1 on %2.",
                            {acknowledged->author, reportTime(acknowledged->at)}));
        if (!acknowledged->text.isEmpty())
            m_blocks << Paragraph{acknowledged->text};
    }

    const QString &m_cluster;
    const IncidentRecord &m_incident;
    const QDateTime &m_now;
    QList<Block> m_blocks;
};
} // namespace

Document documentOf(const QString &cluster, const IncidentRecord &incident, const QDateTime &now)
{
    return {.title = rendered(Message::tr("%1: %2", {cluster, MessageList{incident.title}})),
            .language = QLocale().language() == QLocale::French ? u"fr"_s : u"en"_s,
            .blocks = ReportBuilder(cluster, incident, now).blocks()};
}
} // namespace Core::Report
