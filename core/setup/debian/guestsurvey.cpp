// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/guestsurvey.h"

#include "core/base/nodescript.h"
#include "core/setup/commonsettings.h"
#include "core/setup/debian/firstguest.h"
#include "core/setup/unuseddisk.h"

namespace Core
{
QByteArray firstGuestSurvey(const SetupSpec &spec, const NodeName &node)
{
    const FirstGuest guest(spec);
    if (!guest.isRequested)
        return unusedDiskSurvey({});
    const QList<std::pair<QByteArray, QString>> variables{
        {"guest", guest.name},
        {"group", QString::fromLatin1(guestVolumeGroup)},
        {"resourceFile", guest.resourceFile()},
        {"domainFile", guest.domainFile()},
        {"bridge", guest.bridge},
        {"image", guest.image}};
    QByteArray script;
    for (const auto &[variable, value] : variables)
        script += variable + '=' + quoted(value) + '\n';
    return script + nodeScript(QStringLiteral("survey-guest-volume.sh")).toUtf8()
        + "if [ -z \"$groupRow\" ]; then\n"
        + unusedDiskSurvey(spec.node(node).settings[diskSetting()]) + "fi\n"
        + nodeScript(QStringLiteral("survey-guest-domain.sh")).toUtf8();
}
} // namespace Core
