// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QWidget>

namespace Gui
{
// One line of the task strip: an icon, a title, a progress bar and a detail, elided to fit.
class TaskLine : public QWidget
{
    Q_OBJECT
public:
    enum class Kind : quint8 { Idle, Running, RunningElsewhere, Unresolved };
    struct Content {
        Kind kind = Kind::Idle;
        QString title;
        QString detail = {};
        std::optional<double> fraction = {}; // 0 to 1
    };

    explicit TaskLine(const Theme &theme, QWidget *parent = nullptr);
    void setContent(const Content &content);
    const Content &content() const { return m_content; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *) override;

private:
    const QFont &titleFont() const;
    int titleWidth() const;
    void paintBar(QPainter &painter, int left, double fraction) const;

    const Theme &m_theme;
    Content m_content;
};
} // namespace Gui
