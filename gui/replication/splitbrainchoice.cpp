// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/splitbrainchoice.h"

#include "core/action/splitbrain/repaircost.h"
#include "gui/base/widgets.h"
#include "gui/inspector/inspector.h"

#include <QLabel>
#include <QMouseEvent>
#include <QRadioButton>

#include <algorithm>
#include <array>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int consequenceCount = 3;
constexpr int consequenceSignSize = 16;

struct ChoiceConsequence {
    Tone tone = Tone::Neutral;
    QString text = {}; // empty if not applicable
};

QString guestNamesIn(const QList<Core::SplitGuest> &guests)
{
    QStringList names;
    for (const Core::SplitGuest &guest : guests)
        names << Core::longGuestName(guest.id, guest.name);
    return names.join(u", "_s);
}

// A guest that runs on both nodes is excluded, because it keeps running on the other node.
QList<Core::SplitGuest> guestsThatStop(const Core::SplitSide &victim)
{
    QList<Core::SplitGuest> guests = victim.guests.value_or(QList<Core::SplitGuest>());
    guests.removeIf([](const Core::SplitGuest &guest) { return guest.twice; });
    return guests;
}

// Returns nullopt if the outage is unknown or no guest stops.
std::optional<std::chrono::minutes> longestOutage(const Core::SplitSide &stopping,
                                                  const Core::SplitSide &other)
{
    std::optional<std::chrono::minutes> longest;
    for (const Core::SplitGuest &guest : guestsThatStop(stopping))
        longest = std::max(longest, Core::estimatedOutage(guest.id, stopping, other));
    return longest;
}

ChoiceConsequence dataConsequence(const Core::SplitSide &kept, const Core::SplitSide &victim)
{
    const QString node = victim.node.text();
    if (kept.answers && kept.state.disk != Core::DiskState::UpToDate)
        return {Tone::Bad,
                SplitBrainChoice::tr("Not possible: the disk of %1 is %2.")
                    .arg(kept.node.text(), Core::word(kept.state.disk))};
    // A side that has not noticed the disconnection does not count its writes yet.
    if (!victim.lost || Core::isConnected(victim.state.connection))
        return {Tone::Unknown,
                SplitBrainChoice::tr("Overwrites an unknown amount of data on %1.").arg(node)};
    if (victim.lost->value == 0)
        return {
            Tone::Ok,
            SplitBrainChoice::tr("Nothing is lost. %1 has written nothing since the split brain.")
                .arg(node)};
    return {kept.lost == Core::Bytes() ? Tone::Bad : Tone::Warning,
            SplitBrainChoice::tr("Overwrites %1 written on %2.")
                .arg(Core::sizeText(*victim.lost), node)};
}

ChoiceConsequence stopConsequence(const Core::SplitSide &kept, const Core::SplitSide &victim)
{
    if (!victim.guests)
        return {Tone::Unknown,
                SplitBrainChoice::tr("Any guest that uses this resource on %1 must stop.")
                    .arg(victim.node.text())};
    const QString names = guestNamesIn(guestsThatStop(victim));
    if (names.isEmpty())
        return {};
    if (const auto outage = longestOutage(victim, kept))
        return {
            Tone::Warning,
            SplitBrainChoice::tr(
                "Stops %1 for about %2 (at %3). You restore the saved disks in the next step.")
                .arg(names, Core::durationText(*outage), Core::rateText(Core::assumedCopyRate))};
    return {Tone::Warning,
            SplitBrainChoice::tr("Stops %1 until you have recovered the saved data.").arg(names)};
}

ChoiceConsequence keptGuestsConsequence(const Core::SplitSide &kept)
{
    if (!kept.guests || kept.guests->isEmpty())
        return {};
    return {Tone::Ok, SplitBrainChoice::tr("Keeps %1 running.").arg(guestNamesIn(*kept.guests))};
}

QString advantageText(const Core::SplitBrain &split, const Core::SplitSide &kept,
                      const Core::SplitSide &victim)
{
    if (split.proposed)
        return split.proposed == victim.node ? SplitBrainChoice::tr("Recommended") : QString();
    const auto outage = longestOutage(victim, kept);
    const auto otherwise = longestOutage(kept, victim);
    return outage && otherwise && *outage < *otherwise ? SplitBrainChoice::tr("Shortest outage")
                                                       : QString();
}
} // namespace

SplitBrainChoice::SplitBrainChoice(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_button(new QRadioButton), m_badge(new Badge(theme))
{
    setObjectName(u"choiceCard"_s);
    m_button->setMinimumHeight(m_badge->sizeHint().height()); // rows align without a badge too
    QVBoxLayout *column = vbox({hbox({{m_button, 1}, m_badge})}, 6, {12, 8, 12, 10});
    for (int i = 0; i < consequenceCount; ++i) {
        const Row row{new QLabel, textLabel()};
        column->addLayout(hbox({{row.sign, 0, Qt::AlignTop}, {row.text, 1}}));
        m_rows << row;
    }
    column->addStretch();
    setLayout(column);
    connect(m_button, &QRadioButton::toggled, this,
            [this](bool chosen) { setStyleProperty(*this, "chosen", chosen); });
}

void SplitBrainChoice::setSides(const Core::SplitBrain &split, const Core::SplitSide &kept,
                                const Core::SplitSide &victim)
{
    m_button->setObjectName(u"discard/%1/%2"_s.arg(split.resource.text(), victim.node.text()));
    m_button->setText(tr("Keep %1").arg(kept.node.text()));
    QStringList description{advantageText(split, kept, victim)};
    m_badge->show(description.first(), Tone::Ok);
    const std::array<ChoiceConsequence, consequenceCount> consequences{
        dataConsequence(kept, victim), stopConsequence(kept, victim), keptGuestsConsequence(kept)};
    for (int i = 0; i < consequenceCount; ++i) {
        const auto &[tone, text] = consequences.at(size_t(i));
        const Row &row = m_rows.at(i);
        row.sign->setPixmap(
            tonePixmap(m_theme.colors(), tone, consequenceSignSize, devicePixelRatioF()));
        row.sign->setVisible(!text.isEmpty());
        row.text->setText(text);
        row.text->setVisible(!text.isEmpty());
        setStyleName(*row.text, tone == Tone::Bad ? u"errorText"_s : QString());
        description << text;
    }
    description.removeAll(QString());
    m_button->setAccessibleDescription(description.join(u'\n'));
}

void SplitBrainChoice::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton)
        m_button->click();
}
} // namespace Gui
