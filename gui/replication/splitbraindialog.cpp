// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/splitbraindialog.h"

#include "core/clusterconf/confreader.h"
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
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr int pages = 3;
constexpr int quotedShown = 8; // lines of each piece of evidence

// Appends the card of one resource.
QVBoxLayout *addCard(QVBoxLayout &box, std::initializer_list<LayoutEntry> parts)
{
    auto *frame = new QFrame;
    frame->setObjectName(QStringLiteral("panelCard"));
    QVBoxLayout *in = vbox(parts, 8, {16, 12, 16, 12});
    frame->setLayout(in);
    box.addWidget(frame);
    return in;
}

} // namespace

SplitBrainDialog::SplitBrainDialog(const Theme &theme, const ClusterSource &source, QWidget *parent)
    : QDialog(parent), m_theme(theme), m_source(source), m_lastWrites(source),
      m_title(textLabel({}, "title")), m_intro(textLabel({}, "muted")), m_pages(new QStackedWidget),
      m_missing(textLabel({}, "muted")),
      m_back(withText(new QPushButton, [] { return tr("Back"); })), m_next(new QPushButton),
      m_close(withText(new QPushButton, [] { return tr("Close"); }))
{
    setModal(false);
    m_back->setObjectName(QStringLiteral("back"));
    m_next->setObjectName(QStringLiteral("next"));
    for (int i = 0; i < pages; ++i) {
        auto *content = new QWidget;
        m_boxes << vbox({}, 12, {0, 0, 8, 0});
        content->setLayout(m_boxes.last());
        m_pages->addWidget(makeScrollArea(content));
    }
    setLayout(
        vbox({m_title, m_intro, {m_pages, 1}, hbox({m_back, {m_missing, 1}, m_close, m_next})}, 8,
             {24, 20, 24, 16}));
    m_back->setAutoDefault(false);
    m_next->setDefault(true);
    connect(m_back, &QPushButton::clicked, this, [this] { showPage(Page(page() - 1)); });
    connect(m_next, &QPushButton::clicked, this, [this] { showPage(Page(page() + 1)); });
    connect(m_close, &QPushButton::clicked, this, &QDialog::close);
    connect(&source, &ClusterSource::changed, this, &SplitBrainDialog::updateSplits);
    connect(&m_lastWrites, &LastWrites::lastWritesChanged, this, &SplitBrainDialog::updateSplits);
    connect(&theme, &Theme::changed, this, &SplitBrainDialog::refill);
    resize(860, 640);
    m_splits = currentSplits();
    m_followUp = followUp();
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
    updateSplits();
}

void SplitBrainDialog::showPage(Page page)
{
    rememberChoices();
    m_pages->setCurrentIndex(page);
    refill();
}

QList<Core::SplitBrain> SplitBrainDialog::currentSplits()
{
    QList<Core::SplitBrain> now = Core::splitBrains(*m_source.snapshot());
    m_lastWrites.queryLastWrites(now);
    m_lastWrites.applyToSplits(now);
    return now;
}

RepairFollowUp::Items SplitBrainDialog::followUp() const
{
    const Core::SnapshotPtr snapshot = m_source.snapshot();
    return RepairFollowUp::collectFollowUpItems(*snapshot,
                                                m_memory.unfinished(m_cluster, *snapshot));
}

