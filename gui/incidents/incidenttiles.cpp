// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/incidenttiles.h"

#include "core/report/keyfigures.h"
#include "gui/base/languagechange.h"
#include "gui/base/theme.h"
#include "gui/base/widgets.h"

#include <QGridLayout>
#include <QLabel>

namespace Gui
{
namespace
{
constexpr int widthForFourTiles = 620; // px
} // namespace

IncidentTiles::IncidentTiles(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins({});
    m_grid->setSpacing(8);
    for (Tile &tile : m_tiles) {
        tile = {new QFrame(this), textLabel({}, "muted"), textLabel()};
        tile.frame->setObjectName(QStringLiteral("tile"));
        tile.frame->setLayout(vbox({tile.title, tile.value, space}, 2, {12, 8, 12, 8}));
        tile.value->setFont(theme.font(TextSize::Body, true));
        tile.value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        tile.value->setMinimumWidth(1); // a long word must not widen the page
    }
    arrange(FigureCount);
    whenLanguageChanges(this, [this] {
        m_tiles[Cause].title->setText(tr("Likely cause"));
        m_tiles[Outage].title->setText(tr("Longest outage"));
        m_tiles[Data].title->setText(tr("Data lost"));
        m_tiles[Failover].title->setText(tr("Failover time"));
    });
}

void IncidentTiles::setIncident(const Core::IncidentRecord &incident, const QDateTime &now)
{
    m_tiles[Cause].value->setText(Core::rendered(Core::likelyCauseOf(incident)));
    m_tiles[Outage].value->setText(Core::rendered(Core::longestOutageText(incident, now)));
    m_tiles[Data].value->setText(Core::rendered(Core::dataLossFigureText(incident)));
    m_tiles[Failover].value->setText(Core::rendered(Core::failoverTimeText(incident)));
}

void IncidentTiles::showOutageAsAwaited()
{
    m_tiles[Outage].value->setText(tr("Reading the logs…"));
}

void IncidentTiles::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange(width() >= widthForFourTiles ? FigureCount : FigureCount / 2);
}

void IncidentTiles::arrange(int columns)
{
    if (std::exchange(m_columns, columns) == columns)
        return;
    for (int i = 0; i < FigureCount; ++i) {
        m_grid->removeWidget(m_tiles[i].frame);
        m_grid->addWidget(m_tiles[i].frame, i / columns, i % columns);
        m_grid->setColumnStretch(i, i < columns ? 2 : 0);
    }
    m_grid->setColumnStretch(Cause, 3);
}
} // namespace Gui
