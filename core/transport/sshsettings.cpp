// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshsettings.h"

#include "core/transport/sshalgorithms.h"
#include "core/transport/sshdestination.h"
#include "core/transport/sshplatform.h"

#include <QCryptographicHash>
#include <QDir>
#include <QHash>
#include <QRegularExpression>
#include <QSysInfo>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
using SshTokens = QHash<QChar, QString>;

// See the TOKENS section of ssh_config(5).
SshTokens sshTokens(const QString &name, const QString &host, const SshSettings &settings)
{
    const LocalAccount account = localAccount();
    const QString local = QSysInfo::machineHostName();
    const QString port = QString::number(settings.port);
    const QString connection = local + host + port + settings.user;
    const QByteArray hash = QCryptographicHash::hash(connection.toUtf8(), QCryptographicHash::Sha1);
    return {{u'%', u"%"_s},
            {u'C', QString::fromLatin1(hash.toHex())},
            {u'd', QDir::homePath()},
            {u'h', host},
            {u'i', account.id},
            {u'k', settings.hostKeyAlias.isEmpty() ? name : settings.hostKeyAlias},
            {u'L', local.section(u'.', 0, 0)},
            {u'l', local},
            {u'n', name},
            {u'p', port},
            {u'r', settings.user},
            {u'u', account.name}};
}

QString withSshTokens(const QString &text, const SshTokens &tokens)
{
    QString result;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool isToken = text[i] == u'%' && i + 1 < text.size() && tokens.contains(text[i + 1]);
        if (isToken)
            result += tokens.value(text[++i]);
        else
            result += text[i];
    }
    return result;
}

QString withEnvironmentValues(const QString &text)
{
    static const QRegularExpression variable(uR"(\$\{(\w+)\})"_s);
    QString result;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : variable.globalMatch(text)) {
        result += text.sliced(copied, match.capturedStart() - copied);
        result += qEnvironmentVariable(qPrintable(match.captured(1)));
        copied = match.capturedEnd();
    }
    return result + text.sliced(copied);
}

QString expandedSshPath(const QString &path, const SshTokens &tokens)
{
    QString result = QDir::fromNativeSeparators(withEnvironmentValues(withSshTokens(path, tokens)));
    if (result.startsWith(u"~/"))
        result.replace(0, 1, QDir::homePath());
    return result;
}

// ssh prints these paths on one line without quotes, and a path may contain spaces.
QStringList knownHostsPaths(const QString &line)
{
    static const QRegularExpression separator(uR"( (?=[/~%$]|[A-Za-z]:[\\/]|__PROGRAMDATA__))"_s);
    QStringList paths = line.split(separator, Qt::SkipEmptyParts);
    paths.replaceInStrings(u"__PROGRAMDATA__"_s, u"${ProgramData}"_s); // Windows' OpenSSH
    return paths;
}

std::optional<QString> agentSocketOf(const QString &value)
{
    if (value == u"SSH_AUTH_SOCK")
        return std::nullopt;
    if (value.startsWith(u'$') && !value.startsWith(u"${"))
        return u"${%1}"_s.arg(value.sliced(1));
    return value;
}

void expandSshPaths(SshSettings &settings, const SshTokens &tokens)
{
    for (QStringList *paths :
         {&settings.identityFiles, &settings.certificateFiles, &settings.knownHostsFiles}) {
        for (QString &path : *paths)
            path = expandedSshPath(path, tokens);
    }
    settings.revokedKeysFile = expandedSshPath(settings.revokedKeysFile, tokens);
    if (settings.agentSocket)
        settings.agentSocket = expandedSshPath(*settings.agentSocket, tokens);
}

// The last host in the list connects directly to the machine.
std::shared_ptr<const SshEndpoint> jumpChain(const QString &proxyJump, const SshEndpoint &machine)
{
    std::shared_ptr<const SshEndpoint> chain;
    for (const QString &text : proxyJump.split(u',')) {
        const SshDestination destination = SshDestination::fromText(text);
        chain = std::make_shared<const SshEndpoint>(
            SshEndpoint{.machine = NodeName(destination.host),
                        .host = destination.host,
                        .user = destination.user,
                        .knownHostsFile = machine.knownHostsFile,
                        .jump = chain,
                        .legacyAlgorithms = machine.legacyAlgorithms,
                        .times = machine.times,
                        .configName = text});
    }
    return chain;
}

bool isSameHost(const QString &firstHost, const QString &secondHost)
{
    return firstHost.compare(secondHost, Qt::CaseInsensitive) == 0;
}

