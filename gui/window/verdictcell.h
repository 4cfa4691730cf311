// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/verdict.h"
#include "gui/base/theme.h"

#include <QAbstractButton>

namespace Gui
{
// One verdict on one line: icon, name, headline. A headline that does not fit wraps; it is never
// elided. The reason is in the tooltip, and a click opens it with its evidence.
class VerdictCell : public QAbstractButton
{
    Q_OBJECT
public:
    explicit VerdictCell(const Theme &theme, QWidget *parent = nullptr);
    void setTitle(const QString &title); // "Service"
    void show(const Core::Verdict &verdict);
    // Sets the name of the dialog that a click also opens, such as "Repair…". May be empty.
    void setActionHint(const QString &offer);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent *) override;

private:
    int headlineLeft() const;
    int headlineWidth(int cellWidth) const;
    void updateAccessibleText();
    void redraw();

    const Theme &m_theme;
    QString m_headline;
    QString m_reason;
    QString m_offer;
    Tone m_tone = Tone::Unknown;
};
} // namespace Gui
