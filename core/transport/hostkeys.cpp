// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/hostkeys.h"

#include "core/base/wholefile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QMessageAuthenticationCode>
#include <QtEndian>

#include <algorithm>
#include <mutex>

namespace Core
{
namespace
{
struct Line {
    QByteArray marker; // "@revoked", "@cert-authority" or empty
    QByteArray hosts;
    HostKey key;
};

tl::unexpected<Error> knownHostsFailure(Message what, const QString &detail = {})
{
    return failure(ErrorKind::Storage, std::move(what), detail);
}

// For port 22, the plain name; for any other port, "[name]:port".
QByteArray knownHostsEntryName(const QString &host, int port)
{
    const QByteArray name = host.toLower().toUtf8();
    return port == 22 ? name : '[' + name + "]:" + QByteArray::number(port);
}

bool wildcardMatches(QByteArrayView pattern, QByteArrayView name)
{
    qsizetype p = 0;
    qsizetype star = -1;
    qsizetype resume = 0;
    for (qsizetype n = 0; n < name.size();) {
        if (p < pattern.size() && pattern[p] == '*') {
            star = p++;
            resume = n;
        } else if (p < pattern.size() && (pattern[p] == '?' || pattern[p] == name[n])) {
            ++p;
            ++n;
        } else if (star >= 0) {
            p = star + 1;
            n = ++resume;
        } else {
            return false;
        }
    }
    return std::all_of(pattern.begin() + p, pattern.end(), [](char c) { return c == '*'; });
}

// "|1|salt|hash": the HMAC-SHA1 of the name, which hides the hosts that the file lists.
bool hashMatches(const QByteArray &hosts, const QByteArray &name)
{
    const QByteArrayList parts = hosts.split('|');
    if (parts.size() != 4 || parts[1] != "1")
        return false;
    return QMessageAuthenticationCode::hash(name, QByteArray::fromBase64(parts[2]),
                                            QCryptographicHash::Sha1)
        == QByteArray::fromBase64(parts[3]);
}

bool hostsMatch(const QByteArray &hosts, const QByteArray &name)
{
    if (hosts.startsWith('|'))
        return hashMatches(hosts, name);
    bool found = false;
    for (const QByteArray &pattern : hosts.toLower().split(',')) {
        const bool negated = pattern.startsWith('!');
        if (!wildcardMatches(negated ? QByteArrayView(pattern).sliced(1) : pattern, name))
            continue;
        if (negated)
            return false; // a negated match overrides all other patterns on the line
        found = true;
    }
    return found;
}

bool isNumber(const QByteArray &text)
{
    return !text.isEmpty()
        && std::all_of(text.cbegin(), text.cend(), [](char c) { return c >= '0' && c <= '9'; });
}

// Every key is a sequence of length-prefixed strings (RFC 4253, 6.6). This check keeps a truncated
// line from being read as a different key.
bool isCompleteKeyBlob(const QByteArray &blob)
{
    qsizetype at = 0;
    while (blob.size() - at >= 4)
        at += 4 + qsizetype(qFromBigEndian<quint32>(blob.constData() + at));
    return at == blob.size();
}

// Returns nullopt for an irrelevant line (blank, a comment, or a protocol 1 key).
Expected<std::optional<Line>> parseKnownHostsLine(const QByteArray &text, int number)
{
    QByteArrayList words = text.simplified().split(' ');
    if (words.first().isEmpty() || words.first().startsWith('#'))
        return std::nullopt;
    Line line;
    if (words.first().startsWith('@'))
        line.marker = words.takeFirst();
    if (words.size() >= 2 && isNumber(words[1]))
        return std::nullopt;
    const auto blob
        = QByteArray::fromBase64Encoding(words.value(2), QByteArray::AbortOnBase64DecodingErrors);
    line.hosts = words.first();
    line.key.blob = *blob;
    if (words.size() < 3 || !blob || line.key.type().isEmpty() || !isCompleteKeyBlob(*blob)
        || line.key.type() != words[1]) {
        return failure(ErrorKind::Storage,
                       Message::tr("Line %1 of the known hosts file is invalid", {qint64(number)}),
                       QString::fromUtf8(text.left(80)), {.line = int(number)});
    }
    return line;
}

Expected<QList<Line>> matchingKnownHostsLines(const QByteArray &knownHosts, const QString &host,
                                              int port)
{
    const QByteArray name = knownHostsEntryName(host, port);
    QList<Line> result;
    int number = 0;
    for (const QByteArray &text : knownHosts.split('\n')) {
        const auto line = parseKnownHostsLine(text, ++number);
        if (!line)
            return tl::unexpected(line.error());
        // A certificate authority's key is not a host key, and host certificates are not used here.
        if (*line && (*line)->marker != "@cert-authority" && hostsMatch((*line)->hosts, name))
            result.append(**line);
    }
    return result;
}

HostKeyVerdict classifyHostKey(const QList<Line> &lines, const HostKey &key)
{
    auto verdict = HostKeyVerdict::Unknown;
    for (const Line &line : lines) {
        if (line.marker == "@revoked") {
            if (line.key == key)
                return HostKeyVerdict::Revoked;
        } else if (line.key == key) {
            verdict = HostKeyVerdict::Known;
        } else if (verdict != HostKeyVerdict::Known && line.key.type() == key.type()) {
            verdict = HostKeyVerdict::Changed;
        } else if (verdict == HostKeyVerdict::Unknown) {
            verdict = HostKeyVerdict::OtherType;
        }
    }
    return verdict;
}
} // namespace

QByteArray HostKey::type() const
{
    if (blob.size() < 4)
        return {};
    const quint32 size = qFromBigEndian<quint32>(blob.constData());
    return qint64(size) > blob.size() - 4 ? QByteArray() : blob.mid(4, size);
}

QString HostKey::sha256() const
{
    const QByteArray hash = QCryptographicHash::hash(blob, QCryptographicHash::Sha256);
    return QStringLiteral("SHA256:")
        + QString::fromLatin1(hash.toBase64(QByteArray::OmitTrailingEquals));
}

QString HostKey::md5() const
{
    return QString::fromLatin1(QCryptographicHash::hash(blob, QCryptographicHash::Md5).toHex(':'));
}

Expected<HostKeyCheck> checkAgainstKnownHosts(const QByteArray &knownHosts, const QString &host,
                                              int port, const HostKey &key)
{
    return matchingKnownHostsLines(knownHosts, host, port).map([&key](const QList<Line> &lines) {
        HostKeyCheck check{classifyHostKey(lines, key), {}};
        for (const Line &line : lines)
            check.recorded.append(line.key);
        return check;
    });
}

Expected<QByteArrayList> recordedKeyTypes(const QByteArray &knownHosts, const QString &host,
                                          int port)
{
    return matchingKnownHostsLines(knownHosts, host, port).map([](const QList<Line> &lines) {
        QByteArrayList types;
        for (const Line &line : lines) {
            if (line.marker.isEmpty() && !types.contains(line.key.type()))
                types.append(line.key.type());
        }
        return types;
    });
}

QByteArray validLinesFor(const QByteArray &knownHosts, const QString &host, int port)
{
    QByteArray valid;
    for (const QByteArray &text : knownHosts.split('\n')) {
        if (const auto lines = matchingKnownHostsLines(text, host, port);
            lines && !lines->isEmpty())
            valid += text + '\n';
    }
    return valid;
}

Expected<QByteArray> readKnownHosts(const QString &path)
{
    QFile file(path);
    if (!file.exists())
        return QByteArray();
    QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() == QFileDevice::NoError)
        return text;
    return knownHostsFailure(Message::tr("%1 cannot be read", {path}), file.errorString());
}

