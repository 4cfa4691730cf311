// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/language.h"

#include <QCoreApplication>
#include <QLocale>
#include <QTranslator>

namespace Ctl
{
bool setLanguage(const QString &language)
{
    static QTranslator translator;
    if (!language.isEmpty() && language != u"en" && language != u"fr")
        return false;
    const QLocale locale = language.isEmpty() ? QLocale::system() : QLocale(language);
    QLocale::setDefault(locale);
    const bool french = locale.language() == QLocale::French;
    QCoreApplication::removeTranslator(&translator);
    if (translator.load(french ? QStringLiteral(":/i18n/fr.qm") : QStringLiteral(":/i18n/en.qm")))
        QCoreApplication::installTranslator(&translator);
    return true;
}
} // namespace Ctl
