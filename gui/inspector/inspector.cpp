// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/inspector.h"

#include "gui/base/rowdelegate.h"
#include "gui/base/rowmodel.h"
#include "gui/base/tabular.h"
#include "gui/base/widgets.h"
#include "gui/base/wrappingrow.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableWidget>
#include <QToolButton>

#include <cmath>

namespace Gui
{
Badge::Badge(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void Badge::show(const QString &text, Tone tone)
{
    m_text = text;
    m_tone = tone;
    setAccessibleName(text);
    setVisible(!text.isEmpty());
    updateGeometry();
    update();
}

QSize Badge::sizeHint() const
{
    const QFontMetrics metrics(m_theme.font(TextSize::Small, true));
    return {metrics.horizontalAdvance(m_text) + 24, m_theme.scaled(24)};
}

void Badge::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(toneFill(m_theme.colors(), m_tone));
    painter.drawRoundedRect(rect().adjusted(0, 1, 0, -1), 11, 11);
    if (m_tone == Tone::Unknown) {
        painter.setBrush(hatch(m_theme.colors()));
        painter.drawRoundedRect(rect().adjusted(0, 1, 0, -1), 11, 11);
    }
    painter.setFont(m_theme.font(TextSize::Small, true));
    painter.setPen(toneColor(m_theme.colors(), m_tone));
    painter.drawText(rect(), Qt::AlignCenter, m_text);
}

namespace
{
constexpr int rowHeight = 22;
constexpr int lineHeight = 18; // in a multi-line row
constexpr int mostLines = 4;
constexpr int margins = 2 * 8; // left and right of a cell
constexpr int sides = 2 * 8; // left and right of the panel
constexpr int signSpace = 16 + 8;

// A fact without a name spans the full width.
bool isFullWidthFact(const Fact &fact)
{
    return fact.name.isEmpty();
}

// Word wrapping leaves about a tenth of each line empty.
int estimatedTextHeight(qreal text, qreal room)
{
    if (text <= room || room <= 0)
        return rowHeight;
    const int lines = std::min(int(std::ceil(text / (0.9 * room))), mostLines);
    return lines * lineHeight + 2;
}

QTableWidget *factTable(const Theme &theme, QWidget *parent)
{
    auto *table = new QTableWidget(0, 2, parent);
    table->horizontalHeader()->hide();
    table->verticalHeader()->hide();
    table->verticalHeader()->setDefaultSectionSize(theme.scaled(rowHeight));
    table->horizontalHeader()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    table->horizontalHeader()->setSectionResizeMode(1, QHeaderView::Stretch);
    table->setShowGrid(false);
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    table->setItemDelegate(new RowDelegate(theme, table));
    table->setTabKeyNavigation(false);
    return table;
}
} // namespace

Inspector::Inspector(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_badge(new Badge(theme, this)),
      m_note(textLabel({}, "muted")), m_table(factTable(theme, this)), m_unfold(linkButton(this)),
      m_evidence(makeOutputTextEdit(theme, this)), m_source(textLabel({}, "muted")),
      m_copy(linkButton(this)), m_actions(linkButton(this)), m_buttonRow(hbox({}))
{
    m_evidence->setTabStopDistance(4 * QFontMetricsF(theme.fixed()).horizontalAdvance(u' '));
    m_evidence->setMinimumHeight(48); // two lines: the row below needs three in a narrow window
    m_actions->hide();
    QMenu *menu = attachDropDownMenu(*m_actions);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        emit contextMenuRequested(*menu);
    });
    // The table is no taller than its rows. While there is no evidence, the spacer takes its place
    // so that the facts do not move.
    setLayout(vbox({m_note,
                    new WrappingRow(m_buttonRow, hbox({m_actions})),
                    {m_table, 3},
                    hbox({m_unfold, space}),
                    {m_evidence, 2},
                    space,
                    hbox({{m_source, 1}, m_copy}, -1)},
                   8, {sides / 2, 0, sides / 2, 0}));
    // Queued, because the other column still has its old width during a resize.
    connect(m_table->horizontalHeader(), &QHeaderView::sectionResized, this,
            &Inspector::fitRowHeights, Qt::QueuedConnection);
    m_unfold->setObjectName(QStringLiteral("unfoldEvidence"));
    m_unfold->setCheckable(true);
    connect(m_unfold, &QToolButton::toggled, this, &Inspector::showEvidence);
    connect(m_copy, &QToolButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(asText()); });
    retranslate();
}

void Inspector::showEvidence()
{
    const bool isQuoted = !m_facts.quoted.isEmpty();
    m_unfold->setText(m_unfold->isChecked() ? tr("Hide the evidence") : tr("Show the evidence"));
    m_unfold->setVisible(isQuoted);
    m_evidence->setVisible(isQuoted && m_unfold->isChecked());
}

void Inspector::retranslate()
{
    showEvidence();
    m_actions->setText(tr("More ▾"));
    m_actions->setToolTip(tr("All actions for this item"));
    m_actions->setAccessibleName(tr("More actions"));
    m_copy->setText(tr("Copy"));
    m_copy->setToolTip(tr("Copy the details and the evidence as text"));
    m_table->setAccessibleName(tr("Details"));
    m_evidence->setAccessibleName(tr("Evidence: raw command output"));
}

