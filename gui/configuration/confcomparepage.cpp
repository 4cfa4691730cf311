// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confcomparepage.h"

#include "core/base/whendone.h"
#include "core/clusterconf/conftext.h"
#include "core/clusterconf/redactedconf.h"
#include "gui/base/languagechange.h"
#include "gui/base/switcher.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"
#include "gui/configuration/confdiffview.h"
#include "gui/configuration/confmeaning.h"

#include <QComboBox>
#include <QLabel>
#include <QStackedWidget>
#include <QThreadPool>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int startDelay = 150; // ms; avoids comparing on every keystroke

QString decodeConfText(const QByteArray &bytes)
{
    return Core::ConfText::fromBytes(bytes).text;
}
} // namespace

ConfComparePage::ConfComparePage(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme)
{
    build();
    m_startTimer.setSingleShot(true);
    m_startTimer.setInterval(startDelay);
    connect(&m_startTimer, &QTimer::timeout, this, &ConfComparePage::start);
    whenLanguageChanges(this, [this] { retranslate(); });
}

void ConfComparePage::build()
{
    m_from = new QLabel(this);
    m_to = new QLabel(this);
    for (const auto &[box, label] : {std::pair{&m_before, m_from}, std::pair{&m_after, m_to}}) {
        *box = new QComboBox(this);
        (*box)->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        (*box)->setMinimumContentsLength(16);
        label->setBuddy(*box);
        connect(*box, &QComboBox::activated, this, [this] {
            m_requestedSides
                = {m_before->currentData().toString(), m_after->currentData().toString()};
            refresh();
        });
    }
    m_modes = new Switcher(4, this);
    connect(m_modes, &Switcher::chosen, this, [this](int mode) { setMode(Mode(mode)); });
    m_summary = textLabel();
    m_lines = new ConfDiffView(m_theme, this);
    m_meaning = new ConfMeaning(m_theme, this);
    m_views = new QStackedWidget(this);
    m_views->addWidget(m_lines);
    m_views->addWidget(m_meaning);
    setLayout(vbox(
        {hbox({m_from, {m_before, 1}, m_to, {m_after, 1}, m_modes}), m_summary, {m_views, 1}}, 4));
}

// ---- choice of sides

void ConfComparePage::setSides(const QList<ConfSide> &sides)
{
    m_sides = sides;
    for (QComboBox *box : {m_before, m_after}) {
        box->clear();
        for (const ConfSide &side : sides)
            box->addItem(side.name, side.id);
    }
    choose();
    refresh();
}

void ConfComparePage::setConcurrent(const std::optional<std::array<QByteArray, 3>> &texts)
{
    const bool isNewConflict = texts.has_value() && !m_concurrent.has_value();
    m_concurrent = texts;
    retranslate();
    if (isNewConflict)
        setMode(Mode::ThreeWays);
    else if (!texts && mode() == Mode::ThreeWays)
        setMode(Mode::SideBySide);
    else
        refresh();
}

// A requested side may appear later, while its file is still being read.
void ConfComparePage::choose()
{
    m_before->setCurrentIndex(std::max(0, m_before->findData(m_requestedSides.first)));
    m_after->setCurrentIndex(std::max(0, m_after->findData(m_requestedSides.second)));
}

void ConfComparePage::compare(const QString &before, const QString &after)
{
    m_requestedSides = {before, after};
    choose();
    if (mode() == Mode::ThreeWays)
        m_modes->choose(int(Mode::SideBySide));
    refresh();
}

ConfComparePage::Mode ConfComparePage::mode() const
{
    return Mode(m_modes->choice());
}

void ConfComparePage::setMode(Mode mode)
{
    m_modes->choose(int(mode));
    const bool isThreeWay = mode == Mode::ThreeWays;
    for (QWidget *part : std::initializer_list<QWidget *>{m_before, m_after, m_from, m_to})
        part->setEnabled(!isThreeWay);
    m_views->setCurrentWidget(mode == Mode::Meaning ? static_cast<QWidget *>(m_meaning) : m_lines);
    refresh();
}

const ConfSide *ConfComparePage::chosen(const QComboBox *box) const
{
    const auto side = std::find_if(m_sides.begin(), m_sides.end(), [&](const ConfSide &candidate) {
        return candidate.id == box->currentData().toString();
    });
    return side == m_sides.end() ? nullptr : &*side;
}

void ConfComparePage::refresh()
{
    m_stale = true;
    ++m_latestRequest;
    if (!isVisible())
        return;
    m_busy = true;
    m_startTimer.start();
}

void ConfComparePage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_stale)
        refresh();
}

// ---- the comparison

void ConfComparePage::start()
{
    m_stale = false;
    if (mode() == Mode::ThreeWays) {
        if (m_concurrent)
            runComparison({tr("my draft"), tr("original"), tr("cluster version")},
                          {(*m_concurrent)[1], (*m_concurrent)[0], (*m_concurrent)[2]});
        else
            showComparison({}, {});
        return;
    }
    const ConfSide *before = chosen(m_before);
    const ConfSide *after = chosen(m_after);
    if (before && after)
        fetch({*before, *after}, {});
    else
        showComparison({}, {});
}

