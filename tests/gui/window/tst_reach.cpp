// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confpanel.h"
#include "gui/help/aboutdialog.h"
#include "gui/help/manual.h"
#include "gui/help/programlogview.h"
#include "gui/settings/clusterdialog.h"
#include "gui/settings/settingsdialog.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QAccessible>
#include <QButtonGroup>
#include <QComboBox>
#include <QGraphicsView>
#include <QHeaderView>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QSlider>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>
#include <QTextEdit>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// The internal child widgets of a control are not checked separately.
bool isInternalChild(const QWidget &widget)
{
    const QWidget *parent = widget.parentWidget();
    return qobject_cast<const QHeaderView *>(&widget) || widget.objectName().startsWith(u"qt_"_s)
        || qobject_cast<const QComboBox *>(parent) || qobject_cast<const QAbstractSpinBox *>(parent)
        || qobject_cast<const QLineEdit *>(parent) || qobject_cast<const QTabBar *>(parent)
        || qobject_cast<const QAbstractItemView *>(parent)
        || QString::fromLatin1(widget.metaObject()->className()).startsWith(u"QComboBox"_s);
}

bool isControl(const QWidget &widget)
{
    return qobject_cast<const QAbstractButton *>(&widget)
        || qobject_cast<const QLineEdit *>(&widget) || qobject_cast<const QComboBox *>(&widget)
        || qobject_cast<const QAbstractSpinBox *>(&widget)
        || qobject_cast<const QAbstractItemView *>(&widget)
        || qobject_cast<const QPlainTextEdit *>(&widget) || qobject_cast<const QTextEdit *>(&widget)
        || qobject_cast<const QSlider *>(&widget) || qobject_cast<const QTabBar *>(&widget)
        || qobject_cast<const QGraphicsView *>(&widget)
        || (qobject_cast<const QScrollArea *>(&widget) && widget.focusPolicy() != Qt::NoFocus);
}

QList<QWidget *> controlsOf(const QWidget &window)
{
    QList<QWidget *> controls = window.findChildren<QWidget *>();
    controls.removeIf(
        [](const QWidget *widget) { return !isControl(*widget) || isInternalChild(*widget); });
    return controls;
}

QString widgetPath(const QWidget *widget)
{
    QStringList path;
    if (const auto *button = qobject_cast<const QAbstractButton *>(widget))
        path << button->text();
    for (; widget && path.size() < 5; widget = widget->parentWidget())
        path << QString::fromLatin1(widget->metaObject()->className()) + u'(' + widget->objectName()
                + u')';
    return path.join(u" in "_s);
}

// Lists the controls that have no name for a screen reader.
QStringList unnamedControls(const QWidget &window)
{
    QStringList names;
    for (QWidget *control : controlsOf(window)) {
        const QAccessibleInterface *reader = QAccessible::queryAccessibleInterface(control);
        if (!reader || reader->text(QAccessible::Name).trimmed().isEmpty())
            names << widgetPath(control);
    }
    return names;
}

bool isVisibleAndEnabled(const QWidget &control)
{
    return control.isVisible() && control.isEnabled();
}

// Tab reaches only one of a group of exclusive choices; the arrow keys reach the others.
bool isReachableByArrows(const QWidget &control, const QSet<QWidget *> &reached)
{
    const auto *button = qobject_cast<const QAbstractButton *>(&control);
    if (!button || !button->group() || !button->group()->exclusive())
        return false;
    const auto others = button->group()->buttons();
    return std::any_of(others.cbegin(), others.cend(),
                       [&reached](QWidget *other) { return reached.contains(other); });
}

// The widgets that Tab visits in one full cycle from the first control.
QSet<QWidget *> tabReachableWidgets(QWidget &window)
{
    QSet<QWidget *> reached;
    const QWidget *before = nullptr;
    for (int presses = 0; presses < 300; ++presses) {
        QTest::keyClick(window.focusWidget() ? window.focusWidget() : &window, Qt::Key_Tab);
        QWidget *now = window.focusWidget();
        if (!now)
            break;
        if (reached.contains(now) && now == before) // an editor in which Tab indents
            QTest::keyClick(now, Qt::Key_Escape);
        before = now;
        reached.insert(now);
    }
    return reached;
}