void Inspector::setActions(const QList<InspectorAction> &actions, bool menu)
{
    m_offered = actions;
    m_actions->setVisible(menu);
    while (m_buttons.size() < actions.size()) {
        auto *button = new QPushButton(this);
        connect(button, &QPushButton::clicked, this,
                [this, at = int(m_buttons.size())] { press(at); });
        m_buttonRow->insertWidget(int(m_buttons.size()), button);
        m_buttons << button;
    }
    for (qsizetype i = 0; i < m_buttons.size(); ++i) {
        QPushButton *button = m_buttons[i];
        button->setVisible(i < actions.size());
        if (i >= actions.size())
            continue;
        const QString &disabledReason = actions[i].disabledReason;
        button->setText(actions[i].name);
        button->setToolTip(disabledReason.isEmpty() ? actions[i].fullName : disabledReason);
        button->setAccessibleName(actions[i].fullName);
        button->setAccessibleDescription(disabledReason);
        setStyleProperty(*button, "blocked", !disabledReason.isEmpty());
    }
}

void Inspector::press(int button)
{
    const InspectorAction action = m_offered.value(button); // a copy: the list may change
    if (!action.disabledReason.isEmpty())
        emit refused(action.fullName, action.disabledReason);
    else if (action.run)
        action.run();
}

void Inspector::show(const InspectorFacts &facts)
{
    if (facts == m_facts)
        return;
    const bool sameQuote = facts.quoted == m_facts.quoted;
    m_facts = facts;
    emit titleChanged(facts.title);
    m_badge->show(facts.badge, facts.tone);
    m_note->setText(facts.note);
    m_note->setVisible(!facts.note.isEmpty());
    m_source->setText(facts.source);
    fillTable();
    if (!sameQuote) // keeps the scroll position when only ages change
        m_evidence->setPlainText(facts.quoted);
    showEvidence();
    m_copy->setVisible(!facts.facts.isEmpty());
    m_table->setVisible(!facts.facts.isEmpty());
}

void Inspector::fillTable()
{
    m_table->setRowCount(int(m_facts.facts.size()));
    m_table->clearSpans();
    for (int row = 0; row < m_facts.facts.size(); ++row) {
        const Fact &fact = m_facts.facts[row];
        const bool wide = isFullWidthFact(fact);
        if (wide)
            m_table->setSpan(row, 0, 1, 2);
        const QString texts[] = {wide ? fact.value : fact.name, wide ? QString() : fact.value};
        for (int column = 0; column < 2; ++column) {
            QTableWidgetItem *item = m_table->item(row, column);
            if (!item) {
                item = new QTableWidgetItem;
                m_table->setItem(row, column, item);
            }
            const bool graded = column == 0 && fact.tone.has_value();
            item->setData(SignRole, graded);
            item->setData(ToneRole, int(fact.tone.value_or(Tone::Neutral)));
            item->setData(MutedRole, column == 0 && !graded);
            // A full-width row must not affect the width of the name column.
            item->setData(Qt::SizeHintRole,
                          wide ? QVariant(QSize(0, m_theme.scaled(rowHeight))) : QVariant());
            if (item->text() == texts[column])
                continue;
            item->setText(texts[column]);
            item->setToolTip(texts[column]);
            item->setTextAlignment((column == 0 ? Qt::AlignLeft : Qt::AlignRight)
                                   | Qt::AlignVCenter);
        }
    }
    fitRowHeights();
}

void Inspector::fitRowHeights()
{
    const QFont body = m_theme.font(TextSize::Body);
    const qreal narrow = m_table->columnWidth(1) - margins;
    const qreal totalWidth = m_table->columnWidth(0) + narrow;
    int height = 2;
    for (int row = 0; row < std::min<qsizetype>(m_table->rowCount(), m_facts.facts.size()); ++row) {
        const Fact &fact = m_facts.facts[row];
        const qreal room
            = isFullWidthFact(fact) ? totalWidth - (fact.tone ? signSpace : 0) : narrow;
        const int tall = m_theme.scaled(estimatedTextHeight(tabularWidth(body, fact.value), room));
        m_table->setRowHeight(row, tall);
        height += tall;
    }
    m_table->setMaximumHeight(height);
    // A layout short of space shrinks its tallest item, and a clipped label cannot be scrolled.
    m_note->setMinimumHeight(0); // heightForWidth() returns at least the minimum
    const int note = m_note->isHidden() ? 0 : m_note->heightForWidth(width() - sides);
    m_note->setMinimumHeight(std::max(0, note));
}

QString Inspector::asText() const
{
    QStringList lines{m_facts.title, m_facts.badge, m_facts.note};
    for (const Fact &fact : m_facts.facts)
        lines << (isFullWidthFact(fact) ? fact.value
                                        : QStringLiteral("%1: %2").arg(fact.name, fact.value));
    lines << QString() << m_facts.source << m_facts.quoted;
    return lines.join(u'\n');
}
} // namespace Gui
