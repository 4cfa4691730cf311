// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/surveyfacts.h"

namespace Core
{
SurveyFacts parseSurveyFacts(QByteArrayView text)
{
    SurveyFacts facts;
    for (const QString &line : QString::fromUtf8(text).split(u'\n')) {
        if (const QString value = line.section(u' ', 1).trimmed(); !value.isEmpty())
            facts[line.section(u' ', 0, 0)] << value;
    }
    return facts;
}
} // namespace Core