QStringList unreachableControls(QWidget &window)
{
    window.show();
    window.activateWindow();
    if (!QTest::qWaitForWindowActive(&window))
        return {u"the window is not active"_s};
    const QSet<QWidget *> reached = tabReachableWidgets(window);
    QStringList names;
    for (QWidget *control : controlsOf(window)) {
        QWidget *proxy = control->focusProxy() ? control->focusProxy() : control;
        if (isVisibleAndEnabled(*control) && !reached.contains(proxy)
            && !isReachableByArrows(*control, reached))
            names << widgetPath(control);
    }
    return names;
}

struct Desk {
    Desk() : window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 800);
        window.show();
    }
    Theme theme;
    SampleCluster::Source source{SampleCluster::healthy()};
    MainWindow window;
};

// Every dialog that can be created on its own.
QList<std::pair<QString, std::shared_ptr<QWidget>>> dialogs(Core::Settings &settings,
                                                            const Theme &theme)
{
    return {
        {u"settings"_s, std::make_shared<SettingsDialog>(settings)},
        {u"cluster"_s, std::make_shared<ClusterDialog>()},
        {u"manual"_s, std::make_shared<Manual>()},
        {u"about"_s, std::make_shared<AboutDialog>()},
        {u"log"_s, std::make_shared<ProgramLogView>(theme, [] { return QByteArrayList(); })},
    };
}
} // namespace

// Tests accessibility for screen reader and keyboard-only users.
class TstReach : public QObject
{
    Q_OBJECT
private slots:
    void everyControlOfTheWindowHasAName()
    {
        const Desk desk;
        QVERIFY(controlsOf(desk.window).size() > 40);
        const QStringList names = unnamedControls(desk.window);
        QVERIFY2(names.isEmpty(), qPrintable(names.join(u'\n')));
    }

    void everyControlOfADialogHasAName()
    {
        const QTemporaryDir folder;
        Core::Settings settings(folder.filePath(u"settings.json"_s));
        const Theme theme;
        for (const auto &[id, dialog] : dialogs(settings, theme)) {
            const QStringList names = unnamedControls(*dialog);
            QVERIFY2(names.isEmpty(), qPrintable(id + u'\n' + names.join(u'\n')));
        }
    }

    void theFirstArrowKeySelectsTheFirstRow()
    {
        Desk desk;
        desk.window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&desk.window));
        desk.window.showPanel(u"guests"_s);
        QTest::keyClick(desk.window.focusWidget(), Qt::Key_Down);
        QCOMPARE(desk.window.selection().subject(), guestSubject(100));
    }

    void thePaletteActivatesTheDraft()
    {
        ConfSample::Source source;
        FakeAction::Source actions;
        Theme theme;
        MainWindow window(theme);
        window.addCluster(u"pve-ha"_s, source, &actions);
        window.show();
        window.showPanel(u"configuration"_s);
        ConfPanel &panel = *window.configuration();
        QTRY_VERIFY(panel.isOpen());
        QVERIFY(!window.actions().action(ActionId::ActivateConfiguration)->isEnabled());
        panel.setText(ConfSample::fenced(13).replace("10.9.0.2", "10.9.0.3"));
        window.actions().run(ActionId::Palette);
        auto *input = window.findChild<CommandPalette *>()->findChild<QLineEdit *>();
        input->setText(u"activate"_s);
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(window.actionCenter().sheet() && panel.review());
    }

    void everyPanelIsReachedByTab_data()
    {
        QTest::addColumn<QString>("panel");
        for (const QString &panel : MainWindow::panelIds())
            QTest::newRow(qPrintable(panel)) << panel;
    }

    void everyPanelIsReachedByTab()
    {
        QFETCH(QString, panel);
        Desk desk;
        desk.window.showPanel(panel);
        const QStringList names = unreachableControls(desk.window);
        QVERIFY2(names.isEmpty(), qPrintable(names.join(u'\n')));
    }

    void everyControlOfADialogIsReachedByTab()
    {
        const QTemporaryDir folder;
        Core::Settings settings(folder.filePath(u"settings.json"_s));
        const Theme theme;
        for (const auto &[id, dialog] : dialogs(settings, theme)) {
            const QStringList names = unreachableControls(*dialog);
            QVERIFY2(names.isEmpty(), qPrintable(id + u'\n' + names.join(u'\n')));
        }
    }
};

BINOME_TEST(TstReach)
#include "tst_reach.moc"