Expected<void> checkProxyCommand(const SshEndpoint &endpoint, const SshSettings &settings)
{
    const QString &command = settings.proxyCommand;
    if (command.isEmpty())
        return {};
    const QString name = SshDestination::fromText(endpoint.configName).host;
    if (settings.proxyUseFdpass)
        return failure(ErrorKind::Refused,
                       Message::tr("The SSH configuration of %1 uses ProxyUseFdpass, which is not "
                                   "supported. Use ProxyJump or a plain ProxyCommand",
                                   {name}));
    if (usesOtherHostSettings(endpoint, settings) && !command.contains(u"%h")
        && !command.contains(u"%n"))
        return failure(ErrorKind::Refused,
                       Message::tr("The ProxyCommand of %1 has a fixed target and cannot reach %2. "
                                   "Use %h in the command, or set a jump host for this machine",
                                   {name, endpoint.host}));
    return {};
}
} // namespace

void applySshOption(SshSettings &settings, const QString &key, const QString &printed)
{
    const QString value = printed == u"none" ? QString() : printed;
    if (key == u"hostname")
        settings.hostName = printed;
    else if (key == u"port")
        settings.port = value.toInt();
    else if (key == u"user")
        settings.user = printed;
    else if (key == u"proxyjump")
        settings.proxyJump = value;
    else if (key == u"proxycommand")
        settings.proxyCommand = value;
    else if (key == u"proxyusefdpass")
        settings.proxyUseFdpass = value == u"yes";
    else if (key == u"identityfile" && !value.isEmpty())
        settings.identityFiles << value;
    else if (key == u"certificatefile" && !value.isEmpty())
        settings.certificateFiles << value;
    else if (key == u"identitiesonly")
        settings.identitiesOnly = value == u"yes";
    else if (key == u"identityagent")
        settings.agentSocket = agentSocketOf(value);
    else if (key == u"hostkeyalias")
        settings.hostKeyAlias = value;
    else if (key == u"revokedhostkeys")
        settings.revokedKeysFile = value;
    else if (key == u"userknownhostsfile" || key == u"globalknownhostsfile")
        settings.knownHostsFiles << knownHostsPaths(value);
    else if (key == u"pubkeyacceptedkeytypes") // its name before OpenSSH 8.5
        applySshOption(settings, u"pubkeyacceptedalgorithms"_s, printed);
    else if (const QStringList names = legacyAlgorithmsIn(key, value); !names.isEmpty())
        settings.legacyAlgorithms.insert(key, names);
}

Expected<SshSettings> parseSshSettings(const QByteArray &output)
{
    SshSettings settings;
    for (const QByteArray &bytes : output.split('\n')) {
        const QString line = QString::fromUtf8(bytes).trimmed();
        applySshOption(settings, line.section(u' ', 0, 0), line.section(u' ', 1));
    }
    if (settings.hostName.isEmpty() || settings.user.isEmpty() || settings.port < 1
        || settings.port > 65535)
        return failure(ErrorKind::ParseFailed,
                       Message::tr("The output of ssh -G has no valid host name, user or port"));
    return settings;
}

bool usesOtherHostSettings(const SshEndpoint &endpoint, const SshSettings &settings)
{
    if (endpoint.ownsAlias && !endpoint.otherHosts.contains(settings.hostName, Qt::CaseInsensitive))
        return false;
    return !isSameHost(endpoint.host, settings.hostName)
        && !isSameHost(endpoint.host, SshDestination::fromText(endpoint.configName).host);
}

Expected<SshEndpoint> withSshSettings(SshEndpoint endpoint, SshSettings settings)
{
    if (endpoint.jump) {
        settings.proxyJump.clear();
        settings.proxyCommand.clear();
    }
    if (const Expected<void> usable = checkProxyCommand(endpoint, settings); !usable)
        return tl::unexpected(usable.error());
    QString name = SshDestination::fromText(endpoint.configName).host;
    expandSshPaths(settings, sshTokens(name, settings.hostName, settings));
    if (usesOtherHostSettings(endpoint, settings)) {
        name = endpoint.host;
        // A HostKeyAlias suggests that the addresses are not unique, so this machine needs its own
        // alias.
        if (!settings.hostKeyAlias.isEmpty())
            settings.hostKeyAlias += u'-' + endpoint.host;
    } else if (!isSameHost(endpoint.host, settings.hostName)) {
        endpoint.host = settings.hostName;
    }
    endpoint.port = settings.port;
    endpoint.user = settings.user;
    if (!endpoint.knownHostsFile.isEmpty())
        settings.knownHostsFiles.clear(); // the profile pins the keys to this one file
    const SshTokens tokens = sshTokens(name, endpoint.host, settings);
    settings.proxyCommand = withSshTokens(settings.proxyCommand, tokens);
    if (!settings.proxyJump.isEmpty())
        endpoint.jump = jumpChain(withSshTokens(settings.proxyJump, tokens), endpoint);
    endpoint.configName.clear();
    endpoint.settings = std::make_shared<const SshSettings>(std::move(settings));
    return endpoint;
}
} // namespace Core
