// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/conffindings.h"

#include "gui/actions/actiontext.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"
#include "gui/base/wrappeditems.h"

#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QTimer>

#include <algorithm>

namespace Gui
{
namespace
{
// Returns 0 if the result has no position.
int lineOf(const Core::Finding &finding)
{
    return finding.span ? finding.span->line : 0;
}

// Ignores the column, which changes with most keystrokes and is not displayed.
bool haveSameRow(const Core::Finding &a, const Core::Finding &b)
{
    return a.id == b.id && a.severity == b.severity && lineOf(a) == lineOf(b) && a.text == b.text;
}
} // namespace

ConfFindings::ConfFindings(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_summary(textLabel({}, "section")),
      m_list(new QListWidget(this)), m_reason(textLabel()), m_rule(textLabel({}, "muted")),
      m_fix(new QPushButton(this))
{
    m_list->setMinimumWidth(240); // on the list, so that a long fix can still widen the column
    wrapItems(*m_list);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    for (QLabel *label : {m_summary, m_reason, m_rule})
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    setLayout(vbox({m_summary, {m_list, 1}, m_reason, m_rule, {m_fix, 0, Qt::AlignLeft}}, 4));
    connect(m_list, &QListWidget::currentRowChanged, this, &ConfFindings::showDetail);
    connect(m_list, &QListWidget::itemClicked, this,
            [this](QListWidgetItem *item) { pick(m_list->row(item)); });
    connect(m_list, &QListWidget::itemActivated, this,
            [this](QListWidgetItem *item) { pick(m_list->row(item)); });
    connect(m_fix, &QPushButton::clicked, this, [this] {
        const Core::Finding *finding = selected();
        if (!finding || !finding->fix)
            return;
        const Core::Fix fix = *finding->fix;
        m_fixApplied = true;
        pick(m_list->currentRow()); // shows the line that changes
        emit quickFixRequested(fix);
    });
    connect(&theme, &Theme::changed, this, [this] {
        m_list->clear(); // the icons use the theme's colours
        retranslate();
    });
    whenLanguageChanges(this, [this] { retranslate(); });
}

const Core::Finding *ConfFindings::selected() const
{
    const int row = m_list->currentRow();
    return row >= 0 && row < m_findings.size() ? &m_findings[row] : nullptr;
}

// Lines move while the user types, so a result is matched by its text.
void ConfFindings::show(const QList<Core::Finding> &findings)
{
    const auto same = [](const Core::Finding &a, const Core::Finding &b) {
        return a.id == b.id && a.text == b.text;
    };
    const std::optional<Core::Finding> before
        = selected() ? std::optional(*selected()) : std::nullopt;
    fill(std::exchange(m_findings, findings));
    const auto again
        = std::find_if(m_findings.cbegin(), m_findings.cend(),
                       [&](const Core::Finding &now) { return before && same(now, *before); });
    // After a fix nothing is selected, so that a second click cannot apply another fix.
    const int fallback = m_findings.isEmpty() || m_fixApplied ? -1 : 0;
    m_list->setCurrentRow(again == m_findings.cend() ? fallback : int(again - m_findings.cbegin()));
    showDetail();
    if (!m_pendingReveal.isEmpty())
        reveal(m_pendingReveal);
    m_pendingReveal = {};
}

void ConfFindings::reveal(const Core::Message &text)
{
    const auto found = std::ranges::find(m_findings, text, &Core::Finding::text);
    if (found == m_findings.end()) {
        m_pendingReveal = text;
        return;
    }
    m_list->setCurrentRow(int(found - m_findings.begin()));
    pick(m_list->currentRow());
    m_list->setFocus();
}

void ConfFindings::selectLine(int line)
{
    for (int row = 0; row < m_findings.size(); ++row) {
        if (lineOf(m_findings[row]) == line) {
            m_list->setCurrentRow(row);
            return;
        }
    }
}

void ConfFindings::setFixable(bool fixable)
{
    m_fixable = fixable;
    m_fix->setEnabled(fixable);
    if (!fixable || m_pendingFix.isEmpty())
        return;
    // Queued, because the panel may raise the version and validate the text again first.
    QTimer::singleShot(0, this, [this] {
        if (!m_fixable || m_findings.isEmpty())
            return;
        const Core::Message text = std::exchange(m_pendingFix, {});
        if (const Core::Finding *finding = selected(); finding && finding->text == text)
            m_fix->click();
    });
}

void ConfFindings::fixWhenReady(const Core::Message &text)
{
    m_pendingFix = text;
    setFixable(m_fixable);
}

void ConfFindings::fillItem(QListWidgetItem &item, const Core::Finding &finding) const
{
    const QString where = finding.span ? tr("line %1").arg(finding.span->line) : QString();
    const QString text = Words::joined({finding.id, where}) + u'\n' + Core::rendered(finding.text);
    const QString word = ActionText::word(finding.severity);
    item.setText(text);
    item.setIcon(toneIcon(m_theme.colors(), ActionText::tone(finding.severity)));
    item.setData(Qt::AccessibleTextRole, tr("%1: %2").arg(word, text));
}

// Updates only the rows that changed; a keystroke leaves most of them as they were.
void ConfFindings::fill(const QList<Core::Finding> &before)
{
    const QSignalBlocker quiet(m_list);
    while (m_list->count() > m_findings.size())
        delete m_list->takeItem(m_list->count() - 1);
    while (m_list->count() < m_findings.size())
        m_list->addItem(new QListWidgetItem);
    for (int row = 0; row < m_findings.size(); ++row) {
        if (row >= before.size() || !haveSameRow(before[row], m_findings[row]))
            fillItem(*m_list->item(row), m_findings[row]);
    }
    m_summary->setText(summary());
}

QString ConfFindings::summary() const
{
    int errors = 0;
    int warnings = 0;
    int notes = 0;
    for (const Core::Finding &finding : m_findings)
        ++(finding.severity >= Core::Severity::Error         ? errors
               : finding.severity == Core::Severity::Warning ? warnings
                                                             : notes);
    QStringList parts;
    if (errors > 0)
        parts << tr("%n error(s)", nullptr, errors);
    if (warnings > 0)
        parts << tr("%n warning(s)", nullptr, warnings);
    if (notes > 0)
        parts << tr("%n note(s)", nullptr, notes);
    return parts.isEmpty() ? tr("No problems") : parts.join(QStringLiteral(", "));
}

void ConfFindings::showDetail()
{
    const Core::Finding *finding = selected();
    const QString reason
        = finding && !finding->reason.isEmpty() ? Core::rendered(finding->reason) : QString();
    m_reason->setText(reason);
    m_reason->setVisible(!reason.isEmpty());
    fitReasonLabel();
    m_rule->setText(finding && !finding->source.isEmpty() ? tr("Source: %1").arg(finding->source)
                                                          : QString());
    m_rule->setVisible(!m_rule->text().isEmpty());
    m_fix->setVisible(finding && finding->fix);
    m_fix->setEnabled(m_fixable);
    if (finding && finding->fix)
        m_fix->setText(tr("Fix: %1").arg(Core::rendered(finding->fix->title)));
    m_fix->setAccessibleName(m_fix->text().isEmpty() ? tr("Fix") : m_fix->text());
}

// A layout short of space shrinks its tallest item, and a clipped label cannot be scrolled.
void ConfFindings::fitReasonLabel()
{
    m_reason->setMinimumHeight(std::max(0, m_reason->heightForWidth(width())));
}

void ConfFindings::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitReasonLabel();
}

void ConfFindings::pick(int row)
{
    if (row >= 0 && row < m_findings.size() && m_findings[row].span)
        emit picked(*m_findings[row].span);
}

void ConfFindings::retranslate()
{
    m_list->setAccessibleName(tr("Check results"));
    const int row = m_list->currentRow();
    fill({});
    m_list->setCurrentRow(row);
    showDetail();
}
} // namespace Gui
