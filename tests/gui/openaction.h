// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionsheet.h"
#include "gui/actions/actiontext.h"
#include "gui/app/enterkey.h"
#include "gui/base/actionnotice.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/gui/fakeaction.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>

// A plan that is open in its sheet.
namespace SheetTests
{
using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

struct Open {
    explicit Open(const ActionPlan &plan, ClusterSource *facts = nullptr)
        : sheet(theme, u"pve-ha"_s, plan, facts), confirmed(&sheet, &ActionSheet::confirmed)
    {
        sheet.show();
        sheet.takeFocus();
    }
    template <typename T> T *child(const char *name)
    {
        return sheet.findChild<T *>(QString::fromLatin1(name));
    }
    QPushButton *button(const char *name) { return child<QPushButton>(name); }
    QWidget *focus() { return sheet.focusWidget(); }
    QString why() { return child<QLabel>("whyNot")->text(); }
    ActionNotice *notice() { return sheet.findChild<ActionNotice *>(); }
    // Confirms the plan and follows the run. Returns the feed that drives it.
    FakeAction::Feed *run()
    {
        record = std::make_unique<ActionRecord>(u"pve-ha"_s, sheet.plan(), clock);
        auto made = std::make_unique<FakeAction::Feed>();
        FakeAction::Feed *feed = made.get();
        record->follow(std::move(made));
        sheet.follow(*record);
        return feed;
    }
    QString visibleText()
    {
        QStringList texts;
        for (const QLabel *label : sheet.findChildren<QLabel *>()) {
            if (label->isVisible())
                texts << label->text();
        }
        return texts.join(u'\n');
    }
    QString allText()
    {
        QStringList texts;
        for (const QLabel *label : sheet.findChildren<QLabel *>())
            texts << label->text();
        for (const QPushButton *one : sheet.findChildren<QPushButton *>())
            texts << one->text() << one->toolTip();
        texts << sheet.findChild<QPlainTextEdit *>()->toPlainText();
        return texts.join(u'\n');
    }
    const EnterKey keys;
    Gui::Theme theme;
    Testing::FakeClock clock;
    std::unique_ptr<ActionRecord> record;
    ActionSheet sheet;
    QSignalSpy confirmed;
};
} // namespace SheetTests
