// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshconfigfile.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QRegularExpression>
#include <QSet>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int deepestSshInclude = 16; // the same as in OpenSSH
constexpr qint64 largestSshConfigFile = 1024 * 1024;

struct SshConfigLine {
    QString key; // lower case
    QString rest; // unsplit, for ProxyCommand
    QStringList words;
};

// Parses a line of the form "Key value", "Key=value" or "Key "a value"".
SshConfigLine sshConfigLine(const QByteArray &bytes)
{
    static const QRegularExpression keyAndRest(uR"(\A(\w+)[\s=]+(.+)\z)"_s);
    static const QRegularExpression word(uR"re((?|"([^"]*)"|([^\s"]+)))re"_s);
    const QRegularExpressionMatch parts = keyAndRest.match(QString::fromUtf8(bytes).trimmed());
    SshConfigLine line{.key = parts.captured(1).toLower(), .rest = parts.captured(2), .words = {}};
    for (const QRegularExpressionMatch &match : word.globalMatch(line.rest)) {
        if (match.captured().startsWith(u'#'))
            break;
        line.words << match.captured(1);
    }
    return line;
}

bool matchesHostPattern(const QString &name, const QString &pattern)
{
    const auto options = QRegularExpression::UnanchoredWildcardConversion;
    const QString anchored = QRegularExpression::anchoredPattern(
        QRegularExpression::wildcardToRegularExpression(pattern, options));
    return QRegularExpression(anchored, QRegularExpression::CaseInsensitiveOption)
        .match(name)
        .hasMatch();
}

class SshConfigReader
{
public:
    SshConfigReader(const QString &file, QString name)
        : m_name(std::move(name)), m_folder(QFileInfo(file).dir())
    {
        read(file, 0);
    }

    bool isNamed() const { return m_named; }
    bool isProxyUnknown() const { return m_proxyUnknown; }
    QString value(const QString &key, const QString &fallback) const
    {
        return m_values.value(key, {fallback}).first();
    }
    const QHash<QString, QStringList> &values() const { return m_values; }

private:
    enum class Block : quint8 { Applies, Ignored, Unknown };

    void read(const QString &path, int depth, Block outer = Block::Applies)
    {
        QFile file(path);
        if (depth > deepestSshInclude || m_seen.contains(path) || !QFileInfo(path).isFile()
            || !file.open(QIODevice::ReadOnly))
            return;
        m_seen.insert(path);
        Block block = outer;
        for (const QByteArray &bytes : file.read(largestSshConfigFile).split('\n')) {
            const SshConfigLine line = sshConfigLine(bytes);
            if (line.key == u"host")
                block = listsHost(line.words) ? outer : Block::Ignored;
            else if (line.key == u"match")
                block = line.words == QStringList{u"all"_s} ? outer : Block::Unknown;
            else if (block != Block::Ignored && line.key == u"include")
                include(line.words, depth, block);
            else if (block != Block::Ignored && !line.words.isEmpty())
                take(line, block);
        }
    }

    // A matching pattern with "!" excludes the host, whatever the other patterns are.
    bool listsHost(const QStringList &patterns)
    {
        bool listed = false;
        for (const QString &pattern : patterns) {
            const bool excludes = pattern.startsWith(u'!');
            if (!matchesHostPattern(m_name, excludes ? pattern.sliced(1) : pattern))
                continue;
            if (excludes)
                return false;
            listed = true;
            m_named = m_named || pattern.compare(m_name, Qt::CaseInsensitive) == 0;
        }
        return listed;
    }

    // The first value of a keyword wins, except that keys and certificates accumulate.
    void take(const SshConfigLine &line, Block block)
    {
        const bool isProxy = line.key == u"proxyjump" || line.key == u"proxycommand";
        if (isProxy && (m_values.contains(u"proxyjump"_s) || m_values.contains(u"proxycommand"_s)))
            return;
        if (block == Block::Unknown) {
            m_proxyUnknown = m_proxyUnknown || (isProxy && line.rest != u"none");
            return;
        }
        const bool addsUp = line.key == u"identityfile" || line.key == u"certificatefile";
        if (addsUp || !m_values.contains(line.key))
            m_values[line.key] << (line.key == u"proxycommand" ? line.rest : line.words.join(u' '));
    }

    void include(const QStringList &patterns, int depth, Block block)
    {
        for (QString pattern : patterns) {
            if (pattern.startsWith(u"~/"))
                pattern.replace(0, 1, QDir::homePath());
            const QFileInfo includePattern(m_folder, pattern);
            const QFileInfoList files = includePattern.dir().entryInfoList(
                {includePattern.fileName()}, QDir::Files, QDir::Name);
            for (const QFileInfo &file : files)
                read(file.canonicalFilePath(), depth + 1, block);
        }
    }

    const QString m_name;
    const QDir m_folder; // the base of relative includes, at every depth
    QSet<QString> m_seen;
    QHash<QString, QStringList> m_values;
    bool m_named = false;
    bool m_proxyUnknown = false;
};
} // namespace

QString userSshConfig()
{
    return QDir::homePath() + u"/.ssh/config"_s;
}

Expected<SshSettings> readSshConfig(const QString &file, const SshDestination &destination,
                                    const QString &defaultUser)
{
    const SshConfigReader reader(file, destination.host);
    if (reader.isProxyUnknown())
        return failure(ErrorKind::Refused,
                       Message::tr("A Match block in %1 may require a proxy for %2, and only ssh "
                                   "can evaluate it. Install the OpenSSH client",
                                   {QDir::toNativeSeparators(file), destination.host}));
    SshSettings settings;
    if (!reader.values().contains(u"userknownhostsfile"_s))
        settings.knownHostsFiles << u"~/.ssh/known_hosts"_s;
    for (auto option = reader.values().cbegin(); option != reader.values().cend(); ++option) {
        for (const QString &value : option.value())
            applySshOption(settings, option.key(), value);
    }
    settings.hostName = reader.value(u"hostname"_s, u"%h"_s).replace(u"%h"_s, destination.host);
    settings.user
        = destination.user.isEmpty() ? reader.value(u"user"_s, defaultUser) : destination.user;
    settings.port = destination.port.value_or(settings.port);
    if (settings.port < 1 || settings.port > 65535)
        settings.port = SshSettings().port;
    return settings;
}

bool sshConfigListsHost(const QString &file, const QString &name)
{
    return SshConfigReader(file, name).isNamed();
}
} // namespace Core
