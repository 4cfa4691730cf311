// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/firstof.h"
#include "core/model/health/health.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/unit/machineroot.h"

// A pair of Pacemaker 2.1.5, from the output that its probes gave on a real cluster.
//
// On n1: the group nfs (nfs-fs, nfs-ip) with a ping rule, app, and db-ip with the promoted role of
// db-clone. On n2: web, ordered after app. In the state "restricted", n2 may not run nfs, may not
// promote db-clone, and has a fail count for app.
namespace PacemakerPair
{
inline const Core::NodeName n1(QStringLiteral("n1"));
inline const Core::NodeName n2(QStringLiteral("n2"));

inline QByteArray sourceText(const QString &path)
{
    QFile file(Testing::source(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline QByteArray captured(const QString &name)
{
    return sourceText(QStringLiteral("tests/unit/action/pacemaker/") + name);
}

// The output of each probe. Tests edit it before they call snapshot().
struct Outputs {
    QMap<Core::NodeName, QMap<QString, QByteArray>> byNode;

    explicit Outputs(const QString &state = QStringLiteral("healthy"))
    {
        using namespace Qt::StringLiterals;
        for (const Core::NodeName &node : {n1, n2}) {
            byNode[node] = {{u"corosync-quorum"_s,
                             sourceText(u"tests/golden/corosync-quorum/3.1/healthy.in"_s)},
                            {u"corosync-conf"_s,
                             "totem {\n cluster_name: pair\n}\nnodelist {\n node {\n  name: n1\n "
                             "}\n node {\n  name: n2\n }\n}\n"},
                            {u"crm-mon"_s, captured(state + u".crm-mon"_s)},
                            {u"pacemaker-simulation"_s,
                             captured(state + u'.' + node.text() + u".simulation"_s)},
                            {u"pacemaker-fencer"_s, captured(node.text() + u".fencer"_s)}};
        }
    }

    // Replaces the text in every output of both nodes.
    Outputs &replace(const QByteArray &before, const QByteArray &after)
    {
        for (auto &outputs : byNode) {
            for (QByteArray &output : outputs)
                output.replace(before, after);
        }
        return *this;
    }

    Core::ClusterSnapshot snapshot() const
    {
        using namespace Core;
        ClusterSnapshot snapshot;
        QList<Patch> patches;
        for (auto node = byNode.cbegin(); node != byNode.cend(); ++node) {
            const NodeName &name = node.key();
            snapshot.machines[name].name = name;
            snapshot.machines[name].contact = {ContactState::Connected};
            patches << Patch{
                name,
                Observer(name),
                {ProvidersFact{{QStringLiteral("corosync"), QStringLiteral("pacemaker")}}}};
            for (auto output = node->cbegin(); output != node->cend(); ++output) {
                ProbeResult result = Testing::answer(output.key(), *output);
                result.machine = name;
                patches << Testing::patchOf(result);
            }
        }
        return withDetectedStack(applied(snapshot, patches));
    }
};

inline Core::Health freshHealth(const Core::ClusterSnapshot &snapshot)
{
    return Core::healthOf(snapshot,
                          [](const Core::EvidenceRef &) { return std::chrono::milliseconds(0); });
}

// Returns the text of the first finding with that ID, or an empty string.
inline QString findingText(const QList<Core::Finding> &findings, const char *id)
{
    const Core::Finding *found
        = Core::firstWith(findings, &Core::Finding::id, QString::fromLatin1(id));
    return found ? Core::logText(found->text) : QString();
}
} // namespace PacemakerPair
