// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/laststack.h"

#include "core/base/log.h"
#include "core/base/privatefile.h"
#include "core/base/wholefile.h"
#include "core/collect/snapshotstore.h"
#include "core/model/facts/firstof.h"
#include "core/stack/stacks.h"

#include <QDir>
#include <QFileInfo>
#include <QThreadPool>

namespace Core
{
namespace
{
constexpr qint64 longestProviderList = 4096; // bytes

// The file holds the ids of one node's providers, one per line.
void writeProviders(const QString &path, const QStringList &providers)
{
    QDir().mkpath(QFileInfo(path).path());
    if (const Expected<void> written
        = writeAtomically(path, providers.join(u'\n').toUtf8(), ownerOnly);
        !written)
        qCWarning(lcStore) << logText(written.error().what);
}
} // namespace

const ClusterKind *readLastStack(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return nullptr;
    const QStringList providers = QString::fromUtf8(file.read(longestProviderList)).split(u'\n');
    for (const Stack *stack : allStacks()) {
        if (stack->matchesProviders(providers))
            return stack;
    }
    return nullptr;
}

void persistDetectedStack(SnapshotStore &store, const QString &path)
{
    const auto keep = [path, stored = readLastStack(path)](const SnapshotPtr &snapshot) mutable {
        const Stack &stack = stackOf(*snapshot);
        if (&stack == stored)
            return;
        const Machine *node = firstOf(snapshot->machines, [&stack](const Machine &machine) {
            return machine.kind == MachineKind::Node && stack.matchesProviders(machine.providers);
        });
        if (!node)
            return;
        stored = &stack;
        QThreadPool::globalInstance()->start(
            [path, providers = node->providers] { writeProviders(path, providers); });
    };
    QObject::connect(&store, &SnapshotStore::published, &store, keep);
}
} // namespace Core
