// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/vmsteps.h"

#include "core/setup/commonsettings.h"
#include "core/setup/setupsteps.h"

#include <QLocale>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// qm create skips the name of a volume that exists already, so the name is read from the guest.
constexpr auto findVolumeScript
    = R"sh(name=$(qm config "$1" | sed -n 's/^virtio0: drbd1:\([^,]*\).*/\1/p')
[ -n "$name" ] && volume=/dev/drbd1vg/$name || exit
)sh";

constexpr auto importScript = R"sh(qm status "$1" | grep -q stopped && lvchange -ay "$volume" &&
qemu-img convert -O raw "$2" "$volume" && sync)sh";

// The volume may be larger than the image, and hold old blocks after its end.
constexpr auto compareScript = R"sh(result=$(qemu-img compare -F raw "$2" "$volume") && exit
[ "$(echo "$result" | sed -n 's/.*mismatch at offset \([0-9]*\).*/\1/p')" -ge \
  "$(qemu-img info "$2" | sed -n 's/^virtual size.*(\([0-9]*\) bytes.*/\1/p')" ])sh";
} // namespace

QString guestIdOf(const SetupSpec &spec)
{
    return spec.settings[guestIdSetting()];
}

QString bridgeOf(const SetupSpec &spec)
{
    const QString bridge = spec.settings[guestBridgeSetting()];
    return bridge.isEmpty() ? u"vmbr0"_s : bridge;
}

QString imageOf(const SetupSpec &spec)
{
    return spec.settings[guestImageSetting()];
}

bool isIso(const SetupSpec &spec)
{
    return imageOf(spec).endsWith(u".iso", Qt::CaseInsensitive);
}

bool isDiskImage(const SetupSpec &spec)
{
    return !imageOf(spec).isEmpty() && !isIso(spec);
}

Step createVmStep(const SetupSpec &spec)
{
    const NodeName &node = spec.nodes[0].name;
    const QString id = guestIdOf(spec);
    const double gibibytes = double(mebibytesOf(spec.settings[guestDiskSetting()])) / 1024;
    QStringList args{u"qm"_s,
                     u"create"_s,
                     id,
                     u"--name"_s,
                     spec.settings[guestNameSetting()],
                     u"--memory"_s,
                     spec.settings[guestMemorySetting()],
                     u"--ostype"_s,
                     u"l26"_s,
                     u"--net0"_s,
                     u"virtio,bridge="_s + bridgeOf(spec),
                     u"--virtio0"_s,
                     u"drbd1:"_s + QString::number(gibibytes, 'f', QLocale::FloatingPointShortest),
                     u"--bootdisk"_s,
                     u"virtio0"_s};
    if (isIso(spec))
        args << u"--ide2"_s << imageOf(spec) + u",media=cdrom"_s;
    return stepWithStateTests(
        {.title = Message::tr("Create guest %1 on %2", {id, node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min},
        {{node, commandLine(args)}},
        {{node, visibleScript(R"(qm config "$1" | grep '^virtio0: drbd1:')", {id}),
          Message::tr("Guest %1 has no disk on drbd1.", {id})}});
}

Step importStep(const SetupSpec &spec)
{
    const NodeName &node = spec.nodes[0].name;
    const QString id = guestIdOf(spec);
    const auto onVolume = [&](const char *script) {
        return visibleScript((QByteArray(findVolumeScript) + script).constData(),
                             {id, imageOf(spec)});
    };
    Command compare = onVolume(compareScript);
    compare.timeout = 4h;
    const StateTest copied{node, compare,
                           Message::tr("The guest's disk differs from %1.", {imageOf(spec)})};
    Step step
        = stepWithStateTests({.title = Message::tr("Copy %1 to the guest's disk", {imageOf(spec)}),
                              .copies = CopyEffects::none(),
                              .timeout = 4h},
                             {{node, onVolume(importScript)}}, {});
    step.verify = [copied](Shell &shell) { return awaitTests(shell, {copied}, 0s); };
    return step;
}

Step startVmStep(const NodeName &node, const QString &id)
{
    const Command start = commandLine({u"qm"_s, u"start"_s, id});
    return stepWithStateTests({.title = Message::tr("Start guest %1", {id}),
                               .copies = CopyEffects::none(),
                               .timeout = 2min,
                               .safeState = {Message::tr("guest %1 runs on %2", {id, node.text()}),
                                             previewOn(node, start)},
                               .starts = {.guests = {id.toInt()}, .on = node}},
                              {{node, start}},
                              {{node, visibleScript(R"(qm status "$1" | grep running)", {id}),
                                Message::tr("Guest %1 is not running.", {id})}});
}
} // namespace Core::Pve3
