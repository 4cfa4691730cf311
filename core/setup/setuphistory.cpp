// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setuphistory.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/base/paths.h"
#include "core/base/privatefile.h"
#include "core/base/wholefile.h"
#include "core/config/safefile.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString checksumOfSettings(const ClusterProfile &profile)
{
    QJsonArray settings{profile.unknown[u"setup"]};
    for (const ProfileMachine &machine : profile.machines)
        settings << machine.address << machine.bmc << machine.unknown[u"setup"];
    return QString::fromLatin1(sha256Of(QJsonDocument(settings).toJson()));
}
} // namespace

SetupHistory::SetupHistory(QString path, const ClusterProfile &profile)
    : m_path(std::move(path)), m_settings(checksumOfSettings(profile))
{
    const QJsonObject stored
        = QJsonDocument::fromJson(readSmallFile(m_path).value_or(QByteArray())).object();
    m_isNewer = stored[u"formatVersion"].toInt() > 1;
    if (!m_isNewer && stored[u"settings"] == m_settings)
        m_stages = stored[u"stages"].toObject();
}

Expected<void> SetupHistory::record(const QString &stage, StageState state, const QDateTime &now)
{
    const QJsonObject before = m_stages;
    const bool fails = state == StageState::Blocked || state == StageState::Ready;
    if (state == StageState::Done)
        m_stages[stage] = QJsonValue::Null;
    else if (state == StageState::Skipped)
        m_stages.remove(stage);
    else if (fails && m_stages.value(stage).isNull())
        m_stages[stage] = now.toUTC().toString(Qt::ISODate);
    if (m_stages == before || m_isNewer)
        return {};
    QDir().mkpath(QFileInfo(m_path).path());
    const QJsonObject stored{
        {u"formatVersion"_s, 1}, {u"settings"_s, m_settings}, {u"stages"_s, m_stages}};
    return writeAtomically(m_path, QJsonDocument(stored).toJson(), ownerOnly);
}

std::optional<QDateTime> SetupHistory::failingSince(const QString &stage) const
{
    const QDateTime since = QDateTime::fromString(m_stages[stage].toString(), Qt::ISODate);
    return since.isValid() ? std::optional(since) : std::nullopt;
}

QString setupHistoryPath(const QString &cluster)
{
    return u"%1/setup/%2.json"_s.arg(stateFolder(),
                                     QString::fromLatin1(cluster.toUtf8().toPercentEncoding()));
}
} // namespace Core
