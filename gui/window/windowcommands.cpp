// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/windowcommands.h"

#include "core/base/whendone.h"
#include "core/diagnostics/programlog.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/freshfacts.h"
#include "core/store/recordingfolder.h"
#include "gui/base/openbox.h"
#include "gui/base/svgdrawing.h"
#include "gui/configuration/confpanel.h"
#include "gui/help/aboutdialog.h"
#include "gui/help/manual.h"
#include "gui/help/programlogview.h"
#include "gui/incidents/incidentspage.h"
#include "gui/inspector/inspector.h"
#include "gui/problems/problemspage.h"
#include "gui/setup/setuppage.h"
#include "gui/topology/exportpicture.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/training.h"
#include "gui/window/actionmenus.h"
#include "gui/window/allclusterspage.h"
#include "gui/window/configurations.h"
#include "gui/window/helpdialog.h"
#include "gui/window/mainwindow.h"
#include "gui/window/panel.h"
#include "gui/window/problemlinks.h"
#include "gui/window/replaceoffers.h"

#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QThreadPool>

namespace Gui
{
namespace
{
// The verbs that have their own shortcuts.
constexpr std::pair<ActionId, Core::VerbKind> verbs[]
    = {{ActionId::Migrate, Core::VerbKind::Migrate},
       {ActionId::Fence, Core::VerbKind::Fence},
       {ActionId::PowerOn, Core::VerbKind::PowerOn},
       {ActionId::PowerOff, Core::VerbKind::PowerOff}};

constexpr std::pair<ActionId, const char *> replacementStages[]
    = {{ActionId::ReplaceDisk, "replace-disk"}, {ActionId::ReplaceQuorumServer, "quorum-server"}};

void showUntilClosed(QDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->show();
}
} // namespace

WindowCommands::WindowCommands(MainWindow &window, ActionMenus &menus, MachineAccess &machines)
    : QObject(&window), m_window(window), m_actions(window.actions()), m_menus(menus),
      m_machines(machines)
{
    connectClusters();
    connectSelectionCommands();
    connectTopology();
    connectHelp();
    linkProblemsPage(window);
}

void WindowCommands::connectClusters()
{
    m_actions.on(ActionId::OpenProxmoxPair, m_window, [this] {
        emit m_window.recordingRequested(Training::trainingRecordingPath(Training::proxmox));
    });
    m_actions.on(ActionId::OpenPacemakerPair, m_window, [this] {
        emit m_window.recordingRequested(Training::trainingRecordingPath(Training::pacemaker));
    });
    m_actions.on(ActionId::OpenRecording, *this, &WindowCommands::chooseRecording);
    m_actions.on(ActionId::CloseCluster, m_window, &MainWindow::closeCurrent);
    connect(&m_window.page(), &ClusterPage::replayCloseRequested, &m_window,
            &MainWindow::closeCurrent);
    m_actions.on(ActionId::NextCluster, m_window, [this] {
        const QStringList names = m_window.clusters().names();
        const auto next = names.indexOf(m_window.currentCluster()) + 1;
        m_window.setCurrentCluster(names.value(next % names.size()));
    });
    m_actions.on(ActionId::ExportReport, m_window, [this] {
        m_window.showPanel(QStringLiteral("incidents"));
        m_window.page().incidents().exportReport();
    });
    m_actions.on(ActionId::SaveBundle, m_machines, &MachineAccess::showBundle);
    m_actions.on(ActionId::Quit, m_window, &QWidget::close);
}

void WindowCommands::connectSelectionCommands()
{
    m_actions.on(ActionId::Reconnect, m_window, [this] {
        emit m_window.reconnectRequested(m_window.currentCluster(),
                                         Core::NodeName(m_window.selection().subject().id));
    });
    m_actions.on(ActionId::CopyFacts, m_window,
                 [this] { QGuiApplication::clipboard()->setText(m_window.inspector().asText()); });
    for (const auto &[id, kind] : verbs)
        m_actions.on(id, m_menus, [this, kind = kind] {
            m_menus.presentPlan(kind, m_window.selection().subject());
        });
    m_actions.on(ActionId::SplitBrain, m_menus, &ActionMenus::openSplitBrain);
    for (const auto &[id, stage] : replacementStages)
        m_actions.on(id, m_window, [this, stage = QString::fromLatin1(stage)] {
            m_window.showPanel(QStringLiteral("setup"));
            m_window.page().setup().showStage(stage);
        });
    m_actions.on(ActionId::ActivateConfiguration, m_window, [this] {
        m_window.showPanel(QStringLiteral("configuration"));
        m_window.configuration()->activate();
    });
    m_actions.on(ActionId::CurrentTask, m_window.actionCenter(), &ActionCenter::showCurrentTask);
    m_actions.on(ActionId::Palette, *this, &WindowCommands::openPalette);
}

void WindowCommands::openPalette()
{
    updateDisabledReasons(); // a draft changes without a new snapshot
    auto *palette = new CommandPalette(m_actions.paletteEntries(), &m_window);
    palette->addEntries(m_window.allClusters().paletteEntries(palette));
    palette->setWindowModality(Qt::WindowModal); // its entries belong to the current cluster
    showUntilClosed(palette);
    const OpenCluster *cluster = m_window.clusters().current();
    if (!cluster)
        return;
    // Each action is planned for each guest, which takes too long for the main thread.
    palette->showLoadingIndicator();
    const auto planned = QtFuture::makeReadyFuture().then(
        QThreadPool::globalInstance(), [view = cluster->view] { return allOffers(view); });
    Core::whenDone(planned, palette, [this, palette](const QList<ActionOffer> &offers) {
        palette->addEntries(m_menus.paletteEntries(offers, palette));
    });
}

void WindowCommands::connectTopology()
{
    TopologyPanel &picture = m_window.topology();
    m_actions.on(ActionId::ToggleTree, picture, &TopologyPanel::setTree);
    m_actions.on(ActionId::WhatIf, picture, &TopologyPanel::setWhatIf);
    m_actions.on(ActionId::ZoomIn, picture, [&picture] { picture.view().zoomBy(1.25); });
    m_actions.on(ActionId::ZoomOut, picture, [&picture] { picture.view().zoomBy(0.8); });
    m_actions.on(ActionId::Fit, picture, [&picture] { picture.view().fit(); });
    m_actions.on(ActionId::ResetPlaces, picture, [&picture] {
        picture.scene().setCardOffsets({});
        picture.view().fit();
    });
    m_actions.on(ActionId::ExportPicture, *this, &WindowCommands::exportTopologyImage);
    connect(&picture, &TopologyPanel::treeModeChanged, m_actions.action(ActionId::ToggleTree),
            &QAction::setChecked);
    connect(&picture, &TopologyPanel::whatIfChanged, m_actions.action(ActionId::WhatIf),
            &QAction::setChecked);
    picture.view().setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&picture.view(), &QWidget::customContextMenuRequested, this,
            &WindowCommands::openTopologyMenu);
    for (const Panel &panel : Panel::all())
        m_actions.on(actionOfPanel(panel.id), m_window,
                     [this, id = panel.id] { m_window.showPanel(id); });
    PageStack &pages = m_window.page().pages();
    m_actions.on(ActionId::DetachPage, pages, [&pages] { pages.detach(pages.current()); });
    m_actions.on(ActionId::ResetPanels, pages, &PageStack::attachAll);
    m_actions.on(ActionId::OverviewBeside, pages, &PageStack::setOverviewBeside);
    m_actions.on(ActionId::FullScreen, m_window,
                 [this](bool full) { full ? m_window.showFullScreen() : m_window.showNormal(); });
}

