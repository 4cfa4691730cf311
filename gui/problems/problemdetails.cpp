// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/problems/problemdetails.h"

#include "core/model/health/verdicts.h"
#include "gui/base/clustersource.h"
#include "gui/base/languagechange.h"
#include "gui/base/selectabletext.h"
#include "gui/base/widgets.h"
#include "gui/inspector/evidence.h"
#include "gui/problems/problemwords.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
constexpr qsizetype effectsListed = 5;
constexpr qsizetype outputsQuoted = 6;

struct ProblemQuotes {
    QString lines;
    QString sources;
};

ProblemQuotes collectProblemEvidence(const Core::Problem &problem, const ClusterSource &source)
{
    QList<Core::EvidenceRef> distinct;
    Core::addEvidence(distinct, problem.evidence);
    QStringList quotes;
    QStringList sources;
    int more = 0;
    for (const Core::EvidenceRef &ref : std::as_const(distinct)) {
        if (quotes.size() == outputsQuoted) {
            ++more;
            continue;
        }
        const QString lines = quotedLines(ref, source);
        if (lines.isEmpty())
            continue;
        // Without the age, which would reset the scroll position every second.
        const QString heading = u"[%1] %2\n"_s.arg(ref.machine.text(), probeName(ref.probe));
        quotes << (distinct.size() > 1 ? QString(heading + lines) : lines);
        sources << sourceLine(ref, source);
    }
    sources.removeDuplicates();
    if (more > 0)
        sources << ProblemDetails::tr("and %n more", nullptr, more);
    return {quotes.join(u"\n\n"_s), sources.join(u'\n')};
}

QString problemListText(const Core::Problems &problems)
{
    QStringList lines;
    for (const Core::Problem &problem : problems.mid(0, effectsListed))
        lines << u"• "_s + problemTitle(problem);
    const int more = int(problems.size() - effectsListed);
    if (more > 0)
        lines << ProblemDetails::tr("and %n more", nullptr, more);
    return lines.join(u'\n');
}

QString joinedParagraphs(QStringList paragraphs)
{
    paragraphs.removeAll(QString());
    return paragraphs.join(u'\n');
}
} // namespace

ProblemDetails::Section::Section(const QString &name)
    : heading(textLabel({}, "section")), text(new SelectableText)
{
    text->setObjectName(name);
}

void ProblemDetails::Section::show(const QString &content) const
{
    text->setText(content);
    heading->setVisible(!content.isEmpty());
    text->setVisible(!content.isEmpty());
}

