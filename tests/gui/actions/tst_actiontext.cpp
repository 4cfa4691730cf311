// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actiontext.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Gui;
using Core::message;

class TstActionText : public QObject
{
    Q_OBJECT
private slots:
    void aDrillThatDiffersFromItsPredictionIsNotOk()
    {
        const auto ended = [](const char *result) {
            return ActionText::outcomeStatus({Core::OutcomeKind::Done, 5, {}, message(result, {})})
                .tone;
        };
        QCOMPARE(ended("as predicted, %1"), Tone::Ok);
        QCOMPARE(ended("not as predicted, %1"), Tone::Warning);
        QCOMPARE(ended("node1 is a member"), Tone::Ok);
    }

    // Many result messages already contain a colon.
    void aHeadlineHasOneColonAtMost()
    {
        const Core::Outcome outcome{
            Core::OutcomeKind::Done, 5, {}, message("node1 says: node2 is a member")};
        QCOMPARE(ActionText::headline(outcome, {}),
                 QStringLiteral("Done — node1 says: node2 is a member"));
    }

    // A drill powered off a node that could not be powered on again.
    void theExplanationMentionsARemainingFault()
    {
        Core::Finding note;
        note.id = QStringLiteral("action.wayback");
        note.text = message("node1 stays off");
        const Core::Outcome outcome{Core::OutcomeKind::NotConfirmed, 2, {}};
        QVERIFY(ActionText::explanation(outcome, {}, {note}).contains(QStringLiteral("stays off")));
        QVERIFY(!ActionText::explanation(outcome, {}, {}).contains(QStringLiteral("stays off")));
    }
};

BINOME_TEST(TstActionText)
#include "tst_actiontext.moc"
