// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actioncenter.h"

#include "core/base/whendone.h"
#include "gui/actions/repairoffer.h"
#include "gui/base/openbox.h"

#include <algorithm>

namespace Gui
{
ActionCenter::ActionCenter(const Theme &theme, const Core::Clock &clock, QWidget &window)
    : QObject(&window), m_theme(theme), m_clock(clock), m_window(window)
{
}

ActionCenter::~ActionCenter() = default;

void ActionCenter::add(const QString &cluster, ClusterSource &facts, Core::ActionSource *actions)
{
    if (m_clusters.contains(cluster))
        return;
    m_clusters.insert(cluster, {&facts, actions});
    connect(&facts, &ClusterSource::changed, this, [this, cluster] { compare(cluster); });
}

void ActionCenter::remove(const QString &cluster)
{
    const auto it = m_clusters.find(cluster);
    if (it == m_clusters.end())
        return;
    disconnect(it->facts, nullptr, this, nullptr);
    m_clusters.erase(it);
    for (const Asking &asking : std::as_const(m_asking)) {
        if (asking.cluster == cluster && asking.dialog)
            asking.dialog->close();
    }
    std::erase_if(m_entries,
                  [&](const Entry &entry) { return entry.record->cluster() == cluster; });
    emit changed();
}

QString ActionCenter::whyNever(const QString &cluster) const
{
    const auto it = m_clusters.constFind(cluster);
    if (it == m_clusters.cend())
        return tr("No cluster is open.");
    if (!it->actions)
        return tr("What is shown here is not live: nothing can be changed from it.");
    return it->actions->role() == Core::UserRole::Viewer
        ? tr("You are an observer of this cluster: choose another role in the menu Actions.")
        : QString();
}

std::optional<Core::UserRole> ActionCenter::role(const QString &cluster) const
{
    const Core::ActionSource *actions = m_clusters.value(cluster).actions;
    return actions ? std::optional(actions->role()) : std::nullopt;
}

ActionDialog *ActionCenter::ask(const QString &cluster, const Core::Planner &planner)
{
    const auto it = m_clusters.constFind(cluster);
    if (it == m_clusters.cend())
        return nullptr;
    return dialog({cluster, planner, {}}, planner(*it->facts->snapshot()));
}

ActionDialog *ActionCenter::dialog(const Asking &asking, const Core::ActionPlan &plan)
{
    auto *made = new ActionDialog(m_theme, plan, m_clusters.value(asking.cluster).facts, &m_window);
    made->setAttribute(Qt::WA_DeleteOnClose);
    made->setWhyNever(whyNever(asking.cluster));
    const Asking kept{asking.cluster, asking.planner, made};
    m_asking << kept;
    connect(made, &ActionDialog::confirmed, this,
            [this, kept](const Core::ActionPlan &shown, const Core::Approval &approval) {
                start(kept, shown, approval);
            });
    connect(made, &ActionDialog::planWanted, this, [this, kept] { planAgain(kept); });
    connect(made, &ActionDialog::startWanted, this,
            [this, kept](const Core::Planner &planner) { ask(kept.cluster, planner); });
    connect(made, &QObject::destroyed, this,
            [this] { m_asking.removeIf([](const Asking &one) { return !one.dialog; }); });
    made->show();
    made->raise();
    if (plan.query)
        offer(kept, plan);
    return made;
}

void ActionCenter::start(const Asking &asking, const Core::ActionPlan &shown,
                         const Core::Approval &approval)
{
    Core::ActionSource *actions = m_clusters.value(asking.cluster).actions;
    if (!actions)
        return;
    Entry entry{std::make_unique<ActionRecord>(asking.cluster, shown, m_clock),
                asking.planner,
                asking.dialog,
                {}};
    const Core::SnapshotPtr before = m_clusters.value(asking.cluster).facts->snapshot();
    for (const Core::GuestView &guest : Core::guestsOf(*before)) {
        if (!guest.hosts.isEmpty())
            entry.ran << guest.id;
    }
    ActionRecord &record = *entry.record;
    m_entries.push_back(std::move(entry));
    connect(&record, &ActionRecord::changed, this, &ActionCenter::progressed);
    connect(&record, &ActionRecord::ended, this, &ActionCenter::changed);
    connect(&record, &ActionRecord::ended, this,
            [this, cluster = asking.cluster] { compare(cluster); });
    record.follow(actions->run(asking.planner, shown, approval));
    asking.dialog->follow(record);
    emit changed();
}

// A new dialog: the old one keeps telling how it ended.
void ActionCenter::planAgain(const Asking &asking)
{
    if (ask(asking.cluster, asking.planner) && asking.dialog)
        asking.dialog->close();
}

// A query runs on a node, so it is not repeated for every snapshot: only when the provisional plan
// changes. The engine repeats it before it sends anything.
void ActionCenter::offer(const Asking &asking, const Core::ActionPlan &plan)
{
    Core::ActionSource *actions = m_clusters.value(asking.cluster).actions;
    if (!plan.query || !actions) {
        asking.provisional->reset();
        return asking.dialog->offer(plan);
    }
    if (*asking.provisional && (*asking.provisional)->sameAs(plan))
        return;
    *asking.provisional = plan;
    Core::whenDone(actions->answer(*plan.query), asking.dialog,
                   [dialog = asking.dialog,
                    query = *plan.query](const Core::Expected<Core::CommandOutput> &output) {
                       if (dialog->asking() && dialog->plan().query)
                           dialog->complete(query.complete(output));
                       else
                           dialog->offer(query.complete(output));
                   });
}

void ActionCenter::compare(const QString &cluster)
{
    const Core::SnapshotPtr snapshot = m_clusters.value(cluster).facts->snapshot();
    for (const Asking &asking : std::as_const(m_asking)) {
        if (asking.cluster == cluster && asking.dialog && asking.dialog->asking())
            offer(asking, asking.planner(*snapshot));
    }
    for (const Entry &entry : m_entries) {
        if (entry.record->cluster() == cluster)
            showStopped(entry);
    }
}

// A guest that was to be stopped for a moment stays so when a later step fails. A repair leaves
// guests stopped on purpose, and leads on to their restores.
void ActionCenter::showStopped(const Entry &entry) const
{
    const auto &outcome = entry.record->outcome();
    if (!entry.dialog || entry.dialog->record() != entry.record.get() || !outcome)
        return;
    const bool repairs = isPartOfRepair(entry.record->plan());
    if (outcome->kind == Core::OutcomeKind::Done && !repairs)
        return;
    ClusterView view;
    view.snapshot = m_clusters.value(entry.record->cluster()).facts->snapshot();
    view.guests = Core::guestsOf(*view.snapshot);
    QStringList stopped;
    std::optional<ActionOffer> start = repairs ? nextRepairOffer(*view.snapshot) : std::nullopt;
    for (const Core::GuestView &guest : view.guests) {
        if (guest.state != Core::GuestState::Stopped || !entry.ran.contains(guest.id))
            continue;
        stopped << Core::longGuestName(guest.id, guest.name);
        if (!start && !repairs)
            start = offerOf(guest.highlyAvailable ? Core::VerbKind::EnableService
                                                  : Core::VerbKind::StartGuest,
                            guestSubject(guest.id), view);
    }
    entry.dialog->showStopped(stopped, start);
}

ActionDialog *ActionCenter::open(const ActionRecord &record)
{
    const auto it = std::find_if(m_entries.begin(), m_entries.end(),
                                 [&](const Entry &entry) { return entry.record.get() == &record; });
    if (it == m_entries.end())
        return nullptr;
    if (it->dialog && it->dialog->record() == &record) {
        it->dialog->show();
        it->dialog->raise();
        it->dialog->activateWindow();
        return it->dialog;
    }
    it->dialog = dialog({record.cluster(), it->planner, {}}, record.plan());
    it->dialog->follow(*it->record);
    showStopped(*it);
    return it->dialog;
}

int ActionCenter::running() const
{
    return int(std::count_if(m_entries.cbegin(), m_entries.cend(),
                             [](const Entry &entry) { return entry.record->running(); }));
}

const ActionRecord *ActionCenter::runningOn(const QString &cluster) const
{
    for (const Entry &entry : m_entries) {
        if (entry.record->running() && (cluster.isEmpty() || entry.record->cluster() == cluster))
            return entry.record.get();
    }
    return nullptr;
}

void ActionCenter::whenMayLeave(const QString &cluster, std::function<void()> then)
{
    const ActionRecord *runs = runningOn(cluster);
    if (!runs)
        return then();
    if (m_question)
        m_question->close();
    m_question
        = askFirst({tr("An action is running"),
                    tr("“%1” is not finished.").arg(Core::rendered(runs->plan().title)),
                    tr("What was already sent goes on there; the steps that are left are not sent. "
                       "What became of it is said when the cluster is opened again."),
                    tr("Stay"), tr("Leave it")},
                   m_window, std::move(then));
}

QList<const ActionRecord *> ActionCenter::records() const
{
    QList<const ActionRecord *> all;
    for (auto it = m_entries.crbegin(); it != m_entries.crend(); ++it)
        all << it->record.get();
    return all;
}
} // namespace Gui
