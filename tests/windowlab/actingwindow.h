// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/store/journal.h"
#include "gui/actions/journalpanel.h"
#include "gui/base/storesource.h"
#include "gui/topology/topologylayout.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/corelab/openlab.h"

#include <QAction>
#include <QLineEdit>
#include <QPushButton>

namespace Testing
{
// The main window connected to a lab, with helpers that simulate user input.
class ActingWindow
{
public:
    ~ActingWindow()
    {
        m_window.reset();
        m_source.reset();
    }
    // Starts the lab and waits until its state is known. On failure, see lab().lastOutput().
    bool up(int bootSeconds = 20, int speed = 10)
    {
        return m_lab.started(bootSeconds, speed) && open();
    }

    // Opens a session and its window on a lab that is running.
    bool open()
    {
        if (!m_lab.open())
            return false;
        m_source = std::make_unique<Gui::StoreSource>(m_lab.session().store(),
                                                      m_lab.session().monitor(), m_clock);
        m_source->setConfReader(m_lab.session().confReader());
        m_window = std::make_unique<Gui::MainWindow>(m_theme);
        m_window->addCluster(QStringLiteral("lab"), *m_source, &m_lab.session().actions());
        m_window->journal().setJournal(&m_lab.session().journal());
        m_window->show();
        return m_lab.settled();
    }
    // Leaves a running action as a crash would, and the lab running.
    void close()
    {
        m_window.reset();
        m_source.reset();
        m_lab.close();
    }

    OpenLab &lab() { return m_lab; }
    Gui::MainWindow &window() { return *m_window; }

    // Triggers a menu action. Returns its sheet, or null if the action is disabled.
    Gui::ActionSheet *choose(Gui::ActionId id)
    {
        QAction *action = m_window->actions().action(id);
        m_failureReason = action->toolTip();
        if (!action->isEnabled())
            return nullptr;
        action->trigger();
        return sheet();
    }
    const QString &why() const { return m_failureReason; } // why the last action was disabled
    Gui::ActionSheet *sheet() { return m_window->actionCenter().sheet(); }

    // Enters the required confirmation and follows the action to its end. A plan that changed
    // meanwhile is reviewed and confirmed again, as a user would.
    bool confirm(Gui::ActionSheet &sheet, const QString &reason)
    {
        for (int times = 0;
             times < mostConfirmations && (times == 0 || sheet.isAwaitingConfirmation()); ++times) {
            if (sheet.plan().blocked()) // possibly because the snapshot is outdated
                static_cast<void>(OpenLab::within([&] {
                    auto *newPlan = sheet.findChild<QPushButton *>(QStringLiteral("again"));
                    if (!newPlan->isHidden())
                        newPlan->click();
                    return !sheet.plan().blocked();
                }));
            sheet.findChild<QLineEdit *>(QStringLiteral("typedName"))
                ->setText(sheet.plan().confirmation.expected);
            sheet.findChild<QLineEdit *>(QStringLiteral("reason"))->setText(reason);
            m_failureReason = sheet.disabledReason();
            if (!m_failureReason.isEmpty())
                return false;
            const Core::ActionPlan shown = sheet.plan();
            sheet.confirm();
            OpenLab::within(
                [&] { return sheet.isAwaitingConfirmation() || sheet.record()->outcome(); });
            if (sheet.isAwaitingConfirmation())
                reportChangedPlan(shown, sheet.plan());
        }
        m_failureReason = outcomeWithOutput(sheet);
        return done(sheet);
    }
    // Closes the sheet. Returns false if it stayed open.
    static bool closed(Gui::ActionSheet *sheet)
    {
        const QPointer<Gui::ActionSheet> gone = sheet;
        sheet->close();
        return OpenLab::within([&] { return !gone; });
    }
    // Drags the guest's chip with the mouse from its current card to the centre of another card.
    void drag(int vmid, const QString &node)
    {
        Gui::TopologyPanel &topology = m_window->topology();
        QPointF from;
        for (const Gui::CardFacts &card : topology.scene().cards()) {
            const Gui::NodeItem *item = topology.scene().nodeItem(card.name);
            for (int y = 0; y < item->boundingRect().height() && from.isNull(); ++y) {
                if (item->subjectAt(QPointF(40, y)) == Gui::guestSubject(vmid))
                    from = item->mapToScene(QPointF(40, y + Gui::Grid::chipHeight / 2));
            }
        }
        const Gui::NodeItem *target = topology.scene().nodeItem(Core::NodeName(node));
        const QPointF to = target->mapToScene(target->boundingRect().center());
        Gui::TopologyView &view = topology.view();
        QTest::mousePress(view.viewport(), Qt::LeftButton, {}, view.mapFromScene(from));
        QTest::mouseMove(view.viewport(), view.mapFromScene((from + to) / 2));
        QTest::mouseMove(view.viewport(), view.mapFromScene(to));
        QTest::mouseRelease(view.viewport(), Qt::LeftButton, {}, view.mapFromScene(to));
    }
    // The nodes that report the guest as running.
    QStringList hostsOf(int vmid)
    {
        QStringList names;
        for (const Core::GuestView &guest : Core::guestsOf(*m_lab.snapshot())) {
            for (const Core::NodeName &host : guest.hosts) {
                if (guest.id == vmid)
                    names << host.text();
            }
        }
        return names;
    }
    static bool done(const Gui::ActionSheet &sheet)
    {
        const Gui::ActionRecord *record = sheet.record();
        return record && record->outcome() && record->outcome()->kind == Core::OutcomeKind::Done;
    }
    // The action's outcome, with the last lines of command output.
    static QString outcomeWithOutput(const Gui::ActionSheet &sheet)
    {
        const Gui::ActionRecord *record = sheet.record();
        if (!record || !record->outcome())
            return QStringLiteral("no outcome");
        const Core::Outcome &outcome = *record->outcome();
        QString text
            = QStringLiteral("outcome %1 at step %2").arg(int(outcome.kind)).arg(outcome.step);
        if (outcome.error)
            text += QStringLiteral(": ") + Core::rendered(outcome.error->what) + u' '
                + outcome.error->detail;
        for (const Gui::OutputLine &line :
             record->output().mid(std::max<qsizetype>(0, record->output().size() - 12)))
            text += u'\n' + line.text;
        return text;
    }

private:
    OpenLab m_lab;
    const Core::SystemClock m_clock{};
    Gui::Theme m_theme;
    std::unique_ptr<Gui::StoreSource> m_source;
    std::unique_ptr<Gui::MainWindow> m_window;
    QString m_failureReason;
};
} // namespace Testing
