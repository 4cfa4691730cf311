// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/failoverchange.h"

#include "gui/actions/actiontext.h"
#include "gui/base/pill.h"

#include <QPainter>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int pillLine = 20;
constexpr int pillLineGap = 4;
constexpr int arrowWidth = 28;
} // namespace

FailoverChange::FailoverChange(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme)
{
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void FailoverChange::show(const Core::VerdictEndState &verdict)
{
    const auto pillOf = [](const Core::Verdict &one) {
        return Pill{Core::rendered(one.headline), one.applies ? toneOf(one.state) : Tone::Neutral};
    };
    m_before = pillOf(verdict.before);
    m_after = verdict.after ? pillOf(*verdict.after) : Pill{tr("Not predicted"), Tone::Unknown};
    setAccessibleName(tr("Failover now: %1. After: %2").arg(m_before.text, m_after.text));
    setToolTip(ActionText::plainToolTip(accessibleName()));
    updateGeometry();
    update();
}

int FailoverChange::labelWidth() const
{
    const int text = QFontMetrics(m_theme.font(TextSize::Body)).horizontalAdvance(tr("Failover"));
    return text + 10;
}

bool FailoverChange::fitsOneLine(int width) const
{
    const int pills
        = pillSize(m_theme, m_before.text).width() + pillSize(m_theme, m_after.text).width();
    return labelWidth() + arrowWidth + pills <= width;
}

int FailoverChange::heightForWidth(int width) const
{
    return fitsOneLine(width) ? pillLine : 2 * pillLine + pillLineGap;
}

QSize FailoverChange::sizeHint() const
{
    return {labelWidth(), pillLine};
}

void FailoverChange::paintEvent(QPaintEvent *)
{
    const auto pillAt = [this](const QPoint &corner, const Pill &pill) {
        const int wanted = pillSize(m_theme, pill.text).width();
        return QRect(corner, QSize(std::min(wanted, width() - corner.x()), pillLine));
    };
    const QRect before = pillAt({labelWidth(), 0}, m_before);
    const QRect after
        = pillAt(fitsOneLine(width()) ? QPoint(before.x() + before.width() + arrowWidth, 0)
                                      : QPoint(labelWidth(), pillLine + pillLineGap),
                 m_after);
    QPainter painter(this);
    painter.setFont(m_theme.font(TextSize::Body));
    painter.setPen(m_theme.colors().muted);
    painter.drawText(QRect(0, 0, labelWidth(), pillLine), Qt::AlignVCenter, tr("Failover"));
    painter.drawText(QRect(after.x() - arrowWidth, after.y(), arrowWidth, pillLine),
                     Qt::AlignCenter, QStringLiteral("→"));
    paintPill(painter, m_theme, before, m_before.text, m_before.tone);
    paintPill(painter, m_theme, after, m_after.text, m_after.tone);
}
} // namespace Gui
