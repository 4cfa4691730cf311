// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbddraft.h"

#include "core/action/steps/expectations.h"

namespace Core
{
void DrbdDraft::noteSlowdown()
{
    note("drbd.slower",
         Message::tr("Guests with a disk on %1 may be slower meanwhile", {name().text()}));
}

bool DrbdDraft::has(const ResourceName &volume) const
{
    return std::ranges::any_of(pair.volumes, [&volume](const DrbdResource &volumeState) {
        return nameOf(volumeState) == volume;
    });
}

void DrbdDraft::addDrbdadmStep(const char *title, const char *drbdVerb, const CopyEffects &copies,
                               Condition condition, const ResourceName &what)
{
    add(commandStep(
        {.title = message(title, {node().text()}), .copies = copies}, node(),
        drbdadm(syntax(), QString::fromLatin1(drbdVerb), what.isEmpty() ? name() : what),
        std::move(condition)));
}

void DrbdDraft::blockAsNoOp(const QString &state)
{
    block("drbd.nothing",
          Message::tr("Nothing to do: %1 on %2 is %3", {name().text(), node().text(), state}));
}

void DrbdDraft::blockForMissingConfig(const NodeName &on)
{
    block("drbd.config",
          Message::tr("the configuration of %1 on %2 is unknown", {name().text(), on.text()}));
}

bool DrbdDraft::blockIfBothPrimary(const char *id)
{
    const std::optional<bool> both = pair.bothPrimary();
    if (!both)
        block(id,
              Message::tr("%1 may also be Primary on %2. If both nodes are Primary, this action "
                          "will cause a split brain",
                          {name().text(), peer().text()}),
              "rule 14");
    else if (*both)
        block(id,
              Message::tr("%1 is Primary on both nodes, so this would cause a split brain, even "
                          "without writes. First migrate the guests off one node, deactivate its "
                          "volumes (vgchange -an) and make it Secondary",
                          {name().text()}),
              "rule 14");
    return !both || *both;
}

// Looks up an option by its name since 8.4 and by its older name.
bool DrbdDraft::configured(const char *key, const char *older, QString *value) const
{
    const DrbdResourceConfig *config = configOf(snapshot, node(), name());
    for (const char *optionName : {key, older}) {
        const DrbdSetting *setting
            = config ? settingOf(*config, QString::fromLatin1(optionName)) : nullptr;
        if (setting && value)
            *value = setting->value;
        if (setting)
            return true;
    }
    return false;
}

std::optional<Bytes> outOfSync(const QList<DrbdResource> &volumes)
{
    Bytes all;
    for (const DrbdResource &volume : volumes) {
        if (!volume.counters.outOfSync)
            return std::nullopt;
        all.value += volume.counters.outOfSync->value;
    }
    return volumes.isEmpty() ? std::nullopt : std::optional(all);
}

std::optional<quint64> kibWrittenTo(const QList<DrbdResource> &volumes)
{
    quint64 all = 0;
    for (const DrbdResource &volume : volumes) {
        if (!volume.counters.dw)
            return std::nullopt;
        all += *volume.counters.dw;
    }
    return all;
}

QString guestNamesOf(const QList<int> &ids, const ClusterSnapshot &snapshot)
{
    return listOf(ids, [&snapshot](int id) {
        return shortGuestName(id, guestWithId(id, snapshot).value_or(GuestView()).name);
    });
}
} // namespace Core
