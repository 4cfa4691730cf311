// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionfindings.h"

#include "core/action/safety/verbcommand.h"
#include "core/base/shortlist.h"
#include "gui/actions/actiontext.h"
#include "gui/base/widgets.h"
#include "gui/inspector/evidence.h"
#include "gui/inspector/inspectorfacts.h"

#include <QLabel>
#include <QRegularExpression>
#include <QToolButton>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int signSize = 16;
constexpr int quotedShown = 4; // lines of each piece of evidence; the inspector has the rest

// DRBD generation identifiers are one word that is wider than the sheet. Allow breaks at colons.
QString withLineBreakHints(QString line)
{
    static const QRegularExpression longPart(QStringLiteral("(?<=\\S{15}:)(?=\\S)"));
    return line.replace(longPart, QStringLiteral("\u200B"));
}

// The first lines of XML or JSON output are not informative. The inspector shows the whole output.
QString shortenedEvidence(const QString &quoted)
{
    if (quoted.startsWith(QStringLiteral("<?xml")) || quoted.startsWith(QStringLiteral("[\n")))
        return {};
    const QStringList lines = quoted.split(u'\n', Qt::SkipEmptyParts);
    const QString kept = lines.mid(0, quotedShown).join(u'\n');
    return lines.size() > quotedShown ? kept + QStringLiteral("\n…") : kept;
}

// Ignores the evidence, like ActionPlan::sameAs().
bool planHasFinding(const Core::ActionPlan &plan, const Core::Finding &finding)
{
    return std::any_of(plan.findings.cbegin(), plan.findings.cend(), [&](const auto &candidate) {
        return candidate.id == finding.id && candidate.severity == finding.severity
            && candidate.text == finding.text;
    });
}
} // namespace

ActionFindings::ActionFindings(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme)
{
    setLayout(vbox({}));
}

void ActionFindings::showProblems(const Core::ActionPlan &plan,
                                  const std::optional<Core::ActionPlan> &before)
{
    removeRows();
    const auto isNote
        = [](const Core::Finding &candidate) { return candidate.severity == Core::Severity::Note; };
    if (!plan.query && std::ranges::all_of(plan.findings, isNote))
        addRow(Tone::Ok, textLabel(tr("Pre-checks passed")));
    for (const int i : ActionText::indexesBySeverity(plan.findings)) {
        const Core::Finding &finding = plan.findings[i];
        if (before && !planHasFinding(*before, finding)) {
            QLabel *mark = textLabel(tr("new or changed"));
            mark->setObjectName(QStringLiteral("changedMark"));
            addRow(finding)->addWidget(mark);
        } else if (!isNote(finding)) {
            addRow(finding);
        }
    }
    for (const Core::Finding &removedFinding : before ? before->findings : QList<Core::Finding>()) {
        if (!planHasFinding(plan, removedFinding))
            layout()->addWidget(
                textLabel(tr("Removed: %1").arg(Core::rendered(removedFinding.text)), "muted"));
    }
}

void ActionFindings::showDetails(const Core::ActionPlan &plan, const ClusterSource *source)
{
    removeRows();
    for (const int i : ActionText::indexesBySeverity(plan.findings)) {
        const Core::Finding &finding = plan.findings[i];
        if (source && !finding.evidence.isEmpty())
            addEvidence(*addRow(finding), finding, *source);
        else if (finding.severity == Core::Severity::Note)
            addRow(finding);
    }
}

bool ActionFindings::isEmpty() const
{
    return layout()->count() == 0;
}

void ActionFindings::removeRows()
{
    qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    m_quoted.clear();
}

QVBoxLayout *ActionFindings::addRow(Tone tone, QLabel *sentence)
{
    auto *sign = new QLabel;
    // The neutral sign is a ring, which looks like a radio button.
    sign->setPixmap(tone == Tone::Neutral
                        ? tintedIcon(QStringLiteral(":/icons/info.svg"), m_theme.colors().muted)
                              .pixmap(signSize)
                        : tonePixmap(m_theme.colors(), tone, signSize, devicePixelRatioF()));
    QVBoxLayout *text = vbox({sentence}, 4);
    auto *row = new QWidget;
    row->setLayout(hbox({{sign, 0, Qt::AlignTop}, {text, 1}}));
    row->setAccessibleName(sentence->text());
    layout()->addWidget(row);
    return text;
}

QVBoxLayout *ActionFindings::addRow(const Core::Finding &finding)
{
    const QString sentence = Core::withClusterName(Core::rendered(finding.text), m_cluster);
    // A list of a hundred guests would push the next warning out of view.
    QLabel *label = textLabel(
        Core::withClusterName(Core::rendered(Core::withShortLists(finding.text)), m_cluster));
    QVBoxLayout *text = addRow(ActionText::tone(finding.severity), label);
    if (label->text() != sentence) {
        QToolButton *showAll = linkButton();
        showAll->setText(tr("Show all"));
        connect(showAll, &QToolButton::clicked, label, [=] {
            label->setText(sentence);
            showAll->hide();
        });
        text->addWidget(showAll, 0, Qt::AlignLeft);
    }
    text->parentWidget()->setAccessibleName(
        tr("%1: %2").arg(ActionText::word(finding.severity), sentence));
    return text;
}

// Each piece of evidence is quoted once, below the worst result that it supports.
void ActionFindings::addEvidence(QVBoxLayout &row, const Core::Finding &finding,
                                 const ClusterSource &source)
{
    QStringList places;
    for (const Core::EvidenceRef &ref : finding.evidence) {
        const QString quoted = shortenedEvidence(quotedLines(ref, source));
        if (!quoted.isEmpty() && !m_quoted.contains(ref)) {
            m_quoted << ref;
            row.addWidget(makeOutputLabel(withLineBreakHints(quoted), m_theme));
        }
        const QString place = sourceLine(ref, source);
        if (places.contains(place))
            continue;
        places << place;
        row.addWidget(textLabel(place, "muted"));
    }
}
} // namespace Gui
