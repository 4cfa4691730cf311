// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemtypes.h"
#include "gui/help/manual.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QDirIterator>
#include <QFile>
#include <QImage>
#include <QLineEdit>
#include <QListWidget>
#include <QLocale>
#include <QRegularExpression>
#include <QTest>
#include <QTextBrowser>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QStringList languages{QStringLiteral("en"), QStringLiteral("fr")};

QStringList linesOf(const QString &chapter, const QString &language, const QString &prefix)
{
    QStringList lines = Manual::pageText(chapter, language).split(u'\n');
    lines.removeIf([&prefix](const QString &line) { return !line.startsWith(prefix); });
    return lines;
}

QStringList listedChapters(const Manual &manual)
{
    QStringList chapters;
    const auto *list = manual.findChild<QListWidget *>();
    for (int row = 0; row < list->count(); ++row)
        chapters << list->item(row)->data(Qt::UserRole).toString();
    chapters.removeAll(QString()); // the headings of the parts
    return chapters;
}

// The targets of the links, without the pictures.
QStringList linksIn(const QString &markdown)
{
    static const QRegularExpression link(uR"((?<!!)\[[^\]]*\]\(([^)]+)\))"_s);
    QStringList targets;
    for (auto found = link.globalMatch(markdown); found.hasNext();)
        targets << found.next().captured(1);
    return targets;
}

QString markedText(const Manual &manual)
{
    return manual.findChild<QTextBrowser *>()->extraSelections().value(0).cursor.selectedText();
}
} // namespace

class TstManual : public QObject
{
    Q_OBJECT
private slots:
    void cleanup() { QLocale::setDefault(QLocale::c()); }

    void everyChapterHasTheSamePartsInBothLanguages()
    {
        for (const QString &chapter : Manual::chapters()) {
            for (const QString &language : languages)
                QVERIFY2(linesOf(chapter, language, QStringLiteral("# ")).size() == 1,
                         qPrintable(language + u'/' + chapter));
            for (const QString &prefix : {QStringLiteral("## "), QStringLiteral("| "),
                                          QStringLiteral("* "), QStringLiteral("1. ")})
                QVERIFY2(linesOf(chapter, languages[0], prefix).size()
                             == linesOf(chapter, languages[1], prefix).size(),
                         qPrintable(chapter + u' ' + prefix));
        }
    }

    void theContentsListEveryPageOnceInFourParts()
    {
        for (const QString &language : languages) {
            QCOMPARE(linesOf(u"contents"_s, language, u"## "_s).size(), 4);
            QStringList listed{u"contents.md"_s};
            listed << linksIn(Manual::pageText(u"contents"_s, language));
            QCOMPARE(QStringList(listed).replaceInStrings(u".md"_s, QString()), Manual::chapters());
            listed.sort();
            QCOMPARE(listed, QDir(u":/manual/"_s + language).entryList(QDir::Files, QDir::Name));
        }
    }

