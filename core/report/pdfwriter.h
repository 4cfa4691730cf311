// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/reportdocument.h"

namespace Core::Report
{
// A4 pages. See pdffont.h for the characters that they can show.
QByteArray toPdf(const Document &document);
} // namespace Core::Report
