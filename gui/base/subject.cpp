// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/subject.h"

namespace Gui
{
void Selection::select(const Subject &subject)
{
    if (subject == m_subject)
        return;
    m_subject = subject;
    emit changed(m_subject);
}
} // namespace Gui
