// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/windowlab/walkhands.h"

#include "gui/actions/actionsheet.h"
#include "gui/settings/clusterdialog.h"
#include "gui/settings/settingsdialog.h"
#include "gui/settings/updatedialog.h"
#include "gui/setup/setupform.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/commandpalette.h"
#include "gui/window/welcomepage.h"

#include <QAbstractButton>
#include <QApplication>
#include <QContextMenuEvent>
#include <QFileDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenuBar>
#include <QTest>
#include <QWheelEvent>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace Testing
{
namespace
{
// Dialogs that are only opened and closed, because input there would reach other machines or files.
bool isOnlyOpenedAndClosed(const QWidget &window)
{
    return qobject_cast<const ClusterDialog *>(&window)
        || qobject_cast<const UpdateDialog *>(&window)
        || qobject_cast<const QFileDialog *>(&window);
}

template <typename Widget> QList<Widget *> usableChildWidgets(const QWidget &window)
{
    QList<Widget *> found;
    for (Widget *one : window.findChildren<Widget *>()) {
        if (one->isVisible() && one->isEnabled() && one->window() == &window
            && !one->size().isEmpty())
            found << one;
    }
    return found;
}

QStringList actionTexts(const QList<QAction *> &actions)
{
    QStringList names;
    for (const QAction *action : actions)
        names << (action->objectName().isEmpty() ? action->text() : action->objectName());
    return names;
}
} // namespace

RandomUser::RandomUser(MainWindow &window, const WalkRandom &chance)
    : m_window(window), m_random(chance)
{
    // These actions would open another lab, contact another machine or end the walk.
    for (const ActionId id : {ActionId::Quit, ActionId::OpenOfficeTraining, ActionId::OpenTraining,
                              ActionId::ForgetCluster, ActionId::NewerVersion})
        window.actions().action(id)->blockSignals(true);
}

QString RandomUser::step()
{
    static constexpr WeightedAction habits[] = {
        {14, &RandomUser::openMenu},
        {10, &RandomUser::triggerAction},
        {14, &RandomUser::pressButton},
        {10, &RandomUser::pressKey},
        {6, &RandomUser::typeText},
        {8, &RandomUser::closeDialog},
        {10, &RandomUser::confirmAction},
        {12, &RandomUser::clickTopology},
        {10, &RandomUser::rightClickTopology},
        {5, &RandomUser::dragGuest},
        {3, &RandomUser::dragCard},
        {8, &RandomUser::clickTable},
        {5, &RandomUser::openTableMenu},
        {4, &RandomUser::resizeWindow},
        {3, &RandomUser::turnWheel},
    };
    if (auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget()))
        return chooseMenuEntry(*menu);
    if (QWidget *popup = QApplication::activePopupWidget()) { // the list of a combo box
        QTest::keyClick(popup, m_random.once(u"popup"_s, 3) ? Qt::Key_Escape : Qt::Key_Return);
        return u"key in a popup"_s;
    }
    int all = 0;
    for (const WeightedAction &habit : habits)
        all += habit.weight;
    int at = m_random.number(u"habit"_s, all);
    for (const WeightedAction &habit : habits) {
        at -= habit.weight;
        if (at < 0)
            return (this->*habit.userAction)();
    }
    return {};
}

QWidget *RandomUser::front() const
{
    if (QWidget *modal = QApplication::activeModalWidget())
        return modal;
    QList<QWidget *> open{&m_window};
    QStringList names{u"window"_s};
    for (QWidget *dialog : m_window.findChildren<QDialog *>()) {
        if (dialog->isVisible()) {
            open << dialog;
            names << QString::fromLatin1(dialog->metaObject()->className());
        }
    }
    return open[m_random.oneOf(names)];
}

QString RandomUser::describe(const QWidget &widget) const
{
    const auto *button = qobject_cast<const QAbstractButton *>(&widget);
    return QString::fromLatin1(widget.metaObject()->className()) + u' '
        + (button ? button->text() : widget.objectName());
}

QPoint RandomUser::randomPointIn(const QWidget &widget) const
{
    return {m_random.number(u"x"_s, std::max(1, widget.width())),
            m_random.number(u"y"_s, std::max(1, widget.height()))};
}

