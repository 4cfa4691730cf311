// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/reportdocument.h"

namespace Core::Report
{
// CommonMark with GitHub's tables, in UTF-8.
QByteArray toMarkdown(const Document &document);
} // namespace Core::Report
