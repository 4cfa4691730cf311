// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/enterkey.h"
#include "gui/base/theme.h"
#include "gui/configuration/confpasswords.h"
#include "gui/settings/lockprompt.h"
#include "gui/settings/prompts.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Gui;

namespace
{
// A dialog whose default button is Close, with two other buttons.
struct EnterDialog : QDialog {
    EnterDialog() : close(new QPushButton(this)), copy(new QPushButton(this)), tool(new QToolButton)
    {
        auto *box = new QVBoxLayout(this);
        for (QWidget *widget : std::initializer_list<QWidget *>{close, copy, tool})
            box->addWidget(widget);
        close->setDefault(true);
        copy->setAutoDefault(false);
        connect(close, &QPushButton::clicked, this, &QDialog::close);
        show();
    }
    QPushButton *close;
    QPushButton *copy;
    QToolButton *tool;
};
} // namespace

class TstEnterKey : public QObject
{
    Q_OBJECT
private slots:
    void enterPressesTheFocusedButton();
    void aHeldKeyPressesNothing();
    void enterInAFieldAcceptsTheDialog();
};

void TstEnterKey::enterPressesTheFocusedButton()
{
    const EnterKey keys;
    EnterDialog dialog;
    for (QAbstractButton *button :
         std::initializer_list<QAbstractButton *>{dialog.copy, dialog.tool}) {
        const QSignalSpy pressed(button, &QAbstractButton::clicked);
        QTest::keyClick(button, Qt::Key_Return);
        QTest::keyClick(button, Qt::Key_Enter);
        QCOMPARE(pressed.size(), 2);
        QVERIFY(dialog.isVisible());
    }
    QTest::keyClick(dialog.close, Qt::Key_Return);
    QVERIFY(!dialog.isVisible());
}

void TstEnterKey::aHeldKeyPressesNothing()
{
    const EnterKey keys;
    EnterDialog dialog;
    QKeyEvent held(QEvent::KeyPress, Qt::Key_Return, Qt::NoModifier, QString(), true);
    QApplication::sendEvent(dialog.close, &held);
    QVERIFY(dialog.isVisible());
}

// Uses the program's own style, which places the accept button after the cancel button.
void TstEnterKey::enterInAFieldAcceptsTheDialog()
{
    const Theme theme;
    theme.applyTo(*qApp);
    std::vector<std::unique_ptr<QDialog>> dialogs;
    dialogs.push_back(std::make_unique<SecretPrompt>(Core::SecretQuestion()));
    dialogs.push_back(std::make_unique<LockPrompt>(LockPrompt::Purpose::Choose, nullptr));
    dialogs.push_back(std::make_unique<LockPrompt>(LockPrompt::Purpose::Unlock, nullptr));
    dialogs.push_back(std::make_unique<ConfPasswords>(
        QStringLiteral("12"), QList<Core::SecretPlace>{Core::SecretPlace()}, nullptr));
    for (const auto &dialog : dialogs) {
        dialog->open();
        QPushButton *pressed = nullptr;
        for (QPushButton *button : dialog->findChildren<QPushButton *>())
            pressed = button->isDefault() ? button : pressed;
        QVERIFY(pressed);
        const auto *box = dialog->findChild<QDialogButtonBox *>();
        QCOMPARE(box->buttonRole(pressed), QDialogButtonBox::AcceptRole);
    }
}

BINOME_TEST(TstEnterKey)
#include "tst_enterkey.moc"