ProblemDetails::ProblemDetails(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_title(textLabel({}, "title")), m_text(new SelectableText),
      m_cause(u"problemCause"_s), m_effect(u"problemEffect"_s), m_steps(u"problemFix"_s),
      m_fold(linkButton()), m_folded(new QWidget), m_ids(textLabel({}, "muted")),
      m_evidence(makeOutputTextEdit(theme)), m_source(textLabel({}, "muted")),
      m_incident(linkButton()), m_manual(linkButton()), m_accept(new QPushButton),
      m_abandon(new QPushButton), m_fix(new QPushButton)
{
    setObjectName(u"panelCard"_s);

    m_manual->setObjectName(u"problemManual"_s);
    m_accept->setObjectName(u"acceptProblem"_s);
    m_abandon->setObjectName(u"abandonJob"_s);
    m_abandon->hide();
    m_fix->setObjectName(u"fixProblem"_s);
    m_fix->setProperty("role", u"primary"_s);
    m_text->setObjectName(u"problemText"_s);
    m_ids->setObjectName(u"problemIds"_s);
    m_ids->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_fold->setObjectName(u"problemEvidence"_s);
    m_fold->setCheckable(true);
    m_folded->setLayout(vbox({m_ids, {m_evidence, 1}, m_source}, 8));
    m_folded->hide();
    auto *content = new QWidget;
    content->setObjectName(u"panelText"_s);
    content->setLayout(vbox({m_title,
                             m_text,
                             m_cause.heading,
                             m_cause.text,
                             m_effect.heading,
                             m_effect.text,
                             m_steps.heading,
                             m_steps.text,
                             hbox({m_incident, m_manual, space}, 8),
                             hbox({m_fold, space}, 8),
                             {m_folded, 4},
                             space},
                            8));
    QScrollArea *area = makeScrollArea(content);
    area->setFocusPolicy(Qt::NoFocus);
    setLayout(vbox({{area, 1}, hbox({m_accept, space, m_abandon, m_fix}, 4)}, 8, {12, 12, 12, 12}));
    whenLanguageChanges(this, [this] {
        m_cause.heading->setText(tr("Cause"));
        m_effect.heading->setText(tr("Effect"));
        m_steps.heading->setText(tr("Next step"));
        updateFold();
        m_evidence->setAccessibleName(tr("Evidence"));
        m_incident->setText(tr("View incident"));
        m_manual->setText(tr("View in the manual"));
        m_accept->setText(tr("Accept…"));
        m_abandon->setText(tr("Abandon…"));
        m_fix->setText(tr("Fix"));
    });
    connect(m_fold, &QToolButton::toggled, this, &ProblemDetails::updateFold);
    connect(m_abandon, &QPushButton::clicked, this, &ProblemDetails::abandonRequested);
    connect(m_fix, &QPushButton::clicked, this, &ProblemDetails::fixRequested);
    connect(m_manual, &QToolButton::clicked, this, &ProblemDetails::manualRequested);
    connect(m_incident, &QToolButton::clicked, this,
            [this] { emit incidentRequested(m_incidentId); });
    connect(m_accept, &QPushButton::clicked, this, [this] {
        if (m_isAccepted)
            emit reopenRequested();
        else
            emit acceptRequested();
    });
}

void ProblemDetails::updateFold()
{
    m_fold->setText(m_fold->isChecked() ? tr("Hide the evidence") : tr("Show the evidence"));
    m_folded->setVisible(m_fold->isChecked());
}

void ProblemDetails::show(const Core::ProblemRow &row, const ClusterSource &source,
                          const QString &incident)
{
    Core::Problem problem = row.lead();
    for (const Core::Problem &member : row.members)
        Core::addEvidence(problem.evidence, member.evidence);
    m_incidentId = incident;
    m_isAccepted = problem.acceptance.has_value();
    m_title->setText(problemTitle(problem));
    const bool repeatsCause = problem.consequence == problem.cause;
    const QString consequence = repeatsCause ? QString() : Core::rendered(problem.consequence);
    const bool hasCause = !problem.cause.isEmpty();
    m_text->setText(joinedParagraphs(
        {hasCause ? QString() : consequence,
         problem.acceptance ? acceptanceSentence(*problem.acceptance) : QString()}));
    m_text->setVisible(!m_text->text().isEmpty());
    m_cause.show(Core::rendered(problem.cause));
    m_effect.show(
        joinedParagraphs({hasCause ? consequence : QString(), problemListText(row.effects)}));
    m_steps.show(nextStepText(problem));
    QStringList ids{tr("ID: %1").arg(row.id)};
    if (row.members.size() > 1)
        ids << tr("This includes:") << problemListText(row.members);
    m_ids->setText(ids.join(u'\n'));

    const auto [lines, sources] = collectProblemEvidence(problem, source);
    if (lines != m_evidence->toPlainText())
        m_evidence->setPlainText(lines);
    m_source->setText(sources);
    for (QWidget *part : std::initializer_list<QWidget *>{m_evidence, m_source})
        part->setVisible(!lines.isEmpty());

    m_incident->setVisible(!m_incidentId.isEmpty());
    m_accept->setText(m_isAccepted ? tr("Reopen") : tr("Accept…"));
    m_accept->setVisible(!source.replay());
    m_fix->setText(primaryProblemFix(fixableMemberOf(row)).text);
    m_abandon->setVisible(problem.remedy == Core::Remedy::ResumeJob
                          || problem.kind == Core::ProblemKind::RepairUnfinished);
    m_fix->setVisible(!m_fix->text().isEmpty());
}
} // namespace Gui
