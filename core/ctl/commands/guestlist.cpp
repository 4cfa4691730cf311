// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/guestlist.h"

#include "core/base/terminal.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/output/guesttext.h"
#include "core/ctl/output/parsejson.h"
#include "core/ctl/output/texttable.h"
#include "core/ctl/pollonce.h"

#include <algorithm>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr std::array operationWords{"start", "stop", "migration", "recovery"};
static_assert(operationWords.size() == size_t(FailedOperation::Recovery) + 1);
} // namespace

GuestList::GuestList(const ClusterSnapshot &snapshot, const QDateTime &now)
    : m_now(now), m_guests(guestsOf(snapshot) + templatesOf(snapshot)),
      m_failures(guestFailuresOf(m_guests, snapshot, now)), m_backups(guestBackupsOf(snapshot))
{
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        const ReplicationJob graded = assessReplicationJob(job, snapshot);
        if (!m_replicas.contains(job.guest) || graded.state > m_replicas.value(job.guest).state)
            m_replicas.insert(job.guest, graded);
    }
    std::ranges::sort(m_guests, {}, &GuestView::id);
}

QStringList GuestList::rowOf(const GuestView &guest) const
{
    const QString type = guest.isContainer ? u"CT"_s : u"VM"_s;
    return {shortGuestName(guest.id, guest.name),
            isIdFromGuestName(guest.id) ? u"-"_s : type, // a Pacemaker resource can be anything
            guest.name.text(),
            guestNodesText(guest),
            rendered(guestStateText(guest)),
            guestHaText(guest),
            guest.memory ? sizeText(*guest.memory) : u"-"_s,
            rendered(backupAgeOf(m_backups.value(guest.id), m_now))};
}

QString GuestList::text() const
{
    QList<QStringList> rows{
        renderedRow({Message::tr("ID"), Message::tr("Type"), Message::tr("Name"),
                     Message::tr("Node"), Message::tr("State"), message("%1", {u"HA"_s}),
                     Message::tr("Memory"), Message::tr("Last backup")})};
    QList<QStringList> templates;
    QList<QStringList> problems;
    for (const GuestView &guest : m_guests) {
        (guest.isTemplate ? templates : rows) << rowOf(guest);
        const QString id = QString::number(guest.id);
        if (const auto failure = m_failures.constFind(guest.id); failure != m_failures.cend()) {
            problems << QStringList{id, rendered(summaryOf(*failure))};
            for (const QString &detail : {failure->haMessage, failure->upid}) {
                if (!detail.isEmpty())
                    problems << QStringList{{}, detail};
            }
        }
        if (const GuestBackup backup = m_backups.value(guest.id); backup.failed.isValid())
            problems << QStringList{id, rendered(Message::tr("Backup failed: %1", {backup.error}))};
        if (const ReplicationJob replica = m_replicas.value(guest.id);
            replica.state > ReplicaState::Unknown)
            problems << QStringList{
                id, rendered(Message::tr("Replication: %1", {MessageList{replica.detail}}))};
    }
    return textTable(rows + templates)
        + (problems.isEmpty() ? QString() : u'\n' + textTable(problems));
}

void GuestList::writeFailure(JsonWriter &json, int guest) const
{
    const auto failure = m_failures.constFind(guest);
    if (failure == m_failures.cend())
        return json.null();
    json.object({{"operation", stateKeyword(operationWords, failure->operation)},
                 {"node", failure->node},
                 {"at", failure->at},
                 {"reason", failure->reason},
                 {"upid", orNull(failure->upid)},
                 {"haMessage", orNull(failure->haMessage)}});
}

void GuestList::writeBackup(JsonWriter &json, int guest) const
{
    const GuestBackup backup = m_backups.value(guest);
    std::optional<qint64> age;
    if (backup.succeeded.isValid())
        age = std::max<qint64>(backup.succeeded.secsTo(m_now), 0);
    json.object({{"at", backup.succeeded},
                 {"ageSeconds", age},
                 {"failedAt", backup.failed},
                 {"error", orNull(backup.error)}});
}

void GuestList::writeDetails(JsonWriter &json, const GuestView &guest) const
{
    json.members({{"container", guest.isContainer},
                  {"template", guest.isTemplate},
                  {"memoryBytes", guest.memory}});
    json.key("failure");
    writeFailure(json, guest.id);
    json.key("lastBackup");
    writeBackup(json, guest.id);
    if (m_replicas.contains(guest.id))
        json.member("replicaState", word(m_replicas.value(guest.id).state));
}

QByteArray GuestList::document() const
{
    const auto writeEntry = [this](JsonWriter &json, const GuestView &guest) {
        json.beginObject();
        json.members({{"vmid", guest.id},
                      {"name", orNull(guest.name)},
                      {"home", orNull(guest.home)},
                      {"hosts", guest.hosts},
                      {"state", orNull(stateKeyword(guestWords, guest.state))},
                      {"highlyAvailable", guest.highlyAvailable},
                      {"haState", orNull(guest.service ? word(*guest.service) : QString())}});
        writeDetails(json, guest);
        json.endObject();
    };
    JsonWriter json;
    json.object({{"format", "guests"}, {"at", m_now}, {"guests", listOf(m_guests, writeEntry)}});
    return json.document();
}

int listGuests(const CommandLine &line)
{
    return pollOnce(line.argument("CLUSTER"), "guest", [&line](Session &session) -> int {
        const GuestList list(*session.store().current(), QDateTime::currentDateTimeUtc());
        if (line.has(jsonOption))
            writeToTerminal(stdout, list.document());
        else
            printToStdout(list.text());
        return Done;
    });
}
} // namespace Ctl
