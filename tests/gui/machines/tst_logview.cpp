// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/machines/logview.h"
#include "tests/gui/faketools.h"
#include "tests/testmain.h"

#include <QCheckBox>
#include <QFile>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct LogViewFixture {
    LogViewFixture() : view(theme, hand, node, {NodeLog::Cluster, NodeLog::System})
    {
        view.follow(NodeLog::Cluster);
        view.show();
    }
    bool waitForShownText(const QString &text)
    {
        return QTest::qWaitFor([&] { return view.shownText() == text; });
    }
    QToolButton *button(const QString &text)
    {
        for (QToolButton *button : view.findChildren<QToolButton *>()) {
            if (button->text() == text)
                return button;
        }
        return nullptr;
    }
    bool hasVisibleText(const QString &words)
    {
        return QTest::qWaitFor([&] {
            const auto labels = view.findChildren<QLabel *>();
            return std::any_of(labels.cbegin(), labels.cend(),
                               [&](const QLabel *label) { return label->text().contains(words); });
        });
    }
    const NodeName node{u"node1"_s};
    Gui::Theme theme;
    FakeTools::FakeMachineTools hand;
    LogView view;
};
} // namespace

class TstLogView : public QObject
{
    Q_OBJECT
private slots:
    void linesAppearAsTheyAreWritten();
    void linesAreBufferedWhilePaused();
    void theFilterShowsOnlyMatchingLines();
    void theSearchWrapsAround();
    void switchingLogsStopsThePreviousOne();
    void closingEndsTheProcess();
    void anEndedLogIsReportedAndCanBeResumed();
    void copyAndSaveUseTheShownLines();
    void memoryIsBounded();
};

void TstLogView::linesAppearAsTheyAreWritten()
{
    LogViewFixture viewed;
    viewed.hand.emitOutput("one\ntwo\nthr");
    QVERIFY(viewed.waitForShownText(u"one\ntwo"_s));
    viewed.hand.emitOutput("ee passwd=geheim\n");
    QVERIFY(viewed.waitForShownText(u"one\ntwo\nthree passwd=***"_s));
    QVERIFY(viewed.hasVisibleText(u"3 line"_s));
}

void TstLogView::linesAreBufferedWhilePaused()
{
    LogViewFixture viewed;
    viewed.hand.emitOutput("one\n");
    QVERIFY(viewed.waitForShownText(u"one"_s));
    viewed.button(u"Pause"_s)->click();
    viewed.hand.emitOutput("two\n");
    QVERIFY(viewed.hasVisibleText(u"2 line"_s));
    QCOMPARE(viewed.view.shownText(), u"one"_s);
    viewed.button(u"Resume"_s)->click();
    QCOMPARE(viewed.view.shownText(), u"one\ntwo"_s);
}

void TstLogView::theFilterShowsOnlyMatchingLines()
{
    LogViewFixture viewed;
    viewed.hand.emitOutput("fenced one\nrgmanager two\n");
    QVERIFY(viewed.waitForShownText(u"fenced one\nrgmanager two"_s));
    viewed.view.findChild<QLineEdit *>()->setText(u"FENCED"_s);
    viewed.view.findChild<QCheckBox *>()->setChecked(true);
    QCOMPARE(viewed.view.shownText(), u"fenced one"_s);
    viewed.hand.emitOutput("corosync three\nfenced four\n");
    QVERIFY(viewed.waitForShownText(u"fenced one\nfenced four"_s));
    viewed.view.findChild<QCheckBox *>()->setChecked(false);
    QCOMPARE(viewed.view.shownText(), u"fenced one\nrgmanager two\ncorosync three\nfenced four"_s);
}

