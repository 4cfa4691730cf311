// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/splitbraincard.h"

#include "gui/base/widgets.h"
#include "gui/inspector/inspector.h"
#include "gui/replication/splitbrainsaving.h"
#include "gui/replication/splitbrainwords.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QLabel>
#include <QRadioButton>

namespace Gui
{
namespace
{
constexpr QMargins margins(16, 12, 16, 12);

// A row of the comparison: what it is about, then each side's word.
struct Line {
    QString about;
    std::function<QString(const Core::SplitSide &)> word;
};

QList<Line> comparison(const Core::SplitBrain &split)
{
    namespace W = SplitBrainWords;
    QList<Line> lines{{SplitBrainCard::tr("Changes since split brain"), W::changed},
                      {SplitBrainCard::tr("State"), W::state},
                      {SplitBrainCard::tr("Running guests"), W::guests},
                      {SplitBrainCard::tr("Volume groups"),
                       [split](const Core::SplitSide &side) { return W::groups(split, side); }},
                      {SplitBrainCard::tr("Volumes on this node only"), W::onlyHere},
                      {SplitBrainCard::tr("Last write seen"), W::lastWrite},
                      {SplitBrainCard::tr("Data lost if discarded"),
                       [](const Core::SplitSide &side) { return Core::rendered(side.loss); }}};
    if (!split.usesLvm) // LVM has no part in it
        lines.remove(3, 2);
    return lines;
}
} // namespace

SplitBrainCard::SplitBrainCard(const Theme &theme, const Core::SplitBrain &split, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_split(split), m_choice(new QButtonGroup(this)),
      m_proposal(textLabel())
{
    setObjectName(QStringLiteral("panelCard"));
    if (split.apart.kind == Core::ApartKind::SplitBrain) {
        m_saving = new SplitBrainSaving(m_split.resource);
        connect(m_saving, &SplitBrainSaving::changed, this, &SplitBrainCard::chosen);
        setLayout(inColumn({head(theme, split), m_proposal, sides(), m_saving}, 8, margins));
    } else {
        setLayout(
            inColumn({head(theme, split), m_proposal,
                      textLabel(tr("Discarding one copy does not fix this problem."), "muted")},
                     8, margins));
    }
    connect(m_choice, &QButtonGroup::idToggled, this, [this](int, bool on) {
        if (!on)
            return;
        update();
        emit picked();
    });
    tell();
    update();
}

QLayout *SplitBrainCard::head(const Theme &theme, const Core::SplitBrain &split)
{
    auto *badge = new Badge(theme);
    const ActionText::Judged verdict = SplitBrainWords::verdict(split.apart);
    badge->show(verdict.word, verdict.tone);
    return inRow({{textLabel(split.resource.text(), "title"), 1}, badge}, -1);
}

QLayout *SplitBrainCard::sides()
{
    auto *grid = new QGridLayout;
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    grid->setColumnStretch(2, 1);
    for (int i = 0; i < int(m_split.sides.size()); ++i) {
        // The button is above the side that it keeps, and its id is the discarded side.
        const QString node = m_split.sides[i].node.text();
        const int other = int(m_split.sides.size()) - 1 - i;
        const QString victim = m_split.sides[other].node.text();
        auto *radio = new QRadioButton(SplitBrainWords::choice(m_split, m_split.sides[other].node));
        radio->setObjectName(QStringLiteral("discard/%1/%2").arg(m_split.resource.text(), victim));
        m_choice->addButton(radio, other);
        grid->addWidget(radio, 0, i + 1);
        m_marks << new Badge(m_theme);
        m_marks.last()->setObjectName(
            QStringLiteral("mark/%1/%2").arg(m_split.resource.text(), node));
        m_marks.last()->hide();
        grid->addWidget(m_marks.last(), 1, i + 1, Qt::AlignLeft);
    }
    const QList<Line> lines = comparison(m_split);
    for (int row = 0; row < lines.size(); ++row) {
        QLabel *about = textLabel(lines[row].about, "muted");
        about->setWordWrap(false);
        grid->addWidget(about, row + 2, 0, Qt::AlignTop);
        for (int i = 0; i < int(m_split.sides.size()); ++i) {
            m_told << textLabel();
            grid->addWidget(m_told.last(), row + 2, i + 1, Qt::AlignTop);
        }
    }
    return grid;
}

void SplitBrainCard::tell()
{
    const bool split = m_split.apart.kind == Core::ApartKind::SplitBrain;
    m_proposal->setText(split ? SplitBrainWords::proposal(m_split)
                              : Core::rendered(m_split.apart.reason));
    if (!split)
        return;
    auto told = m_told.cbegin();
    for (const Line &line : comparison(m_split)) {
        for (const Core::SplitSide &side : std::as_const(m_split.sides))
            (*told++)->setText(line.word(side));
    }
    const qsizetype losses = m_told.size() - m_split.sides.size(); // in the last line
    for (int i = 0; i < int(m_split.sides.size()); ++i) {
        const Core::SplitSide &side = m_split.sides.at(i);
        m_choice->button(i)->setAccessibleDescription(Core::rendered(side.loss));
        const bool nothing = side.lost && side.lost->value == 0;
        QLabel *loss = m_told.at(losses + i);
        setStyleName(*loss, nothing ? QString() : QStringLiteral("errorText"));
    }
}

bool SplitBrainCard::showAnew(const Core::SplitBrain &split)
{
    const auto sameNode
        = [](const Core::SplitSide &a, const Core::SplitSide &b) { return a.node == b.node; };
    if (split.resource != m_split.resource || split.apart.kind != m_split.apart.kind
        || !std::equal(split.sides.cbegin(), split.sides.cend(), m_split.sides.cbegin(),
                       m_split.sides.cend(), sameNode))
        return false;
    m_split = split;
    tell();
    update();
    return true;
}

const Core::SplitSide *SplitBrainCard::chosenSide() const
{
    const int id = m_choice->checkedId();
    return id < 0 ? nullptr : &m_split.sides[id];
}

std::optional<Core::NodeName> SplitBrainCard::victim() const
{
    const Core::SplitSide *side = chosenSide();
    return side ? std::optional(side->node) : std::nullopt;
}

void SplitBrainCard::choose(const Core::NodeName &victim)
{
    for (int i = 0; i < int(m_split.sides.size()); ++i) {
        if (m_split.sides[i].node == victim && m_choice->button(i))
            m_choice->button(i)->setChecked(true);
    }
}

// Marks each column, so that the kept side cannot be mistaken.
void SplitBrainCard::update()
{
    const Core::SplitSide *side = chosenSide();
    for (int i = 0; side && i < int(m_marks.size()); ++i) {
        const bool lost = i == m_choice->checkedId();
        m_marks[i]->show(lost ? tr("overwritten") : tr("kept"), lost ? Tone::Bad : Tone::Ok);
    }
    if (m_saving)
        m_saving->tell(side);
    if (side)
        emit chosen();
}

void SplitBrainCard::setRootPrefixes(const QHash<Core::NodeName, QString> &roots)
{
    if (m_saving)
        m_saving->setRootPrefixes(roots);
}

QString SplitBrainCard::missing() const
{
    return m_saving && chosenSide() ? m_saving->missing() : QString();
}

QWidget *SplitBrainCard::saving() const
{
    return m_saving;
}

void SplitBrainCard::take(const Core::RepairRequest &request)
{
    if (m_saving)
        m_saving->take(request);
    choose(request.victim);
}

Core::RepairRequest SplitBrainCard::request() const
{
    const Core::SplitSide *side = chosenSide();
    if (!side)
        return {};
    Core::RepairRequest request{.resource = m_split.resource, .victim = side->node};
    m_saving->put(request);
    return request;
}
} // namespace Gui