    void everyPageIsReachableFromTheReadme()
    {
        QStringList reached{QDir::cleanPath(Testing::source(u"README.md"_s))};
        for (qsizetype next = 0; next < reached.size(); ++next) {
            QFile page(reached[next]);
            QVERIFY2(page.open(QIODevice::ReadOnly), qPrintable(page.fileName()));
            for (const QString &link : linksIn(QString::fromUtf8(page.readAll()))) {
                const QString file = link.section(u'#', 0, 0);
                const QString path = QDir::cleanPath(QFileInfo(page).dir().filePath(file));
                if (file.endsWith(u".md") && !reached.contains(path))
                    reached << path;
            }
        }
        QDirIterator pages(Testing::source(u"docs"_s), {u"*.md"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
        QVERIFY(pages.hasNext());
        while (pages.hasNext())
            QVERIFY2(reached.contains(QDir::cleanPath(pages.next())), qPrintable(pages.filePath()));
    }

    void everyLinkOpensItsChapterAndHeading()
    {
        for (const QString &language : languages) {
            QLocale::setDefault(QLocale(language));
            QStringList places;
            for (const QString &chapter : Manual::chapters()) {
                for (QString link : linksIn(Manual::pageText(chapter, language)))
                    places << (link.startsWith(u'#') ? chapter : QString()) + link.remove(u".md"_s);
            }
            places.sort(); // so that each chapter is laid out once
            Manual manual;
            auto *page = manual.findChild<QTextBrowser *>();
            for (const QString &place : std::as_const(places)) {
                page->setExtraSelections({});
                manual.openAt(place);
                QCOMPARE(manual.chapter(), place.section(u'#', 0, 0));
                QVERIFY2(place.contains(u'#') != markedText(manual).isEmpty(), qPrintable(place));
            }
        }
    }

    void aTaskStartsWithItsStepsAndAPicture()
    {
        constexpr int screenful = 1800; // characters
        const QStringList tasks
            = u"failed-node split-brain replace-node replace-disk migrate update "
              "power-failure alerts drill configuration"_s.split(u' ');
        for (const QString &language : languages) {
            for (const QString &task : tasks) {
                const QStringList blocks = Manual::pageText(task, language).split(u"\n\n"_s);
                const QString name = language + u'/' + task;
                QVERIFY2(blocks.value(1).startsWith(u"1. "), qPrintable(name));
                QVERIFY2(blocks.value(1).size() < screenful, qPrintable(name));
                QVERIFY2(blocks.value(2).startsWith(u"!["), qPrintable(name));
            }
        }
    }

    void everyProblemOpensItsOwnEntry()
    {
        for (const QString &language : languages) {
            QLocale::setDefault(QLocale(language));
            Manual manual;
            for (const Core::ProblemType &type : Core::problemTypes()) {
                const QString code = QString::fromLatin1(type.code);
                manual.openAt(Manual::entryOfProblem(code + u":node1"_s));
                QVERIFY2(markedText(manual).split(u", "_s).contains(code), qPrintable(code));
            }
        }
    }

    void theDetailsOfAProblemLinkToItsEntry()
    {
        Theme theme;
        SampleCluster::Source source(SampleCluster::provenSplit());
        MainWindow window(theme);
        window.addCluster(u"pair"_s, source);
        window.show();
        window.showPanel(u"diagnosis"_s);
        window.findChild<QToolButton *>(u"problemManual"_s)->click();
        const auto *manual = window.findChild<Manual *>();
        QVERIFY(manual && manual->isVisible());
        QVERIFY(markedText(*manual).contains(u"replication.splitBrain"));
        const auto *page = manual->findChild<QTextBrowser *>();
        QTRY_VERIFY(page->viewport()->rect().contains(page->cursorRect().center()));
    }

    void theListShowsThePartsOfTheContents()
    {
        const Manual manual;
        QCOMPARE(manual.chapter(), u"contents"_s);
        const auto *list = manual.findChild<QListWidget *>();
        QCOMPARE(list->item(1)->text(), u"Emergencies"_s);
        QTest::keyClick(manual.findChild<QLineEdit *>(), Qt::Key_Down);
        QCOMPARE(manual.chapter(), u"failed-node"_s);
    }

    void everyImageExistsInItsLanguage()
    {
        static const QRegularExpression picture(QStringLiteral("!\\[([^\\]]+)\\]\\(([^)]+)\\)"));
        for (const QString &language : languages) {
            for (const QString &chapter : Manual::chapters()) {
                auto found = picture.globalMatch(Manual::pageText(chapter, language));
                while (found.hasNext()) {
                    const QString name = found.next().captured(2);
                    QFile file(QStringLiteral(":/manual/%1/%2").arg(language, name));
                    QVERIFY2(QImage(file.fileName()).width() > 400, qPrintable(file.fileName()));
                    QVERIFY2(file.size() < 64 * 1024, qPrintable(name)); // all are embedded
                }
            }
        }
    }

    void everyPanelHasAScreenshot()
    {
        for (const QString &panel : MainWindow::panelIds()) {
            const QString chapter = Manual::chapterOf(panel);
            for (const QString &language : languages)
                QVERIFY2(Manual::pageText(chapter, language)
                             .contains(QStringLiteral("(pictures/%1.png)").arg(chapter)),
                         qPrintable(language + u'/' + chapter));
        }
    }

    void aPageShowsItsPicture()
    {
        Manual manual;
        manual.openAt(QStringLiteral("guests"));
        auto *document = manual.findChild<QTextBrowser *>()->document();
        const QUrl name(QStringLiteral("pictures/guests.png"));
        QVERIFY(!document->resource(QTextDocument::ImageResource, name).isNull());
    }

    // An ordinary space before French punctuation would allow a line break there.
    void frenchPunctuationFollowsANoBreakSpace()
    {
        static const QRegularExpression bare(QStringLiteral(" [:;!?»]|« |\\w'\\w"));
        static const QRegularExpression code(QStringLiteral("```.*?```|`[^`]*`"),
                                             QRegularExpression::DotMatchesEverythingOption);
        for (const QString &chapter : Manual::chapters()) {
            const QString text = Manual::pageText(chapter, QStringLiteral("fr")).remove(code);
            const auto found = bare.match(text);
            QVERIFY2(!found.hasMatch(),
                     qPrintable(chapter + u' ' + text.mid(found.capturedStart() - 20, 40)));
        }
    }

    void everyPanelHasItsChapter()
    {
        for (const QString &panel : MainWindow::panelIds())
            QVERIFY2(Manual::chapterOf(panel) != QStringLiteral("contents"), qPrintable(panel));
        QCOMPARE(Manual::chapterOf(QStringLiteral("nodes")), QStringLiteral("machines"));
        QCOMPARE(Manual::chapterOf(QString()), QStringLiteral("contents"));
    }

    void thePageIsInTheLanguageOfTheWindow()
    {
        Manual manual;
        manual.openAt(QStringLiteral("guests"));
        auto *page = manual.findChild<QTextBrowser *>();
        QVERIFY(page->toPlainText().contains(QStringLiteral("Expected state")));
        QLocale::setDefault(QLocale(QLocale::French));
        QEvent change(QEvent::LanguageChange);
        QCoreApplication::sendEvent(&manual, &change);
        QCOMPARE(manual.chapter(), QStringLiteral("guests"));
        QVERIFY(page->toPlainText().contains(QStringLiteral("État attendu")));
    }

    void aSearchListsChaptersContainingEveryWord()
    {
        Manual manual;
        manual.findChild<QLineEdit *>()->setText(QStringLiteral("FENCE_ACK_MANUAL"));
        QCOMPARE(listedChapters(manual), QStringList{QStringLiteral("failed-node")});
        manual.findChild<QLineEdit *>()->setText(QStringLiteral("fence_ack_manual StandAlone"));
        QVERIFY(listedChapters(manual).isEmpty());
        manual.openAt(QStringLiteral("journal"));
        QCOMPARE(listedChapters(manual), Manual::chapters());
        QCOMPARE(manual.chapter(), QStringLiteral("journal"));
    }

    void aSearchIgnoresAccentsAndOpensTheMatch()
    {
        QLocale::setDefault(QLocale(QLocale::French));
        Manual manual;
        manual.openAt(QStringLiteral("events"));
        manual.findChild<QLineEdit *>()->setText(QStringLiteral("noeud eteint"));
        QVERIFY(!listedChapters(manual).isEmpty());
        QVERIFY(listedChapters(manual).contains(manual.chapter()));
        const auto *page = manual.findChild<QTextBrowser *>();
        QVERIFY(!page->extraSelections().isEmpty());
        QCOMPARE(page->extraSelections().first().cursor.selectedText().toLower(),
                 QStringLiteral("nœud"));
    }

    void aLinkOpensItsChapter()
    {
        Manual manual;
        manual.show();
        QVERIFY(QTest::qWaitForWindowActive(&manual)); // shortcuts need an active window
        manual.openAt(QStringLiteral("replication"));
        emit manual.findChild<QTextBrowser *>()->anchorClicked(
            QUrl(QStringLiteral("split-brain.md")));
        QCOMPARE(manual.chapter(), QStringLiteral("split-brain"));
        QTest::keySequence(&manual, QKeySequence::Back);
        QCOMPARE(manual.chapter(), QStringLiteral("replication"));
        emit manual.findChild<QTextBrowser *>()->anchorClicked(QUrl(u"#online-verify"_s));
        QCOMPARE(markedText(manual), u"Online verify"_s);
    }

    void searchResultsAreNavigatedByKeyboard()
    {
        Manual manual;
        auto *field = manual.findChild<QLineEdit *>();
        manual.openAt(QStringLiteral("guests"));
        QTest::keyClicks(field, QStringLiteral("split brain"));
        QCOMPARE(listedChapters(manual).first(), QStringLiteral("split-brain")); // by its title
        QVERIFY(listedChapters(manual).size() > 1);
        const int before = int(listedChapters(manual).indexOf(manual.chapter()));
        QTest::keyClick(field, before > 0 ? Qt::Key_Up : Qt::Key_Down);
        QCOMPARE(manual.chapter(), listedChapters(manual)[before > 0 ? before - 1 : 1]);
    }
};

BINOME_TEST(TstManual)
#include "tst_manual.moc"
