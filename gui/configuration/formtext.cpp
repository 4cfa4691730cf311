// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/formtext.h"

#include <algorithm>

namespace Gui
{
QString formSentence(const Core::Message &message)
{
    QString text = Core::rendered(message);
    const bool startsWithName
        = std::ranges::any_of(message.args, [&](const Core::Argument &argument) {
              const auto *name = std::get_if<QString>(&argument);
              return name && !name->isEmpty() && text.startsWith(*name);
          });
    if (!text.isEmpty() && !startsWithName && !text.section(u' ', 0, 0).contains(u'_'))
        text[0] = text.at(0).toUpper();
    return text;
}

QString formButtonText(const Core::Message &message)
{
    return formSentence(message).replace(u'&', QStringLiteral("&&"));
}
} // namespace Gui
