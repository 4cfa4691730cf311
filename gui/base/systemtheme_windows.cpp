// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/systemtheme.h"

#include <QFontDatabase>
#include <QSettings>

namespace Gui
{
// Reads "Choose your default app mode" of Windows 10 and later, which Qt 6.4 does not expose.
bool systemIsDark()
{
    const QSettings personalize(
        QStringLiteral("HKEY_CURRENT_USER\\Software\\Microsoft\\Windows\\CurrentVersion\\"
                       "Themes\\Personalize"),
        QSettings::NativeFormat);
    return personalize.value(QStringLiteral("AppsUseLightTheme"), 1).toInt() == 0;
}

qreal standardFontPoints()
{
    return 9;
}

// The default fixed font of Windows dates from 1985. A missing font is never requested, because Qt
// would then scan all fonts for an alias.
QFont fixedFont()
{
    for (const QString &family : {QStringLiteral("Consolas"), QStringLiteral("Courier New"),
                                  QStringLiteral("Liberation Mono")}) {
        if (QFontDatabase::hasFamily(family))
            return QFont(family);
    }
    return QFontDatabase::systemFont(QFontDatabase::FixedFont);
}
} // namespace Gui
