// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/mutedincidents.h"

#include "core/config/settings.h"
#include "core/incidents/incidentjson.h"
#include "gui/base/languagechange.h"

#include <QCheckBox>
#include <QGridLayout>

namespace Gui
{
using Core::IncidentType;

namespace
{
struct NotifiedKind {
    IncidentType type;
    const char *name;
};

// Planned work is never announced.
constexpr NotifiedKind notifiedKinds[] = {
    {IncidentType::NodeFailure, QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Node failure")},
    {IncidentType::FencingFailure,
     QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Fencing failure")},
    {IncidentType::FenceLoop, QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Fence loop")},
    {IncidentType::QuorumLost, QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Quorum lost")},
    {IncidentType::QuorumServerLost,
     QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Quorum server lost")},
    {IncidentType::SplitBrain, QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Split brain")},
    {IncidentType::ReplicationLost,
     QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Replication lost")},
    {IncidentType::GuestFailure, QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Guest failure")},
    {IncidentType::GuestRunsTwice,
     QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Guest on both nodes")},
    {IncidentType::FailoverNotReady,
     QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Failover not ready")},
    {IncidentType::ClusterUnreachable,
     QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Cluster unreachable")},
    {IncidentType::Problem, QT_TRANSLATE_NOOP("Gui::NotificationChoices", "Other problem")},
};

QStringList mutedCodes(const Core::Settings &settings)
{
    return settings.value<Core::SettingKey::MutedIncidents>().split(u' ', Qt::SkipEmptyParts);
}

void setMuted(Core::Settings &settings, IncidentType type, bool muted)
{
    QStringList codes = mutedCodes(settings);
    codes.removeAll(Core::incidentTypeCode(type));
    if (muted)
        codes << Core::incidentTypeCode(type);
    settings.set<Core::SettingKey::MutedIncidents>(codes.join(u' '));
}
} // namespace

bool isMuted(const Core::Settings &settings, IncidentType type)
{
    return mutedCodes(settings).contains(Core::incidentTypeCode(type));
}

NotificationChoices::NotificationChoices(Core::Settings &settings, QWidget *parent)
    : QWidget(parent)
{
    constexpr int columns = 2;
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setVerticalSpacing(4);
    for (const NotifiedKind &kind : notifiedKinds) {
        auto *box = withText(new QCheckBox, [kind] { return tr(kind.name); });
        box->setObjectName(Core::incidentTypeCode(kind.type));
        box->setChecked(!isMuted(settings, kind.type));
        grid->addWidget(box, grid->count() / columns, grid->count() % columns);
        connect(box, &QCheckBox::toggled, this,
                [&settings, kind](bool notified) { setMuted(settings, kind.type, !notified); });
    }
    setFocusProxy(grid->itemAt(0)->widget());
}
} // namespace Gui
