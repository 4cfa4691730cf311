// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/noderecords.h"

#include "core/base/log.h"
#include "core/base/privatefile.h"
#include "core/base/wholefile.h"
#include "core/collect/snapshotstore.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/hostfindings.h"
#include "core/parse/nodeconfiguration.h"

#include <QDir>
#include <QThreadPool>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct DailyRecord {
    QDate day;
    QString machineId;
    NodeConfiguration configuration;
    friend bool operator==(const DailyRecord &, const DailyRecord &) = default;
};

void writeDailyRecord(const QString &folder, const NodeName &node, const DailyRecord &record)
{
    const QString nodeFolder = folder + u'/' + asRecordFileName(node.text());
    QDir().mkpath(nodeFolder);
    const QString path
        = u"%1/%2.%3.txt"_s.arg(nodeFolder, record.day.toString(Qt::ISODate), record.machineId);
    if (const Expected<void> written
        = writeAtomically(path, nodeConfigurationText(record.configuration), ownerOnly);
        !written) {
        qCWarning(lcStore) << logText(written.error().what);
        return;
    }
    QList<NodeRecord> ofSystem = nodeRecordsIn(folder, node);
    ofSystem.removeIf([&](const NodeRecord &kept) { return kept.machineId != record.machineId; });
    while (ofSystem.size() > recordsPerSystem)
        QFile::remove(ofSystem.takeFirst().path);
}
} // namespace

void recordNodeConfigurations(SnapshotStore &store, const Clock &clock, const QString &folder)
{
    const auto keep = [folder, &clock, written = QMap<NodeName, DailyRecord>()](
                          const SnapshotPtr &snapshot) mutable {
        for (const auto &node : reportsOfFact(*snapshot, &Machine::nodeConfiguration)) {
            const NodeName name = node.machine.name;
            const HostSettings *host = hostSettingsOf(node.machine);
            if (!host)
                continue;
            const DailyRecord record{clock.now().toUTC().date(), asRecordFileName(host->machineId),
                                     node.reported};
            if (written.value(name) == record || !isListedAsMember(name, *snapshot))
                continue;
            written.insert(name, record);
            QThreadPool::globalInstance()->start([=] { writeDailyRecord(folder, name, record); });
        }
    };
    QObject::connect(&store, &SnapshotStore::published, &store, keep);
}
} // namespace Core