// ---- menus

QString RandomUser::chooseMenuEntry(QMenu &menu)
{
    QList<QAction *> offered;
    for (QAction *action : menu.actions()) {
        if (action->isEnabled() && action->isVisible() && !action->isSeparator())
            offered << action;
    }
    const qsizetype chosen = m_random.oneOf(actionTexts(offered));
    if (chosen < 0 || m_random.once(u"leave"_s, 5)) {
        QTest::keyClick(&menu, Qt::Key_Escape);
        return u"Escape in a menu"_s;
    }
    const QString text = offered[chosen]->text();
    menu.setActiveAction(offered[chosen]);
    QTest::keyClick(&menu, offered[chosen]->menu() ? Qt::Key_Right : Qt::Key_Return);
    return u"menu: "_s + text;
}

QString RandomUser::openMenu()
{
    if (front() != &m_window)
        return {};
    const QList<QAction *> menus = m_window.menuBar()->actions();
    const int chosen = m_random.number(u"menu"_s, int(menus.size()));
    m_window.menuBar()->setActiveAction(menus.value(chosen));
    return u"menu bar: "_s + menus.value(chosen)->text();
}

// Triggers an action by shortcut or through the palette: language, theme, panels and so on.
QString RandomUser::triggerAction()
{
    if (front() != &m_window)
        return {};
    QList<QAction *> offered;
    for (QAction *action : m_window.QWidget::actions()) {
        if (action->isEnabled() && !action->signalsBlocked())
            offered << action;
    }
    const qsizetype chosen = m_random.oneOf(actionTexts(offered));
    if (chosen < 0)
        return {};
    const QString text = offered[chosen]->text();
    offered[chosen]->trigger();
    return u"action: "_s + text;
}

// ---- windows and dialogs

QString RandomUser::pressButton()
{
    QWidget *window = front();
    if (isOnlyOpenedAndClosed(*window))
        return closeDialog();
    QList<QAbstractButton *> buttons;
    QStringList names;
    for (QAbstractButton *button : usableChildWidgets<QAbstractButton>(*window)) {
        const WelcomePage *welcome = window->findChild<WelcomePage *>();
        if (welcome && welcome->isAncestorOf(button))
            continue;
        buttons << button;
        names << describe(*button);
    }
    const qsizetype chosen = m_random.oneOf(names);
    if (chosen < 0)
        return {};
    QTest::mouseClick(buttons[chosen], Qt::LeftButton);
    return u"button: "_s + names[chosen];
}

QString RandomUser::pressKey()
{
    static constexpr Qt::Key keys[]
        = {Qt::Key_Tab,  Qt::Key_Backtab, Qt::Key_Escape, Qt::Key_Up,     Qt::Key_Down,
           Qt::Key_Left, Qt::Key_Right,   Qt::Key_Space,  Qt::Key_Return, Qt::Key_PageDown,
           Qt::Key_Home, Qt::Key_End,     Qt::Key_F5};
    QWidget *window = front();
    QWidget *target = window->focusWidget() ? window->focusWidget() : window;
    const WelcomePage *welcome = window->findChild<WelcomePage *>();
    if (isOnlyOpenedAndClosed(*window) || (welcome && welcome->isVisible()))
        return {};
    const Qt::Key key = keys[m_random.number(u"key"_s, int(std::size(keys)))];
    const QString what = describe(*target);
    QTest::keyClick(target, key);
    return u"key %1 in %2"_s.arg(QKeySequence(key).toString(), what);
}

