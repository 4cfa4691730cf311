// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshkeyfiles.h"

#include "core/transport/sshcontrol.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QtEndian>

#include <algorithm>

namespace Core
{
QStringList defaultKeyFiles()
{
    QStringList paths;
    for (const char *name : {"id_ed25519", "id_ecdsa", "id_rsa"}) {
        const QString path
            = QDir::homePath() + QStringLiteral("/.ssh/") + QString::fromLatin1(name);
        if (QFileInfo::exists(path))
            paths.append(path);
    }
    return paths;
}

namespace
{
// The file is read here, because on Windows libssh cannot open a path outside the code page. Empty
// if the file is unreadable, or far too large for a key.
QByteArray keyText(const QString &path)
{
    constexpr qint64 most = 64 * 1024;
    QFile file(path);
    const bool plausible
        = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) && file.size() <= most;
    return plausible ? file.readAll() : QByteArray();
}

// Loads a public key or a certificate from a one-line file: "type base64 comment".
SshKey keyFromPublicFile(const QString &path)
{
    QByteArray text = keyText(path);
    const bool isPrivate = text.contains("PRIVATE KEY-----") || text.startsWith("PuTTY-");
    const QByteArrayList words = isPrivate ? QByteArrayList() : text.simplified().split(' ');
    wipe(text);
    if (words.size() < 2)
        return {};
    ssh_key key = nullptr;
    const ssh_keytypes_e type = ssh_key_type_from_name(words[0].constData());
    const bool imported = type != SSH_KEYTYPE_UNKNOWN
        && ssh_pki_import_pubkey_base64(words[1].constData(), type, &key) == SSH_OK;
    return SshKey(imported ? key : nullptr);
}

QByteArray publicKeyBlob(const SshKey &key)
{
    char *text = nullptr;
    if (!key || ssh_pki_export_pubkey_base64(key.get(), &text) != SSH_OK)
        return {};
    return QByteArray::fromBase64(takeSshString(text).toLatin1());
}

// A certificate repeats the fields that follow the type name in the public key (PROTOCOL.certkeys).
bool certifiesKey(const SshKey &certificate, const SshKey &key)
{
    const QByteArray blob = publicKeyBlob(key);
    if (blob.size() < 4)
        return false;
    const QByteArray fields = blob.mid(4 + qsizetype(qFromBigEndian<quint32>(blob.constData())));
    return !fields.isEmpty() && publicKeyBlob(certificate).contains(fields);
}
} // namespace

SshKey loadPrivateKey(const QString &path, const char *passphrase)
{
    ssh_key key = nullptr;
    QByteArray text = keyText(path);
    if (text.isEmpty())
        return {};
    // The callback refuses, so a locked key fails without a passphrase and libssh never prompts.
    const auto refuse = [](const char *, char *, size_t, int, int, void *) { return -1; };
    const int result
        = ssh_pki_import_privkey_base64(text.constData(), passphrase, refuse, nullptr, &key);
    wipe(text);
    return SshKey(result == SSH_OK ? key : nullptr);
}

// Reads NAME.pub ("type base64 comment"), or else lets libssh read the private file, where the
// newer OpenSSH format stores the public key unencrypted.
SshKey loadPublicKey(const QString &path)
{
    ssh_key key = nullptr;
    if (ssh_pki_import_pubkey_file(QFile::encodeName(path).constData(), &key) == SSH_OK)
        return SshKey(key);
    return keyFromPublicFile(path + QStringLiteral(".pub"));
}

QByteArrayList publicKeys(const QStringList &paths)
{
    QByteArrayList keys;
    for (const QString &path : paths)
        keys << publicKeyBlob(loadPublicKey(path));
    keys.removeAll(QByteArray());
    return keys;
}

std::vector<SshKey> certificatesFor(const SshKey &key, const QStringList &files)
{
    std::vector<SshKey> certificates;
    for (const QString &file : files) {
        if (SshKey certificate = keyFromPublicFile(file); certifiesKey(certificate, key))
            certificates.push_back(std::move(certificate));
    }
    return certificates;
}

SshKey withCertificate(const SshKey &key, const SshKey &certificate)
{
    SshKey copy(ssh_key_dup(key.get()));
    if (ssh_pki_copy_cert_to_privkey(certificate.get(), copy.get()) != SSH_OK)
        return {};
    return copy;
}

// OpenSSH's format stores the key type unencrypted, even if the key has a passphrase.
bool isFidoKey(const QString &path)
{
    const QByteArray header = "-----BEGIN OPENSSH PRIVATE KEY-----";
    QByteArray text = keyText(path);
    QByteArray decoded;
    if (text.startsWith(header))
        decoded = QByteArray::fromBase64(text.remove(0, header.size()));
    const bool isFido = decoded.contains("sk-ssh-ed25519@") || decoded.contains("sk-ecdsa-sha2-");
    wipe(text);
    wipe(decoded);
    return isFido;
}

std::optional<Message> fidoKeyAdvice(QStringList paths)
{
    const QString folder = QDir::homePath() + QStringLiteral("/.ssh/");
    if (paths.isEmpty())
        paths = {folder + QStringLiteral("id_ed25519_sk"), folder + QStringLiteral("id_ecdsa_sk")};
    const auto key = std::find_if(paths.cbegin(), paths.cend(), isFidoKey);
    if (key == paths.cend())
        return std::nullopt;
    return Message::tr(
        "The login failed. %1 is a FIDO key, which Binôme can use only through an SSH agent. Load "
        "it with ssh-add; if it is loaded, check that the server accepts it",
        {QDir::toNativeSeparators(*key)});
}

std::optional<Message> keyFormatAdvice(const QString &path)
{
    QByteArray text = keyText(path);
    const bool isPutty = text.startsWith("PuTTY-User-Key-File-");
    const bool isPublic = text.startsWith("---- BEGIN SSH2 PUBLIC KEY")
        || text.startsWith("-----BEGIN PUBLIC KEY") || keyFromPublicFile(path);
    wipe(text);
    const QString shown = QDir::toNativeSeparators(path);
    if (isPutty)
        return Message::tr("%1 is a PuTTY key, which Binôme cannot read. Convert it in PuTTYgen "
                           "(Conversions > Export OpenSSH key), then choose the exported file",
                           {shown});
    if (isPublic)
        return Message::tr("%1 is a public key. Choose the private key, which usually has the same "
                           "name without .pub, or load it into your SSH agent",
                           {shown});
    return std::nullopt;
}
} // namespace Core
