// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/sshclient.h"

#include "core/access/localcommand.h"
#include "core/transport/sshlookup.h"
#include "core/transport/sshsettings.h"

#include <QEventLoop>
#include <QRegularExpression>

namespace Core
{
namespace
{
bool isPlainUser(const QString &user)
{
    static const QRegularExpression plain(
        QStringLiteral(R"(\A[A-Za-z0-9_][A-Za-z0-9_.@-]{0,63}\z)"));
    return plain.match(user).hasMatch();
}

// ssh_config has no way to escape a quotation mark that works in every release, and it expands '%'
// and "${".
bool isPlainFile(const QString &file)
{
    return std::none_of(file.cbegin(), file.cend(), [](QChar c) {
        return c == u'"' || c == u'$' || c.category() == QChar::Other_Control;
    });
}

QString withEscapedTokens(QString text)
{
    return text.replace(u'%', QStringLiteral("%%"));
}

QString option(const char *name, const QStringList &files)
{
    return QString::fromLatin1(name) + QStringLiteral("=\"")
        + withEscapedTokens(files.join(QStringLiteral("\" \""))) + u'"';
}

QStringList plainFiles(QStringList files)
{
    files.removeIf([](const QString &file) { return !isPlainFile(file); });
    return files;
}

QStringList configuredLegacyOptions(const SshSettings &settings)
{
    QStringList values;
    for (const auto &[keyword, names] : settings.legacyAlgorithms.asKeyValueRange())
        values << keyword + QStringLiteral("=+") + names.join(u',');
    // Every release of ssh knows the earlier name of this option.
    return values.replaceInStrings(QStringLiteral("pubkeyacceptedalgorithms"),
                                   QStringLiteral("pubkeyacceptedkeytypes"));
}

// ssh reads its configuration again, but for the address instead of the alias. These options repeat
// the result of the lookup, so that the terminal takes the same route as the session.
QStringList configuredOptions(const SshEndpoint &endpoint, const SshSettings &settings)
{
    QStringList values{QStringLiteral("HostName=") + endpoint.host};
    for (const QString &file : plainFiles(settings.identityFiles))
        values << option("IdentityFile", {file});
    for (const QString &file : plainFiles(settings.certificateFiles))
        values << option("CertificateFile", {file});
    if (settings.identitiesOnly)
        values << QStringLiteral("IdentitiesOnly=yes");
    if (settings.agentSocket && settings.agentSocket->isEmpty())
        values << QStringLiteral("IdentityAgent=none");
    else if (settings.agentSocket && isPlainFile(*settings.agentSocket))
        values << option("IdentityAgent", {*settings.agentSocket});
    if (isPlainHost(settings.hostKeyAlias))
        values << QStringLiteral("HostKeyAlias=") + settings.hostKeyAlias;
    if (!settings.proxyCommand.isEmpty())
        values << QStringLiteral("ProxyCommand=") + withEscapedTokens(settings.proxyCommand);
    else if (!endpoint.jump)
        values << QStringLiteral("ProxyCommand=none");
    if (!endpoint.legacyAlgorithms) // the first value of an option wins
        values << configuredLegacyOptions(settings);
    QStringList args;
    for (const QString &value : std::as_const(values))
        args << QStringLiteral("-o") << value;
    return args;
}

QStringList legacyAlgorithmOptions()
{
    // Older clients do not support all of these options, and would refuse to start.
    return {QStringLiteral("-o"),
            QStringLiteral("IgnoreUnknown=PubkeyAcceptedAlgorithms,RequiredRSASize"),
            QStringLiteral("-o"),
            QStringLiteral("HostKeyAlgorithms=+ssh-rsa"),
            QStringLiteral("-o"),
            QStringLiteral("PubkeyAcceptedAlgorithms=+ssh-rsa"),
            QStringLiteral("-o"),
            QStringLiteral("KexAlgorithms=+diffie-hellman-group14-sha1,diffie-hellman-group1-sha1"),
            QStringLiteral("-o"),
            QStringLiteral("RequiredRSASize=1024")};
}

bool isPlainEndpoint(const SshEndpoint &endpoint)
{
    return isPlainHost(endpoint.host) && isPlainUser(endpoint.user)
        && isPlainFile(endpoint.identityFile) && isPlainFile(endpoint.knownHostsFile)
        && endpoint.port > 0 && endpoint.port < 65536;
}

QStringList options(const SshEndpoint &endpoint, const QString &knownHosts)
{
    QStringList args{QStringLiteral("-p"), QString::number(endpoint.port), QStringLiteral("-l"),
                     endpoint.user};
    QStringList files{endpoint.knownHostsFile.isEmpty() ? knownHosts : endpoint.knownHostsFile};
    if (endpoint.settings)
        files << plainFiles(endpoint.settings->knownHostsFiles);
    args << QStringLiteral("-o") << option("UserKnownHostsFile", files);
    if (!endpoint.identityFile.isEmpty())
        args << QStringLiteral("-o") << option("IdentityFile", {endpoint.identityFile});
    if (endpoint.settings)
        args << configuredOptions(endpoint, *endpoint.settings);
    if (endpoint.legacyAlgorithms)
        args << legacyAlgorithmOptions();
    return args;
}

// ssh expands '%' in a ProxyCommand, then runs it in the user's shell, or without one on Windows.
// -J would not pass on the keys and the known hosts.
QString proxyCommand(const QStringList &jump)
{
    return withEscapedTokens(localCommandLine(QStringLiteral("ssh"), jump));
}

// Events are processed meanwhile, so the window keeps updating.
Expected<SshEndpoint> withConfiguredRoute(const SshEndpoint &endpoint)
{
    QEventLoop loop;
    Expected<SshEndpoint> result = failure(ErrorKind::Cancelled, Message::tr("Not connected"));
    lookUpSshEndpoint(endpoint, &loop, [&](const Expected<SshEndpoint> &found) {
        result = found;
        loop.quit();
    });
    loop.exec(QEventLoop::ExcludeUserInputEvents);
    return result;
}
} // namespace

bool isPlainHost(const QString &host)
{
    static const QRegularExpression plain(
        QStringLiteral(R"(\A[A-Za-z0-9_:][A-Za-z0-9_.:-]{0,252}\z)"));
    return plain.match(host).hasMatch();
}

Expected<QStringList> sshArguments(const SshEndpoint &endpoint, const QString &knownHosts,
                                   const QString &command)
{
    if (!isPlainEndpoint(endpoint) || !isPlainFile(knownHosts))
        return failure(ErrorKind::Refused,
                       Message::tr("The address, user name or file path set for %1 in the profile "
                                   "is not a valid ssh argument",
                                   {endpoint.machine.text()}));
    if (needsSshLookup(endpoint))
        return withConfiguredRoute(endpoint).and_then(
            [&](const SshEndpoint &found) { return sshArguments(found, knownHosts, command); });
    QStringList args = options(endpoint, knownHosts);
    if (endpoint.jump) {
        Expected<QStringList> jump = sshArguments(*endpoint.jump, knownHosts);
        if (!jump)
            return jump;
        const bool ipv6 = endpoint.host.contains(u':');
        const QString goal = (ipv6 ? u'[' + endpoint.host + u']' : endpoint.host) + u':'
            + QString::number(endpoint.port);
        args << QStringLiteral("-o")
             << QStringLiteral("ProxyCommand=")
                + proxyCommand(QStringList{QStringLiteral("-W"), goal} + *jump);
    }
    if (command.isEmpty())
        return args << endpoint.host;
    return args << QStringLiteral("-t") << QStringLiteral("-e") << QStringLiteral("none")
                << endpoint.host << command;
}
} // namespace Core
