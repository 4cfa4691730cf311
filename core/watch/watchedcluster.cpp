// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/watchedcluster.h"

#include "core/incidents/incidentexchange.h"
#include "core/incidents/incidentstore.h"
#include "core/model/health/jobs.h"
#include "core/model/health/readerproblems.h"
#include "core/setup/replace/newhostkey.h"
#include "core/setup/setuphistory.h"
#include "core/watch/clustermetrics.h"

namespace Watch
{
namespace
{
using namespace Core;

// Long enough that repeated refused logins do not trigger fail2ban's defaults.
constexpr std::chrono::minutes recoveryInterval{5};
// By default, pam_faillock locks an account after three wrong passwords in 15 minutes.
constexpr int recoveriesPerPasswordAttempt = 4;
constexpr std::chrono::seconds heldAlertsInterval{3};
constexpr Gauge incidentsStored{"binome_incidents_stored",
                                "Whether the watcher can write the incident file of the cluster."};

// hostKeys also decides for a node that was reinstalled.
ClusterProfile profileWithHostKeys(const WatchedClusterConfig &config)
{
    ClusterProfile profile = config.profile;
    for (ProfileMachine &machine : profile.machines) {
        if (machine.kind == ProfileMachineKind::Node)
            confirmHostKeys(machine, config.hostKeys + confirmedHostKeysOf(machine));
    }
    return profile;
}
} // namespace

WatchedCluster::WatchedCluster(WatchedClusterConfig config, Outbox &outbox)
    : m_config(std::move(config)), m_session(profileWithHostKeys(m_config)),
      m_announcer(m_config.profile.name, outbox, QDateTime::currentDateTimeUtc())
{
    const IncidentStore &incidents = m_session.monitor().incidents();
    connect(&incidents, &IncidentStore::loaded, this, &WatchedCluster::followIncidents);
    connect(&incidents, &IncidentStore::changed, this, &WatchedCluster::followIncidents);
    m_heldAlertsPoll.setSingleShot(true);
    connect(&m_heldAlertsPoll, &QTimer::timeout, this, &WatchedCluster::followIncidents);
    connect(&m_session, &Session::hostKeyAsked, this, &WatchedCluster::answerHostKey);
    connect(&m_session, &Session::secretAsked, this, &WatchedCluster::answerSecret);
    connect(&m_session.monitor(), &ClusterMonitor::changed, this, &WatchedCluster::reportContacts);
    connect(&m_recovery, &QTimer::timeout, this, &WatchedCluster::reconnectAndEndLostIncidents);
    connect(&m_recovery, &QTimer::timeout, this, &WatchedCluster::reportWithheldIncidents);
    connect(&m_recovery, &QTimer::timeout, this, [this] {
        m_session.monitor().setSetupProblems(storedSetupProblems(m_config.profile));
    });
}

WatchedCluster::~WatchedCluster()
{
    // The session outlives the members that these slots use.
    m_session.monitor().incidents().disconnect(this);
    m_session.monitor().disconnect(this);
}

void WatchedCluster::open()
{
    m_session.useBmcPasswords(m_config.bmcPasswords);
    m_session.startIncidentStorage();
    m_session.open();
    m_session.testFencePathsWhenSettled();
    m_recovery.start(recoveryInterval);
}

void WatchedCluster::addMetrics(MetricSet &metrics)
{
    const QString &name = m_config.profile.name;
    ClusterMonitor &monitor = m_session.monitor();
    monitor.refreshAges();
    addStateMetrics(metrics, name, monitor.view(), m_session.store());
    addProblemMetrics(metrics, name, monitor.problems(),
                      consoleAction() == ConsoleAction::None
                          ? QStringList()
                          : m_announcer.heldIncidents(monitor.incidents().records(),
                                                      QDateTime::currentDateTimeUtc()));
    if (monitor.incidents().isLoading())
        return;
    addIncidentMetrics(metrics, name, monitor.incidents().records());
    metrics.set(incidentsStored, {{"cluster", name}},
                monitor.incidents().storageProblem().isEmpty());
}

QList<Alert> WatchedCluster::openAlerts() const
{
    return m_announcer.openAlerts(QDateTime::currentDateTimeUtc());
}

void WatchedCluster::answerHostKey(const HostKeyQuestion &question)
{
    const bool trusted = m_config.hostKeys.contains(question.sha256);
    if (!trusted)
        report(Message::tr("%1: unknown host key %2; compare it with the machine's own, then add "
                           "it to hostKeys",
                           {question.machine.text(), question.sha256}));
    m_session.answerHostKey(question.id, trusted);
}

// A secret that was refused is not tried again, and a password never answers a one-time code.
void WatchedCluster::answerSecret(const SecretQuestion &question)
{
    const bool bmc = question.kind == SecretKind::BmcPassword;
    if (!bmc && !m_config.password.isEmpty() && question.attempt == 1 && !question.isOneTime)
        return m_session.answerSecret(question.id, m_config.password, false);
    report(Message::tr("%1: the password is missing or was refused; check %2",
                       {question.machine.text(),
                        bmc ? QStringLiteral("bmcPasswordFile") : QStringLiteral("passwordFile")}));
    m_session.answerSecret(question.id, std::nullopt, false);
}

void WatchedCluster::followIncidents()
{
    const IncidentStore &incidents = m_session.monitor().incidents();
    if (incidents.isLoading())
        return;
    const Message problem = incidents.storageProblem();
    if (std::exchange(m_reportedStorageProblem, problem) != problem && !problem.isEmpty())
        report(problem);
    announce();
}

ConsoleAction WatchedCluster::consoleAction()
{
    const std::optional<Job> action = runningAction(*m_session.monitor().view().snapshot);
    return action && isUndescribed(*action) ? ConsoleAction::Undescribed : ConsoleAction::None;
}

void WatchedCluster::announce()
{
    const ConsoleAction action = consoleAction();
    const QList<IncidentRecord> records = m_session.monitor().incidents().records();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    m_announcer.leaveToProblems(records, m_session.monitor().view().health.problems, now);
    reportAlerts(m_announcer.update(records, now, action));
    const auto isHeld = [&now](const IncidentRecord &incident) {
        return Announcer::isWaitingForPolls(incident, now);
    };
    if (action == ConsoleAction::Undescribed || std::ranges::any_of(records, isHeld))
        m_heldAlertsPoll.start(heldAlertsInterval);
}

QStringList WatchedCluster::unreachableMachines()
{
    QStringList names;
    for (const Machine &machine : m_session.monitor().view().snapshot->machines) {
        if (!canBeQueried(machine))
            names << machine.name.text();
    }
    return names;
}

void WatchedCluster::reportContacts()
{
    for (const Machine &machine : m_session.monitor().view().snapshot->machines) {
        const Contact &contact = machine.contact;
        Message state;
        if (canBeQueried(machine))
            state = Message::tr("connected");
        else if (contact.error && contact.state != ContactState::Silent)
            state = contact.error->what;
        if (!state.isEmpty() && std::exchange(m_reportedContacts[machine.name], state) != state)
            report(Message::tr("%1: %2", {machine.name.text(), MessageList{state}}));
        reportBmcRefusal(machine);
    }
}

void WatchedCluster::reportBmcRefusal(const Machine &machine)
{
    Message refusal;
    for (const Observed<BmcState> &view : machine.bmc) {
        if (view.error && view.error->kind == ErrorKind::AuthRefused)
            refusal = view.error->what;
    }
    if (std::exchange(m_reportedBmcRefusals[machine.name], refusal) != refusal
        && !refusal.isEmpty())
        report(Message::tr("%1: %2", {machine.name.text(), MessageList{refusal}}));
}

// After a refused login, a console waits for its user, but the service must retry automatically.
void WatchedCluster::reconnectAndEndLostIncidents()
{
    ClusterMonitor &monitor = m_session.monitor();
    const SnapshotPtr snapshot = monitor.view().snapshot;
    const bool mayRetry
        = ++m_recoveries % recoveriesPerPasswordAttempt == 0 || m_config.password.isEmpty();
    for (const Machine &machine : snapshot->machines) {
        if (mayRetry && machine.contact.state == ContactState::Refused)
            m_session.reconnect(machine.name);
    }
    monitor.refreshAges();
    const Health &health = monitor.view().health;
    const bool healthy = health.service.state == VerdictState::Ok
        && health.data.state == VerdictState::Ok && health.nextFailure.state == VerdictState::Ok;
    if (healthy && !monitor.incidents().isLoading())
        reportAlerts(m_announcer.endLostIncidents(monitor.incidents().records(),
                                                  QDateTime::currentDateTimeUtc()));
}

// Incidents are sent to consoles by another process, whose messages an older console discards, so
// the watcher logs the warning instead.
void WatchedCluster::reportWithheldIncidents()
{
    IncidentStore &incidents = m_session.monitor().incidents();
    if (incidents.marker(withheldIncidentsMarker()).isEmpty())
        return;
    incidents.setMarker(withheldIncidentsMarker(), {});
    report(Message::tr("a console of an older version did not receive incidents of the type "
                       "“problem”, which it cannot read; upgrade that console"));
}

void WatchedCluster::reportAlerts(const QList<Alert> &alerts)
{
    for (const Alert &alert : alerts)
        emit notice(Message::tr("Alert: %1", {alert.title}));
}

void WatchedCluster::report(const Message &text)
{
    emit notice(Message::tr("%1: %2", {m_config.profile.name, MessageList{text}}));
}
} // namespace Watch
