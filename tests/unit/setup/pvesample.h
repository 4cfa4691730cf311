// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/nodeconffile.h"
#include "core/setup/stages.h"
#include "tests/place.h"
#include "tests/unit/pvepair.h"

#include <QFile>

// Surveys of two nodes with the real pmxcfs, pvecm, pvesm and HA manager of Proxmox VE 9, and with
// stand-ins for qm, pvesr and ZFS. The nodes were renamed to match PvePair.
// The moments are "bare", "cluster", "storage", "guest" and
// "complete". The guest is on pve1, except in "complete", which follows the drill.
namespace PveSample
{
using Testing::pve1;
using Testing::pve2;
inline const Core::NodeName qs(QStringLiteral("qs"));

inline Core::Expected<Core::SetupSpec> specWith(const QByteArray &settings)
{
    return Core::profileFromJson(R"({"formatVersion": 1, "name": "duo", "setup": {)" + settings
                                 + R"(}, "machines": [
{"name": "pve1", "address": "192.0.2.1", "setup": {"replicationAddress": "198.51.100.1/24",
 "replicationInterface": "cross", "disk": "/dev/sdb"}},
{"name": "pve2", "address": "192.0.2.2", "setup": {"replicationAddress": "198.51.100.2/24",
 "replicationInterface": "cross", "disk": "/dev/sdb"}},
{"name": "qs", "kind": "quorumServer", "address": "192.0.2.3"}]})")
        .and_then(Core::setupSpecOf);
}

// The captured state of a pair, with helpers to modify it.
struct Pair : Core::SetupState {
    explicit Pair(const char *moment)
        : SetupState{specWith(R"("zfsPool": "tank", "guestId": "100", "guestMemory": "64",
                                 "guestDisk": "1G", "guestImage": "/srv/disk.img")")
                         .value()}
    {
        for (const Core::NodeName &machine : spec.machines()) {
            QFile file(Testing::source(QStringLiteral("tests/unit/setup/surveys/pve/%1-%2.txt")
                                           .arg(QLatin1StringView(moment), machine.text())));
            const QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
            add(machine, Core::CommandOutput{.exitCode = 0, .out = text}, {});
            surveys[machine].clockOffset = {};
        }
    }

    // An empty value removes the fact or the setting.
    Pair &fact(const Core::NodeName &machine, const char *name, const char *lines)
    {
        surveys[machine].facts[QLatin1StringView(name)]
            = QString::fromUtf8(lines).split(u'\n', Qt::SkipEmptyParts);
        return *this;
    }
    Pair &setting(const char *key, const char *value)
    {
        spec.settings.given.remove(QLatin1StringView(key));
        if (*value != '\0')
            spec.settings.given.insert(QLatin1StringView(key), QString::fromUtf8(value));
        return *this;
    }
    // Edits an encoded fact on both nodes. An empty `before` appends.
    Pair &edit(const char *name, const QByteArray &before, const QByteArray &after)
    {
        for (const Core::NodeName &node : spec.nodeNames()) {
            QByteArray text = QByteArray::fromBase64(of(node).value(name).toLatin1());
            if (before.isEmpty())
                text += after;
            else
                text.replace(before, after);
            fact(node, name, text.toBase64().constData());
        }
        return *this;
    }
    // Copies corosync's state from another captured state.
    Pair &withCorosyncOf(const Pair &other)
    {
        surveys[qs].qnetdClusters = other.of(qs).qnetdClusters;
        for (const Core::NodeName &node : spec.nodeNames()) {
            surveys[node].corosyncConf = other.of(node).corosyncConf;
            surveys[node].quorum = other.of(node).quorum;
            fact(node, "running-version", qPrintable(other.of(node).value("running-version")));
        }
        return *this;
    }

    const Core::Stage &stage(const char *id) const
    {
        return *Core::stageNamed(QLatin1StringView(id), Core::platformOf(*this));
    }
    QByteArray states() const
    {
        const QByteArrayList words{"unknown", "waiting", "skipped", "blocked", "ready", "done"};
        QByteArrayList all;
        for (const Core::Stage &one : Core::platformOf(*this).stages) {
            if (!one.isRepair)
                all << words[int(Core::checkStage(one, *this).state)];
        }
        return all.join(' ');
    }
    QByteArray summary(const char *id) const
    {
        return logText(Core::checkStage(stage(id), *this).summary).toUtf8();
    }
    Core::ActionPlan plan(const char *id,
                          Core::StageDirection direction = Core::StageDirection::Apply) const
    {
        Core::ClusterSnapshot snapshot = monitored.snapshot();
        for (const Core::NodeName &node : spec.nodeNames()) {
            Core::Machine &machine = snapshot.machines[node];
            machine.configFile.value->sha256 = Core::sha256Of(of(node).corosyncConf);
            machine.corosyncLinks.value = of(node).links;
        }
        return Core::planStage(stage(id), direction, {*this, snapshot});
    }
    Core::ActionPlan undo(const char *id) const { return plan(id, Core::StageDirection::Undo); }

    Testing::PvePair monitored; // the cluster as the probes report it
};

inline QByteArray findings(const Core::ActionPlan &plan,
                           Core::Severity severity = Core::Severity::Blocker)
{
    QStringList ids;
    for (const Core::Finding &finding : plan.findings) {
        if (finding.severity == severity && !ids.contains(finding.id))
            ids << finding.id;
    }
    return ids.join(u' ').toUtf8();
}

// Returns an empty text if the plan is blocked.
inline QByteArray commands(const Core::ActionPlan &plan)
{
    QString text;
    for (const Core::Step &step : plan.steps)
        text += step.info.preview + u'\n';
    return plan.blocked() ? QByteArray() : text.toUtf8();
}
} // namespace PveSample
