// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionfindings.h"

#include "gui/actions/actiontext.h"
#include "gui/base/widgets.h"
#include "gui/inspector/evidence.h"
#include "gui/inspector/inspectorfacts.h"

#include <QLabel>
#include <QRegularExpression>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int signSize = 16;
constexpr int quotedShown = 4; // lines of each piece of evidence; the inspector has the rest

// The generations of a DRBD device are one word, wider than the dialog: it may end a line after
// each of its colons.
QString breakable(QString line)
{
    static const QRegularExpression longPart(QStringLiteral("(?<=\\S{15}:)(?=\\S)"));
    return line.replace(longPart, QStringLiteral("\u200B"));
}

// The head of XML or JSON proves nothing: where it comes from is said, the inspector has it.
QString shortened(const QString &quoted)
{
    if (quoted.startsWith(QStringLiteral("<?xml")) || quoted.startsWith(QStringLiteral("[\n")))
        return {};
    const QStringList lines = quoted.split(u'\n', Qt::SkipEmptyParts);
    const QString kept = lines.mid(0, quotedShown).join(u'\n');
    return lines.size() > quotedShown ? kept + QStringLiteral("\n…") : kept;
}

// Its evidence may move without what it says being other, as in ActionPlan::sameAs().
bool isIn(const Core::ActionPlan &plan, const Core::Finding &finding)
{
    return std::any_of(plan.findings.cbegin(), plan.findings.cend(), [&](const auto &one) {
        return one.id == finding.id && one.severity == finding.severity && one.text == finding.text;
    });
}
} // namespace

ActionFindings::ActionFindings(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme)
{
    setLayout(inColumn({}));
}

void ActionFindings::show(const Core::ActionPlan &plan,
                          const std::optional<Core::ActionPlan> &before,
                          const ClusterSource *source)
{
    qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    m_quoted.clear();
    for (const int i : ActionText::worstFirst(plan.findings))
        add(plan.findings[i], before && !isIn(*before, plan.findings[i]), source);
    if (plan.findings.isEmpty())
        layout()->addWidget(textLabel(tr("No objections.")));
    for (const Core::Finding &gone : before ? before->findings : QList<Core::Finding>()) {
        if (isIn(plan, gone))
            continue;
        QLabel *label = textLabel(tr("No longer: %1").arg(Core::rendered(gone.text)));
        label->setObjectName(QStringLiteral("muted"));
        layout()->addWidget(label);
    }
}

void ActionFindings::add(const Core::Finding &finding, bool fresh, const ClusterSource *source)
{
    auto *sign = new QLabel;
    const Tone tone = ActionText::tone(finding.severity);
    sign->setPixmap(toneSign(m_theme.colors(), tone, signSize, devicePixelRatioF()));
    const QString sentence
        = tr("%1: %2").arg(ActionText::word(finding.severity), Core::rendered(finding.text));
    QVBoxLayout *text = inColumn({textLabel(sentence)}, 4);
    if (fresh) {
        QLabel *mark = textLabel(tr("new or changed"));
        mark->setObjectName(QStringLiteral("changedMark"));
        text->addWidget(mark);
    }
    QStringList sources; // each said once
    for (const Core::EvidenceRef &ref : source ? finding.evidence : QList<Core::EvidenceRef>()) {
        const QString quoted = shortened(quotedLines(ref, *source));
        if (!quoted.isEmpty() && !m_quoted.contains(ref)) { // once, below the worst that it proves
            m_quoted << ref;
            text->addWidget(quotedLabel(breakable(quoted), m_theme));
        }
        const QString place = sourceLine(ref, *source);
        if (sources.contains(place))
            continue;
        sources << place;
        text->addWidget(textLabel(place, "muted"));
    }
    auto *row = new QWidget;
    row->setLayout(inRow({{sign, 0, Qt::AlignTop}, {text, 1}}));
    row->setAccessibleName(sentence);
    layout()->addWidget(row);
}
} // namespace Gui
