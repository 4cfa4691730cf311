// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/exercise.h"
#include "gui/training/exercisetable.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using Seen = bool (*)(const Gui::LabTruth &);
Q_DECLARE_METATYPE(Seen)

using namespace Gui;
using namespace Qt::StringLiterals;

// Solves each training exercise on a running lab by typing the commands from its hints.
class TstExercises : public QObject
{
    Q_OBJECT
private slots:
    void hintsSolveTheExerciseAndLeaveTheLabHealthy_data();
    void hintsSolveTheExerciseAndLeaveTheLabHealthy();
    void cleanup();

private:
    static const Exercise *named(const QByteArray &id);
    void begin(const Exercise &exercise);
    bool labStatusMatches(const std::function<bool(const LabTruth &)> &so);
    bool needsManualRepair(const QString &resource);
    bool typed(const Hint &hint);
    bool isExerciseSolved(const Exercise &exercise); // evaluates the current state
    QString missing(const Exercise &exercise) const;

    std::unique_ptr<Testing::OpenLab> m_lab;
    Progress m_progress;
    QByteArray m_refusals; // distinct errors of the last hint
};

bool TstExercises::labStatusMatches(const std::function<bool(const LabTruth &)> &so)
{
    if (!m_lab->lab({u"status"_s, u"--json"_s}))
        return false;
    const auto truth = parseLabStatus(m_lab->lastOutput());
    return truth && so(*truth);
}

bool TstExercises::needsManualRepair(const QString &resource)
{
    if (!m_lab->lab({u"status"_s, u"--json"_s}))
        return false;
    int sides = 0;
    const QJsonObject status = QJsonDocument::fromJson(m_lab->lastOutput()).object();
    for (const QJsonValue side : status["replication"_L1].toArray()) {
        if (side["resource"_L1].toString() == resource)
            sides += side["connection"_L1].toString() == "StandAlone"_L1 ? 1 : 0;
    }
    return sides == 2;
}

// Repeats the command until it is accepted, as a user would after an error.
bool TstExercises::typed(const Hint &hint)
{
    if (!*hint.command)
        return true;
    QString line;
    if (!labStatusMatches([&](const LabTruth &truth) {
            line = commandLine(hint, truth);
            return true;
        }))
        return false;
    if (!*hint.machine)
        return m_lab->lab(line.split(u' ').mid(1));
    m_refusals.clear();
    return m_lab->waitForLabState([this, &line] {
        QProcess shell;
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(u"sh"_s, {u"-c"_s, line});
        if (shell.waitForFinished(30'000) && shell.exitCode() == 0)
            return true;
        if (const QByteArray shellOutput = shell.readAll(); !m_refusals.contains(shellOutput))
            m_refusals += shellOutput;
        return false;
    });
}

bool TstExercises::isExerciseSolved(const Exercise &exercise)
{
    const ClusterView view = viewOf(m_lab->snapshot());
    return labStatusMatches([&](const LabTruth &truth) {
        m_progress = evaluateProgress(exercise, m_progress, {truth, view, exercise.right});
        return m_progress.solved();
    });
}

QString TstExercises::missing(const Exercise &exercise) const
{
    QStringList texts;
    for (qsizetype i = 0; i < m_progress.done.size(); ++i) {
        if (!m_progress.done[i])
            texts << QString::fromUtf8(exercise.checks[i].text);
    }
    return texts.join(u'\n');
}

const Exercise *TstExercises::named(const QByteArray &id)
{
    for (const Exercise &exercise : exercises()) {
        if (exercise.id == id)
            return &exercise;
    }
    return nullptr;
}

void TstExercises::hintsSolveTheExerciseAndLeaveTheLabHealthy_data()
{
    QTest::addColumn<QByteArray>("id");
    QTest::addColumn<Seen>("noticed"); // the incident must happen before the repair
    const auto row
        = [](const char *id, Seen noticed) { QTest::newRow(id) << QByteArray(id) << noticed; };
    row("replication", [](const LabTruth &truth) { return !areReplicasInSync(truth); });
    row("plug", [](const LabTruth &truth) { return truth.machines[u"node2"_s].victims == 1; });
    row("splitbrain", [](const LabTruth &truth) { return !areReplicasInSync(truth); });
    row("quorum", [](const LabTruth &truth) { return !truth.machines[u"node1"_s].quorumDisk; });
    row("eth0", [](const LabTruth &truth) { return !truth.machines[u"node1"_s].up; });
}

void TstExercises::begin(const Exercise &exercise)
{
    m_lab = std::make_unique<Testing::OpenLab>();
    QVERIFY2(m_lab->up(), m_lab->lastOutput().constData());
    QVERIFY(m_lab->settled());
    QVERIFY(labStatusMatches(isLabHealthy));
    m_progress = {};
    for (const LabStep &step : exercise.start) {
        const QDeadlineTimer due(step.after / 10); // the lab runs at ten times real speed
        QVERIFY(m_lab->within([&due] { return due.hasExpired(); }));
        QVERIFY2(m_lab->lab(QStringList{u"do"_s} + step.event), m_lab->lastOutput().constData());
    }
}

void TstExercises::hintsSolveTheExerciseAndLeaveTheLabHealthy()
{
    QFETCH(QByteArray, id);
    QFETCH(Seen, noticed);
    const Exercise *exercise = named(id);
    QVERIFY(exercise);
    begin(*exercise);
    QVERIFY(m_lab->waitForLabState([&] { return labStatusMatches(noticed); }));
    QVERIFY(!isExerciseSolved(*exercise));
    for (const Hint &hint : exercise->hints) {
        // A side that is Secondary at reconnection resyncs by itself (after-sb-1pri), and the rest
        // of the line then always fails. So wait until both are StandAlone, as the hint says.
        const QString line = QString::fromUtf8(hint.command);
        if (line.contains("--discard-my-data"_L1))
            QVERIFY(
                m_lab->waitForLabState([&] { return needsManualRepair(line.section(u' ', -1)); }));
        QVERIFY2(typed(hint), QByteArray(hint.command + ('\n' + m_refusals)).constData());
        isExerciseSolved(*exercise);
    }
    QVERIFY2(m_lab->waitForLabState([&] { return isExerciseSolved(*exercise); }),
             qPrintable(missing(*exercise)));
    QVERIFY(m_lab->waitForLabState([&] { return labStatusMatches(isLabHealthy); }));
}

void TstExercises::cleanup()
{
    m_lab.reset();
}

BINOME_TEST(TstExercises)
#include "tst_exercises.moc"
