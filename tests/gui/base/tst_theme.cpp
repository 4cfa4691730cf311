// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/stylesheet.h"
#include "gui/base/theme.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QFontComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QSignalSpy>
#include <QSpinBox>
#include <QStyle>
#include <QTest>

using namespace Gui;

class TstTheme : public QObject
{
    Q_OBJECT
private slots:
    void followsTheSystemThemeIfChosen();
    void anExplicitThemeIsKept();
    void textFollowsAnEnlargedSystemFont();
    void applicationPaletteDoesNotAffectSystemThemeDetection();
    void changingTheOutputFontRestylesNothing();
    void spinAndComboBoxesMatchLineEditHeight();
    void theDesktopsMenuFontIsNotUsed();
    void onlyTheKeyboardDrawsAFocusFrame();
};

void TstTheme::followsTheSystemThemeIfChosen()
{
    bool dark = false;
    Theme theme(nullptr, [&dark] { return dark; });
    const QSignalSpy changed(&theme, &Theme::changed);
    QVERIFY(!theme.dark());
    QVERIFY(!theme.refreshSystemTheme());
    dark = true;
    QVERIFY(theme.refreshSystemTheme());
    QVERIFY(theme.dark());
    QCOMPARE(changed.size(), 1);
}

void TstTheme::textFollowsAnEnlargedSystemFont()
{
    const auto scaleAt = [](qreal factor) {
        QFont font;
        font.setPointSizeF(standardFontPoints() * factor);
        return Theme::textScaleFor(font);
    };
    QCOMPARE(scaleAt(0.8), 1.0);
    QCOMPARE(scaleAt(1.25), 1.25);
    QCOMPARE(scaleAt(4), 1.5);

    Theme large(
        nullptr, [] { return false; }, 1.25);
    QCOMPARE(large.font(TextSize::Body).pixelSize(), 16);
    QVERIFY(!styleSheet(large).contains(u"font-size: 12px"));
    large.choose(ThemeChoice::Dark);
    QVERIFY(large.unscaled().dark());
    QCOMPARE(large.unscaled().font(TextSize::Body).pixelSize(), 13);
}

void TstTheme::anExplicitThemeIsKept()
{
    bool dark = false;
    Theme theme(nullptr, [&dark] { return dark; });
    theme.choose(ThemeChoice::Light);
    dark = true;
    QVERIFY(!theme.refreshSystemTheme());
    QVERIFY(!theme.dark());
    theme.choose(ThemeChoice::System); // the current system theme, not the initial one
    QVERIFY(theme.dark());
}

void TstTheme::applicationPaletteDoesNotAffectSystemThemeDetection()
{
    const bool before = systemIsDark();
    Theme theme;
    theme.choose(before ? ThemeChoice::Light : ThemeChoice::Dark);
    theme.applyTo(*qApp);
    QCOMPARE(systemIsDark(), before);
    theme.choose(ThemeChoice::System);
    theme.applyTo(*qApp);
    QCOMPARE(theme.dark(), before);
}

// Restyling every widget would freeze the window.
void TstTheme::changingTheOutputFontRestylesNothing()
{
    struct StyleChangeCounter : QWidget {
        int times = 0;
        void changeEvent(QEvent *event) override { times += event->type() == QEvent::StyleChange; }
    };
    Theme theme;
    theme.applyTo(*qApp);
    StyleChangeCounter widget;
    widget.ensurePolished();
    widget.times = 0;
    theme.setEvidenceFont(QStringLiteral("Courier"), 14);
    theme.applyTo(*qApp);
    QCOMPARE(widget.times, 0);
    theme.choose(theme.dark() ? ThemeChoice::Light : ThemeChoice::Dark);
    theme.applyTo(*qApp);
    QVERIFY(widget.times > 0);
}

void TstTheme::spinAndComboBoxesMatchLineEditHeight()
{
    Theme().applyTo(*qApp);
    QWidget form;
    auto *rows = new QFormLayout(&form);
    const QList<QWidget *> fields{new QLineEdit, new QSpinBox, new QComboBox, new QFontComboBox};
    for (QWidget *field : fields)
        rows->addRow(field);
    form.show();
    for (const QWidget *field : fields)
        QCOMPARE(field->height(), fields.first()->height());
}

void TstTheme::theDesktopsMenuFontIsNotUsed()
{
    Theme().applyTo(*qApp);
    // QApplication::setStyle() does this on Windows. The offscreen platform has no such fonts.
    QApplication::setFont(QFont(QStringLiteral("Tahoma"), 8), "QMenu");
    QApplication::style()->polish(qApp);
    QCOMPARE(QApplication::font("QMenu"), QApplication::font());
}

void TstTheme::onlyTheKeyboardDrawsAFocusFrame()
{
    const Theme theme;
    theme.applyTo(*qApp);
    QWidget window;
    auto *form = new QFormLayout(&window);
    auto *field = new QLineEdit;
    auto *list = new QListWidget;
    form->addRow(field);
    form->addRow(list);
    window.show();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    const auto isFramed = [&] {
        return list->grab().toImage().pixelColor(0, list->height() / 2) == theme.colors().focus;
    };
    list->setFocus(Qt::MouseFocusReason);
    QVERIFY(list->hasFocus() && !isFramed());
    QTest::keyClick(list, Qt::Key_Down);
    QVERIFY(isFramed());
    field->setFocus(Qt::MouseFocusReason);
    QVERIFY(!isFramed());
    QTest::keyClick(field, Qt::Key_Tab);
    QVERIFY(isFramed());

    field->setFocus(Qt::ActiveWindowFocusReason); // as when a dialog opens
    QVERIFY(!isFramed());
    list->setFocus(Qt::ActiveWindowFocusReason);
    QVERIFY(isFramed());
}

BINOME_TEST(TstTheme)
#include "tst_theme.moc"
