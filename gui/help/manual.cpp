// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/help/manual.h"

#include "gui/base/foldedtext.h"
#include "gui/base/languagechange.h"
#include "gui/base/searchkeys.h"
#include "gui/base/widgets.h"

#include <QFile>
#include <QLineEdit>
#include <QListWidget>
#include <QLocale>
#include <QRegularExpression>
#include <QShortcut>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextDocument>
#include <QTextList>
#include <QTextTable>

namespace Gui
{
namespace
{
constexpr int idRole = Qt::UserRole;
constexpr int chaptersWidth = 264; // px, like the sizes below
constexpr qreal manualCellPadding = 6;
constexpr qreal manualLineSpacing = 4;
constexpr qreal paragraphSpacing = 12;

QString windowLanguage()
{
    return QLocale().language() == QLocale::French ? QStringLiteral("fr") : QStringLiteral("en");
}

struct ContentsPart {
    QString title; // empty for the part that holds the contents page itself
    QStringList chapters;
};

QList<ContentsPart> contentsParts(const QString &language)
{
    static const QRegularExpression entry(QStringLiteral(R"(^## (.+)$|\]\(([\w-]+)\.md\))"),
                                          QRegularExpression::MultilineOption);
    const QString contents = QStringLiteral("contents");
    QList<ContentsPart> parts{{.title = {}, .chapters = {contents}}};
    for (auto found = entry.globalMatch(Manual::pageText(contents, language)); found.hasNext();) {
        const QRegularExpressionMatch match = found.next();
        if (match.capturedLength(1) > 0)
            parts.append({.title = match.captured(1), .chapters = {}});
        else
            parts.last().chapters << match.captured(2);
    }
    return parts;
}

void addPartHeading(QListWidget &list, const QString &title)
{
    auto *item = new QListWidgetItem(title, &list);
    item->setFlags(Qt::NoItemFlags);
    QFont font = list.font();
    font.setBold(true);
    item->setFont(font);
}

// The anchor that Git hosting sites give a heading, so that the same links work there.
QString anchorOfHeading(const QString &heading)
{
    static const QRegularExpression punctuation(QStringLiteral(R"([^\p{L}\p{N}_ -])"));
    return heading.toLower().remove(punctuation).replace(u' ', u'-');
}

// The heading with this anchor, or the table cell that lists this code. Invalid if there is none.
QTextBlock blockOfAnchor(const QTextDocument &document, const QString &anchor)
{
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() > 0 && anchorOfHeading(block.text()) == anchor)
            return block;
        if (block.text().split(QStringLiteral(", ")).contains(anchor))
            return block;
    }
    return {};
}

// Qt's Markdown import adds no padding to table cells.
void padTableCells(QTextDocument &document)
{
    for (QTextFrame *frame : document.rootFrame()->childFrames()) {
        if (auto *table = qobject_cast<QTextTable *>(frame)) {
            QTextTableFormat format = table->format();
            format.setCellPadding(manualCellPadding);
            format.setCellSpacing(0);
            format.setBorderCollapse(true);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorder(1);
            format.setTopMargin(paragraphSpacing);
            format.setBottomMargin(paragraphSpacing);
            table->setFormat(format);
        }
    }
}

bool isCode(const QTextBlock &block)
{
    return block.blockFormat().hasProperty(QTextFormat::BlockCodeFence);
}

// Qt's Markdown import adds no spacing between paragraphs.
void addParagraphSpacing(QTextDocument &document)
{
    QTextCursor cursor(&document);
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        cursor.setPosition(block.position());
        if (cursor.currentTable())
            continue;
        QTextBlockFormat room;
        const bool item = block.textList() && block.next().textList() == block.textList();
        room.setTopMargin(block.blockFormat().headingLevel() == 2 ? 2 * paragraphSpacing : 0);
        room.setBottomMargin(item                                        ? manualLineSpacing
                                 : isCode(block) && isCode(block.next()) ? 0
                                                                         : paragraphSpacing);
        cursor.mergeBlockFormat(room);
    }
}

// Highlights every occurrence of the words.
QList<QTextEdit::ExtraSelection>
highlightMatches(QTextDocument &document, const QString &searchText, const QPalette &palette)
{
    QList<QTextEdit::ExtraSelection> marks;
    const FoldedText page(document.toPlainText());
    for (const QString &word : FoldedText(searchText).letters.split(u' ', Qt::SkipEmptyParts)) {
        for (qsizetype at = page.letters.indexOf(word); at >= 0;
             at = page.letters.indexOf(word, at + word.size())) {
            QTextEdit::ExtraSelection mark;
            mark.cursor = QTextCursor(&document);
            mark.cursor.setPosition(page.places[at]);
            mark.cursor.setPosition(page.places[at + word.size() - 1] + 1, QTextCursor::KeepAnchor);
            mark.format.setBackground(palette.highlight());
            marks << mark;
        }
    }
    return marks;
}
} // namespace

