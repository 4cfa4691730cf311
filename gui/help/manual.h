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
// words. The pages are embedded from docs/manual/LANGUAGE/CHAPTER.md.
class Manual : public QDialog
{
    Q_OBJECT
public:
    explicit Manual(QWidget *parent = nullptr);

    static QStringList chapters(); // page names in reading order, the same in each language
    static QString pageText(const QString &chapter, const QString &language); // empty: no such page
    // The chapter that explains the panel, or the first chapter if there is none.
    static QString chapterOf(const QString &panel);

    QString chapter() const; // the current one
    void openAt(const QString &chapter);

private:
    void fillList();
    void turnTo(const QString &chapter);

    QLineEdit *m_search;
    QListWidget *m_list;
    QTextBrowser *m_page;
    QStringList m_left; // chapters left by following a link, for going back
};
} // namespace Gui
