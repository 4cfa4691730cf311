// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/reportdocument.h"

namespace Core::Report
{
// One file that loads nothing and runs no script.
QByteArray toHtml(const Document &document);
} // namespace Core::Report
