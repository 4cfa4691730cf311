// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QStringList>

namespace Core
{
using SurveyFacts = QMap<QString, QStringList>;

// Reads lines of the form "NAME VALUE". A line without a value is skipped.
SurveyFacts parseSurveyFacts(QByteArrayView text);
} // namespace Core
