// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshlookup.h"

#include "core/transport/sshconfigfile.h"
#include "core/transport/sshplatform.h"
#include "core/transport/sshsettings.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTimer>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qsizetype maxSshHops = 10;
constexpr qint64 largestSshOutput = 1024 * 1024;
const QString unsetSshUser = u"binome-no-user"_s;

// OpenSSH ignores HOME, but Binôme takes its keys and configuration from there.
bool isHomeOverridden()
{
    return QDir(localAccount().home) != QDir::home();
}

QStringList lookupArguments(const SshDestination &destination, const QString &configFile)
{
    // With any IdentityFile, ssh omits the default keys, so only the configured ones are listed.
    QStringList arguments{u"-G"_s, u"-T"_s, u"-o"_s, u"IdentityFile=none"_s};
    if (!configFile.isEmpty())
        arguments << u"-F"_s << configFile;
    if (!destination.user.isEmpty())
        arguments << u"-l"_s << destination.user;
    if (destination.port)
        arguments << u"-p"_s << QString::number(*destination.port);
    return arguments << u"--"_s << destination.host;
}

// Looks up one host after the other, from the machine back to the first jump host.
class SshLookup : public QObject
{
public:
    using Done = std::function<void(const Expected<SshEndpoint> &)>;

    SshLookup(QObject *context, Done done) : QObject(context), m_done(std::move(done))
    {
        m_deadline.setSingleShot(true);
        connect(&m_deadline, &QTimer::timeout, this, [this] {
            finish(failure(ErrorKind::Timeout,
                           Message::tr("ssh -G did not finish for %1. Check the Match exec lines "
                                       "of the SSH configuration",
                                       {m_destination.host})));
        });
        m_process.setStandardInputFile(QProcess::nullDevice());
        connect(&m_process, &QProcess::finished, this, &SshLookup::takeOutput,
                Qt::QueuedConnection);
        connect(&m_process, &QProcess::errorOccurred, this,
                [this] { rejectConfig(m_process.errorString()); });
    }

