// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/rollback.h"

#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/edit.h"

namespace Core
{
namespace
{
Expected<Rollback> renumberedCorosync(const QByteArray &bytes, quint32 highestKnown)
{
    const ConfText file = ConfText::fromBytes(bytes);
    const CorosyncText former(file.text);
    if (former.fault())
        return failureAt(file.text, former.fault()->at.start, former.fault()->what);
    return corosyncVersionRaiseEdit(former, highestKnown).map([&](const TextEdit &raise) {
        return Rollback{.text = file.encoded(applied(file.text, {raise})),
                        .number = raise.text.section(u' ', -1).toUInt()};
    });
}

Expected<Rollback> renumberedClusterConf(const QByteArray &bytes, quint32 highestKnown)
{
    return Document::fromBytes(bytes).and_then([&](const Document &former) {
        return versionRaiseEdit(former, highestKnown)
            .and_then([&](const TextEdit &raise) { return edited(former, {raise}); })
            .map([&](const Document &raised) {
                return Rollback{.text = raised.bytes(), .number = highestKnown + 1};
            });
    });
}
} // namespace

Expected<Rollback> buildRollback(const QByteArray &kept, const QByteArrayList &current,
                                 quint32 highestKnown,
                                 const QHash<SecretPlace, QString> &enteredSecrets)
{
    const RestoredSecrets restored = restoreSecrets(kept, current, enteredSecrets);
    Expected<Rollback> rollback = looksLikeCorosync(kept)
        ? renumberedCorosync(restored.text, highestKnown)
        : renumberedClusterConf(restored.text, highestKnown);
    if (rollback && !restored.missing.isEmpty()) {
        rollback->missing = restored.missing;
        rollback->text.clear();
    }
    return rollback;
}
} // namespace Core
