// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/powerstatus.h"

#include "core/base/terminal.h"
#include "core/base/whendone.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/statusjson.h"
#include "core/ctl/output/statustext.h"

#include <QCoreApplication>

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;

struct PowerView {
    BmcRoute route;
    std::optional<Expected<PowerState>> powerResult;
    QDateTime at; // UTC
};

// Queries the power state over every route, for one invocation. Main thread.
class PowerStatusQuery : public QObject
{
public:
    PowerStatusQuery(const ClusterProfile &profile, NodeName node, bool json)
        : m_node(std::move(node)), m_json(json), m_cluster(profile)
    {
        connect(&m_cluster, &OneCluster::ready, this, &PowerStatusQuery::queryPowerState);
    }

private:
    void queryPowerState()
    {
        const SnapshotPtr snap = m_cluster.session().store().current();
        if (snap->machines.value(m_node).kind != MachineKind::Node
            || !snap->machines.contains(m_node))
            return QCoreApplication::exit(wrongUsage(
                Message::tr("%1 is not a node of this cluster", {m_node.text()}), "power"));
        m_views << PowerView{m_node, {}, {}};
        for (const Machine &machine : snap->machines) {
            if (machine.kind == MachineKind::Node && machine.name != m_node)
                m_views << PowerView{{m_node, machine.name}, {}, {}};
        }
        for (qsizetype i = 0; i < m_views.size(); ++i)
            whenDone(m_cluster.session().power(m_views[i].route), this,
                     [this, i](const Expected<PowerState> &powerResult) {
                         recordPowerReply(i, powerResult);
                     });
    }

    void recordPowerReply(qsizetype view, const Expected<PowerState> &powerResult)
    {
        m_views[view].powerResult = powerResult;
        m_views[view].at = QDateTime::currentDateTimeUtc();
        if (std::any_of(m_views.cbegin(), m_views.cend(),
                        [](const PowerView &powerView) { return !powerView.powerResult; }))
            return;
        m_json ? writeToTerminal(stdout, document()) : printPowerReplies();
        QCoreApplication::exit(exitCode());
    }

    void printPowerReplies() const
    {
        for (const PowerView &view : m_views) {
            const QString by = view.route.through.isEmpty() ? rendered(Message::tr("this computer"))
                                                            : view.route.through.text();
            printToStdout(QStringLiteral("%1: %2\n")
                              .arg(by,
                                   *view.powerResult ? powerText(**view.powerResult)
                                                     : rendered(view.powerResult->error().what)));
        }
    }

    QByteArray document() const
    {
        JsonWriter json;
        json.object({{"format", "power"},
                     {"node", m_node},
                     {"power", listOf(m_views, [](JsonWriter &to, const PowerView &view) {
                          const Expected<PowerState> &powerResult = *view.powerResult;
                          const auto value = powerResult
                              ? orNull(stateKeyword(powerWords, *powerResult))
                              : std::nullopt;
                          const auto error
                              = powerResult ? std::nullopt : std::optional(powerResult.error());
                          to.object({{"value", value},
                                     {"observer",
                                      observerJsonName(view.route.through.isEmpty()
                                                           ? Observer(Workstation())
                                                           : Observer(view.route.through))},
                                     {"at", view.at},
                                     {"error", orNull(error, writeError)}});
                      })}});
        return json.document();
    }

    int exitCode() const
    {
        std::optional<PowerState> first;
        bool refused = false;
        for (const PowerView &view : m_views) {
            const Expected<PowerState> &powerResult = *view.powerResult;
            if (!powerResult)
                refused = refused || powerResult.error().kind == ErrorKind::AuthRefused
                    || powerResult.error().kind == ErrorKind::Refused;
            else if (*powerResult == PowerState::Unknown || (first && *first != *powerResult))
                return NotWell;
            else
                first = *powerResult;
        }
        return first ? Done : refused ? NotAllowed : CannotReach;
    }

    const NodeName m_node;
    const bool m_json;
    OneCluster m_cluster;
    QList<PowerView> m_views;
};
} // namespace

// Queries the BMC from this computer and with ipmitool on every other node, and prints each reply.
// Returns 0 if the replies agree, 1 if they differ, and 69 if there are none (77 if the login was
// refused).
int printPowerStatus(const QString &cluster, const NodeName &node, bool json)
{
    const std::variant<ClusterProfile, int> profile = loadProfileOrExitCode(cluster, "power");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    PowerStatusQuery question(std::get<ClusterProfile>(profile), node, json);
    return QCoreApplication::exec();
}
} // namespace Ctl
