// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/incidentdetails.h"

#include "core/incidents/incidentstore.h"
#include "core/monitor/clustermonitor.h"
#include "core/store/recordingfolder.h"
#include "gui/base/clustersource.h"
#include "gui/base/languagechange.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"
#include "gui/incidents/chronologymodel.h"
#include "gui/incidents/incidentheader.h"
#include "gui/incidents/incidentlanes.h"
#include "gui/incidents/incidenttiles.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QScrollBar>

namespace Gui
{
namespace
{
constexpr int minEventRows = 12;
constexpr qsizetype maxEvidenceLines = 5;
constexpr int secondsBeforeReplay = 5; // a replay starts just before the incident
} // namespace

IncidentDetails::IncidentDetails(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_header(new IncidentHeader(theme, this)), m_tiles(new IncidentTiles(theme)),
      m_lanes(new IncidentLanes(theme)), m_events(new ChronologyModel(this)),
      m_table(new TablePanel(theme, *m_events, m_selection)), m_evidence(makeOutputTextEdit(theme)),
      m_note(new QLineEdit)
{
    auto *content = new QWidget;
    content->setObjectName(QStringLiteral("panelText"));
    content->setLayout(vbox({m_tiles, m_lanes, {m_table, 1}}, 10, {0, 0, 4, 0}));
    m_scroll = makeScrollArea(content);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    setLayout(vbox({m_header, {m_scroll, 1}, m_evidence, m_note}));
    m_table->setStretchColumn(ChronologyModel::Event);
    m_table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // the page scrolls instead
    m_table->setContextMenuPolicy(Qt::NoContextMenu);
    m_evidence->hide();
    m_note->setObjectName(QStringLiteral("incidentNote"));
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        showSelectedEvent();
        if (selectedRow() < 0)
            return;
        const QPoint row = m_table->visualRect(m_table->currentIndex()).center();
        m_scroll->ensureVisible(0, m_table->viewport()->mapTo(m_scroll->widget(), row).y(), 0, 20);
    });
    connect(m_table, &QAbstractItemView::activated, this, [this](const QModelIndex &index) {
        m_events->toggle(m_table->sourceRow(index.row()));
        showEvents();
    });
    connect(m_note, &QLineEdit::returnPressed, this, [this] {
        if (const QString text = m_note->text().trimmed(); !text.isEmpty())
            emit noteEntered(text);
    });
    connect(m_header, &IncidentHeader::replayRequested, this, [this] {
        if (const QStringList files = replayFiles(); !files.isEmpty())
            emit replayRequested(files, replayMoment());
        showSelectedEvent();
    });
    whenLanguageChanges(this, [this] {
        m_events->retranslate();
        m_table->setAccessibleName(tr("Timeline"));
        m_table->setEmptyText(tr("No events were recorded for this incident."));
        m_evidence->setAccessibleName(tr("Evidence"));
        m_note->setAccessibleName(tr("Note"));
        m_note->setPlaceholderText(tr("Add a note, then press Enter"));
    });
}

void IncidentDetails::setIncident(const QString &cluster, const Core::IncidentRecord &incident,
                                  ClusterSource &source)
{
    if (cluster != m_cluster || incident.id != m_incident.id) {
        m_drafts.insert({m_cluster, m_incident.id}, m_note->text());
        m_note->setText(m_drafts.take({cluster, incident.id}));
        m_table->selectionModel()->clear();
        m_scroll->verticalScrollBar()->setValue(0);
    }
    m_cluster = cluster;
    m_incident = incident;
    m_header->setLive(!source.replay());
    m_note->setVisible(!source.replay());
    showEvents();
    showFigures(source);
    showSelectedEvent();
}

void IncidentDetails::showEvents()
{
    m_events->setIncident(m_incident);
    m_table->setMinimumHeight(m_table->horizontalHeader()->sizeHint().height() + 2
                              + std::max(m_events->rowCount(), minEventRows)
                                  * m_table->verticalHeader()->defaultSectionSize());
}

void IncidentDetails::refreshAges(ClusterSource &source)
{
    if (!m_incident.until.isValid() || m_incident.outages.isEmpty())
        showFigures(source);
}

void IncidentDetails::clearNote()
{
    m_note->clear();
}

void IncidentDetails::showFigures(ClusterSource &source)
{
    const QDateTime now = source.now();
    m_header->setIncident(m_incident, now);
    m_tiles->setIncident(m_incident, now);
    if (m_incident.outages.isEmpty() && source.monitor().incidents().awaitsLogs())
        m_tiles->showOutageAsAwaited();
    m_lanes->setIncident(m_incident, source.monitor().past().lanes.lanes(), now);
}

void IncidentDetails::showSelectedEvent()
{
    const int row = selectedRow();
    const QString details = row < 0 ? QString() : m_events->detailsAt(row);
    if (details != m_evidence->toPlainText()) // keeps what the user is selecting in it
        m_evidence->setPlainText(details);
    // One line more than the text has, for a line that wraps.
    const auto lines = int(std::min(details.count(u'\n') + 2, maxEvidenceLines));
    m_evidence->setFixedHeight((lines + 1) * m_evidence->fontMetrics().lineSpacing());
    m_evidence->setVisible(details.contains(u'\n') || !m_table->hiddenDetails().isEmpty());
    m_header->setReplayMoment(replayMoment(), !replayFiles().isEmpty());
}

int IncidentDetails::selectedRow() const
{
    const QModelIndexList rows = m_table->selectionModel()->selectedRows();
    return rows.isEmpty() ? -1 : m_table->sourceRow(rows.first().row());
}

QDateTime IncidentDetails::replayMoment() const
{
    const int row = selectedRow();
    return row < 0 ? m_incident.from.addSecs(-secondsBeforeReplay) : m_events->timeAt(row);
}

QStringList IncidentDetails::replayFiles() const
{
    return Core::RecordingFolder().filesAround(m_cluster, replayMoment());
}
} // namespace Gui