// Types only into search and reason fields, never into an address or a setting.
QString RandomUser::typeText()
{
    static const QStringList texts{u"node"_s, u"1"_s, u"walk"_s, u"é ü"_s, u"100"_s, u"?"_s};
    QWidget *window = front();
    if (isOnlyOpenedAndClosed(*window) || qobject_cast<SettingsDialog *>(window))
        return {};
    QList<QLineEdit *> fields;
    QStringList names;
    const SetupForm *setup = window->findChild<SetupForm *>();
    for (QLineEdit *field : usableChildWidgets<QLineEdit>(*window)) {
        if (setup && setup->isAncestorOf(field))
            continue;
        fields << field;
        names << describe(*field) + QString::number(names.size());
    }
    const qsizetype chosen = m_random.oneOf(names);
    if (chosen < 0)
        return {};
    const bool secret = fields[chosen]->echoMode() != QLineEdit::Normal;
    const QString text = secret ? u"walk"_s : texts[m_random.number(u"text"_s, int(texts.size()))];
    fields[chosen]->setFocus();
    for (const QChar letter : text) // keyClicks() supports only ASCII
        QTest::sendKeyEvent(QTest::Click, fields[chosen], Qt::Key_unknown, letter, Qt::NoModifier);
    return u"typed %1 into %2"_s.arg(text, names[chosen]);
}

QString RandomUser::closeDialog()
{
    QWidget *window = front();
    if (window == &m_window)
        return {};
    const QString what = describe(*window);
    if (m_random.once(u"escape"_s, 2))
        QTest::keyClick(window, Qt::Key_Escape);
    else
        window->close();
    return u"closed "_s + what;
}

// Enters the confirmation that the plan requires, then presses the button.
QString RandomUser::confirmAction()
{
    ActionSheet *sheet = m_window.actionCenter().sheet();
    if (!sheet || !sheet->isAwaitingConfirmation())
        return {};
    sheet->findChild<QLineEdit *>(u"typedName"_s)->setText(sheet->plan().confirmation.expected);
    sheet->findChild<QLineEdit *>(u"reason"_s)->setText(u"a walk"_s);
    const QString title = sheet->accessibleName();
    const QString why = sheet->disabledReason();
    sheet->confirm();
    return u"confirmed: "_s + title + (why.isEmpty() ? QString() : u", blocked: "_s + why);
}

QString RandomUser::resizeWindow()
{
    switch (m_random.number(u"size"_s, 5)) {
    case 0:
        m_window.showMaximized();
        return u"maximised"_s;
    case 1:
        m_window.showNormal();
        return u"normal size"_s;
    default:
        break;
    }
    const QSize size(700 + m_random.number(u"width"_s, 1300),
                     450 + m_random.number(u"height"_s, 800));
    m_window.resize(size);
    return u"resized to %1x%2"_s.arg(size.width()).arg(size.height());
}

// ---- topology and tables

QPoint RandomUser::mapSceneToView(const QPointF &scene) const
{
    return m_window.topology().view().mapFromScene(scene);
}

QString RandomUser::clickTopology()
{
    QWidget *ground = m_window.topology().view().viewport();
    if (front() != &m_window || !ground->isVisible())
        return {};
    const QPoint at = randomPointIn(*ground);
    if (m_random.once(u"double"_s, 4))
        QTest::mouseDClick(ground, Qt::LeftButton, {}, at);
    else
        QTest::mouseClick(ground, Qt::LeftButton, {}, at);
    return u"clicked the picture at %1, %2"_s.arg(at.x()).arg(at.y());
}

QString RandomUser::rightClickTopology()
{
    QWidget *ground = m_window.topology().view().viewport();
    const QList<CardFacts> &cards = m_window.topology().scene().cards();
    if (front() != &m_window || !ground->isVisible() || cards.isEmpty())
        return {};
    const CardFacts &card = cards[m_random.number(u"card"_s, int(cards.size()))];
    const NodeItem *item = m_window.topology().scene().nodeItem(card.name);
    const qreal deep = m_random.number(u"deep"_s, 20) / 20.0;
    const QPoint at = mapSceneToView(item->mapToScene(40, item->boundingRect().height() * deep));
    if (!ground->rect().contains(at))
        return {};
    QContextMenuEvent event(QContextMenuEvent::Mouse, at, ground->mapToGlobal(at));
    QCoreApplication::sendEvent(ground, &event);
    return u"asked for the menu of "_s + card.name.text();
}

