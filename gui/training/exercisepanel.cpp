// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/exercisepanel.h"

#include "gui/base/actionnotice.h"
#include "gui/base/statusstyle.h"
#include "gui/base/widgets.h"
#include "gui/base/wrappeditems.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollArea>
#include <QToolButton>

#include <utility>

namespace Gui
{
namespace
{
constexpr int signSize = 16;
constexpr int minWidthForThreeColumns = 900; // px

// QRadioButton does not wrap its text.
class AnswerButton : public QRadioButton
{
public:
    explicit AnswerButton(const QString &text)
    {
        QLabel *label = textLabel(text);
        label->setAttribute(Qt::WA_TransparentForMouseEvents);
        const int indicator = QRadioButton::sizeHint().width();
        setLayout(hbox({label}, 0, {indicator + 4, 2, 0, 2}));
        setAccessibleName(text);
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    }

protected:
    bool hitButton(const QPoint &position) const override { return rect().contains(position); }
};

// Scrolls when space is short, so that nothing is clipped.
QWidget *column(std::initializer_list<LayoutEntry> parts)
{
    auto *content = new QWidget;
    content->setObjectName(QStringLiteral("panelText"));
    content->setLayout(vbox(parts, 8, {0, 4, 8, 4}));
    return makeScrollArea(content);
}
} // namespace

ExercisePanel::ExercisePanel(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_list(new QListWidget(this))
{
    setFocusProxy(m_list);
    wrapItems(*m_list);
    m_list->setMinimumWidth(216);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_details = hbox({{buildText(), 5}, {buildChecks(), 3}}, 12);
    setLayout(hbox({{m_list, 2}, {m_details, 8}}, 12, {8, 0, 8, 4}));
    connect(&theme, &Theme::changed, this, &ExercisePanel::fill);
    connect(m_list, &QListWidget::currentRowChanged, this, &ExercisePanel::choose);
    listExercises();
}

void ExercisePanel::setCluster(LabCluster cluster)
{
    if (std::exchange(m_cluster, cluster) == cluster)
        return;
    m_labStatus.reset();
    m_view = {};
    m_current = -1;
    m_solvedUnseen = false;
    listExercises();
    emit pollingRequested(isVisible());
}

void ExercisePanel::listExercises()
{
    m_chosen = 0;
    m_runs = QList<Run>(exercises(m_cluster).size());
    m_list->clear();
    m_list->addItems(QStringList(m_runs.size(), QString()));
    m_list->setCurrentRow(0);
    retranslate();
}

QWidget *ExercisePanel::buildText()
{
    m_goal = textLabel();
    m_start = new QPushButton;
    m_hint = new QPushButton;
    m_question = vbox({});
    m_feedback = new ActionNotice(m_theme);
    m_hints = vbox({});
    connect(m_start, &QPushButton::clicked, this, &ExercisePanel::start);
    connect(m_hint, &QPushButton::clicked, this, [this] {
        ++run().hints;
        fillHints();
    });
    return column({m_goal, hbox({m_start, m_hint, space}), m_question, m_feedback, m_hints, space});
}

QWidget *ExercisePanel::buildChecks()
{
    m_verdict = textLabel();
    m_verdict->setFont(m_theme.font(TextSize::Body, true));
    m_checks = vbox({}, 4);
    return column({m_verdict, m_checks, space});
}

void ExercisePanel::show(const ClusterView &view)
{
    m_view = view;
    evaluateChecks();
}

void ExercisePanel::setLabStatus(const LabTruth &truth)
{
    setCluster(truth.cluster);
    m_labStatus = truth;
    m_errorText.clear();
    evaluateChecks();
    m_start->setEnabled(startDisabledReason().isEmpty());
    m_verdict->setText(verdict());
}

void ExercisePanel::showLabError(const QString &sentence)
{
    m_errorText = sentence;
    m_verdict->setText(verdict());
}

void ExercisePanel::choose(int exercise)
{
    if (exercise < 0 || exercise >= m_runs.size())
        return;
    m_chosen = exercise;
    m_list->setCurrentRow(exercise);
    fill();
}

bool ExercisePanel::isInProgress() const
{
    return m_current >= 0 && !m_runs[m_current].solved;
}

ExercisePanel::Goals ExercisePanel::goals() const
{
    if (!isInProgress() && !m_solvedUnseen)
        return {};
    Goals current{isInProgress() ? tr("Exercise %1").arg(m_current + 1)
                                 : tr("Exercise %1 solved").arg(m_current + 1),
                  {}};
    const QList<Check> &checks = exercises(m_cluster)[m_current].checks;
    for (qsizetype i = 0; i < checks.size(); ++i)
        current.list << Goal{exerciseText(checks[i].text),
                             m_runs[m_current].progress.done.value(i)};
    return current;
}

void ExercisePanel::start()
{
    if (m_current >= 0 && !m_runs[m_current].solved)
        m_runs[m_current] = {}; // abandoned for another exercise
    m_current = m_chosen;
    run() = {};
    run().started = true;
    evaluateChecks();
    fill();
    emit pollingRequested(true);
    emit startRequested(exercise().start);
}

void ExercisePanel::evaluateChecks()
{
    if (!isInProgress() || !m_labStatus || !m_view.snapshot)
        return;
    Run &current = m_runs[m_current];
    const Progress now = evaluateProgress(exercises(m_cluster)[m_current], current.progress,
                                          {*m_labStatus, m_view, current.answer});
    if (now == current.progress)
        return;
    // Checks that pass before the incident is detected do not prove a repair.
    current.solved = now.solved() && current.progress.done.contains(false);
    current.progress = now;
    m_solvedUnseen = current.solved && !isVisible();
    if (m_solvedUnseen)
        emit pollingRequested(false);
    retranslate();
}

QString ExercisePanel::startDisabledReason() const
{
    if (!m_labStatus)
        return tr("The training cluster has not responded yet.");
    if (!isLabHealthy(*m_labStatus))
        return tr("An exercise needs a healthy cluster. Repair it first.");
    for (const StartObstacle &obstacle : exercise().obstacles) {
        if (obstacle.applies(*m_labStatus))
            return exerciseText(obstacle.text);
    }
    return {};
}

QString ExercisePanel::verdict() const
{
    const Run &run = m_runs[m_chosen];
    if (!m_errorText.isEmpty())
        return m_errorText;
    if (run.solved)
        return tr("Solved.");
    if (!run.started)
        return startDisabledReason().isEmpty() ? tr("Not started.") : startDisabledReason();
    return tr("%n goal(s) left", nullptr, int(run.progress.done.count(false)));
}

void ExercisePanel::fill()
{
    m_goal->setText(exerciseText(exercise().goal));
    m_start->setText(exercise().start.isEmpty() ? tr("Start the exercise")
                                                : tr("Start the incident"));
    m_start->setEnabled(startDisabledReason().isEmpty());
    fillQuestion();
    fillHints();
    fillChecks();
    emit goalsChanged();
}

void ExercisePanel::fillHints()
{
    clear(*m_hints);
    m_hint->setEnabled(run().hints < exercise().hints.size());
    m_hint->setText(tr("Hint (%1 of %2)").arg(run().hints).arg(exercise().hints.size()));
    for (int i = 0; i < run().hints; ++i)
        addHint(exercise().hints[i]);
}

void ExercisePanel::fillQuestion()
{
    clear(*m_question);
    showFeedback();
    if (!*exercise().question)
        return;
    m_question->addWidget(textLabel(exerciseText(exercise().question)));
    for (int i = 0; i < exercise().answers.size(); ++i) {
        auto *answer = new AnswerButton(exerciseText(exercise().answers[i].text));
        answer->setChecked(run().answer == i);
        answer->setEnabled(run().started);
        m_question->addWidget(answer);
        connect(answer, &QRadioButton::clicked, this, [this, i] {
            run().answer = i;
            showFeedback();
            evaluateChecks();
        });
    }
}

void ExercisePanel::showFeedback()
{
    if (run().answer < 0)
        return m_feedback->clear();
    const QString explanation = exerciseText(exercise().answers[run().answer].explanation);
    if (run().answer == exercise().right)
        m_feedback->show(Tone::Ok, tr("Correct answer"), explanation);
    else
        m_feedback->show(Tone::Warning, tr("Wrong answer. Try again."), explanation);
}

void ExercisePanel::addHint(const Hint &hint)
{
    m_hints->addWidget(textLabel(exerciseText(hint.text)));
    if (!*hint.command)
        return;
    QString line = commandLine(hint, m_labStatus.value_or(LabTruth()));
    if (line.startsWith(QStringLiteral("binome-lab ")) && !m_program.isEmpty())
        line.replace(0, 10, m_program);
    m_hints->addWidget(textLabel(tr("From a shell:"), "muted"));
    const QString where = *hint.machine ? QString::fromUtf8(hint.machine) : QString();
    QLabel *command = makeOutputLabel(
        QStringLiteral("%1$ %2").arg(where, QString::fromUtf8(hint.command)), m_theme);
    QToolButton *copy = linkButton();
    copy->setText(tr("Copy"));
    copy->setToolTip(line);
    connect(copy, &QToolButton::clicked, copy,
            [line] { QGuiApplication::clipboard()->setText(line); });
    m_hints->addLayout(hbox({{command, 1}, {copy, 0, Qt::AlignTop}}, -1));
}

void ExercisePanel::fillChecks()
{
    clear(*m_checks);
    m_verdict->setText(verdict());
    for (qsizetype i = 0; i < exercise().checks.size(); ++i) {
        const bool done = run().progress.done.value(i) && run().started;
        auto *sign = new QLabel;
        sign->setPixmap(tonePixmap(m_theme.colors(), done ? Tone::Ok : Tone::Unknown, signSize,
                                   devicePixelRatioF()));
        QLabel *text = textLabel(exerciseText(exercise().checks[i].text));
        text->setAccessibleDescription(done ? tr("reached") : tr("not yet"));
        m_checks->addLayout(hbox({{sign, 0, Qt::AlignTop}, {text, 1}}, -1));
    }
}

void ExercisePanel::retranslate()
{
    for (int i = 0; i < exercises(m_cluster).size(); ++i) {
        const QString title = exerciseText(exercises(m_cluster)[i].title);
        m_list->item(i)->setText(m_runs[i].solved ? tr("%1. %2 — solved").arg(i + 1).arg(title)
                                                  : tr("%1. %2").arg(i + 1).arg(title));
    }
    m_list->setAccessibleName(tr("Exercises"));
    m_details->itemAt(0)->widget()->setAccessibleName(tr("Instructions"));
    m_details->itemAt(1)->widget()->setAccessibleName(tr("Goals"));
    m_hint->setToolTip(tr("Shows the next hint. The last hints contain the solution"));
    fill();
}

void ExercisePanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_details->setDirection(width() < minWidthForThreeColumns ? QBoxLayout::TopToBottom
                                                              : QBoxLayout::LeftToRight);
}

void ExercisePanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    emit pollingRequested(true);
    if (std::exchange(m_solvedUnseen, false))
        emit goalsChanged();
}

void ExercisePanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    if (!isInProgress())
        emit pollingRequested(false);
}
} // namespace Gui
