// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/bmctrust.h"

#include "core/base/paths.h"
#include "core/base/privatefile.h"
#include "core/base/wholefile.h"
#include "core/bmc/ipmierrors.h"
#include "core/config/safefile.h"
#include "core/session/bmcaddress.h"
#include "core/session/loginprompts.h"
#include "core/transport/certificatefingerprint.h"

#include <QFileInfo>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString pinPrefix(const BmcAddress &bmc)
{
    return u"%1 %2 "_s.arg(bmc.host.toLower(), QString::number(bmc.port));
}

// An unreadable file is an error: treating it as empty would accept a changed certificate as new.
Expected<QStringList> pinLinesIn(const QString &file)
{
    if (!QFileInfo::exists(file))
        return QStringList();
    return readSmallFile(file).map([](const QByteArray &text) {
        return QString::fromUtf8(text).split(u'\n', Qt::SkipEmptyParts);
    });
}

// Returns an empty string if the BMC has no pinned certificate.
Expected<QString> pinnedFingerprint(const QString &file, const BmcAddress &bmc)
{
    return pinLinesIn(file).map([prefix = pinPrefix(bmc)](const QStringList &lines) {
        for (const QString &line : lines) {
            if (line.startsWith(prefix))
                return line.mid(prefix.size()).trimmed();
        }
        return QString();
    });
}
} // namespace

QString knownBmcsPath()
{
    return stateFolder() + u"/known_bmcs"_s;
}

Expected<void> pinCertificate(const QString &file, const BmcAddress &bmc,
                              const QString &fingerprint)
{
    Expected<QStringList> lines = pinLinesIn(file);
    if (!lines)
        return tl::unexpected(lines.error());
    const QString prefix = pinPrefix(bmc);
    lines->removeIf([&prefix](const QString &line) { return line.startsWith(prefix); });
    lines->append(prefix + fingerprint);
    return writeAtomically(file, lines->join(u'\n').toUtf8() + '\n', ownerOnly);
}

BmcTrust::BmcTrust(QString file, QList<ProfileMachine> machines, LoginPrompts &prompts)
    : m_file(std::move(file)), m_machines(std::move(machines)), m_prompts(prompts)
{
}

Expected<void> BmcTrust::check(const BmcAddress &bmc, const QByteArray &certificate)
{
    const QString presented = certificateFingerprint(certificate);
    Expected<QString> pinned = pinnedFingerprint(m_file, bmc);
    if (pinned && pinned->isEmpty()) {
        ask(bmc, presented);
        // A script may have answered the prompt synchronously.
        pinned = pinnedFingerprint(m_file, bmc);
    }
    if (!pinned)
        return tl::unexpected(pinned.error());
    if (*pinned == presented)
        return {};
    if (pinned->isEmpty() && m_storageError)
        return tl::unexpected(*m_storageError);
    if (pinned->isEmpty())
        return failure(ErrorKind::HostKeyChanged,
                       Message::tr("The certificate of the BMC %1 is not trusted yet, so no "
                                   "password was sent.",
                                   {bmcLabel(bmc)}),
                       presented);
    return failure(
        ErrorKind::HostKeyChanged,
        Message::tr("The certificate of the BMC %1 has changed to %2, so no password was "
                    "sent. If it was renewed, remove the BMC's line from %3, or use "
                    "binomectl bmc.",
                    {bmcLabel(bmc), presented, m_file}),
        u"%1 -> %2"_s.arg(*pinned, presented));
}

void BmcTrust::ask(const BmcAddress &bmc, const QString &fingerprint)
{
    const QString subject = pinPrefix(bmc) + fingerprint;
    if (m_asked.contains(subject))
        return;
    m_asked.insert(subject);
    HostKeyQuestion question;
    question.host = bmc.host;
    question.port = bmc.port;
    question.keyType = QString::fromLatin1(certificateKeyType);
    question.sha256 = fingerprint;
    for (const ProfileMachine &machine : m_machines) {
        if (pinPrefix(toRedfishAddress(bmcAddressOf(machine.bmc))) == pinPrefix(bmc))
            question.machine = machine.name;
    }
    m_prompts.ask(question, [this, bmc, fingerprint](bool trust) {
        if (!trust)
            return;
        const Expected<void> saved = pinCertificate(m_file, bmc, fingerprint);
        m_storageError = saved ? std::nullopt : std::optional(saved.error());
        emit accepted();
    });
}
} // namespace Core
