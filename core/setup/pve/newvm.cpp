// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/newvm.h"

#include "core/setup/commonsettings.h"
#include "core/setup/pve/pvecommands.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr qint64 mebibyte = 1024 * 1024;

QString bridgeOfNewVm(const SetupSpec &spec)
{
    const QString bridge = spec.settings[guestBridgeSetting()];
    return bridge.isEmpty() ? u"vmbr0"_s : bridge;
}

bool isCdImage(const QString &image)
{
    return image.endsWith(u".iso", Qt::CaseInsensitive);
}

// The CPU type is the default of the web interface. It migrates between different processors.
Command createVmCommand(const SetupSpec &spec, const QString &storage)
{
    const PveSetupGuest guest = newPveGuest(spec);
    const QString image = spec.settings[guestImageSetting()];
    const qint64 size = mebibytesOf(spec.settings[guestDiskSetting()]);
    QStringList args{u"qm"_s,
                     u"create"_s,
                     guest.idText(),
                     u"--name"_s,
                     guest.name,
                     u"--memory"_s,
                     spec.settings[guestMemorySetting()],
                     u"--cpu"_s,
                     u"x86-64-v2-AES"_s,
                     u"--net0"_s,
                     u"virtio,bridge="_s + bridgeOfNewVm(spec),
                     u"--scsihw"_s,
                     u"virtio-scsi-single"_s};
    if (isCdImage(image))
        args << u"--ide2"_s << image + u",media=cdrom"_s;
    if (image.isEmpty() || isCdImage(image))
        return commandLine(args << u"--scsi0"_s
                                << storage + u':' + QString::number(double(size) / 1024, 'g', 10));
    args << u"--scsi0"_s << storage + u":0,import-from="_s + image;
    const Command resize = commandLine(
        {u"qm"_s, u"resize"_s, guest.idText(), u"scsi0"_s, QString::number(size) + u'M'});
    const QString both
        = QString::fromUtf8(shellLine(commandLine(args)) + " && " + shellLine(resize));
    return {.program = u"sh"_s, .arguments = {u"-c"_s, both}, .shownAs = both};
}
} // namespace

void checkNewVm(const SetupState &state, StageReport &report)
{
    const SetupSpec &spec = state.spec;
    for (const NodeName &node : spec.nodeNames()) {
        if (!state.of(node).values("interface").contains(bridgeOfNewVm(spec)))
            report.block("setup.guest.bridge",
                         Message::tr("%1 has no bridge %2. Create it there, or choose another "
                                     "bridge for the guest.",
                                     {node.text(), bridgeOfNewVm(spec)}));
    }
    const NodeName home = newPveGuest(spec).node;
    const QString image = spec.settings[guestImageSetting()];
    const Bytes imageSize{state.of(home).value("image-size").toLongLong()};
    if (image.isEmpty())
        report.warn(
            "setup.guest.empty",
            Message::tr(
                "No installation image is specified, so the VM will have no operating system."));
    else if (imageSize.value <= 0)
        report.block("setup.guest.image",
                     Message::tr("%1 cannot read the image %2. Enter a path on that node, or a "
                                 "volume such as local:iso/debian.iso.",
                                 {home.text(), image}));
    else if (!isCdImage(image)
             && imageSize.value > mebibytesOf(spec.settings[guestDiskSetting()]) * mebibyte)
        report.block(
            "setup.guest.size",
            Message::tr("The image needs a disk of %1. Enter a larger disk size.", {imageSize}));
}

std::vector<Step> newVmSteps(const SetupSpec &spec, const QString &storage)
{
    const PveSetupGuest guest = newPveGuest(spec);
    const QString id = guest.idText();
    const StateTest hasDisk{guest.node,
                            visibleScript(R"(qm config "$1" | grep "^scsi0: $2:")", {id, storage}),
                            Message::tr("VM %1 has no disk on the storage %2.", {id, storage})};
    return {transientUnitStep({.title = Message::tr("Create VM %1 on %2", {id, guest.node.text()}),
                               .copies = CopyEffects::none(),
                               .timeout = 2h},
                              {guest.node, createVmCommand(spec, storage)}, {hasDisk}),
            stepWithStateTests(
                {.title = Message::tr("Start VM %1", {id}),
                 .copies = CopyEffects::none(),
                 .timeout = 3min,
                 .starts = {.guests = {id.toInt()}, .on = guest.node}},
                {{guest.node, commandLine({u"qm"_s, u"start"_s, id})}},
                {{guest.node, guestRunningTestCommand(guest),
                  Message::tr("Guest %1 is not running on %2.", {id, guest.node.text()})}})};
}

Command guestRunningTestCommand(const PveSetupGuest &guest)
{
    return visibleScript(R"("$1" status "$2" | grep -x 'status: running')",
                         {guest.isContainer ? u"pct"_s : u"qm"_s, guest.idText()});
}
} // namespace Core
