// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/sequenceview.h"

#include "gui/base/theme.h"
#include "gui/inspector/evidence.h"

#include <QScrollBar>
#include <QTextTable>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int stepIconSize = 14;
constexpr qsizetype quotesShown = 4;
constexpr qsizetype quotedLinesShown = 12;

QTextCharFormat formatOf(const QFont &font, const QColor &color)
{
    QTextCharFormat format;
    format.setFont(font);
    format.setForeground(color);
    return format;
}

QString iconResource(Tone tone)
{
    return QStringLiteral("tone:%1").arg(int(tone));
}

bool isQuotable(const Core::EvidenceRef &evidence)
{
    return !evidence.machine.isEmpty();
}
} // namespace

SequenceView::SequenceView(const Theme &theme, QWidget *parent)
    : QTextBrowser(parent), m_theme(theme)
{
    setOpenLinks(false);
    setUndoRedoEnabled(false);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    document()->setDocumentMargin(0);
    connect(&theme, &Theme::changed, this, &SequenceView::rebuild);
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl &url) {
        const qsizetype index = url.path().toInt();
        if (!m_unfolded.remove(index))
            m_unfolded.insert(index);
        emit evidenceToggled();
    });
}

void SequenceView::setSteps(const QList<ScenarioStep> &sequence,
                            const QList<ScenarioStep> &requirements, const ClusterSource &source)
{
    const QList<ScenarioStep> steps = sequence + requirements;
    QMap<qsizetype, QList<Quote>> quotes;
    for (const qsizetype index : std::as_const(m_unfolded)) {
        QList<Core::EvidenceRef> evidence = steps.value(index).evidence;
        evidence.removeIf(std::not_fn(isQuotable));
        for (const Core::EvidenceRef &evidenceRef : evidence.mid(0, quotesShown)) {
            QStringList lines = quotedLines(evidenceRef, source).split(u'\n');
            if (lines.size() > quotedLinesShown)
                lines = lines.mid(0, quotedLinesShown) << QStringLiteral("…");
            quotes[index] << Quote{sourceLine(evidenceRef, source), lines.join(u'\n')};
        }
    }
    if (steps == m_steps && quotes == m_quotes)
        return;
    m_steps = steps;
    m_firstRequirement = sequence.size();
    m_quotes = quotes;
    rebuild();
}

void SequenceView::reset()
{
    m_unfolded.clear();
    verticalScrollBar()->setValue(0);
}

void SequenceView::rebuild()
{
    const int scrollPosition = verticalScrollBar()->value();
    const Tokens &colors = m_theme.colors();
    clear();
    for (const Tone tone : allTones)
        document()->addResource(QTextDocument::ImageResource, QUrl(iconResource(tone)),
                                tonePixmap(colors, tone, stepIconSize, devicePixelRatio()));
    QTextCursor cursor(document());
    cursor.beginEditBlock();
    writeTable(cursor, 0, m_firstRequirement);
    if (m_firstRequirement < m_steps.size()) {
        QTextBlockFormat heading;
        heading.setLeftMargin(3);
        cursor.setBlockFormat(heading);
        cursor.insertText(tr("Requirements for a restart"),
                          formatOf(m_theme.font(TextSize::Small, true), colors.muted));
        writeTable(cursor, m_firstRequirement, m_steps.size());
    }
    cursor.endEditBlock();
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(scrollPosition);
}

void SequenceView::writeTable(QTextCursor &cursor, qsizetype first, qsizetype end)
{
    if (first == end)
        return;
    enum Column { Label, Icon, Text, ColumnCount };
    constexpr int padding = 3;
    const QFont &labelFont = m_theme.font(TextSize::Body);
    int labelWidth = 0;
    for (const ScenarioStep &step : std::as_const(m_steps))
        labelWidth = std::max(labelWidth, QFontMetrics(labelFont).horizontalAdvance(step.label));
    QTextTableFormat format;
    format.setBorder(0);
    format.setBottomMargin(8);
    format.setCellSpacing(0);
    format.setCellPadding(padding);
    format.setColumnWidthConstraints(
        {QTextLength(QTextLength::FixedLength, labelWidth + 4 * padding),
         QTextLength(QTextLength::FixedLength, stepIconSize + 2 * padding), QTextLength()});
    const QTextTable *table = cursor.insertTable(int(end - first), ColumnCount, format);
    for (qsizetype index = first; index < end; ++index) {
        const ScenarioStep &step = m_steps[index];
        const int row = int(index - first);
        table->cellAt(row, Label)
            .firstCursorPosition()
            .insertText(step.label, formatOf(labelFont, m_theme.colors().muted));
        QTextImageFormat icon;
        icon.setName(iconResource(step.tone));
        icon.setWidth(stepIconSize);
        icon.setHeight(stepIconSize);
        icon.setToolTip(toneDisplayName(step.tone));
        icon.setVerticalAlignment(QTextCharFormat::AlignMiddle);
        table->cellAt(row, Icon).firstCursorPosition().insertImage(icon);
        writeStep(table->cellAt(row, Text).firstCursorPosition(), index);
    }
    cursor.movePosition(QTextCursor::End);
}

void SequenceView::writeStep(QTextCursor cursor, qsizetype index)
{
    const Tokens &colors = m_theme.colors();
    const ScenarioStep &step = m_steps[index];
    cursor.insertText(step.text + u' ', formatOf(m_theme.font(TextSize::Body), colors.text));
    // Links on successful steps would distract from the important ones.
    const bool good = step.tone == Tone::Ok || step.tone == Tone::Neutral;
    if (good || std::ranges::none_of(step.evidence, isQuotable))
        return;
    QTextCharFormat link = formatOf(m_theme.font(TextSize::Small), colors.link);
    link.setAnchor(true);
    link.setAnchorHref(QStringLiteral("evidence:%1").arg(index));
    cursor.insertText(m_quotes.contains(index) ? tr("Hide evidence") : tr("Evidence"), link);
    for (const Quote &quote : m_quotes.value(index)) {
        cursor.insertText(u'\n' + quote.source,
                          formatOf(m_theme.font(TextSize::Small), colors.muted));
        if (!quote.lines.isEmpty())
            cursor.insertText(u'\n' + quote.lines, formatOf(m_theme.fixed(), colors.text));
    }
}
} // namespace Gui
