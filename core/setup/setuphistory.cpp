// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setuphistory.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/base/messagejson.h"
#include "core/base/paths.h"
#include "core/base/privatefile.h"
#include "core/base/wholefile.h"
#include "core/config/safefile.h"
#include "core/model/health/raised.h"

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
    if (m_isNewer || stored[u"settings"] != m_settings)
        return;
    m_stages = stored[u"stages"].toObject();
    m_failures = stored[u"failures"].toObject();
}

Expected<void> SetupHistory::record(const Stage &stage, const StageReport &report,
                                    const QDateTime &now)
{
    const QString id = QString::fromLatin1(stage.id);
    const std::pair before(m_stages, m_failures);
    const bool fails = report.state == StageState::Blocked || report.state == StageState::Ready;
    if (report.state == StageState::Done)
        m_stages[id] = QJsonValue::Null;
    else if (report.state == StageState::Skipped)
        m_stages.remove(id);
    else if (fails && m_stages.value(id).isNull())
        m_stages[id] = now.toUTC().toString(Qt::ISODate);
    const Message &reason = report.findings.isEmpty() ? report.summary : report.findings[0].text;
    if (!failingSince(id))
        m_failures.remove(id);
    else if (fails)
        m_failures[id]
            = QJsonObject{{u"title"_s, toJson(stage.title)}, {u"reason"_s, toJson(reason)}};
    if (std::pair(m_stages, m_failures) == before || m_isNewer)
        return {};
    QDir().mkpath(QFileInfo(m_path).path());
    const QJsonObject stored{{u"formatVersion"_s, 1},
                             {u"settings"_s, m_settings},
                             {u"stages"_s, m_stages},
                             {u"failures"_s, m_failures}};
    return writeAtomically(m_path, QJsonDocument(stored).toJson(), ownerOnly);
}

std::optional<QDateTime> SetupHistory::failingSince(const QString &stage) const
{
    const QDateTime since = QDateTime::fromString(m_stages[stage].toString(), Qt::ISODate);
    return since.isValid() ? std::optional(since) : std::nullopt;
}

Problems SetupHistory::problems() const
{
    Problems problems;
    for (const QString &id : m_stages.keys()) {
        const std::optional<QDateTime> since = failingSince(id);
        if (!since)
            continue;
        const QJsonObject failure = m_failures[id].toObject();
        const Message title = failure.isEmpty() ? message("%1", {id})
                                                : messageFromJson(failure[u"title"].toObject());
        problems << Problem{.kind = ProblemKind::SetupFailed,
                            .subject = id,
                            .title = problemTitle(ProblemKind::SetupFailed, {MessageList{title}}),
                            .consequence = messageFromJson(failure[u"reason"].toObject()),
                            .since = Since{*since, true}};
    }
    return raiseProblems(problems);
}

Problems storedSetupProblems(const ClusterProfile &profile)
{
    return SetupHistory(setupHistoryPath(profile.name), profile).problems();
}

QString setupHistoryPath(const QString &cluster)
{
    return u"%1/setup/%2.json"_s.arg(stateFolder(),
                                     QString::fromLatin1(cluster.toUtf8().toPercentEncoding()));
}
} // namespace Core
