// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/plaintextguard.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QLabel>
#include <QMessageBox>
#include <QTest>
#include <QToolTip>

using namespace Qt::StringLiterals;

class TstPlainTextGuard : public QObject
{
    Q_OBJECT
private slots:
    void markupFromANodeStaysText()
    {
        const Gui::PlainTextGuard guard;
        const QString name = u"<b>web</b>"_s;
        QMessageBox box(QMessageBox::Warning, {}, name);
        box.show();
        QToolTip::showText({10, 10}, name);
        int labels = 0;
        for (QWidget *widget : QApplication::allWidgets()) {
            const auto *label = qobject_cast<QLabel *>(widget);
            if (!label || label->text() != name)
                continue;
            ++labels;
            QCOMPARE(label->textFormat(), Qt::PlainText);
        }
        QToolTip::hideText();
        QCOMPARE(labels, 2);
    }
};

BINOME_TEST(TstPlainTextGuard)
#include "tst_plaintextguard.moc"