void WindowCommands::openTopologyMenu(const QPoint &position)
{
    const TopologyView &view = m_window.topology().view();
    const QGraphicsItem *item = view.itemAt(position);
    if (const auto *node = dynamic_cast<const NodeItem *>(item))
        m_window.selection().select(node->subjectAt(node->mapFromScene(view.mapToScene(position))));
    else if (const auto *link = dynamic_cast<const LinkItem *>(item))
        m_window.selection().select(link->facts().subject);
    m_menus.open(m_window.selection().subject(), view.viewport()->mapToGlobal(position),
                 {ActionId::Fit, ActionId::ExportPicture});
}

void WindowCommands::connectHelp()
{
    const auto openManual = [this](const QString &place) {
        if (!m_manual)
            m_manual = new Manual(&m_window);
        m_manual->openAt(place);
        showUntilClosed(m_manual);
        m_manual->raise();
    };
    m_actions.on(ActionId::Manual, *this,
                 [this, openManual] { openManual(Manual::chapterOf(m_window.currentPanel())); });
    connect(&m_window.page().problems(), &ProblemsPage::manualRequested, this,
            [openManual](const QString &id) { openManual(Manual::entryOfProblem(id)); });
    m_actions.on(ActionId::Help, m_window, [this] {
        showUntilClosed(new HelpDialog(m_window.theme(), m_actions, &m_window));
    });
    m_actions.on(ActionId::ProgramLog, m_window, [this] {
        showUntilClosed(new ProgramLogView(m_window.theme(), Core::programLog, &m_window));
    });
    m_actions.on(ActionId::About, m_window,
                 [this] { showUntilClosed(new AboutDialog(&m_window)); });
}

void WindowCommands::chooseRecording()
{
    auto *dialog = new QFileDialog(&m_window, tr("Open a recording"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Recordings (*.binrec)"), tr("All files (*)")});
    dialog->setDirectory(Core::RecordingFolder::standardPath());
    connect(dialog, &QFileDialog::fileSelected, &m_window, &MainWindow::recordingRequested);
    dialog->open();
}

void WindowCommands::exportTopologyImage()
{
    QStringList kinds{tr("PNG image (*.png)"), tr("PDF document (*.pdf)")};
    if (svgUnavailableReason().isEmpty())
        kinds.insert(1, tr("SVG image (*.svg)"));
    const QFileDialog *dialog
        = openSaveFileDialog(tr("Export the topology"),
                             m_window.currentCluster() + QStringLiteral(".png"), kinds, &m_window);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        const auto written = Gui::exportTopologyImage(m_window.topology().scene(),
                                                      m_window.theme().colors(), path);
        if (!written)
            openMessageBox(QMessageBox::Warning, tr("Export the topology"),
                           Core::rendered(written.error().what), written.error().detail, &m_window);
    });
}