// The figures change with every poll while guests write. Input widgets stay in place, and are
// rebuilt only when the set of diverged sides changes.
void SplitBrainDialog::updateSplits()
{
    const QList<Core::SplitBrain> before = std::exchange(m_splits, currentSplits());
    const RepairFollowUp::Items items = std::exchange(m_followUp, followUp());
    reportProgress();
    if (m_followUp != items && page() != Choice)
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

// Returns false if the cards no longer match the diverged resources.
bool SplitBrainDialog::showChoices()
{
    bool fit = m_cards.size() == m_splits.size();
    for (qsizetype i = 0; fit && i < m_cards.size(); ++i)
        fit = m_cards[i]->updateFigures(m_splits[i]);
    return fit;
}

void SplitBrainDialog::reportProgress()
{
    for (auto label = m_progress.cbegin(); label != m_progress.cend(); ++label)
        (*label)->setText(resourceStatusText(label.key()));
}

void SplitBrainDialog::rememberChoices()
{
    for (const SplitBrainCard *card : std::as_const(m_cards)) {
        if (card->victim())
            m_requests.insert(card->split().resource, card->request());
    }
}

void SplitBrainDialog::refill()
{
    rememberChoices();
    m_cards.clear();
    m_progress.clear();
    for (QVBoxLayout *box : std::as_const(m_boxes))
        clear(*box);
    QVBoxLayout &box = *m_boxes[page()];
    if (page() != Choice)
        addFollowUp(box);
    if (page() == Repair) {
        for (const Core::RepairRequest &request : std::as_const(m_requests))
            addRepair(box, request);
    } else {
        for (const Core::SplitBrain &split : std::as_const(m_splits))
            page() == Choice ? addChoice(box, split) : addEvidence(box, split);
    }
    box.addStretch();
    retranslate();
}

void SplitBrainDialog::addFollowUp(QVBoxLayout &box)
{
    if (m_followUp.isEmpty())
        return;
    auto *followUp = new RepairFollowUp(m_followUp);
    connect(followUp, &RepairFollowUp::newPlanRequested, this, &SplitBrainDialog::newPlanRequested);
    connect(followUp, &RepairFollowUp::finishRequested, this,
            [this](const Core::ResourceName &resource) { emit repairPlanRequested({resource}); });
    box.addWidget(followUp);
}

void SplitBrainDialog::addEvidence(QVBoxLayout &box, const Core::SplitBrain &split)
{
    QVBoxLayout *in = addCard(box,
                              {SplitBrainCard::makeHeadingLayout(m_theme, split),
                               textLabel(Core::rendered(split.apart.reason)),
                               textLabel(SplitBrainWords::since(split.apart, m_source), "muted")});
    for (const Core::SplitSide &side : split.sides) {
        if (split.apart.kind == Core::DisconnectCause::SplitBrain)
            in->addWidget(textLabel(tr("Data written on %1 since the split brain: %2")
                                        .arg(side.node.text(), SplitBrainWords::changed(side))));
    }
    if (!split.apart.evidence.isEmpty())
        addRawEvidence(*in, split);
}

// Folded, because it is mostly hexadecimal generation identifiers.
void SplitBrainDialog::addRawEvidence(QVBoxLayout &card, const Core::SplitBrain &split)
{
    auto *output = new QWidget;
    QVBoxLayout *in = vbox({});
    output->setLayout(in);
    for (const Core::EvidenceRef &ref : split.apart.evidence) {
        const QStringList lines
            = quotedLines(ref, m_source).split(u'\n', Qt::SkipEmptyParts).mid(0, quotedShown);
        if (!lines.isEmpty())
            in->addWidget(makeOutputLabel(lines.join(u'\n'), m_theme));
        in->addWidget(textLabel(sourceLine(ref, m_source), "muted"));
    }
    QToolButton *fold = linkButton();
    fold->setObjectName(QStringLiteral("evidence/") + split.resource.text());
    card.addWidget(fold, 0, Qt::AlignLeft);
    card.addWidget(output);
    const auto apply = [this, fold, output, resource = split.resource] {
        const bool unfolded = m_unfolded.contains(resource);
        output->setVisible(unfolded);
        fold->setText(unfolded ? tr("Hide command output") : tr("Show command output"));
    };
    apply();
    connect(fold, &QToolButton::clicked, this, [this, apply, resource = split.resource] {
        if (!m_unfolded.remove(resource))
            m_unfolded.insert(resource);
        apply();
    });
}

void SplitBrainDialog::addChoice(QVBoxLayout &box, const Core::SplitBrain &split)
{
    auto *newCard = new SplitBrainCard(m_theme, split);
    if (const Core::ConfReader *reader = m_source.confReader())
        newCard->setRootPrefixes(reader->rootPrefixes);
    const auto request = m_requests.constFind(split.resource);
    if (request != m_requests.cend())
        newCard->restoreRequest(*request);
    connect(newCard, &SplitBrainCard::chosen, this, [this] {
        rememberChoices();
        updateButtons();
    });
    connect(newCard, &SplitBrainCard::picked, this,
            [this, newCard] { scrollToBackupOptions(*newCard); });
    m_cards << newCard;
    box.addWidget(newCard);
}

// Scrolls to the widget, which is easy to miss below the comparison. Its size is known only later.
void SplitBrainDialog::scrollToBackupOptions(const SplitBrainCard &card)
{
    auto *area = qobject_cast<QScrollArea *>(m_pages->currentWidget());
    QTimer::singleShot(0, this, [area, saving = QPointer<QWidget>(card.saving())] {
        if (saving && saving->isVisible())
            area->ensureWidgetVisible(saving, 0, 12);
    });
}

void SplitBrainDialog::addRepair(QVBoxLayout &box, const Core::RepairRequest &request)
{
    const auto split = std::find_if(m_splits.cbegin(), m_splits.cend(), [&](const auto &candidate) {
        return candidate.resource == request.resource;
    });
    m_progress.insert(request.resource, textLabel(resourceStatusText(request.resource), "muted"));
    auto *plan = new QPushButton(tr("Plan the repair of %1…").arg(request.resource.text()));
    plan->setObjectName(QStringLiteral("repair/") + request.resource.text());
    plan->setAutoDefault(false);
    plan->setEnabled(split != m_splits.cend());
    plan->setToolTip(plan->isEnabled() ? QString() : tr("The resource is connected again."));
    connect(plan, &QPushButton::clicked, this,
            [this, request] { emit repairPlanRequested(request); });
    addCard(box,
            {textLabel(request.resource.text(), "title"),
             textLabel(SplitBrainWords::choice(
                 split != m_splits.cend() ? *split : Core::SplitBrain(), request.victim)),
             m_progress[request.resource],
             {plan, 0, Qt::AlignLeft}});
}

QString SplitBrainDialog::resourceStatusText(const Core::ResourceName &resource) const
{
    const ClusterView view = viewOf(m_source.snapshot());
    const Core::ReplicationView *now = resourceOf(view, resource);
    return now ? tr("Now: %1").arg(Core::rendered(now->summary)) : QString();
}

QString SplitBrainDialog::missingInputText() const
{
    if (page() != Choice)
        return {};
    for (const SplitBrainCard *card : m_cards) {
        if (const QString missingInputText = card->missingInputText(); !missingInputText.isEmpty())
            return missingInputText;
    }
    return m_requests.isEmpty() ? tr("Choose the node to keep for at least one resource.")
                                : QString();
}

void SplitBrainDialog::updateButtons()
{
    m_back->setVisible(page() != Evidence);
    m_next->setVisible(page() == Choice || (page() == Evidence && !m_splits.isEmpty()));
    const QString missingInputText = this->missingInputText();
    m_next->setEnabled(page() == Evidence ? !m_splits.isEmpty() : missingInputText.isEmpty());
    m_next->setToolTip(missingInputText);
    m_missing->setText(missingInputText);
    (m_next->isVisibleTo(this) ? m_next : m_close)->setDefault(true);
}

void SplitBrainDialog::retranslate()
{
    setWindowTitle(tr("Split brain"));
    if (page() == Evidence && m_splits.isEmpty()) {
        m_title->setText(tr("After the split brain"));
        m_intro->setText(m_followUp.isEmpty()
                             ? tr("All resources are connected. No further action is required.")
                             : tr("All resources are connected. These items need a decision."));
    } else if (page() == Evidence) {
        m_title->setText(tr("1. Diagnose the split brain"));
        m_intro->setText(
            tr("In a split brain, data has changed on both nodes while they were disconnected."));
    } else if (page() == Choice) {
        m_title->setText(tr("2. Choose the node to keep"));
        m_intro->setText(
            tr("The other node's data will first be saved to files, then overwritten."));
    } else {
        m_title->setText(tr("3. Repair and restore"));
        m_intro->setText(tr("Repair each resource. The saved copies will then appear here."));
    }
    m_next->setText(page() == Evidence ? tr("Compare the nodes") : tr("Continue to the repair"));
    updateButtons();
}
} // namespace Gui