    ~SshLookup() override
    {
        m_process.disconnect(this);
        m_process.kill();
        m_process.waitForFinished(1'000);
    }
    Q_DISABLE_COPY_MOVE(SshLookup)

    void visit(const SshEndpoint &hop)
    {
        if (m_hops.size() >= maxSshHops)
            return finish(failure(ErrorKind::Refused,
                                  Message::tr("The jump hosts of %1 form a loop, or there are too "
                                              "many. Check ProxyJump in the SSH configuration",
                                              {m_hops.first().host})));
        if (hop.configName.isEmpty() && !hop.host.isEmpty())
            return append(hop);
        m_hop = hop;
        m_destination = SshDestination::fromText(hop.configName);
        for (const SshDestination &jumpDestination :
             {m_destination, {.user = hop.user, .host = hop.host}}) {
            if (!jumpDestination.isSafeForShell())
                return finish(failure(ErrorKind::Refused,
                                      Message::tr("“%1” is not an address or a host name.",
                                                  {jumpDestination.text()})));
        }
        const bool needsUser = m_destination.user.isEmpty() && !hop.user.isEmpty();
        if (needsUser && usesSsh())
            queryUser();
        else
            querySettings();
    }

private:
    using Step = std::function<void(const SshSettings &)>;

    bool usesSsh() const
    {
        return !m_ssh.isEmpty() && (!isHomeOverridden() || QFileInfo::exists(userSshConfig()));
    }

    // ssh reports the local login if no User is configured. A fallback User detects that case.
    void queryUser()
    {
        if (!QFileInfo::exists(userSshConfig()))
            return querySettingsAs(m_hop.user);
        const QString text
            = u"Include \"%1\"\nHost *\nUser %2\n"_s.arg(userSshConfig(), unsetSshUser);
        m_scratch = std::make_unique<QTemporaryDir>();
        QFile file(m_scratch->filePath(u"config"_s));
        const bool written = m_scratch->isValid() && file.open(QIODevice::WriteOnly)
            && file.write(text.toUtf8()) > 0 && file.flush();
        file.close();
        // On a full or read-only disk, the local login has to stand for an unset User.
        const QString unset = written ? unsetSshUser : localAccount().name;
        run(lookupArguments(m_destination, written ? file.fileName() : userSshConfig()),
            [this, unset](const SshSettings &settings) {
                querySettingsAs(settings.user == unset ? m_hop.user : settings.user);
            });
    }

    void querySettingsAs(const QString &user)
    {
        m_destination.user = user;
        querySettings();
    }

    void querySettings()
    {
        query(m_destination, [this](const SshSettings &settings) {
            if (usesOtherHostSettings(m_hop, settings) && !settings.hasProxy() && !m_hop.jump)
                queryProxyForHost(settings);
            else
                apply(settings);
        });
    }

    void queryProxyForHost(const SshSettings &borrowed)
    {
        const SshDestination address{borrowed.user, m_hop.host, borrowed.port};
        query(address, [this, borrowed, address](const SshSettings &addressSettings) {
            if (!addressSettings.hasProxy())
                return apply(borrowed);
            SshSettings merged = addressSettings;
            merged.identityFiles << borrowed.identityFiles;
            merged.legacyAlgorithms.insert(borrowed.legacyAlgorithms);
            m_hop.configName = address.text();
            apply(merged);
        });
    }

    void query(const SshDestination &destination, const Step &next)
    {
        if (usesSsh())
            return run(
                lookupArguments(destination, isHomeOverridden() ? userSshConfig() : QString()),
                next);
        const Expected<SshSettings> settings = readWithoutSsh(destination);
        if (settings)
            next(*settings);
        else
            finish(tl::unexpected(settings.error()));
    }

    // A jump host that has no user or keys configured inherits those of the target machine.
    Expected<SshSettings> readWithoutSsh(const SshDestination &destination) const
    {
        const SshEndpoint machine = m_hops.value(0, m_hop);
        Expected<SshSettings> settings = readSshConfig(
            userSshConfig(), destination, m_hop.user.isEmpty() ? machine.user : m_hop.user);
        if (settings && settings->identityFiles.isEmpty() && machine.settings) {
            settings->identityFiles << machine.identityFile << machine.settings->identityFiles;
            settings->identityFiles.removeAll(QString());
        }
        return settings;
    }

    void run(const QStringList &arguments, const Step &next)
    {
        m_next = next;
        m_deadline.start(m_hop.times.connect);
        m_process.start(m_ssh, arguments);
    }

    void takeOutput()
    {
        m_deadline.stop();
        if (!m_done)
            return;
        if (m_process.exitCode() != 0)
            return rejectConfig(QString::fromUtf8(m_process.readAllStandardError()));
        Expected<SshSettings> settings = parseSshSettings(m_process.read(largestSshOutput));
        if (!settings)
            return finish(tl::unexpected(settings.error()));
        const QString accountFolder = localAccount().home + u"/.ssh/"_s;
        for (QString &path : settings->knownHostsFiles) {
            if (path.startsWith(accountFolder))
                path.replace(0, accountFolder.size(), u"~/.ssh/"_s); // see isHomeOverridden()
        }
        std::exchange(m_next, {})(*settings);
    }

    void rejectConfig(const QString &reason)
    {
        finish(failure(ErrorKind::Refused,
                       Message::tr("The SSH configuration for %1 cannot be read: %2",
                                   {m_destination.host, reason.simplified().left(400)})));
    }

    void apply(const SshSettings &settings)
    {
        const Expected<SshEndpoint> hop = withSshSettings(m_hop, settings);
        if (hop)
            append(*hop);
        else
            finish(hop);
    }

    void append(const SshEndpoint &hop)
    {
        m_hops << hop;
        if (const std::shared_ptr<const SshEndpoint> next = hop.jump)
            return visit(*next);
        for (qsizetype i = m_hops.size() - 1; i > 0; --i)
            m_hops[i - 1].jump = std::make_shared<const SshEndpoint>(m_hops[i]);
        finish(m_hops.first());
    }

    // Queued, so that the receiver may delete the context.
    void finish(const Expected<SshEndpoint> &result)
    {
        if (!m_done)
            return;
        QMetaObject::invokeMethod(
            parent(), [done = std::exchange(m_done, {}), result] { done(result); },
            Qt::QueuedConnection);
        deleteLater();
    }

    const QString m_ssh = QStandardPaths::findExecutable(u"ssh"_s);
    Done m_done; // empty once the lookup has finished
    QList<SshEndpoint> m_hops; // the resolved hops, starting with the machine
    SshEndpoint m_hop; // the hop being resolved
    SshDestination m_destination; // the destination of m_hop
    Step m_next;
    std::unique_ptr<QTemporaryDir> m_scratch;
    QTimer m_deadline;
    QProcess m_process;
};
} // namespace

bool needsSshLookup(const SshEndpoint &endpoint)
{
    return !endpoint.configName.isEmpty() || (endpoint.jump && needsSshLookup(*endpoint.jump));
}

void lookUpSshEndpoint(const SshEndpoint &endpoint, QObject *context,
                       std::function<void(const Expected<SshEndpoint> &)> done)
{
    auto *lookup = new SshLookup(context, std::move(done));
    lookup->visit(endpoint);
}
} // namespace Core