// Fetches the texts one after the other; reading from a node takes a moment.
void ConfComparePage::fetch(const QList<ConfSide> &requestedSides, QList<QByteArray> texts)
{
    if (texts.size() == requestedSides.size()) {
        const bool masked = std::any_of(requestedSides.begin(), requestedSides.end(),
                                        [](const ConfSide &side) { return side.masked; });
        QStringList titles;
        for (const ConfSide &side : requestedSides)
            titles << side.name;
        for (QByteArray &text : texts)
            text = masked ? Core::redactedConf(text).text : text;
        runComparison(titles, texts);
        return;
    }
    Core::whenDone(requestedSides.at(texts.size()).text(), this,
                   [this, requestedSides, texts,
                    requestId = m_latestRequest](const Core::Expected<QByteArray> &text) {
                       if (requestId != m_latestRequest) // superseded by a newer request
                           return;
                       if (!text)
                           return fail(text.error());
                       fetch(requestedSides, texts + QList<QByteArray>{*text});
                   });
}

ConfComparePage::Answer ConfComparePage::computeComparison(Mode mode,
                                                           const QList<QByteArray> &texts)
{
    Answer answer;
    if (mode == Mode::ThreeWays) {
        answer.rows = threeWayDiff(decodeConfText(texts[1]), decodeConfText(texts[0]),
                                   decodeConfText(texts[2]));
        return answer;
    }
    if (const auto changes = Core::changesBetween(texts[0], texts[1]))
        answer.changes = *changes;
    answer.rows = mode == Mode::Unified
        ? unified(decodeConfText(texts[0]), decodeConfText(texts[1]))
        : sideBySide(decodeConfText(texts[0]), decodeConfText(texts[1]));
    return answer;
}

void ConfComparePage::runComparison(const QStringList &titles, const QList<QByteArray> &texts)
{
    const auto future
        = QtFuture::makeReadyFuture(mode()).then(QThreadPool::globalInstance(), [texts](Mode mode) {
              return computeComparison(mode, texts);
          });
    Core::whenDone(future, this, [this, titles, requestId = m_latestRequest](const Answer &answer) {
        if (requestId == m_latestRequest)
            showComparison(titles, answer);
    });
}

void ConfComparePage::showComparison(const QStringList &titles, const Answer &answer)
{
    m_answer = answer;
    m_answered = !titles.isEmpty();
    m_busy = false;
    m_lines->setRows(answer.rows, titles);
    m_meaning->setChanges(answer.changes.value_or(QList<Core::ConfChange>()));
    showSummary();
    emit compared();
}

void ConfComparePage::fail(const Core::Error &error)
{
    showComparison({}, {});
    m_summary->setText(Core::rendered(error.what));
}

QString ConfComparePage::summary() const
{
    return m_summary->text();
}

// ---- texts

void ConfComparePage::showSummary()
{
    if (!m_answered) {
        m_summary->setText(tr("Nothing to compare yet."));
        return;
    }
    const DiffRows &rows = m_answer.rows;
    const auto lines = std::count_if(rows.begin(), rows.end(), [](const DiffRow &row) {
        return std::any_of(row.cells.begin(), row.cells.end(), [](const DiffCell &cell) {
            return cell.kind == DiffKind::Removed || cell.kind == DiffKind::Added
                || cell.kind == DiffKind::Changed;
        });
    });
    const auto conflicts
        = std::count_if(rows.begin(), rows.end(), [](const DiffRow &row) { return row.conflict; });
    QStringList parts{lines == 0 ? tr("identical") : tr("%n line(s) differ", nullptr, int(lines))};
    if (mode() == Mode::ThreeWays)
        parts << (conflicts == 0 ? tr("no conflict")
                                 : tr("%n in conflict", nullptr, int(conflicts)));
    else if (!m_answer.changes)
        parts << tr("one version is not well-formed, so the settings cannot be compared");
    else if (m_answer.changes->isEmpty())
        parts << tr("same settings");
    else
        parts << tr("%n setting(s) changed", nullptr, int(m_answer.changes->size()));
    m_summary->setText(Words::joined(parts));
}

void ConfComparePage::retranslate()
{
    m_from->setText(tr("From"));
    m_to->setText(tr("To"));
    m_before->setAccessibleName(tr("Version to compare from"));
    m_after->setAccessibleName(tr("Version to compare to"));
    m_modes->setTexts(
        {tr("Side by side"), tr("Unified"), tr("Settings"), tr("Draft and cluster version")});
    m_modes->setChoiceVisible(int(Mode::ThreeWays), m_concurrent.has_value());
    m_lines->setAccessibleName(tr("Differences by line"));
    showSummary();
}
} // namespace Gui
