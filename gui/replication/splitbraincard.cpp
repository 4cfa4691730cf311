// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/splitbraincard.h"

#include "gui/base/widgets.h"
#include "gui/inspector/inspector.h"
#include "gui/replication/splitbrainchoice.h"
#include "gui/replication/splitbrainsaving.h"
#include "gui/replication/splitbrainwords.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QLabel>
#include <QRadioButton>
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr QMargins margins(16, 12, 16, 12);

// A row of the comparison: its label, and the text for each side.
struct Line {
    QString about;
    std::function<QString(const Core::SplitSide &)> word;
};

QList<Line> comparisonRows(const Core::SplitBrain &split)
{
    namespace W = SplitBrainWords;
    QList<Line> lines{
        {SplitBrainCard::tr("Node"), [](const Core::SplitSide &side) { return side.node.text(); }},
        {SplitBrainCard::tr("Changes since split brain"), W::changed},
        {SplitBrainCard::tr("State"), W::state},
        {SplitBrainCard::tr("Running guests"), W::guests},
        {SplitBrainCard::tr("Volume groups"),
         [split](const Core::SplitSide &side) { return W::groups(split, side); }},
        {SplitBrainCard::tr("Volumes on this node only"), W::onlyHere},
        {SplitBrainCard::tr("Last write seen"), W::lastWrite}};
    if (!split.usesLvm) // LVM is not involved
        lines.remove(4, 2);
    return lines;
}
} // namespace

SplitBrainCard::SplitBrainCard(const Theme &theme, const Core::SplitBrain &split, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_split(split), m_choice(new QButtonGroup(this)),
      m_reason(textLabel())
{
    setObjectName(QStringLiteral("panelCard"));
    if (split.apart.kind == Core::DisconnectCause::SplitBrain) {
        m_saving = new SplitBrainSaving(m_split.resource);
        connect(m_saving, &SplitBrainSaving::changed, this, &SplitBrainCard::chosen);
        setLayout(vbox(
            {makeHeadingLayout(theme, split), buildChoices(), buildFoldedComparison(), m_saving}, 8,
            margins));
    } else {
        setLayout(vbox({makeHeadingLayout(theme, split), m_reason,
                        textLabel(tr("Discarding one copy does not fix this problem."), "muted")},
                       8, margins));
    }
    connect(m_choice, &QButtonGroup::idToggled, this, [this](int, bool on) {
        if (!on)
            return;
        update();
        emit picked();
    });
    refreshText();
    update();
}

QLayout *SplitBrainCard::makeHeadingLayout(const Theme &theme, const Core::SplitBrain &split)
{
    auto *badge = new Badge(theme);
    const ActionText::StatusLabel verdict = SplitBrainWords::verdict(split.apart);
    badge->show(verdict.word, verdict.tone);
    return hbox({{textLabel(split.resource.text(), "title"), 1}, badge}, -1);
}

// A button's id is the index of the side that it discards.
QLayout *SplitBrainCard::buildChoices()
{
    QHBoxLayout *row = hbox({}, 12);
    for (int victim = int(m_split.sides.size()) - 1; victim >= 0; --victim) {
        m_choices << new SplitBrainChoice(m_theme);
        m_choice->addButton(m_choices.last()->button(), victim);
        row->addWidget(m_choices.last(), 1);
    }
    return row;
}

QLayout *SplitBrainCard::buildFoldedComparison()
{
    auto *table = new QWidget;
    auto *grid = new QGridLayout;
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    grid->setColumnStretch(2, 1);
    const QList<Line> lines = comparisonRows(m_split);
    for (int row = 0; row < lines.size(); ++row) {
        QLabel *about = textLabel(lines[row].about, "muted");
        about->setWordWrap(false);
        grid->addWidget(about, row, 0, Qt::AlignTop);
        for (int i = 0; i < int(m_split.sides.size()); ++i) {
            m_cellLabels << textLabel();
            grid->addWidget(m_cellLabels.last(), row, i + 1, Qt::AlignTop);
        }
    }
    table->setLayout(vbox({grid, m_reason}));
    QToolButton *fold = linkButton();
    fold->setObjectName(QStringLiteral("compare/") + m_split.resource.text());
    const auto setFolded = [fold, table](bool folded) {
        table->setHidden(folded);
        fold->setText(folded ? tr("Compare the two copies: states, volumes and last writes")
                             : tr("Hide the comparison"));
    };
    setFolded(true);
    connect(fold, &QToolButton::clicked, this,
            [setFolded, table] { setFolded(!table->isHidden()); });
    return vbox({{fold, 0, Qt::AlignLeft}, table});
}

void SplitBrainCard::refreshText()
{
    const bool split = m_split.apart.kind == Core::DisconnectCause::SplitBrain;
    m_reason->setText(split ? SplitBrainWords::proposal(m_split)
                            : Core::rendered(m_split.apart.reason));
    if (!split)
        return;
    auto cellLabel = m_cellLabels.cbegin();
    for (const Line &line : comparisonRows(m_split)) {
        for (const Core::SplitSide &side : std::as_const(m_split.sides))
            (*cellLabel++)->setText(line.word(side));
    }
    for (qsizetype kept = 0; kept < m_choices.size(); ++kept) {
        SplitBrainChoice *choice = m_choices.at(kept);
        choice->setSides(m_split, m_split.sides.at(kept),
                         m_split.sides.at(m_choice->id(choice->button())));
    }
}

bool SplitBrainCard::updateFigures(const Core::SplitBrain &split)
{
    const auto sameNode
        = [](const Core::SplitSide &a, const Core::SplitSide &b) { return a.node == b.node; };
    if (split.resource != m_split.resource || split.apart.kind != m_split.apart.kind
        || !std::equal(split.sides.cbegin(), split.sides.cend(), m_split.sides.cbegin(),
                       m_split.sides.cend(), sameNode))
        return false;
    m_split = split;
    refreshText();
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

void SplitBrainCard::update()
{
    const Core::SplitSide *side = chosenSide();
    if (m_saving)
        m_saving->refreshText(side);
    if (side)
        emit chosen();
}

void SplitBrainCard::setRootPrefixes(const QHash<Core::NodeName, QString> &roots)
{
    if (m_saving)
        m_saving->setRootPrefixes(roots);
}

QString SplitBrainCard::missingInputText() const
{
    return m_saving && chosenSide() ? m_saving->missingInputText() : QString();
}

QWidget *SplitBrainCard::saving() const
{
    return m_saving;
}

void SplitBrainCard::restoreRequest(const Core::RepairRequest &request)
{
    if (m_saving)
        m_saving->restoreRequest(request);
    choose(request.victim);
}

Core::RepairRequest SplitBrainCard::request() const
{
    const Core::SplitSide *side = chosenSide();
    if (!side)
        return {};
    Core::RepairRequest request{.resource = m_split.resource, .victim = side->node};
    m_saving->applyToRequest(request);
    return request;
}
} // namespace Gui
