// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/session.h"

#include "core/action/engine/actionshell.h"
#include "core/base/log.h"
#include "core/base/paths.h"
#include "core/base/statefile.h"
#include "core/base/username.h"
#include "core/base/whendone.h"
#include "core/bmc/directhttps.h"
#include "core/bmc/ipmiclient.h"
#include "core/bmc/ipmierrors.h"
#include "core/bmc/redfishclient.h"
#include "core/clusterconf/redactedconf.h"
#include "core/incidents/incidentstore.h"
#include "core/session/acceptedsettings.h"
#include "core/session/bmcaddress.h"
#include "core/session/endpoints.h"
#include "core/session/incidentlogreader.h"
#include "core/session/incidentrecordings.h"
#include "core/session/laststack.h"
#include "core/session/noderecords.h"
#include "core/session/profileparts.h"
#include "core/session/watcherlink.h"
#include "core/setup/setuphistory.h"
#include "core/stack/stacks.h"

namespace Core
{
namespace
{
QList<Machine> machinesOf(const ClusterProfile &profile)
{
    QList<Machine> machines;
    for (const ProfileMachine &known : profile.machines) {
        Machine machine;
        machine.name = known.name;
        machine.kind = kindOf(known);
        machine.address = known.address;
        machine.on = partsOf(known);
        machine.bmcEndpoint = bmcEndpointOf(known.bmc);
        machines << machine;
    }
    return machines;
}

Message missingBmcReason(const BmcRoute &route, const ClusterProfile &profile,
                         const ClusterSnapshot &snapshot)
{
    const NodeName &node = route.of;
    // The training cluster takes its passwords from cluster.conf.
    const ProfileMachine *machine = findMachineByName(profile.machines, node.text());
    if (machine && !machine->bmc.isEmpty() && machine->rootPrefix.isEmpty())
        return Message::tr("The BMC password of %1 is required.", {node.text()});
    if (snapshot.configuration)
        return Message::tr("%1 has no BMC to query", {node.text()});
    return Message::tr("Cannot reach the BMC of %1 yet: no node has returned its configuration",
                       {node.text()});
}
} // namespace

QString auditLogPath()
{
    return stateFolder() + QStringLiteral("/journal.db");
}

QString historyPath(const QString &cluster)
{
    return clusterStateFilePath(cluster, QStringLiteral("history"));
}

QString incidentsPath(const QString &cluster)
{
    return clusterStateFilePath(cluster, QStringLiteral("incidents"));
}

QString confHistoryPath(const QString &cluster)
{
    return clusterStateFilePath(cluster, QStringLiteral("configurations"));
}

Session::Session(ClusterProfile profile, SharedSecrets secretCache)
    : m_profile(std::move(profile)), m_collector(m_store, allProviders(), bmcFactory(), m_clock),
      m_prompts(m_keychain, std::move(secretCache))
{
    const QString stackFile
        = clusterStateFilePath(m_profile.name, QStringLiteral("stacks"), QStringLiteral(".txt"));
    m_store.reset(m_profile.name, machinesOf(m_profile), readLastStack(stackFile));
    persistDetectedStack(m_store, stackFile);
    recordNodeConfigurations(m_store, m_clock, nodeRecordsPath(m_profile.name));
    followAcceptedSettings(m_monitor.incidents(), m_store, m_clock, m_profile.acceptedRisks);
    m_monitor.setSetupProblems(storedSetupProblems(m_profile));
    for (const ProfileMachine &machine : m_profile.machines) {
        auto transport = std::make_unique<SshSession>(endpointOf(machine, m_profile));
        m_prompts.listenTo(*transport);
        m_collector.add({{machine.name, kindOf(machine), machine.rootPrefix},
                         machine.elevation == Elevation::Sudo,
                         std::move(transport)});
    }
    qRegisterMetaType<SnapshotPtr>();
    qRegisterMetaType<QList<Event>>();
    qRegisterMetaType<HostKeyQuestion>();
    qRegisterMetaType<SecretQuestion>();
    connect(&m_collector, &Collector::observed, &m_conf, &ConfFeed::take);
    connectBmcs();
    connect(&m_actions, &ActionRunner::began, this, &Session::follow);
    connect(&m_prompts, &LoginPrompts::hostKeyAsked, this, &Session::hostKeyAsked);
    connect(&m_prompts, &LoginPrompts::secretAsked, this, &Session::secretAsked);
    connect(&m_store, &SnapshotStore::published, this, [this](const SnapshotPtr &snapshot) {
        const bool isSettled = m_collector.settled();
        if (isSettled)
            m_actions.checkUnfinishedActions(*snapshot);
        m_bmcLogins.follow(*snapshot, isSettled);
    });
}

Session::~Session()
{
    // Emit no more signals, because the window may be partly destroyed.
    m_store.disconnect();
    m_prompts.disconnect();
}

BmcFactory Session::bmcFactory()
{
    if (!m_profile.ipmiFromWorkstation)
        return {};
    return [this, loop = IpmiLoop()](const BmcAddress &address,
                                     const Password &password) -> std::unique_ptr<Bmc> {
        if (address.protocol != BmcProtocol::Redfish)
            return std::make_unique<IpmiClient>(loop, address, password);
        return std::make_unique<RedfishClient>(
            createHttpsChannel({}, address,
                               std::bind_front(&BmcTrust::check, &m_bmcTrust, address)),
            address, password);
    };
}

std::unique_ptr<HttpsChannel> Session::createHttpsChannel(const NodeName &through,
                                                          const BmcAddress &address,
                                                          CertificateCheck check)
{
    if (through.isEmpty())
        return std::make_unique<DirectHttps>(address, std::move(check));
    return m_collector.fencePaths().makeHttpsChannelVia(through, address, std::move(check));
}

void Session::connectBmcs()
{
    m_collector.fencePaths().checkCertificatesWith(std::bind_front(&BmcTrust::check, &m_bmcTrust));
    m_bmcLogins.listenTo(m_collector.fencePaths());
    connect(&m_bmcLogins, &BmcLogins::loginProvided, this,
            [this](const NodeName &node, const FenceLogin &login) {
                m_bmcDetection.follow(node, login);
                m_collector.fencePaths().setBmcLogin(node, login, nodesOf(*m_store.current()));
            });
    connect(&m_collector.bmcs(), &BmcWatch::answered, &m_bmcDetection,
            [this](const NodeName &node, const Expected<PowerState> &power) {
                m_bmcDetection.takeResult(node, power);
            });
    connect(&m_collector.fencePaths(), &FencePathWatch::answered, &m_bmcDetection,
            [this](const NodeName &queryingNode, const NodeName &node,
                   const Expected<PowerState> &power) {
                m_bmcDetection.takeResult({node, queryingNode}, power);
            });
    connect(&m_bmcDetection, &BmcDetection::foundRedfish, &m_bmcLogins,
            &BmcLogins::switchToRedfish);
    connect(
        &m_bmcTrust, &BmcTrust::accepted, this,
        [this] {
            m_collector.bmcs().pollAgain();
            m_collector.testFencePathsNow();
        },
        Qt::QueuedConnection);
}

ActionSetup Session::actionSetup()
{
    return {.cluster = m_profile.name,
            .user = userName(),
            .host = QSysInfo::machineHostName(),
            .lockFolder = stateFolder() + QStringLiteral("/actions"),
            .journal = &m_journal,
            .leases = true,
            .role = m_profile.role};
}

void Session::open()
{
    m_forecasts.start();
    if (m_profile.ipmiFromWorkstation)
        m_bmcLogins.restoreFromHistory(m_confHistory);
    m_bmcLogins.loadProfileBmcs(m_profile.machines);
    m_traces.restoreFromHistory(m_journal, m_profile.name);
    m_collector.open();
}

QFuture<Expected<PowerState>> Session::power(const BmcRoute &route)
{
    if (Bmc *bmc = m_reach.bmc(route))
        return bmc->power();
    const bool unused = route.through.isEmpty() && !m_profile.ipmiFromWorkstation;
    Error error = noBmcRouteError(route);
    if (!unused)
        error.what = missingBmcReason(route, m_profile, *m_store.current());
    return QtFuture::makeReadyFuture(Expected<PowerState>(tl::unexpected(error)));
}

QFuture<Expected<ConfFiles>> Session::readConf(const NodeName &node)
{
    Transport *transport = m_collector.transport(node);
    if (!transport)
        return QtFuture::makeReadyFuture(Expected<ConfFiles>(tl::unexpected(unknownMachine(node))));
    const MachineContext context = m_reach.context(node);
    const ClusterKind &kind = kindOf(*m_store.current());
    const Command command = confFilesCommand(context.rootPrefix, kind.files());
    return transport->run(wrappedForTransport(command, context, m_reach.sudo(node)))
        .then([node, name = kind.words().configuration](
                  const Expected<CommandOutput> &output) -> Expected<ConfFiles> {
            if (!output)
                return tl::unexpected(output.error());
            if (output->exitCode != 0)
                return failure(ErrorKind::CommandFailed,
                               Message::tr("Cannot read %2 on %1", {node.text(), name}),
                               QString::fromUtf8(output->err));
            return parseConfFiles(node, output->out);
        });
}

ConfReader Session::confReader()
{
    ConfReader reader;
    reader.read = [this](const NodeName &node) { return readConf(node); };
    reader.history = &m_confHistory;
    reader.current = [this] { return m_conf.texts(); };
    reader.differingCopy = [this](const NodeName &node) { return m_conf.differingCopy(node); };
    for (const ProfileMachine &machine : m_profile.machines)
        reader.rootPrefixes.insert(machine.name, machine.rootPrefix);
    return reader;
}

void Session::record()
{
    m_recorder = std::make_unique<Recorder>(RecordingFolder::standardPath(),
                                            captureMoment(m_store, {}, m_clock).header, m_clock);
    Recorder *recorder = m_recorder.get();
    retainIncidentRecordings(m_monitor.incidents(), *recorder);
    connect(&m_collector, &Collector::observed, recorder,
            [recorder](const ProbeResult &result) { recorder->add(result); });
    connect(&m_collector, &Collector::contactChanged, recorder,
            [recorder](const NodeName &machine, const Contact &contact) {
                recorder->add(machine, contact);
            });
    connect(recorder, &Recorder::failed, this, [this](const Error &error) {
        qCWarning(lcStore) << logText(error.what) << error.detail;
        emit recordingWriteFailed(error);
    });
}

IncidentStore &Session::storedIncidents()
{
    m_monitor.incidents().open(incidentsPath(m_profile.name), historyPath(m_profile.name));
    return m_monitor.incidents();
}

Transport *Session::connectWatcher()
{
    if (!m_reach.watcher() && !m_profile.watcher.isEmpty()) {
        const SshEndpoint endpoint = watcherEndpointOf(m_profile);
        const auto transport = std::make_shared<SshSession>(endpoint);
        m_prompts.listenTo(*transport);
        m_reach.setWatcher(transport, endpoint.user != u"root");
        transport->open();
    }
    return m_reach.watcher().get();
}

bool Session::isConnectingWatcher() const
{
    const TransportState state
        = m_reach.watcher() ? m_reach.watcher()->state() : TransportState::Closed;
    return state == TransportState::Connecting || state == TransportState::NeedsAnswer;
}

const WatcherLink *Session::shareIncidents()
{
    if (m_watcherLink || m_profile.watcher.isEmpty())
        return m_watcherLink.get();
    connectWatcher();
    m_watcherLink = std::make_unique<WatcherLink>(
        m_reach.watcher(), exchangeCommand(m_profile, watcherEndpointOf(m_profile).user),
        storedIncidents());
    connect(m_watcherLink.get(), &WatcherLink::failed, this, [this](const Error &error) {
        if (error.kind != ErrorKind::Stale) // not set up yet, which the setup checks report
            emit historyFailed(error);
    });
    return m_watcherLink.get();
}

void Session::startIncidentStorage()
{
    storedIncidents();
    m_monitor.followAuditLog(m_journal, m_profile.name);
    logReader().follow();
}

void Session::readLogs(std::function<void(const QList<Error> &)> done)
{
    connect(&logReader(), &IncidentLogReader::finished, this, std::move(done),
            Qt::SingleShotConnection);
    logReader().read();
}

IncidentLogReader &Session::logReader()
{
    if (!m_logReader) {
        m_logReader = std::make_unique<IncidentLogReader>(IncidentLogReader::Parts{
            .reach = m_reach,
            .tools = m_machineTools,
            .snapshots = m_store,
            .incidents = m_monitor.incidents(),
            .clock = m_clock,
            .auditLog = m_journal,
            .cluster = m_profile.name,
            .settled = [this] { return settled(); },
            .redactor = [this] { return Redactor(secretsIn(m_conf.texts())); }});
        connect(m_logReader.get(), &IncidentLogReader::readFailedRepeatedly, this,
                &Session::historyFailed);
    }
    return *m_logReader;
}

void Session::startHistoryStorage(HistoryPriority priority)
{
    startIncidentStorage();
    shareIncidents();
    m_historyKeeper.reset();
    m_historyKeeper = std::make_unique<HistoryKeeper>(
        historyPath(m_profile.name), priority, HistoryKeeper::Sources{m_store, m_clock, m_monitor});
    connect(m_historyKeeper.get(), &HistoryKeeper::failed, this, &Session::historyFailed);
}

void Session::readHistory(std::function<void()> done)
{
    const qint64 from = m_clock.now().toSecsSinceEpoch() - ClusterPast::restored.count();
    whenDone(readStoredHistory(historyPath(m_profile.name), from), this,
             [this, done = std::move(done)](const Expected<Past> &stored) {
                 if (stored)
                     m_monitor.restore(*stored);
                 else
                     emit historyFailed(stored.error());
                 done();
             });
}

ClusterProfile Session::setRole(UserRole role)
{
    m_actions.setRole(role);
    ClusterProfile profile = m_profile;
    profile.role = role;
    return profile;
}

// Records who activated a cluster.conf at the moment it is sent, so that the record survives even
// if this program crashes.
void Session::follow(const ActionRunPtr &run)
{
    const QByteArray *text = configurationIn(run->planner());
    if (!text)
        return;
    connect(run.get(), &ActionRun::stepBegan, &m_confHistory,
            [this, run = run.get(), file = redactedConf(*text),
             isWriteRecorded = false](int step) mutable {
                if (run->plan().steps[size_t(step)].info.pointOfNoReturn
                    && !std::exchange(isWriteRecorded, true))
                    m_confHistory.recordAuthor(
                        file,
                        {userName(), QSysInfo::machineHostName(), run->reason(), m_clock.now()});
            });
}
} // namespace Core
