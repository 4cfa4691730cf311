// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/splitbraindialog.h"

#include "gui/base/clusterview.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/inspector/evidence.h"
#include "gui/inspector/inspectorfacts.h"
#include "gui/replication/splitbraincard.h"
#include "gui/replication/splitbrainwords.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTimer>

namespace Gui
{
namespace
{
constexpr int pages = 3;
constexpr int quotedShown = 8; // lines of each piece of evidence

// Of one resource, below the others.
QVBoxLayout *addCard(QVBoxLayout &box, std::initializer_list<Placed> parts)
{
    auto *frame = new QFrame;
    frame->setObjectName(QStringLiteral("panelCard"));
    QVBoxLayout *in = inColumn(parts, 8, {16, 12, 16, 12});
    frame->setLayout(in);
    box.addWidget(frame);
    return in;
}

QPushButton *planButton(const char *name, const Core::ResourceName &resource, const QString &text)
{
    auto *made = new QPushButton(text);
    made->setObjectName(QString::fromLatin1(name) + resource.text());
    made->setAutoDefault(false);
    return made;
}
} // namespace

SplitBrainDialog::SplitBrainDialog(const Theme &theme, const ClusterSource &source, QWidget *parent)
    : QDialog(parent), m_theme(theme), m_source(source), m_lastWrites(source),
      m_title(textLabel({}, "title")), m_intro(textLabel({}, "muted")), m_pages(new QStackedWidget),
      m_missing(textLabel({}, "muted")), m_back(worded(new QPushButton, [] { return tr("Back"); })),
      m_next(new QPushButton), m_close(worded(new QPushButton, [] { return tr("Close"); }))
{
    setModal(false);
    m_back->setObjectName(QStringLiteral("back"));
    m_next->setObjectName(QStringLiteral("next"));
    for (int i = 0; i < pages; ++i) {
        auto *content = new QWidget;
        m_boxes << inColumn({}, 12, {0, 0, 8, 0});
        content->setLayout(m_boxes.last());
        m_pages->addWidget(scrolled(content));
    }
    setLayout(
        inColumn({m_title, m_intro, {m_pages, 1}, inRow({m_back, {m_missing, 1}, m_close, m_next})},
                 8, {24, 20, 24, 16}));
    m_back->setAutoDefault(false);
    m_next->setDefault(true);
    connect(m_back, &QPushButton::clicked, this, [this] { showPage(Page(page() - 1)); });
    connect(m_next, &QPushButton::clicked, this, [this] { showPage(Page(page() + 1)); });
    connect(m_close, &QPushButton::clicked, this, &QDialog::close);
    connect(&source, &ClusterSource::changed, this, &SplitBrainDialog::take);
    connect(&m_lastWrites, &LastWrites::told, this, &SplitBrainDialog::take);
    connect(&theme, &Theme::changed, this, &SplitBrainDialog::refill);
    resize(860, 640);
    m_splits = told();
    whenLanguageChanges(this, [this] { refill(); });
}

SplitBrainDialog::Page SplitBrainDialog::page() const
{
    return Page(m_pages->currentIndex());
}

void SplitBrainDialog::setMemory(const SplitBrainMemory &memory, const QString &cluster)
{
    m_memory = memory;
    m_cluster = cluster;
    take();
}

void SplitBrainDialog::showPage(Page page)
{
    keepChoices();
    m_pages->setCurrentIndex(page);
    refill();
}

QList<Core::SplitBrain> SplitBrainDialog::told()
{
    QList<Core::SplitBrain> now = Core::splitBrains(*m_source.snapshot());
    m_lastWrites.ask(now);
    m_lastWrites.put(now);
    return now;
}

// Figures change with every answer while guests write. What a person clicks or types into stays
// where it is; it is built again only when other sides are apart.
void SplitBrainDialog::take()
{
    const QList<Core::SplitBrain> before = std::exchange(m_splits, told());
    const QList<Core::ResourceName> rests
        = std::exchange(m_rests, m_memory.unfinished(m_cluster, *m_source.snapshot()));
    tellProgress();
    if (m_rests != rests)
        return refill();
    if (m_splits == before || (page() == Choice && showChoices()))
        return;
    const auto sameResource = [](const Core::SplitBrain &a, const Core::SplitBrain &b) {
        return a.resource == b.resource;
    };
    const bool same = std::equal(m_splits.cbegin(), m_splits.cend(), before.cbegin(), before.cend(),
                                 sameResource);
    if (page() != Repair || !same)
        refill();
}

// False: the cards are not those of what is apart now.
bool SplitBrainDialog::showChoices()
{
    bool fit = m_cards.size() == m_splits.size();
    for (qsizetype i = 0; fit && i < m_cards.size(); ++i)
        fit = m_cards[i]->showAnew(m_splits[i]);
    return fit;
}

void SplitBrainDialog::tellProgress()
{
    for (auto label = m_progress.cbegin(); label != m_progress.cend(); ++label)
        (*label)->setText(progressOf(label.key()));
}

void SplitBrainDialog::keepChoices()
{
    for (const SplitBrainCard *card : std::as_const(m_cards)) {
        if (card->victim())
            m_wishes.insert(card->split().resource, card->wish());
    }
}

void SplitBrainDialog::refill()
{
    keepChoices();
    m_cards.clear();
    m_progress.clear();
    for (QVBoxLayout *box : std::as_const(m_boxes))
        clear(*box);
    QVBoxLayout &box = *m_boxes[page()];
    if (page() != Choice)
        addRests(box);
    if (page() == Repair) {
        for (const Core::SplitBrainWish &wish : std::as_const(m_wishes))
            addRepair(box, wish);
    } else {
        for (const Core::SplitBrain &split : std::as_const(m_splits))
            page() == Choice ? addChoice(box, split) : addEvidence(box, split);
    }
    box.addStretch();
    retranslate();
}

void SplitBrainDialog::addRests(QVBoxLayout &box)
{
    for (const Core::ResourceName &resource : std::as_const(m_rests)) {
        QPushButton *plan
            = planButton("finish/", resource, tr("Finish the repair of %1…").arg(resource.text()));
        connect(plan, &QPushButton::clicked, this, [this, resource] {
            emit repairWanted({resource, {}, {}, {}});
        });
        addCard(box,
                {textLabel(resource.text(), "title"),
                 textLabel(tr("Its repair stopped half way: what it had stopped has not been "
                              "started again.")),
                 {plan, 0, Qt::AlignLeft}});
    }
}

void SplitBrainDialog::addEvidence(QVBoxLayout &box, const Core::SplitBrain &split)
{
    QVBoxLayout *in = addCard(box,
                              {SplitBrainCard::head(m_theme, split),
                               textLabel(Core::rendered(split.apart.reason)),
                               textLabel(SplitBrainWords::since(split.apart, m_source), "muted")});
    for (const Core::EvidenceRef &ref : split.apart.evidence) {
        const QStringList lines
            = quotedLines(ref, m_source).split(u'\n', Qt::SkipEmptyParts).mid(0, quotedShown);
        if (!lines.isEmpty())
            in->addWidget(quotedLabel(lines.join(u'\n'), m_theme));
        in->addWidget(textLabel(sourceLine(ref, m_source), "muted"));
    }
}

void SplitBrainDialog::addChoice(QVBoxLayout &box, const Core::SplitBrain &split)
{
    auto *made = new SplitBrainCard(m_theme, split);
    const auto wish = m_wishes.constFind(split.resource);
    if (wish != m_wishes.cend())
        made->take(*wish);
    connect(made, &SplitBrainCard::chosen, this, [this] {
        keepChoices();
        updateButtons();
    });
    connect(made, &SplitBrainCard::picked, this, [this, made] { showSaving(*made); });
    m_cards << made;
    box.addWidget(made);
}

// It lies below the comparison, where nobody would look for it. It has its size in the next turn.
void SplitBrainDialog::showSaving(const SplitBrainCard &card)
{
    auto *area = qobject_cast<QScrollArea *>(m_pages->currentWidget());
    QTimer::singleShot(0, this, [area, saving = QPointer<QWidget>(card.saving())] {
        if (saving && saving->isVisible())
            area->ensureWidgetVisible(saving, 0, 12);
    });
}

void SplitBrainDialog::addRepair(QVBoxLayout &box, const Core::SplitBrainWish &wish)
{
    const auto split = std::find_if(m_splits.cbegin(), m_splits.cend(),
                                    [&](const auto &one) { return one.resource == wish.resource; });
    m_progress.insert(wish.resource, textLabel(progressOf(wish.resource), "muted"));
    QPushButton *plan = planButton("repair/", wish.resource,
                                   tr("Plan the repair of %1…").arg(wish.resource.text()));
    plan->setEnabled(split != m_splits.cend());
    plan->setToolTip(plan->isEnabled() ? QString() : tr("Its sides are not apart any more."));
    connect(plan, &QPushButton::clicked, this, [this, wish] { emit repairWanted(wish); });
    addCard(box,
            {textLabel(wish.resource.text(), "title"),
             textLabel(tr("Discard the changes of %1").arg(wish.victim.text())),
             m_progress[wish.resource],
             {plan, 0, Qt::AlignLeft}});
}

QString SplitBrainDialog::progressOf(const Core::ResourceName &resource) const
{
    const ClusterView view = viewOf(m_source.snapshot());
    const Core::ReplicationView *now = resourceOf(view, resource);
    return now ? tr("Now: %1").arg(Core::rendered(now->summary)) : QString();
}

QString SplitBrainDialog::missing() const
{
    if (page() != Choice)
        return {};
    for (const SplitBrainCard *card : m_cards) {
        if (const QString missing = card->missing(); !missing.isEmpty())
            return missing;
    }
    return m_wishes.isEmpty() ? tr("Choose first whose changes are discarded, for one resource at "
                                   "least.")
                              : QString();
}

void SplitBrainDialog::updateButtons()
{
    m_back->setVisible(page() != Evidence);
    m_next->setVisible(page() != Repair);
    const QString missing = this->missing();
    m_next->setEnabled(page() == Evidence ? !m_splits.isEmpty() : missing.isEmpty());
    m_next->setToolTip(missing);
    m_missing->setText(missing);
    (m_next->isVisibleTo(this) ? m_next : m_close)->setDefault(true);
}

void SplitBrainDialog::retranslate()
{
    setWindowTitle(tr("Split brain"));
    const QString titles[] = {tr("1. Is it a split brain?"), tr("2. Whose changes are given up?"),
                              tr("3. Repair, one resource after the other")};
    const QString intros[] = {
        m_splits.isEmpty() ? tr("No resource is apart any more.")
                           : tr("What proves it, in the words of the nodes."),
        tr("Both sides went on alone. What is discarded is gone for ever, unless it is copied "
           "first."),
        tr("Each plan is shown whole before anything is sent, and reads the roles once more just "
           "before it discards.")};
    m_title->setText(titles[page()]);
    m_intro->setText(intros[page()]);
    m_next->setText(page() == Evidence ? tr("Compare the sides") : tr("Go to the repair"));
    updateButtons();
}
} // namespace Gui
