// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confeditormarks.h"

#include "gui/actions/actiontext.h"
#include "gui/configuration/confeditor.h"

#include <QMap>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int coverIndicator = 12;
constexpr int opaque = 255;
constexpr Core::Severity severities[]{Core::Severity::Note, Core::Severity::Warning,
                                      Core::Severity::Error, Core::Severity::Blocker};

// Indicators 0 to 7 are reserved for lexers.
constexpr int waveIndicator(Core::Severity severity)
{
    return 8 + int(severity);
}
} // namespace

ConfEditorMarks::ConfEditorMarks(QsciScintilla &editor) : m_editor(editor)
{
    m_editor.SendScintilla(QsciScintilla::SCI_INDICSETSTYLE, coverIndicator,
                           QsciScintilla::INDIC_FULLBOX);
    m_editor.SendScintilla(QsciScintilla::SCI_INDICSETALPHA, coverIndicator, opaque);
    m_editor.SendScintilla(QsciScintilla::SCI_INDICSETOUTLINEALPHA, coverIndicator, opaque);
    m_editor.SendScintilla(QsciScintilla::SCI_INDICSETUNDER, coverIndicator, 0L);
    for (const Core::Severity severity : severities)
        m_editor.SendScintilla(QsciScintilla::SCI_INDICSETSTYLE, waveIndicator(severity),
                               QsciScintilla::INDIC_SQUIGGLE);
}

void ConfEditorMarks::restyle(const Tokens &colors)
{
    for (const Core::Severity severity : severities) {
        const Tone tone = ActionText::tone(severity);
        m_editor.markerDefine(tonePixmap(colors, tone, signSize, 1), int(severity));
        m_editor.setIndicatorForegroundColor(toneMark(colors, tone), waveIndicator(severity));
    }
    m_editor.setIndicatorForegroundColor(colors.muted, coverIndicator);
    m_editor.setIndicatorOutlineColor(colors.muted, coverIndicator);
}

QList<ConfEditorMarks::ByteRange> ConfEditorMarks::markedRanges(int indicator) const
{
    QList<ByteRange> existingRanges;
    const long length = m_editor.SendScintilla(QsciScintilla::SCI_GETLENGTH);
    for (long at = 0, end = 0; at < length; at = end) {
        end = m_editor.SendScintilla(QsciScintilla::SCI_INDICATOREND,
                                     static_cast<unsigned long>(indicator), at);
        if (end <= at) // the indicator was never used
            break;
        if (m_editor.SendScintilla(QsciScintilla::SCI_INDICATORVALUEAT,
                                   static_cast<unsigned long>(indicator), at)
            != 0)
            existingRanges << ByteRange{at, end};
    }
    return existingRanges;
}

// Scintilla moves indicators with the text, so most keystrokes leave them correct. They are then
// left untouched, to avoid a full repaint.
void ConfEditorMarks::mark(int indicator, QList<ByteRange> newRanges)
{
    std::sort(newRanges.begin(), newRanges.end());
    QList<ByteRange> mergedRanges; // Scintilla merges adjacent ranges
    for (const auto &[from, end] : std::as_const(newRanges)) {
        if (end > from && !mergedRanges.isEmpty() && from <= mergedRanges.last().second)
            mergedRanges.last().second = std::max(mergedRanges.last().second, end);
        else if (end > from)
            mergedRanges << ByteRange{from, end};
    }
    if (markedRanges(indicator) == mergedRanges)
        return;
    m_editor.SendScintilla(QsciScintilla::SCI_SETINDICATORCURRENT,
                           static_cast<unsigned long>(indicator));
    m_editor.SendScintilla(QsciScintilla::SCI_INDICATORCLEARRANGE, 0UL,
                           m_editor.SendScintilla(QsciScintilla::SCI_GETLENGTH));
    for (const auto &[from, end] : std::as_const(mergedRanges))
        m_editor.SendScintilla(QsciScintilla::SCI_INDICATORFILLRANGE,
                               static_cast<unsigned long>(from), end - from);
}

long ConfEditorMarks::positionOf(const Core::TextSpan &span) const
{
    const int line = std::clamp(span.line - 1, 0, std::max(0, m_editor.lines() - 1));
    return m_editor.SendScintilla(QsciScintilla::SCI_POSITIONFROMLINE,
                                  static_cast<unsigned long>(line))
        + size(m_editor.text(line).left(std::max(0, span.column - 1)));
}

void ConfEditorMarks::show(const QList<Core::Finding> &findings)
{
    QList<unsigned> signs(m_editor.lines()); // severities as bits
    QMap<Core::Severity, QList<ByteRange>> waves;
    for (const Core::Finding &finding : findings) {
        if (!finding.span || finding.span->line < 1 || finding.span->line > signs.size())
            continue;
        const int line = finding.span->line - 1;
        signs[line] |= 1U << unsigned(finding.severity);
        const QString markedText
            = m_editor.text(line).mid(std::max(0, finding.span->column - 1), finding.span->length);
        const long from = positionOf(*finding.span);
        waves[finding.severity] << ByteRange{from, from + size(markedText.trimmed())};
    }
    for (const Core::Severity severity : severities)
        mark(waveIndicator(severity), waves.value(severity));
    const auto existingRanges = [this](int line) { return m_editor.markersAtLine(line) & 0b1111U; };
    for (int line = 0; line < signs.size(); ++line) {
        while ((existingRanges(line) & ~signs[line]) != 0)
            m_editor.markerDelete(line); // a joined line can have the same marker twice
        if (const unsigned missing = signs[line] & ~existingRanges(line))
            m_editor.SendScintilla(QsciScintilla::SCI_MARKERADDSET,
                                   static_cast<unsigned long>(line), long(missing));
    }
}

void ConfEditorMarks::maskSecrets(const QList<Core::TextRange> &secrets)
{
    QList<ByteRange> covers;
    const QString text = m_editor.text();
    long position = 0;
    qsizetype at = 0;
    for (const Core::TextRange &secret : secrets) {
        if (secret.end() > text.size())
            break;
        position += size(QStringView(text).sliced(at, secret.start - at));
        const long end = position + size(QStringView(text).sliced(secret.start, secret.size));
        covers << ByteRange{position, end};
        position = end;
        at = secret.end();
    }
    mark(coverIndicator, covers);
}

bool ConfEditorMarks::isMasked(long position) const
{
    return m_editor.SendScintilla(QsciScintilla::SCI_INDICATORVALUEAT, coverIndicator, position)
        != 0;
}
} // namespace Gui
