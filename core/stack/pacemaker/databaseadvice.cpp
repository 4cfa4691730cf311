// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/databaseadvice.h"

#include "core/model/health/uncheckedproblems.h"

namespace Core
{
using namespace Qt::StringLiterals;

Problems databaseAdvice(const ClusterSnapshot &snapshot)
{
    static const QStringList agents = u"pgsql pgsqlms mysql mariadb galera redis valkey db2 ag "
                                      u"SAPHana SAPHanaController rabbitmq-server-ha"_s.split(u' ');
    const Observed<PacemakerStatus> *status = lastReadingOf(&Machine::pacemaker, snapshot);
    if (!status || !status->value)
        return {};
    QMap<QString, Problem> byClone;
    for (const PacemakerResource &resource : status->value->resources) {
        if (resource.topKind != PacemakerParent::PromotableClone)
            continue;
        if (const QString agent = resource.agent.section(u':', -1); agents.contains(agent))
            byClone.insert(resource.top,
                           ownRedundancyProblem(agent, resource.top,
                                                Message::tr("the database replicates its own data, "
                                                            "and Binôme does not read how far the "
                                                            "copy is behind"),
                                                status->evidence));
    }
    return byClone.values();
}
} // namespace Core
