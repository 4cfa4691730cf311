// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/splitbrainsaving.h"

#include "gui/base/widgets.h"
#include "gui/replication/splitbrainwords.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr QLatin1String defaultBackupFolder("/var/lib/vz/dump");
} // namespace

SplitBrainSaving::SplitBrainSaving(const Core::ResourceName &resource, QWidget *parent)
    : QWidget(parent), m_intro(textLabel()), m_list(vbox({}, 4)), m_lost(textLabel()),
      m_folderLabel(textLabel()), m_folder(new QLineEdit), m_afterwardsNote(textLabel({}, "muted"))
{
    m_lost->setObjectName(QStringLiteral("errorText"));
    m_folder->setObjectName(QStringLiteral("folder/") + resource.text());
    m_folderLabel->setBuddy(m_folder);
    setLayout(vbox({m_intro, m_list, m_lost, m_folderLabel, m_folder, m_afterwardsNote}, 8,
                   {0, 8, 0, 0}));
    connect(m_folder, &QLineEdit::textChanged, this, &SplitBrainSaving::changed);
    hide();
}

QList<SplitBrainSaving::Offer> SplitBrainSaving::volumeBackupOffers(const Core::SplitSide &victim)
{
    const auto mandatoryVolumes = victim.mustSave.value_or(QList<Core::SplitVolume>());
    QList<Offer> offers;
    for (const Core::SplitVolume &volume : victim.volumes.value_or(mandatoryVolumes))
        offers << Offer{volume, mandatoryVolumes.contains(volume) || volume.onlyHere};
    return offers;
}

// Keeps the check boxes as they are while the figures change.
void SplitBrainSaving::refreshText(const Core::SplitSide *victim)
{
    setVisible(victim != nullptr);
    if (!victim)
        return;
    const QList<Offer> offers = volumeBackupOffers(*victim);
    m_whole = victim->whole;
    if (m_victim != victim->node && !m_restoring)
        m_ticks.clear();
    const QString root = m_rootPrefixes.value(victim->node);
    // The folders of a training node are under a long temporary path that users cannot guess.
    const bool suggest = m_victim != victim->node && !m_restoring && !root.isEmpty();
    m_restoring = false;
    if (m_victim != victim->node || offers != m_offers) {
        m_victim = victim->node;
        rebuild(offers);
    }
    if (suggest)
        m_folder->setText(root + defaultBackupFolder);
    updateBackupTexts();
}

void SplitBrainSaving::rebuild(const QList<Offer> &offers)
{
    m_offers = offers;
    clear(*m_list);
    for (const Offer &offer : offers) {
        const QString path = offer.volume.path();
        auto *tick = new QCheckBox(SplitBrainWords::volume(offer.volume));
        tick->setObjectName(QStringLiteral("save/") + path);
        tick->setChecked(isVolumeChecked(path));
        m_list->addWidget(tick);
        connect(tick, &QCheckBox::toggled, this, [this, path](bool on) {
            m_ticks.insert(path, on);
            updateBackupTexts();
            emit changed();
        });
    }
}

bool SplitBrainSaving::isVolumeChecked(const QString &path) const
{
    const auto offer
        = std::find_if(m_offers.cbegin(), m_offers.cend(),
                       [&](const Offer &candidate) { return candidate.volume.path() == path; });
    return m_ticks.value(path, offer != m_offers.cend() && offer->isMandatory);
}

QStringList SplitBrainSaving::paths(bool isMandatory, bool ticked) const
{
    QStringList found;
    for (const Offer &offer : m_offers) {
        if (offer.isMandatory == isMandatory && isVolumeChecked(offer.volume.path()) == ticked)
            found << offer.volume.path();
    }
    return found;
}

void SplitBrainSaving::updateBackupTexts()
{
    const QString node = m_victim.text();
    const bool any = std::any_of(m_offers.cbegin(), m_offers.cend(),
                                 [](const Offer &offer) { return offer.isMandatory; });
    m_intro->setText(
        any ? tr("Volumes of %1 to save first:").arg(node)
            : tr("No backup is required. Select any volumes you want to back up anyway:"));
    m_intro->setVisible(!m_offers.isEmpty());
    const QStringList lost = paths(true, false);
    m_lost->setText(tr("Changes made on %1 to these volumes are not saved and will be lost: %2")
                        .arg(node, lost.join(QStringLiteral(", "))));
    m_lost->setVisible(!lost.isEmpty());
    const bool savesVolumes = !paths(true, true).isEmpty() || !paths(false, true).isEmpty();
    m_folderLabel->setText(
        tr("Folder on %1 for the copies (on a local disk, not on DRBD):").arg(node));
    m_folder->setPlaceholderText(tr("for example %1").arg(defaultBackupFolder));
    m_folderLabel->setVisible(savesVolumes);
    m_folder->setVisible(savesVolumes);
    m_afterwardsNote->setText(
        m_whole
            ? tr("Disks are saved in full. You will have to extract the data you need manually.")
            : tr("Guests whose disks are saved will remain stopped until you restore or drop the "
                 "saved copies in the next step."));
    m_afterwardsNote->setVisible(savesVolumes);
}

QString SplitBrainSaving::missingInputText() const
{
    return !isHidden() && !m_folder->isHidden() && m_folder->text().trimmed().isEmpty()
        ? tr("Choose a folder on %1 for the copies first.").arg(m_victim.text())
        : QString();
}

void SplitBrainSaving::restoreRequest(const Core::RepairRequest &request)
{
    m_restoring = true;
    for (const QString &path : request.save)
        m_ticks.insert(path, true);
    for (const QString &path : request.giveUp)
        m_ticks.insert(path, false);
    m_folder->setText(request.folder);
}

void SplitBrainSaving::applyToRequest(Core::RepairRequest &request) const
{
    request.save = paths(false, true);
    request.giveUp = paths(true, false);
    request.folder = m_folder->isHidden() ? QString() : m_folder->text().trimmed();
}
} // namespace Gui
