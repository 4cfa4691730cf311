// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/healthbanner.h"

#include "gui/base/actionnotice.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/window/verdictcell.h"

#include <QPushButton>
#include <QStyle>

namespace Gui
{
namespace
{
constexpr const char *verdictIds[] = {"service", "data", "nextFailure"};
constexpr int dataCell = 1;

QString remedyText(const Core::Incident &incident)
{
    switch (incident.remedy) {
    case Core::Remedy::None:
        return {};
    case Core::Remedy::AckFence:
        return HealthBanner::tr("Confirm %1 is off…").arg(incident.node.text());
    case Core::Remedy::LowerVotes:
        return HealthBanner::tr("Force quorum on %1…").arg(incident.node.text());
    case Core::Remedy::PowerOn:
        return HealthBanner::tr("Power on %1…").arg(incident.node.text());
    case Core::Remedy::PowerOff:
        return HealthBanner::tr("Power off %1…").arg(incident.node.text());
    case Core::Remedy::RepairSplitBrain:
        return HealthBanner::tr("Repair…");
    case Core::Remedy::ResetService:
        return HealthBanner::tr("Reset %1…").arg(incident.guest);
    }
    return {};
}

QString buttonRole(const std::optional<Core::Incident> &incident)
{
    if (!incident)
        return {};
    return incident->state == Core::VerdictState::Bad ? QStringLiteral("danger")
                                                      : QStringLiteral("primary");
}
} // namespace

HealthBanner::HealthBanner(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_notice(new ActionNotice(theme, this)), m_remedy(new QPushButton(this)),
      m_details(new QPushButton(this))
{
    setObjectName(QStringLiteral("bannerRow"));
    connect(m_remedy, &QPushButton::clicked, this, [this] {
        if (m_incident)
            emit remedyWanted(*m_incident);
        else
            emit acknowledged(QStringList(m_reminder.ids)); // each one changes the reminder
    });
    connect(m_details, &QPushButton::clicked, this,
            [this] { emit detailsRequested(m_reminder.ids.value(0)); });
    for (int i = 0; i < 3; ++i) {
        m_cells[i] = new VerdictCell(theme, this);
        connect(m_cells[i], &VerdictCell::clicked, this, [this, i] {
            emit picked({SubjectKind::Verdict, QString::fromLatin1(verdictIds[i])});
            if (i == dataCell && m_repair)
                emit repairWanted();
        });
    }
    m_notice->addButton(m_details);
    m_notice->addButton(m_remedy);
    setLayout(inColumn({m_notice, inRow({m_cells[0], m_cells[1], m_cells[2]}, 10)}, 10));
    whenLanguageChanges(this, [this] {
        updateIncident();
        offerRepair(m_repair);
        m_cells[0]->setTitle(tr("Service"));
        m_cells[1]->setTitle(tr("Data"));
        m_cells[2]->setTitle(tr("Failover"));
    });
}

void HealthBanner::show(const Core::Health &health)
{
    m_cells[0]->show(health.service);
    m_cells[1]->show(health.data);
    m_cells[2]->show(health.nextFailure);
}

void HealthBanner::showIncident(const std::optional<Core::Incident> &incident,
                                const IncidentReminder &reminder)
{
    const IncidentReminder shown = incident ? IncidentReminder() : reminder;
    if (incident == m_incident && shown == m_reminder)
        return;
    m_incident = incident;
    m_reminder = shown;
    updateIncident();
}

void HealthBanner::updateIncident()
{
    const bool reminds = !m_reminder.ids.isEmpty();
    QString button = m_reminder.ids.size() > 1 ? tr("Acknowledge all") : tr("Acknowledge");
    if (m_incident)
        button = remedyText(*m_incident);
    m_remedy->setText(button);
    m_remedy->setProperty("role", buttonRole(m_incident));
    m_remedy->style()->polish(m_remedy);
    m_remedy->setVisible((m_incident || reminds) && !button.isEmpty());
    m_details->setText(tr("View incident"));
    m_details->setVisible(reminds);
    if (m_incident)
        m_notice->show(toneOf(m_incident->state), Core::rendered(m_incident->what),
                       Core::rendered(m_incident->next));
    else if (reminds)
        m_notice->show(Tone::Neutral, Core::rendered(m_reminder.headline),
                       Core::rendered(m_reminder.sentence));
    else
        m_notice->clear();
}

void HealthBanner::offerRepair(bool offered)
{
    m_repair = offered;
    m_cells[dataCell]->setOffer(offered ? tr("Repair…") : QString());
}
} // namespace Gui
