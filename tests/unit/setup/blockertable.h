// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stages.h"
#include "tests/setupsample.h"
#include "tests/unit/setup/pve3sample.h"

#include <QTest>

#include <functional>

// Tables of setup blockers. A row changes a surveyed pair, and the change must add one blocker to
// the plan of a stage, with one message.
namespace BlockerTable
{
using Change = std::function<void(Core::SetupState &)>;

struct Row {
    QString id;
    QString stage; // "undo STAGE" for its undo plan
    Core::SetupState base;
    Change change;
    QString excerpt; // of the message
    Core::BmcPasswords passwords;
};

// Each line replaces a fact, and a name alone removes it.
inline Change facts(const Core::NodeName &machine, const QByteArray &lines)
{
    return [=](Core::SetupState &state) { Pve3Sample::set(state, machine, lines); };
}

inline Change factsOnBoth(const QByteArray &lines)
{
    return [=](Core::SetupState &state) {
        for (const Core::NodeName &node : state.spec.nodeNames())
            Pve3Sample::set(state, node, lines);
    };
}

inline Change secondNodeSetting(const char *key, const char *value)
{
    return [=](Core::SetupState &state) {
        state.spec.nodes[1].settings.given[QLatin1StringView(key)] = QString::fromUtf8(value);
    };
}

inline Core::SetupState changed(Core::SetupState state, const Change &change)
{
    change(state);
    return state;
}

// The nodes get the outlets 1 and 2 of one PDU.
inline Core::SetupState withPdu(Core::SetupState state)
{
    int outlet = 0;
    for (Core::SetupNode &node : state.spec.nodes) {
        node.settings.given[QStringLiteral("pdu")] = QStringLiteral("apc@pdu");
        node.settings.given[QStringLiteral("pduOutlet")] = QString::number(++outlet);
    }
    return changed(state, factsOnBoth("pdu-agent yes"));
}

inline void addColumn()
{
    QTest::addColumn<Row>("row");
}

inline void addRow(const char *id, const char *stage, const Core::SetupState &base,
                   const Change &change, const char *excerpt,
                   const Core::BmcPasswords &passwords = Pve3Sample::passwords())
{
    QTest::addRow("%s, %s: %s", stage, id, excerpt) << Row{.id = QString::fromUtf8(id),
                                                           .stage = QString::fromUtf8(stage),
                                                           .base = base,
                                                           .change = change,
                                                           .excerpt = QString::fromUtf8(excerpt),
                                                           .passwords = passwords};
}

inline QList<Core::Finding> blockersIn(const Core::ActionPlan &plan)
{
    QList<Core::Finding> blockers = plan.findings;
    blockers.removeIf(
        [](const Core::Finding &finding) { return finding.severity != Core::Severity::Blocker; });
    return blockers;
}

inline Core::ActionPlan planFor(const Row &row, const Core::SetupState &state)
{
    using namespace Core;
    const Stage *stage = stageNamed(row.stage.section(u' ', -1), platformOf(state));
    const bool undoes = row.stage.startsWith(u"undo ");
    return planStage(*stage, undoes ? StageDirection::Undo : StageDirection::Apply,
                     {state, SetupSample::snapshot(), row.passwords});
}

// Both plans may have other blockers, such as "setup.done", but the second has no other new one.
inline void verifyAddsBlocker(const Core::ActionPlan &before, const Core::ActionPlan &after,
                              const QString &id, const QString &excerpt)
{
    QStringList known;
    for (const Core::Finding &blocker : blockersIn(before))
        known << blocker.id;
    QStringList added;
    for (const Core::Finding &blocker : blockersIn(after)) {
        if (!known.contains(blocker.id))
            added << blocker.id + QStringLiteral(": ") + Core::logText(blocker.text);
    }
    const QString report = QStringLiteral("had [%1], added [%2]")
                               .arg(known.join(u' '), added.join(QStringLiteral(" | ")));
    QVERIFY2(added.size() == 1 && added[0].startsWith(id + u':') && added[0].contains(excerpt),
             qPrintable(report));
}

inline void verifyRow()
{
    QFETCH(const Row, row);
    verifyAddsBlocker(planFor(row, row.base), planFor(row, changed(row.base, row.change)), row.id,
                      row.excerpt);
}
} // namespace BlockerTable
