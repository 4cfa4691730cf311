// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTest>
#include <QWidget>

// Operates a window with key events only. Controls are identified by their object name.
class FormKeys
{
public:
    explicit FormKeys(QWidget &window) : m_window(window)
    {
        window.activateWindow();
        static_cast<void>(QTest::qWaitForWindowActive(&window));
    }

    QWidget *focus() const { return m_window.focusWidget() ? m_window.focusWidget() : &m_window; }
    // These return false if Tab does not reach the control.
    bool tabTo(const QString &name)
    {
        constexpr int mostControls = 200;
        for (int i = 0; i < mostControls && focus()->objectName() != name; ++i) {
            QTest::keyClick(focus(), Qt::Key_Tab);
            QCoreApplication::processEvents();
        }
        return focus()->objectName() == name;
    }
    bool press(const QString &name)
    {
        if (!tabTo(name))
            return false;
        QTest::keyClick(focus(), Qt::Key_Space);
        return true;
    }
    // Erases the field first, as a user might.
    bool type(const QString &name, const QString &text)
    {
        if (!tabTo(name))
            return false;
        QTest::keyClick(focus(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(focus(), Qt::Key_Backspace);
        for (const QChar character : text) {
            QTest::keyClick(focus(), character.toLatin1());
            QCoreApplication::processEvents();
        }
        return true;
    }

private:
    QWidget &m_window;
};
