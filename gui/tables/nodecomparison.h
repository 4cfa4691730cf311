// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"
#include "gui/inspector/cardfacts.h"

// The facts of the nodes, side by side. Pure.
namespace Gui
{
// The keys of the rows that are not plain text.
namespace ComparedKey
{
inline const QString sectionPrefix = QStringLiteral("section/");
inline const QString gaugePrefix = QStringLiteral("gauge/"); // Cell::order has the fraction
inline const QString log = QStringLiteral("log");
inline const QString sensors = QStringLiteral("sensors");
} // namespace ComparedKey

// Each row has its title, and then one cell for each of `nodes`. A difference between the nodes has
// the warning icon. A row without any value is left out.
QList<Row> compareNodes(const QList<CardFacts> &nodes, const ClusterView &view,
                        const ClusterSource &source);
// Its name, the votes, its uptime and its last contact, on one line.
QString quorumServerSummary(const CardFacts &server, const ClusterView &view,
                            const ClusterSource &source);
} // namespace Gui
