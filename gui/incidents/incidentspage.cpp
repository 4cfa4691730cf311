// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/incidentspage.h"

#include "core/base/username.h"
#include "core/incidents/incidentstore.h"
#include "core/monitor/clustermonitor.h"
#include "gui/base/actionnotice.h"
#include "gui/base/clustersource.h"
#include "gui/base/languagechange.h"
#include "gui/base/openbox.h"
#include "gui/base/replaycontrol.h"
#include "gui/base/widgets.h"
#include "gui/incidents/incidentdetails.h"
#include "gui/incidents/incidentheader.h"
#include "gui/incidents/incidentlist.h"
#include "gui/incidents/reportfile.h"

#include <QLabel>
#include <QShortcut>

namespace Gui
{
namespace
{
constexpr int narrowestIncidentList = 170; // px
constexpr int widestIncidentList = 320;
} // namespace

IncidentsPage::IncidentsPage(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_problem(new ActionNotice(theme, this)),
      m_list(new IncidentList(theme, this)), m_details(new IncidentDetails(theme, this)),
      m_empty(textLabel())
{
    m_empty->setObjectName(QStringLiteral("muted"));
    m_empty->setAlignment(Qt::AlignCenter);
    m_list->setMinimumWidth(narrowestIncidentList);
    m_list->setMaximumWidth(widestIncidentList);
    auto *card = new QFrame(this);
    card->setObjectName(QStringLiteral("panelCard"));
    card->setLayout(vbox({m_details, m_empty}, 0, {14, 12, 14, 12}));
    setLayout(vbox({m_problem, {hbox({{m_list, 2}, {card, 5}}, 10), 1}}, 10));
    setFocusProxy(m_list);
    auto *find = new QShortcut(QKeySequence::Find, this);
    find->setContext(Qt::WidgetWithChildrenShortcut);
    connect(find, &QShortcut::activated, m_list, &IncidentList::focusSearch);
    connect(m_list, &IncidentList::selectionChanged, this, &IncidentsPage::showSelected);
    connect(m_details, &IncidentDetails::noteEntered, this, &IncidentsPage::addNote);
    connect(m_details, &IncidentDetails::replayRequested, this, &IncidentsPage::replayRequested);
    connect(&m_details->header(), &IncidentHeader::exportRequested, this,
            &IncidentsPage::exportReport);
    connect(&m_details->header(), &IncidentHeader::acknowledgeRequested, this,
            [this] { acknowledge(m_list->selectedId()); });
    whenLanguageChanges(this, [this] { markStale(); });
}

IncidentsPage::~IncidentsPage()
{
    m_list->disconnect(this); // it may signal while the children are destroyed
}

void IncidentsPage::setCluster(const QString &name, ClusterSource *source)
{
    if (name == m_cluster && source == m_source)
        return;
    disconnect(m_following);
    m_cluster = name;
    m_source = source;
    if (source) {
        m_following = connect(&source->monitor().incidents(), &Core::IncidentStore::changed, this,
                              &IncidentsPage::markStale);
    }
    markStale();
}

void IncidentsPage::refreshAges()
{
    if (!m_source || !isVisible())
        return;
    if (m_source->now().toLocalTime().date() != m_listedOn)
        markStale();
    if (m_details->isVisible())
        m_details->refreshAges(*m_source);
    else
        m_empty->setText(emptyText());
}

void IncidentsPage::select(const QString &id)
{
    updateIfStale();
    m_list->select(id);
}

void IncidentsPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    updateIfStale();
}

void IncidentsPage::markStale()
{
    m_stale = true;
    if (isVisible())
        updateIfStale();
}

void IncidentsPage::updateIfStale()
{
    if (!std::exchange(m_stale, false))
        return;
    m_problem->clear();
    const bool clusterChanged = m_listedCluster != m_cluster;
    if (clusterChanged)
        m_selections.insert(std::exchange(m_listedCluster, m_cluster), m_list->selectedId());
    if (!m_source)
        return m_list->setIncidents({}, {});
    const Core::IncidentStore &store = m_source->monitor().incidents();
    if (const Core::Message problem = store.storageProblem(); !problem.isEmpty())
        m_problem->show(Tone::Warning, tr("Incident storage problem"), Core::rendered(problem));
    m_listedOn = m_source->now().toLocalTime().date();
    m_list->setIncidents(store.records(), m_source->now());
    if (clusterChanged)
        m_list->select(m_selections.take(m_cluster));
}

std::optional<Core::IncidentRecord> IncidentsPage::selected() const
{
    if (!m_source)
        return std::nullopt;
    return m_source->monitor().incidents().find(m_list->selectedId());
}

void IncidentsPage::showSelected()
{
    const std::optional<Core::IncidentRecord> incident = selected();
    if (incident)
        m_details->setIncident(m_cluster, *incident, *m_source);
    m_details->setVisible(incident.has_value());
    m_empty->setText(emptyText());
    m_empty->setVisible(!incident);
}

QString IncidentsPage::emptyText() const
{
    if (!m_list->searchWords().isEmpty())
        return tr("No incident matches “%1”.\nChange or clear the search.")
            .arg(m_list->searchWords());
    if (m_source && m_source->monitor().incidents().isLoading())
        return tr("Loading the incidents…");
    if (m_source && m_source->replay())
        return m_source->replay()->state().eventsReady
            ? tr("No incident up to this point of the recording.\nPlay it, or move the slider.")
            : tr("Loading the incidents…");
    if (m_source && (m_source->awaitsFirstPoll() || m_source->monitor().incidents().awaitsLogs()))
        return tr("Reading the logs…");
    return tr("No incidents.\nFailures and planned work are listed here with their cause, outages "
              "and timeline.");
}

Core::IncidentNote IncidentsPage::makeUserNote(const QString &text) const
{
    return {.at = m_source->now(), .author = Core::userName(), .text = text};
}

void IncidentsPage::addNote(const QString &text)
{
    if (!m_source)
        return;
    const auto added
        = m_source->monitor().incidents().addNote(m_list->selectedId(), makeUserNote(text));
    if (added)
        m_details->clearNote();
    else
        showError(added.error());
}

void IncidentsPage::acknowledge(const QString &id)
{
    if (!m_source)
        return;
    if (const auto done = m_source->monitor().incidents().acknowledge(id, makeUserNote({})); !done)
        showError(done.error());
}

void IncidentsPage::exportReport()
{
    updateIfStale();
    if (!selected())
        m_list->select({}); // the search hides every incident
    const std::optional<Core::IncidentRecord> incident = selected();
    if (!incident)
        return;
    const QFileDialog *dialog = openSaveFileDialog(
        tr("Export the incident report"), QStringLiteral("incident-%1.pdf").arg(incident->id),
        {tr("PDF document (*.pdf)"), tr("HTML page (*.html)"), tr("Markdown text (*.md)")}, this);
    connect(dialog, &QFileDialog::fileSelected, this,
            [this, cluster = m_cluster, incident = *incident,
             now = m_source->now()](const QString &path) {
                if (const auto written = writeReport(path, cluster, incident, now); !written)
                    showError(written.error());
            });
}

void IncidentsPage::showError(const Core::Error &error)
{
    openMessageBox(QMessageBox::Warning, tr("Incidents"), Core::rendered(error.what), error.detail,
                   this);
}
} // namespace Gui