Manual::Manual(QWidget *parent)
    : QDialog(parent), m_search(new QLineEdit(this)), m_list(new QListWidget(this)),
      m_page(new QTextBrowser(this))
{
    setWindowFlag(Qt::WindowMaximizeButtonHint);
    setLayout(hbox({vbox({m_search, m_list}), {m_page, 1}}, 8, {8, 8, 8, 8}));
    m_list->setFixedWidth(chaptersWidth);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_search->setFixedWidth(chaptersWidth);
    m_search->setClearButtonEnabled(true);
    m_page->setOpenLinks(false);
    m_page->document()->setDocumentMargin(20);
    resize(1100, 720);
    new SearchKeys(*m_search, *m_list);
    connect(m_search, &QLineEdit::textChanged, this, &Manual::fillList);
    connect(m_search, &QLineEdit::returnPressed, m_page, qOverload<>(&QWidget::setFocus));
    connect(new QShortcut(QKeySequence::Back, this), &QShortcut::activated, this, [this] {
        if (!m_backStack.isEmpty())
            openAt(m_backStack.takeLast());
    });
    connect(m_list, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem *item) {
        if (item)
            showChapter(item->data(idRole).toString());
    });
    // Pages link to each other by file name, so that the links also work on disk.
    connect(m_page, &QTextBrowser::anchorClicked, this, [this](const QUrl &link) {
        m_backStack << chapter();
        const QString target = link.path().isEmpty() ? chapter() : link.path().section(u'.', 0, 0);
        openAt(target + u'#' + link.fragment(QUrl::FullyDecoded));
    });
    whenLanguageChanges(this, [this] {
        setWindowTitle(tr("Manual"));
        m_search->setPlaceholderText(tr("Search the manual"));
        m_search->setAccessibleName(tr("Search the manual"));
        m_list->setAccessibleName(tr("Chapters"));
        m_page->setAccessibleName(tr("Manual page"));
        fillList();
    });
    m_list->setCurrentRow(0);
}

QStringList Manual::chapters()
{
    QStringList ids;
    for (const ContentsPart &part : contentsParts(QStringLiteral("en")))
        ids << part.chapters;
    return ids;
}

QString Manual::pageText(const QString &chapter, const QString &language)
{
    QFile file(QStringLiteral(":/manual/%1/%2.md").arg(language, chapter));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QString Manual::chapterOf(const QString &panel)
{
    if (panel == QStringLiteral("nodes"))
        return QStringLiteral("machines");
    return chapters().contains(panel) ? panel : chapters().first();
}

QString Manual::entryOfProblem(const QString &id)
{
    return QStringLiteral("diagnosis#") + id.section(u':', 0, 0);
}

QString Manual::chapter() const
{
    const QListWidgetItem *item = m_list->currentItem();
    return item ? item->data(idRole).toString() : QString();
}

void Manual::openAt(const QString &place)
{
    m_search->clear();
    const QString target = place.section(u'#', 0, 0);
    for (int row = 0; row < m_list->count(); ++row) {
        if (m_list->item(row)->data(idRole).toString() == target)
            m_list->setCurrentRow(row);
    }
    if (const QString anchor = place.section(u'#', 1); !anchor.isEmpty())
        scrollTo(anchor);
}

void Manual::scrollTo(const QString &anchor)
{
    const QTextBlock block = blockOfAnchor(*m_page->document(), anchor);
    if (!block.isValid())
        return;
    QTextEdit::ExtraSelection entry;
    entry.cursor = QTextCursor(block);
    m_page->setTextCursor(entry.cursor);
    entry.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
    // Unlike a scroll position, a named anchor also works before the dialog has its size.
    QTextCharFormat named;
    named.setAnchor(true);
    named.setAnchorNames({anchor});
    entry.cursor.mergeCharFormat(named);
    m_page->scrollToAnchor(anchor);
    entry.format.setBackground(palette().highlight());
    m_page->setExtraSelections({entry});
}

// Lists the chapters that contain every word, title matches first. The current chapter stays open
// if it is listed; otherwise the first one opens.
void Manual::fillList()
{
    const QString shown = chapter();
    const QString &searchText = m_search->text();
    const bool isSearching = !searchText.trimmed().isEmpty();
    m_list->clear();
    int named = 0;
    for (const ContentsPart &part : contentsParts(windowLanguage())) {
        if (!isSearching && !part.title.isEmpty())
            addPartHeading(*m_list, part.title);
        for (const QString &id : part.chapters) {
            const QString text = pageText(id, windowLanguage());
            if (!FoldedText(text).containsAllWords(searchText))
                continue;
            const QString title = text.section(u'\n', 0, 0).mid(2); // "# Title"
            auto *item = new QListWidgetItem(title);
            item->setData(idRole, id);
            const bool comesFirst = isSearching && FoldedText(title).containsAllWords(searchText);
            m_list->insertItem(comesFirst ? named++ : m_list->count(), item);
            if (id == shown)
                m_list->setCurrentItem(item);
        }
    }
    if (!m_list->currentItem())
        m_list->setCurrentRow(0);
}

void Manual::showChapter(const QString &chapter)
{
    // Image paths are relative to the page, as on disk.
    m_page->document()->setBaseUrl(QUrl(QStringLiteral("qrc:/manual/%1/").arg(windowLanguage())));
    m_page->document()->setLayoutEnabled(false); // or each change would lay out the page again
    m_page->document()->setMarkdown(pageText(chapter, windowLanguage()));
    padTableCells(*m_page->document());
    addParagraphSpacing(*m_page->document());
    m_page->document()->setLayoutEnabled(true);
    const QList<QTextEdit::ExtraSelection> marks
        = highlightMatches(*m_page->document(), m_search->text(), palette());
    m_page->setExtraSelections(marks);
    m_page->moveCursor(QTextCursor::Start);
    if (marks.isEmpty())
        return;
    QTextCursor first = marks.first().cursor;
    first.clearSelection();
    m_page->setTextCursor(first);
    m_page->ensureCursorVisible();
}
} // namespace Gui
