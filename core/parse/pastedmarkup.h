// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

// Decodes the source of a web page or a mail into the text that a user sees. Null if the input is
// neither. A tool's XML keeps its own tags.
namespace Core
{
QByteArray decodedFromHtml(QByteArrayView text); // HTML of a wiki or a ticket
QByteArray decodedFromMail(QByteArrayView text); // "quoted-printable"
} // namespace Core
