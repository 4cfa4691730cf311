// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace Gui
{
// Qt renders tooltips and message boxes as HTML when their text looks like it. They often quote a
// node, so this application-wide filter keeps them plain text.
class PlainTextGuard : public QObject
{
public:
    explicit PlainTextGuard(QObject *parent = nullptr);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};
} // namespace Gui
