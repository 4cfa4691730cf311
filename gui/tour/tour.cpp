// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tour/tour.h"

#include "core/stack/pve/clustertasks.h"
#include "gui/configuration/confcomparepage.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confrecipes.h"
#include "gui/help/aboutdialog.h"
#include "gui/help/manual.h"
#include "gui/machines/bmcview.h"
#include "gui/machines/logview.h"
#include "gui/replication/curvepanel.h"
#include "gui/replication/replicationpanel.h"
#include "gui/replication/splitbraindialog.h"
#include "gui/settings/clusterdialog.h"
#include "gui/settings/lockprompt.h"
#include "gui/settings/settingsdialog.h"
#include "gui/settings/updatedialog.h"
#include "gui/topology/topologypanel.h"
#include "gui/tour/touractions.h"
#include "gui/tour/toursamples.h"
#include "gui/window/commandpalette.h"
#include "gui/window/helpdialog.h"
#include "gui/window/panel.h"

#include <QDir>
#include <QTimer>

#include <chrono>
#include <functional>

namespace Gui
{
namespace
{
const std::pair<Core::Language, const char *> languages[]
    = {{Core::Language::English, "en"}, {Core::Language::French, "fr"}};
const std::pair<Core::Theme, const char *> themes[]
    = {{Core::Theme::Light, "light"}, {Core::Theme::Dark, "dark"}};
constexpr QSize sizes[] = {QSize(1280, 800), QSize(1920, 1080)};
const QList<int> scales{1, 2};
constexpr int settlingTurns = 5;
constexpr std::chrono::milliseconds settlingTurn{8};
constexpr int maxTourRetries = 250; // settling periods to wait for content to load

// A layout takes several turns of the event loop. One longer timer could expire during the first.
void afterSettling(QObject *context, const std::function<void()> &done, int turns = settlingTurns)
{
    if (turns == 0)
        return done();
    QTimer::singleShot(settlingTurn, context,
                       [context, done, turns] { afterSettling(context, done, turns - 1); });
}

Subject firstSubjectOnPage(const QString &panel, const ClusterView &view)
{
    if (panel == QStringLiteral("nodes")) // the inspector would narrow the comparison
        return {};
    if (panel == QStringLiteral("guests") && !view.guests.isEmpty())
        return guestSubject(view.guests.first().id);
    return view.replication.isEmpty() ? Subject() : resourceSubject(view.replication.first().name);
}

} // namespace

Tour::Tour(QString folder, MainWindow &window, Core::Settings &settings, QObject *parent)
    : QObject(parent), m_folder(std::move(folder)), m_window(window), m_settings(settings),
      m_cluster(window.currentCluster())
{
}

QString Tour::report(int saved, const QString &folder)
{
    return tr("%n screenshot(s) saved in %1", nullptr, saved).arg(QDir::toNativeSeparators(folder));
}

void Tour::start()
{
    QDir().mkpath(m_folder);
    m_window.topology().scene().setCaching(false); // a cache is made for one scale
    for (const auto &[language, languageName] : languages) {
        for (const auto &[theme, themeName] : themes) {
            m_steps << Step{[this, language = language, theme = theme]() -> QWidget * {
                                emit languageRequested(language);
                                emit themeRequested(theme);
                                return nullptr;
                            },
                            {}};
            m_fileSuffix = QStringLiteral("-%1-%2").arg(QString::fromLatin1(languageName),
                                                        QString::fromLatin1(themeName));
            for (const QSize &size : sizes) {
                m_size = size;
                addWindowSteps();
            }
            addDialogSteps();
        }
    }
    next();
}

void Tour::captureOnlyPages(const QStringList &pages)
{
    QDir().mkpath(m_folder);
    m_plainNames = true;
    m_size = sizes[0];
    // Wait for the Failover verdict, which is the last one to become available.
    const auto graded = [this] {
        const OpenCluster *cluster = m_window.clusters().current();
        return !cluster || cluster->view.health.nextFailure.state != Core::VerdictState::Unknown;
    };
    m_steps << Step{[]() -> QWidget * { return nullptr; }, {}, graded};
    for (const QString &page : pages)
        addPageStep(page);
    next();
}

QStringList Tour::pageNames()
{
    QStringList names;
    for (const Panel &page : Panel::all())
        names << page.id;
    return names << QStringLiteral("power") << QStringLiteral("action-sheet")
                 << QStringLiteral("diff");
}

void Tour::addPageStep(const QString &page)
{
    if (page == u"diff") {
        addConfigurationStep({}, ConfPage::Text); // the draft needs the loaded file
        return addConfigurationStep(page, ConfPage::Compare);
    }
    const auto show = [this, page] {
        if (page == u"action-sheet")
            m_dialog = TourActions::plan(m_window, TourActions::Kind::Typed);
        else if (page == u"power") // a released name
            m_window.showPanel(QStringLiteral("nodes"));
        else
            m_window.showPanel(page);
    };
    addWindow(page, show, [this] { return !m_window.replication().curves().isLoading(); });
}

void Tour::addWindow(const QString &name, const std::function<void()> &show,
                     const std::function<bool()> &ready)
{
    m_steps << Step{[this, show, size = m_size]() -> QWidget * {
                        m_window.resize(size);
                        show();
                        return &m_window;
                    },
                    name + m_fileSuffix, ready};
}

void Tour::addDialog(const char *name, const std::function<QWidget *()> &make,
                     const std::function<bool()> &ready)
{
    m_steps << Step{[this, make]() -> QWidget * {
                        m_dialog = make();
                        if (!m_dialog)
                            return nullptr;
                        m_dialog->setAttribute(Qt::WA_DeleteOnClose);
                        m_dialog->show();
                        return m_dialog;
                    },
                    QString::fromLatin1(name) + m_fileSuffix, ready};
}

void Tour::addWindowSteps()
{
    addWindow(QStringLiteral("welcome"), [this] { m_window.setCurrentCluster({}); });
    if (m_cluster.isEmpty())
        return;
    const OpenCluster &cluster = *m_window.clusters().current();
    for (const Panel &page : Panel::all()) {
        if (!page.appliesTo(cluster.view) || (page.isSetup() && !cluster.setup()))
            continue;
        addWindow(page.id, [this, panel = page.id] {
            m_window.setCurrentCluster(m_cluster);
            m_window.topology().setTree(false);
            m_window.showPanel(panel);
            m_window.selection().select(
                firstSubjectOnPage(panel, m_window.clusters().current()->view));
        });
    }
    addConfigurationSteps();
    if (!cluster.view.replication.isEmpty())
        addDrbdSteps();
    addWindow(QStringLiteral("whatif"), [this] {
        m_window.showPanel(MainWindow::panelIds().first());
        m_window.topology().setWhatIf(true);
        WhatIf &whatIf = m_window.topology().whatIf();
        whatIf.scene().setCaching(false);
        whatIf.toggle({Core::FailureKind::Hang, Core::NodeName(QStringLiteral("node1"))});
        whatIf.setStep(int(whatIf.prediction().timeline.size()));
    });
    addWindow(QStringLiteral("tree"), [this] {
        m_window.topology().setWhatIf(false);
        m_window.replication().showPage(ReplicationPanel::Curves);
        m_window.showPanel(MainWindow::panelIds().first());
        m_window.topology().setTree(true);
    });
    addWindow(QStringLiteral("evidence"), [this] {
        m_window.topology().setTree(false);
        m_window.selection().select({SubjectKind::Verdict, QStringLiteral("data")});
    });
}

void Tour::addConfigurationStep(const QString &name, ConfPage page)
{
    addWindow(
        name,
        [this, page] {
            m_window.showPanel(QStringLiteral("configuration"));
            TourSamples::setDraft(*m_window.configuration(), page == ConfPage::Compare);
            m_window.configuration()->showPage(page);
        },
        [this] {
            const ConfPanel *panel = m_window.configuration();
            return panel->isOpen() && panel->isValidated()
                && !panel->findChild<ConfComparePage *>()->isBusy();
        });
}

// The form, the comparison with a draft, the version history and the editor.
void Tour::addConfigurationSteps()
{
    addConfigurationStep(QStringLiteral("configuration-form"), ConfPage::Form);
    addConfigurationStep(QStringLiteral("configuration-compare"), ConfPage::Compare);
    addConfigurationStep(QStringLiteral("configuration-history"), ConfPage::History);
    addConfigurationStep(QStringLiteral("configuration-text"), ConfPage::Text);
}

// The graphs at a short and a long range, the rate of one resource, and the policies.
void Tour::addDrbdSteps()
{
    const auto add = [&](const QString &name, int range, CurveGroup group) {
        addWindow(
            name,
            [this, range, group] {
                m_window.showPanel(QStringLiteral("replication"));
                m_window.replication().showPage(ReplicationPanel::Curves);
                CurvePanel &curves = m_window.replication().curves();
                curves.showGroup(group);
                curves.showSubject(group == CurveGroup::ResyncRate ? curves.subjects().value(0)
                                                                   : QString());
                curves.showRange(range); // an index into CurvePanel::ranges()
            },
            [this] { return !m_window.replication().curves().isLoading(); });
    };
    add(QStringLiteral("curves-1min"), 0, CurveGroup::OutOfSync);
    add(QStringLiteral("curves-1h"), 2, CurveGroup::OutOfSync);
    add(QStringLiteral("curves-30d"), 6, CurveGroup::OutOfSync);
    add(QStringLiteral("curves-rate"), 1, CurveGroup::ResyncRate);
    addWindow(QStringLiteral("policies"),
              [this] { m_window.replication().showPage(ReplicationPanel::Policies); });
}

void Tour::addDialogSteps()
{
    addDialog("add-cluster", [this] { return new ClusterDialog(&m_window); });
    addDialog("add-cluster-review",
              [this] { return TourSamples::discoveredClusterDialog(m_window); });
    addDialog("settings", [this] { return new SettingsDialog(m_settings, &m_window); });
    addDialog("host-key", [this] { return TourSamples::hostKeyPrompt(m_window); });
    addDialog("password", [this] { return TourSamples::passwordPrompt(m_window); });
    addDialog("commands", [this] {
        return new CommandPalette(m_window.actions().paletteEntries(), &m_window);
    });
    addDialog("help",
              [this] { return new HelpDialog(m_window.theme(), m_window.actions(), &m_window); });
    addDialog("manual", [this] {
        auto *manual = new Manual(&m_window);
        manual->openAt(QStringLiteral("replication"));
        return manual;
    });
    addDialog("lock", [this] { return new LockPrompt(LockPrompt::Purpose::Choose, &m_window); });
    addDialog("unlock", [this] { return new LockPrompt(LockPrompt::Purpose::Unlock, &m_window); });
    addDialog("update", [this] {
        auto *dialog = new UpdateDialog(m_window.theme(), &m_window);
        dialog->showOutcome(Core::ReleaseNotice{
            QVersionNumber(99, 1), QUrl(QStringLiteral("https://binome.example/99.1"))});
        return dialog;
    });
    addDialog("about", [this] { return new AboutDialog(&m_window); });
    if (m_cluster.isEmpty())
        return;
    addActionSteps();
    addMachineToolSteps();
}

void Tour::addActionSteps()
{
    using namespace TourActions;
    const auto plan = [this](const char *name, Kind kind) {
        addDialog(name, [this, kind] { return TourActions::plan(m_window, kind); });
    };
    plan("plan-safe", Kind::Safe);
    plan("plan-blocked", Kind::Blocked);
    plan("plan-typed", Kind::Typed);
    const auto run = [this](const char *name, Moment moment) {
        addDialog(name, [this, moment] { return TourActions::run(m_window, moment); });
    };
    run("run-running", Moment::Running);
    run("run-done", Moment::Done);
    run("run-notconfirmed", Moment::NotConfirmed);
    addDialog("tasks", [this] { return TourActions::tasks(m_window); });
    if (Core::isProxmoxVe4OrLater(*m_window.source()->snapshot()))
        return; // the other dialogs are for cluster.conf and DRBD
    const auto recipe = [this](const char *name, ConfRecipeId id) {
        addDialog(name, [this, id] {
            ConfPanel *panel = m_window.configuration();
            return panel ? panel->openRecipe(id) : nullptr;
        });
    };
    recipe("recipe-disk", ConfRecipeId::QuorumDisk);
    recipe("recipe-protect", ConfRecipeId::ProtectNode);
    const auto splitBrain = [this](const char *name, SplitBrainDialog::Page page) {
        addDialog(name, [this, page] {
            auto *assistant = new SplitBrainDialog(m_window.theme(), *m_window.source(), &m_window);
            assistant->showPage(page);
            return assistant;
        });
    };
    splitBrain("splitbrain-evidence", SplitBrainDialog::Evidence);
    splitBrain("splitbrain-choice", SplitBrainDialog::Choice);
}

// The tools read real data, as they do for a user. A recording has no tools.
void Tour::addMachineToolSteps()
{
    Core::MachineTools *tools = m_window.source()->machineTools();
    const Core::NodeName node = Core::nodesOf(*m_window.source()->snapshot()).value(0);
    if (!tools || node.isEmpty())
        return;
    addDialog(
        "logs",
        [this, tools, node] {
            auto *view = new LogView(m_window.theme(), *tools, node,
                                     {std::begin(Core::allNodeLogs), std::end(Core::allNodeLogs)},
                                     &m_window);
            view->follow(Core::NodeLog::Cluster);
            return view;
        },
        [this] {
            return !m_dialog || !static_cast<LogView *>(m_dialog.data())->shownText().isEmpty();
        });
    addDialog(
        "hardware",
        [this, tools, node] {
            auto *view = new BmcView(m_window.theme(), *tools, node, &m_window);
            view->read();
            return view;
        },
        [this] {
            return !m_dialog || !static_cast<BmcView *>(m_dialog.data())->asText().isEmpty();
        });
}

void Tour::next()
{
    if (m_steps.isEmpty()) {
        emit ended(m_saved, m_folder);
        return;
    }
    const Step step = m_steps.takeFirst();
    QWidget *widget = step.prepare();
    finish(step, widget, 0);
}

void Tour::finish(const Step &step, QWidget *widget, int tries)
{
    afterSettling(this, [this, step, widget, tries] {
        const bool waits = step.ready && (tries == 0 || !step.ready()) && tries < maxTourRetries;
        if (waits)
            return finish(step, widget, tries + 1);
        const bool saves = widget && !step.name.isEmpty();
        if (saves && m_plainNames) {
            save(*widget, step.name, 1);
        } else if (saves) {
            const QString name = QStringLiteral("%1-%2x%3@")
                                     .arg(step.name)
                                     .arg(widget->width())
                                     .arg(widget->height());
            for (const int scale : scales)
                save(*widget, name + QString::number(scale), scale);
        }
        if (m_dialog)
            m_dialog->close();
        next();
    });
}

void Tour::save(QWidget &widget, const QString &name, int scale)
{
    QPixmap picture(widget.size() * scale);
    picture.setDevicePixelRatio(scale);
    picture.fill(Qt::transparent);
    widget.render(&picture);
    if (picture.save(QDir(m_folder).filePath(name + QStringLiteral(".png"))))
        ++m_saved;
}
} // namespace Gui