void TstLogView::theSearchWrapsAround()
{
    LogViewFixture viewed;
    viewed.hand.emitOutput("a x\nb y\nc x\n");
    QVERIFY(viewed.waitForShownText(u"a x\nb y\nc x"_s));
    auto *words = viewed.view.findChild<QLineEdit *>();
    const auto *text = viewed.view.findChild<QPlainTextEdit *>();
    words->setText(u"x"_s);
    QList<int> found;
    for (int i = 0; i < 3; ++i) {
        QTest::keyClick(words, Qt::Key_Return);
        found << text->textCursor().selectionStart();
    }
    QCOMPARE(QSet<int>(found.cbegin(), found.cend()), (QSet<int>{2, 10}));
    words->setText(u"nothing of the kind"_s);
    QTest::keyClick(words, Qt::Key_Return);
    QVERIFY(viewed.hasVisibleText(u"Not found."_s));
}

void TstLogView::switchingLogsStopsThePreviousOne()
{
    LogViewFixture viewed;
    viewed.hand.emitOutput("one\n");
    QVERIFY(viewed.waitForShownText(u"one"_s));
    viewed.button(u"System"_s)->click();
    QCOMPARE(viewed.hand.asked.last(), std::pair(viewed.node, NodeLog::System));
    QCOMPARE(viewed.hand.open(), 1);
    QCOMPARE(viewed.view.shownText(), QString());
    QCOMPARE(viewed.view.windowTitle(), u"System log of node1"_s);
}

void TstLogView::closingEndsTheProcess()
{
    FakeTools::FakeMachineTools hand;
    Gui::Theme theme;
    auto *view = new LogView(theme, hand, NodeName(u"node1"_s), {NodeLog::Kernel});
    view->setAttribute(Qt::WA_DeleteOnClose);
    view->follow(NodeLog::Kernel);
    view->show();
    QCOMPARE(hand.open(), 1);
    view->close();
    QVERIFY(QTest::qWaitFor([&] { return hand.open() == 0; }));
}

void TstLogView::anEndedLogIsReportedAndCanBeResumed()
{
    LogViewFixture viewed;
    QVERIFY(!viewed.button(u"Follow again"_s)->isVisible());
    emit viewed.hand.streams.last()->errorData("tail: it is gone\n");
    emit viewed.hand.streams.last()->closed(1);
    QVERIFY(viewed.hasVisibleText(u"it is gone"_s));
    viewed.button(u"Follow again"_s)->click();
    QCOMPARE(viewed.hand.streams.size(), 2);
    QCOMPARE(viewed.hand.open(), 1);
    QVERIFY(!viewed.button(u"Follow again"_s)->isVisible());
}

void TstLogView::copyAndSaveUseTheShownLines()
{
    LogViewFixture viewed;
    viewed.hand.emitOutput("one\ntwo é\n");
    QVERIFY(viewed.waitForShownText(u"one\ntwo é"_s));
    viewed.button(u"Copy"_s)->click();
    QCOMPARE(QGuiApplication::clipboard()->text(), u"one\ntwo é"_s);
    const QTemporaryDir folder;
    viewed.view.save(folder.filePath(u"a.log"_s));
    QFile file(folder.filePath(u"a.log"_s));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), u"one\ntwo é\n"_s.toUtf8());
    viewed.view.save(folder.filePath(u"no/such/folder/a.log"_s));
    QVERIFY(viewed.hasVisibleText(u"cannot be written"_s));
}

void TstLogView::memoryIsBounded()
{
    LogBuffer buffer;
    QStringList lines;
    for (int i = 0; i < 25'000; ++i)
        lines << QString::number(i);
    buffer.add(lines);
    QCOMPARE(buffer.size(), LogBuffer::mostLines);
    QCOMPARE(buffer.droppedLineCount(), 15'000);
    QCOMPARE(buffer.lines().last(), u"24999"_s);
    buffer.add(QStringList(3'000, QString(4'000, u'x'))); // long lines hit the character limit
    qsizetype characters = 0;
    for (const QString &line : buffer.lines())
        characters += line.size();
    QVERIFY(characters <= LogBuffer::maxLogCharacters);
    QVERIFY(buffer.size() > 900);
}

BINOME_TEST(TstLogView)
#include "tst_logview.moc"
