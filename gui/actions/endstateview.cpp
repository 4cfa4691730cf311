// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/endstateview.h"

#include "core/action/verbs/endstatetext.h"
#include "gui/base/statusstyle.h"
#include "gui/base/widgets.h"

#include <QGridLayout>
#include <QLabel>

namespace Gui
{
namespace
{
enum EndStateColumn : quint8 { SubjectColumn, NowColumn, SignColumn, AfterwardsColumn };
constexpr int verdictSignSize = 14;
} // namespace

EndStateView::EndStateView(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setObjectName(QStringLiteral("endState"));
}

void EndStateView::show(const Core::EndState &end)
{
    qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    delete layout();
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 8);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(SubjectColumn, 2);
    grid->setColumnStretch(NowColumn, 3);
    grid->setColumnStretch(AfterwardsColumn, 3);
    grid->addWidget(textLabel(EndStateView::tr("END STATE"), "section"), 0, SubjectColumn);
    grid->addWidget(textLabel(EndStateView::tr("NOW"), "section"), 0, NowColumn);
    grid->addWidget(textLabel(EndStateView::tr("AFTERWARDS"), "section"), 0, AfterwardsColumn);
    for (const Core::EndStateRow &row : Core::rowsOf(end)) {
        const int line = grid->rowCount();
        grid->addWidget(textLabel(Core::rendered(row.subject)), line, SubjectColumn);
        grid->addWidget(textLabel(Core::rendered(row.before), "muted"), line, NowColumn);
        grid->addWidget(textLabel(Core::rendered(row.after)), line, AfterwardsColumn);
        if (row.state == Core::VerdictState::Unknown)
            continue;
        auto *sign = new QLabel;
        sign->setPixmap(
            toneSign(m_theme.colors(), toneOf(row.state), verdictSignSize, devicePixelRatioF()));
        grid->addWidget(sign, line, SignColumn);
    }
}
} // namespace Gui
