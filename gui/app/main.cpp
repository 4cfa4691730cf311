// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/endsignals.h"
#include "core/base/freedmemory.h"
#include "core/base/paths.h"
#include "core/base/terminal.h"
#include "core/config/oneinstance.h"
#include "core/diagnostics/programlog.h"
#include "gui/app/application.h"
#include "gui/app/crashreport.h"

#include <QApplication>
#include <QFileInfo>
#include <QIcon>
#include <QTimer>

namespace
{
// Messages printed before the window exists use the desktop's language, or that of --lang.
Gui::Options readCommandLine(const QStringList &arguments)
{
    Gui::Languages languages;
    const Gui::Options first = Gui::parseStartupOptions(arguments);
    languages.choose(first.language.value_or(Core::Language::System));
    return Gui::parseStartupOptions(arguments);
}

void setApplicationIdentity()
{
    QCoreApplication::setApplicationName(QStringLiteral("binome"));
    QCoreApplication::setApplicationVersion(QStringLiteral(BINOME_VERSION));
}

// Help and version need no display.
bool printHelpOrVersion(int argc, char **argv)
{
    const QCoreApplication program(argc, argv);
    setApplicationIdentity();
    const Gui::Options options = readCommandLine(QCoreApplication::arguments());
    if (options.done && options.exitCode == 0)
        Core::writeToTerminal(stdout, (options.output + u'\n').toUtf8());
    return options.done && options.exitCode == 0;
}

// Makes file paths absolute, because the running instance has another working directory.
QString requestedProfiles(const Gui::Options &options)
{
    QStringList profiles = QStringList{options.profile} + options.otherProfiles;
    for (QString &profile : profiles) {
        if (const QFileInfo file(profile); file.exists())
            profile = file.absoluteFilePath();
    }
    return profiles.join(Gui::Options::profileSeparator);
}

void exitAfterHandOver()
{
    const QString sentence = QCoreApplication::translate(
        "Gui::Application", "Binôme is already running. Switching to its window.");
    Core::writeToTerminal(stdout, (QStringLiteral("binome: ") + sentence + u'\n').toUtf8());
    QTimer::singleShot(0, qApp, [] { QCoreApplication::exit(0); }); // once the event loop runs
}
} // namespace

int main(int argc, char **argv)
{
    Core::prepareTerminal();
    if (printHelpOrVersion(argc, argv))
        return 0;
    QApplication program(argc, argv);
    setApplicationIdentity();
    QApplication::setApplicationDisplayName(QStringLiteral("Binôme"));
    QApplication::setDesktopFileName(QStringLiteral("binome"));
    QApplication::setWindowIcon(QIcon(QStringLiteral(":/binome.svg")));
    const Gui::Options options = readCommandLine(QApplication::arguments());
    if (options.done) {
        Core::writeToTerminal(options.exitCode == 0 ? stdout : stderr,
                              (options.output + u'\n').toUtf8());
        return options.exitCode;
    }
    Core::keepProgramLog();
    Gui::enableCrashReports();
    Core::releaseFreedMemoryPeriodically(&program);
    // Exits directly: quit() would ask the windows, and no user may be there to answer.
    Core::onEndSignal([] { QCoreApplication::exit(); });
    Core::OneInstance instance(Core::profileFolder());
    std::unique_ptr<Gui::Application> application;
    const auto start = [&application, &options] {
        application = std::make_unique<Gui::Application>(options);
        application->start();
    };
    QObject::connect(&instance, &Core::OneInstance::becameFirstInstance, qApp, start);
    QObject::connect(&instance, &Core::OneInstance::handedOver, qApp, exitAfterHandOver);
    QObject::connect(
        &instance, &Core::OneInstance::requestReceived, qApp,
        [&application](const QString &profile) { application->handleSecondLaunch(profile); });
    if (options.needsOwnWindow())
        start();
    else
        instance.sendRequest(requestedProfiles(options));
    return QApplication::exec();
}