// ---- reasons for disabled commands

void WindowCommands::updateDisabledReasons() const
{
    const OpenCluster *cluster = m_window.clusters().current();
    const QString noCluster = cluster ? QString() : OpenClusters::noClusterMessage();
    for (const Panel &panel : Panel::all()) {
        QString reason = panel.isTraining() ? exerciseDisabledReason() : noCluster;
        if (cluster && !panel.appliesTo(cluster->view))
            reason = tr("This page requires Proxmox VE 4 to 9.");
        m_actions.setReason(actionOfPanel(panel.id), reason);
    }
    for (const ActionId id : {ActionId::CloseCluster, ActionId::ResetPanels, ActionId::WhatIf})
        m_actions.setReason(id, noCluster);
    const bool onOverview = m_window.currentPanel() == PageStack::overviewId;
    m_actions.setReason(ActionId::DetachPage,
                        cluster && onOverview ? tr("The overview stays in the main window.")
                                              : noCluster);
    updateTopologyReasons();
    m_actions.setReason(ActionId::Refresh,
                        cluster && cluster->source->replay()
                            ? OpenClusters::readOnlyRecordingMessage()
                            : noCluster);
    for (const ActionId id : {ActionId::ChangeCluster, ActionId::ForgetCluster})
        m_actions.setReason(id, profileDisabledReason());
    const bool noIncident = cluster && cluster->monitor.incidents().records().isEmpty();
    m_actions.setReason(ActionId::ExportReport,
                        noIncident ? tr("This cluster has no incidents.") : noCluster);
    m_actions.setReason(ActionId::SaveBundle, m_window.clusters().toolsDisabledReason());
    m_actions.setReason(ActionId::NextCluster,
                        m_window.clusters().names().size() > 1 ? QString()
                                                               : tr("Only one cluster is open."));
    const Subject &subject = m_window.selection().subject();
    const bool nothing = subject.kind == SubjectKind::Nothing;
    m_actions.setReason(ActionId::CopyFacts, nothing ? tr("Nothing is selected.") : QString());
    m_actions.setReason(ActionId::Reconnect, reconnectDisabledReason());
    for (const auto &[id, kind] : verbs)
        m_actions.setReason(id, m_menus.disabledReason(kind, subject));
    m_actions.setReason(ActionId::ActivateConfiguration,
                        m_window.configurations().activationDisabledReason());
    m_actions.setReason(ActionId::SplitBrain, m_menus.repairDisabledReason());
    for (const auto &[id, stage] : replacementStages)
        m_actions.setReason(id, replacementDisabledReason(id, m_window.clusters()));
}

// These commands apply to the real topology, not to a simulation.
void WindowCommands::updateTopologyReasons() const
{
    const QString reason = !m_window.clusters().current() ? OpenClusters::noClusterMessage()
        : m_window.topology().isWhatIf()                  ? tr("End the simulation first (Esc).")
                                                          : QString();
    for (const ActionId id : {ActionId::ExportPicture, ActionId::ToggleTree, ActionId::ZoomIn,
                              ActionId::ZoomOut, ActionId::Fit, ActionId::ResetPlaces})
        m_actions.setReason(id, reason);
}

QString WindowCommands::profileDisabledReason() const
{
    const OpenCluster *cluster = m_window.clusters().current();
    if (!cluster)
        return OpenClusters::noClusterMessage();
    if (cluster->source->replay())
        return OpenClusters::readOnlyRecordingMessage();
    return m_window.clusters().isTraining()
        ? tr("The training cluster is temporary and has no settings.")
        : QString();
}

QString WindowCommands::exerciseDisabledReason() const
{
    static const bool live = !Training::program().isEmpty(); // looked up once
    if (m_window.clusters().isTraining())
        return {};
    return live ? tr("Open the training cluster first.")
                : tr("Exercises need the live training cluster (binome-lab).");
}

QString WindowCommands::reconnectDisabledReason() const
{
    const OpenCluster *cluster = m_window.clusters().current();
    if (cluster && cluster->source->replay())
        return OpenClusters::readOnlyRecordingMessage();
    if (!cluster || m_window.selection().subject().kind != SubjectKind::Machine)
        return tr("Select a machine first.");
    const Core::Machine machine
        = cluster->view.snapshot->machines.value(Core::NodeName(m_window.selection().subject().id));
    if (Core::isMachineReachable(machine))
        return tr("%1 is already connected.").arg(machine.name.text());
    if (machine.contact.state == Core::ContactState::Connecting)
        return tr("Connecting to %1…").arg(machine.name.text());
    return {};
}
} // namespace Gui
