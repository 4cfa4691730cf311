// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/linediff.h"
#include "core/clusterconf/secretmask.h"

namespace Core
{
// The lines of a cluster.conf for display in a diff, with "***" for each secret value. The diff is
// computed on the unmasked text, so that a changed password shows as a change.
class MaskedLines
{
public:
    explicit MaskedLines(QStringView text); // need not be well-formed

    int count() const { return int(m_lines.size()); }
    QString line(int index) const; // from 0, without its line end
    // Maps a part of the unmasked line to line(). A part that overlaps a secret covers all of it.
    LinePart shown(int index, const LinePart &part) const;

private:
    struct Line {
        QString text;
        QList<LinePart> secrets;
    };
    QList<Line> m_lines;
};
} // namespace Core