Expected<void> appendKnownHost(const QString &path, const QString &host, int port,
                               const HostKey &key, const QList<HostKey> &revoked)
{
    // Two threads may add a host at once. With only the lock file, the second would wait for a
    // whole polling period.
    static std::mutex oneAtATime;
    const std::lock_guard guard(oneAtATime);
    QDir().mkpath(QFileInfo(path).absolutePath());
    QLockFile lock(path + QStringLiteral(".lock"));
    if (!lock.tryLock(5'000))
        return knownHostsFailure(Message::tr("%1 cannot be written", {path}),
                                 QStringLiteral("locked by another process"));
    auto text = readKnownHosts(path);
    if (!text)
        return tl::unexpected(text.error());
    if (!text->isEmpty() && !text->endsWith('\n'))
        *text += '\n';
    const auto lineOf = [name = knownHostsEntryName(host, port)](const HostKey &entry) {
        return QByteArray(name + ' ' + entry.type() + ' ' + entry.blob.toBase64() + '\n');
    };
    const QByteArray line = lineOf(key);
    for (const HostKey &old : revoked) {
        if (!text->contains("@revoked " + lineOf(old)))
            *text += "@revoked " + lineOf(old);
    }
    // Connections that share a jump host all accept its key at the same time.
    return text->contains(line)
        ? Expected<void>()
        : writeAtomically(path, *text + line, QFile::ReadOwner | QFile::WriteOwner);
}
} // namespace Core
