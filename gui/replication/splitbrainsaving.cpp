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
SplitBrainSaving::SplitBrainSaving(const Core::ResourceName &resource, QWidget *parent)
    : QWidget(parent), m_intro(textLabel()), m_list(inColumn({}, 4)), m_lost(textLabel()),
      m_where(textLabel()), m_folder(new QLineEdit), m_back(new QCheckBox)
{
    m_lost->setObjectName(QStringLiteral("errorText"));
    m_folder->setObjectName(QStringLiteral("folder/") + resource.text());
    m_back->setObjectName(QStringLiteral("back/") + resource.text());
    m_back->setChecked(true);
    m_where->setBuddy(m_folder);
    setLayout(inColumn({m_intro, m_list, m_lost, m_where, m_folder, m_back}, 8, {0, 8, 0, 0}));
    connect(m_folder, &QLineEdit::textChanged, this, &SplitBrainSaving::changed);
    connect(m_back, &QCheckBox::toggled, this, &SplitBrainSaving::changed);
    hide();
}

QList<SplitBrainSaving::Offer> SplitBrainSaving::offersOf(const Core::SplitBrain &split,
                                                          const Core::SplitSide &victim)
{
    const auto must = victim.mustSave.value_or(QList<Core::SplitVolume>());
    QList<Offer> offers;
    for (const Core::SplitVolume &volume : victim.volumes.value_or(must))
        offers << Offer{volume, must.contains(volume),
                        Core::mayPutBack(split, victim.node, volume)};
    const bool wrote = !victim.lost || victim.lost->value > 0;
    if (!split.whole && split.use.groupsKnown && split.use.groups.isEmpty()
        && wrote) // the device itself
        offers << Offer{{{}, Core::deviceOn(victim.node, split), {}, {}}, true, false};
    return offers;
}

// Ticks stay where they are while figures change.
void SplitBrainSaving::tell(const Core::SplitBrain &split, const Core::SplitSide *victim)
{
    setVisible(victim != nullptr);
    if (!victim)
        return;
    const QList<Offer> offers = offersOf(split, *victim);
    if (m_victim != victim->node && !m_restoring)
        m_ticks.clear();
    m_restoring = false;
    if (m_victim != victim->node || offers != m_offers) {
        m_victim = victim->node;
        rebuild(offers);
    }
    retell();
}

void SplitBrainSaving::rebuild(const QList<Offer> &offers)
{
    m_offers = offers;
    clear(*m_list);
    for (const Offer &offer : offers) {
        const QString path = offer.volume.path();
        auto *tick = new QCheckBox(SplitBrainWords::volume(offer.volume));
        tick->setObjectName(QStringLiteral("save/") + path);
        tick->setChecked(isTicked(path));
        m_list->addWidget(tick);
        connect(tick, &QCheckBox::toggled, this, [this, path](bool on) {
            m_ticks.insert(path, on);
            retell();
            emit changed();
        });
    }
}

bool SplitBrainSaving::isTicked(const QString &path) const
{
    const auto offer = std::find_if(m_offers.cbegin(), m_offers.cend(),
                                    [&](const Offer &one) { return one.volume.path() == path; });
    return m_ticks.value(path, offer != m_offers.cend() && offer->must);
}

QStringList SplitBrainSaving::paths(bool must, bool ticked) const
{
    QStringList found;
    for (const Offer &offer : m_offers) {
        if (offer.must == must && isTicked(offer.volume.path()) == ticked)
            found << offer.volume.path();
    }
    return found;
}

QStringList SplitBrainSaving::returning() const
{
    QStringList found;
    for (const Offer &offer : m_offers) {
        if (offer.must && offer.returns && isTicked(offer.volume.path()))
            found << offer.volume.path();
    }
    return found;
}

void SplitBrainSaving::retell()
{
    const QString node = m_victim.text();
    const bool any = std::any_of(m_offers.cbegin(), m_offers.cend(),
                                 [](const Offer &offer) { return offer.must; });
    m_intro->setText(any ? tr("Copied first, because %1 may have written to it alone:").arg(node)
                         : tr("Nothing has to be copied first. Tick what you want to keep all the "
                              "same:"));
    m_intro->setVisible(!m_offers.isEmpty());
    const QStringList lost = paths(true, false);
    m_lost->setText(
        tr("Lost for ever: what %1 wrote to %2").arg(node, lost.join(QStringLiteral(", "))));
    m_lost->setVisible(!lost.isEmpty());
    const bool saves = !paths(true, true).isEmpty() || !paths(false, true).isEmpty();
    m_where->setText(tr("Folder on %1 for the copies, on a disk of its own:").arg(node));
    m_folder->setPlaceholderText(tr("for example %1").arg(QStringLiteral("/var/lib/vz/dump")));
    m_where->setVisible(saves);
    m_folder->setVisible(saves);
    const QStringList back = returning();
    m_back->setText(tr("Write the copies back at the end, so that the guests of %1 go on with what "
                       "they wrote")
                        .arg(node));
    m_back->setToolTip(back.join(QStringLiteral(", ")));
    m_back->setVisible(!back.isEmpty());
}

QString SplitBrainSaving::missing() const
{
    return !isHidden() && !m_folder->isHidden() && m_folder->text().trimmed().isEmpty()
        ? tr("Choose a folder on %1 for the copies first.").arg(m_victim.text())
        : QString();
}

void SplitBrainSaving::take(const Core::SplitBrainWish &wish)
{
    m_restoring = true;
    for (const QString &path : wish.save)
        m_ticks.insert(path, true);
    for (const QString &path : wish.giveUp)
        m_ticks.insert(path, false);
    m_folder->setText(wish.saveFolder);
    m_back->setChecked(wish.saveFolder.isEmpty() || !wish.putBack.isEmpty());
}

void SplitBrainSaving::put(Core::SplitBrainWish &wish) const
{
    wish.save = paths(false, true);
    wish.giveUp = paths(true, false);
    wish.saveFolder = m_folder->isHidden() ? QString() : m_folder->text().trimmed();
    wish.putBack = m_back->isChecked() ? returning() : QStringList();
}
} // namespace Gui
