// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/bmc.h"
#include "core/config/clusterprofile.h"

#include <QSet>

namespace Core
{
class LoginPrompts;

// The file of trusted BMC certificates, with lines of the form "HOST PORT FINGERPRINT".
QString knownBmcsPath();
// Replaces any other certificate of this BMC. Fails with Storage on I/O errors.
Expected<void> pinCertificate(const QString &file, const BmcAddress &bmc,
                              const QString &fingerprint);

// Pins the certificate of a BMC on first use, once the user has accepted it. A changed certificate
// is refused without a prompt. Main thread.
class BmcTrust : public QObject
{
    Q_OBJECT
public:
    BmcTrust(QString file, QList<ProfileMachine> machines, LoginPrompts &prompts);

    // Fails with HostKeyChanged if the certificate (DER) is not the pinned one. An unknown
    // certificate prompts the user once, and fails until the user accepts it.
    Expected<void> check(const BmcAddress &bmc, const QByteArray &certificate);

signals:
    void accepted();

private:
    void ask(const BmcAddress &bmc, const QString &fingerprint);

    const QString m_file;
    const QList<ProfileMachine> m_machines;
    LoginPrompts &m_prompts;
    QSet<QString> m_asked;
    std::optional<Error> m_storageError; // the error from saving the last pin
};
} // namespace Core
