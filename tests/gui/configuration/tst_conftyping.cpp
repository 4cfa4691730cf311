// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lint.h"
#include "core/clusterconf/secretmask.h"
#include "gui/base/theme.h"
#include "gui/configuration/confcheck.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/conffindings.h"
#include "tests/bench/conftexts.h"
#include "tests/gui/confsource.h"
#include "tests/testmain.h"

#include <QListWidget>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

// Tests that the markers and rows updated during typing match those of a fresh validation.
class TstConfTyping : public QObject
{
    Q_OBJECT
private slots:
    void marksAndRowsMatchAFreshValidation();
    void movingAFindingWithinItsLineUpdatesNoRow();
    void aLargeTextHasTheSameFindings();
    void onlyTheLatestQueuedTextIsValidated();

private:
    static ConfCheckRequest question(const QByteArray &text, quint64 change);
    static QByteArray shown(ConfEditor &editor, ConfFindings &findings);
};

ConfCheckRequest TstConfTyping::question(const QByteArray &text, quint64 change)
{
    ConfCheckRequest question;
    question.change = change;
    question.file.text = QString::fromUtf8(text);
    return question;
}

QByteArray TstConfTyping::shown(ConfEditor &editor, ConfFindings &findings)
{
    QByteArray all;
    for (int line = 1; line <= editor.lines(); ++line)
        all += QByteArray::number(editor.marksOn(line));
    const long length = editor.SendScintilla(QsciScintilla::SCI_GETLENGTH);
    for (long at = 0; at < length; ++at)
        all += QByteArray::number(qlonglong(editor.SendScintilla(
                   QsciScintilla::SCI_INDICATORALLONFOR, static_cast<unsigned long>(at))))
            + ' ';
    for (int row = 0; row < findings.list().count(); ++row)
        all += findings.list().item(row)->text().toUtf8() + '\n';
    return all;
}

void TstConfTyping::marksAndRowsMatchAFreshValidation()
{
    const Gui::Theme theme;
    ConfEditor typed(theme);
    ConfFindings typedFindings(theme);
    typed.begin(QString::fromUtf8(ConfSample::fenced(12)));
    QRandomGenerator chance(7);
    const QStringList pieces{u"\n"_s,         u"x"_s,     u"é"_s, u"passwd=\"geheim\" "_s,
                             u"1"_s,          u"<rm/>"_s, u" "_s, u"<device name=\"no\"/>"_s,
                             u"\n\n<!---->"_s};
    for (int key = 0; key < 150; ++key) {
        const QString now = typed.text();
        const int at = chance.bounded(int(now.size()));
        const bool remove = chance.bounded(3) == 0;
        const int size = remove ? std::min(chance.bounded(1, 30), int(now.size()) - at) : 0;
        typed.apply({{at, size, remove ? QString() : pieces.at(chance.bounded(pieces.size()))}});
        if (key % 10 == 9) // return to a valid text
            typed.replaceAll(QString::fromUtf8(ConfSample::fenced(12)));
        const ConfVerdict verdict = validateConfiguration(question(typed.text().toUtf8(), 1));
        const QList<TextRange> secrets = secretRanges(typed.text());
        typed.setSecrets(secrets);
        typed.showFindings(verdict.lint.findings);
        typedFindings.show(verdict.lint.findings);
        ConfEditor fresh(theme);
        ConfFindings afresh(theme);
        fresh.begin(typed.text());
        fresh.setSecrets(secrets);
        fresh.showFindings(verdict.lint.findings);
        afresh.show(verdict.lint.findings);
        QVERIFY2(shown(typed, typedFindings) == shown(fresh, afresh), qPrintable(typed.text()));
    }
}

// A change to one row would cause a layout of all rows.
void TstConfTyping::movingAFindingWithinItsLineUpdatesNoRow()
{
    const Gui::Theme theme;
    ConfFindings typedFindings(theme);
    const QByteArray text = ConfSample::fenced(12);
    typedFindings.show(validateConfiguration(question(text, 1)).lint.findings);
    const QSignalSpy changed(typedFindings.list().model(), &QAbstractItemModel::dataChanged);
    const QList<Finding> moved
        = validateConfiguration(
              question(QByteArray(text).replace("<fencedevice ", " <fencedevice "), 2))
              .lint.findings;
    QVERIFY(moved != typedFindings.findings());
    typedFindings.show(moved);
    QCOMPARE(changed.size(), 0);
    QVERIFY(moved == typedFindings.findings()); // the positions for a click are updated
    typedFindings.show(
        validateConfiguration(
            question(QByteArray(text).replace("<fencedevices", "\n<fencedevices"), 3))
            .lint.findings);
    QVERIFY(changed.size() > 0);
}

void TstConfTyping::aLargeTextHasTheSameFindings()
{
    for (const QByteArray &broken : {QByteArray("bmc7\""), QByteArray("nodeid=\"9\""),
                                     QByteArray("vmid=\"101\""), QByteArray("agent=")}) {
        const QByteArray text = BenchText::conf(300, 1'000).replace(broken, "vmid=\"100\"");
        const LintResult alone = lint(text);
        const ConfVerdict verdict = validateConfiguration(question(text, 3));
        QCOMPARE(verdict.change, quint64(3));
        QCOMPARE(verdict.lint.schemaValid, alone.schemaValid);
        QVERIFY(verdict.lint.findings == alone.findings);
        QVERIFY(alone.findings.size() > 300 || !alone.wellFormed);
    }
}

void TstConfTyping::onlyTheLatestQueuedTextIsValidated()
{
    ConfCheck check;
    QList<quint64> graded;
    connect(&check, &ConfCheck::validationFinished, this,
            [&](const ConfVerdict &verdict) { graded << verdict.change; });
    for (quint64 change = 1; change <= 20; ++change)
        check.validateText(question(BenchText::conf(200, 200), change));
    QTRY_VERIFY_WITH_TIMEOUT(!check.busy() && !graded.isEmpty(), 60'000);
    QCOMPARE(graded.last(), quint64(20));
    QCOMPARE(graded.size(), 2); // the first text, and the last queued one
}

BINOME_TEST(TstConfTyping)
#include "tst_conftyping.moc"
