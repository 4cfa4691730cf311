// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace Gui
{
// Shows the manual in the current language. The chapter list on the left is filtered by the search
// words. The pages are embedded from docs/manual/LANGUAGE/CHAPTER.md, and listed by contents.md.
class Manual : public QDialog
{
    Q_OBJECT
public:
    explicit Manual(QWidget *parent = nullptr);

    static QStringList chapters(); // the contents page, then the pages that it links to
    // Returns an empty string if the page does not exist.
    static QString pageText(const QString &chapter, const QString &language);
    // The chapter that explains the panel, or the contents page if there is none.
    static QString chapterOf(const QString &panel);
    static QString entryOfProblem(const QString &id); // for openAt()

    QString chapter() const; // the current chapter
    // `place` is CHAPTER, or CHAPTER#ANCHOR with the anchor of a heading or a problem's code.
    void openAt(const QString &place);

private:
    void fillList();
    void showChapter(const QString &chapter);
    void scrollTo(const QString &anchor);

    QLineEdit *m_search;
    QListWidget *m_list;
    QTextBrowser *m_page;
    QStringList m_backStack; // the history of followed links, for Back
};
} // namespace Gui
