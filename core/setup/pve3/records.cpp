// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/records.h"

#include "core/setup/setupsteps.h"

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

QString readNodeRecord(const SetupState &state, const NodeName &node, const QString &name)
{
    return state.of(node).facts.value(u"record-"_s + name).value(0);
}

bool isRecorded(const SetupState &state, const QString &name)
{
    return std::ranges::any_of(state.spec.nodeNames(), [&](const NodeName &node) {
        return !readNodeRecord(state, node, name).isEmpty();
    });
}

Step recordStep(Message title, const QList<NodeName> &nodes, const QString &name,
                const QString &value)
{
    const QString path = u"/var/lib/binome/setup/"_s + name;
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : nodes) {
        Command write = writeCommand({node, path, value.toUtf8() + '\n'});
        write.shownAs = u"mkdir -p /var/lib/binome/setup && echo %1 >%2"_s.arg(
            QString::fromUtf8(quoted(value)), path);
        commands.append({node, value.isEmpty() ? commandLine({u"rm"_s, u"-f"_s, path}) : write});
        tests.append(
            {node, visibleScript(R"sh([ "$(cat "$1" 2>/dev/null)" = "$2" ])sh", {path, value}),
             Message::tr("%1 on %2 does not match the data written", {path, node.text()})});
    }
    return stepWithStateTests({.title = std::move(title), .copies = CopyEffects::none()}, commands,
                              tests);
}

Step recordOwnershipStep(const QList<NodeName> &nodes, const QString &name)
{
    return recordStep(Message::tr("Mark this stage as started"), nodes, name, u"yes"_s);
}

Step deleteRecordStep(const QList<NodeName> &nodes, const QString &name)
{
    return recordStep(Message::tr("Reset the status of this stage"), nodes, name, {});
}
} // namespace Core::Pve3