QString RandomUser::drag(const QPointF &from, const QPointF &to, const QString &what)
{
    QWidget *ground = m_window.topology().view().viewport();
    const QPoint begin = mapSceneToView(from);
    const QPoint end = mapSceneToView(to);
    if (front() != &m_window || !ground->isVisible() || !ground->rect().contains(begin)
        || !ground->rect().contains(end))
        return {};
    QTest::mousePress(ground, Qt::LeftButton, {}, begin);
    QTest::mouseMove(ground, (begin + end) / 2);
    QTest::mouseMove(ground, end);
    QTest::mouseRelease(ground, Qt::LeftButton, {}, end);
    return u"dragged "_s + what;
}

QString RandomUser::dragGuest()
{
    const TopologyScene &scene = m_window.topology().scene();
    const QList<CardFacts> &cards = scene.cards();
    QList<QPointF> chips;
    for (const CardFacts &card : cards) {
        const NodeItem *item = scene.nodeItem(card.name);
        for (qreal y = 0; y < item->boundingRect().height(); y += 12) {
            if (item->subjectAt(QPointF(40, y)).kind == SubjectKind::Guest)
                chips << item->mapToScene(QPointF(40, y));
        }
    }
    if (chips.isEmpty())
        return {};
    const CardFacts &card = cards[m_random.number(u"card"_s, int(cards.size()))];
    const NodeItem *target = scene.nodeItem(card.name);
    return drag(chips[m_random.number(u"chip"_s, int(chips.size()))],
                target->mapToScene(target->boundingRect().center()),
                u"a guest to "_s + card.name.text());
}

QString RandomUser::dragCard()
{
    const TopologyScene &scene = m_window.topology().scene();
    const QList<CardFacts> &cards = scene.cards();
    if (cards.isEmpty())
        return {};
    const CardFacts &card = cards[m_random.number(u"card"_s, int(cards.size()))];
    const QPointF head = scene.nodeItem(card.name)->mapToScene(QPointF(20, 12));
    const QPointF by(m_random.number(u"dx"_s, 300) - 150, m_random.number(u"dy"_s, 200) - 100);
    return drag(head, head + by, card.name.text());
}

QString RandomUser::clickTable()
{
    QList<QAbstractItemView *> views;
    QStringList names;
    for (QAbstractItemView *view : usableChildWidgets<QAbstractItemView>(*front())) {
        views << view;
        names << describe(*view) + QString::number(names.size());
    }
    const qsizetype chosen = m_random.oneOf(names);
    if (chosen < 0 || isOnlyOpenedAndClosed(*views[chosen]->window()))
        return {};
    QWidget *ground = views[chosen]->viewport();
    const WelcomePage *welcome = m_window.findChild<WelcomePage *>();
    if (welcome && welcome->isAncestorOf(ground))
        return {};
    const QPoint at = randomPointIn(*ground);
    if (m_random.once(u"double"_s, 4))
        QTest::mouseDClick(ground, Qt::LeftButton, {}, at);
    else
        QTest::mouseClick(ground, Qt::LeftButton, {}, at);
    return u"clicked in "_s + names[chosen];
}

QString RandomUser::openTableMenu()
{
    const QList<QAbstractItemView *> views = usableChildWidgets<QAbstractItemView>(m_window);
    if (front() != &m_window || views.isEmpty())
        return {};
    QAbstractItemView *view = views[m_random.number(u"table"_s, int(views.size()))];
    const QPoint at = randomPointIn(*view->viewport());
    QContextMenuEvent event(QContextMenuEvent::Mouse, at, view->viewport()->mapToGlobal(at));
    QCoreApplication::sendEvent(view->viewport(), &event);
    return u"asked for the menu in "_s + describe(*view);
}

QString RandomUser::turnWheel()
{
    QWidget *ground = m_window.topology().view().viewport();
    if (front() != &m_window || !ground->isVisible())
        return {};
    const QPoint at = randomPointIn(*ground);
    const int by = m_random.once(u"up"_s, 2) ? 120 : -120;
    QWheelEvent event(at, ground->mapToGlobal(at), {}, QPoint(0, by), Qt::NoButton, Qt::NoModifier,
                      Qt::NoScrollPhase, false);
    QCoreApplication::sendEvent(ground, &event);
    return u"turned the wheel"_s;
}
} // namespace Testing
