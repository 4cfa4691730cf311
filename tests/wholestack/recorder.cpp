// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// wholestack_recorder PROFILE BMC_PASSWORD_FILE: records the cluster below BINOME_DATA, as the
// window does, until it is terminated.
#include "core/base/endsignals.h"
#include "core/ctl/onecluster.h"

#include <QCoreApplication>
#include <QTextStream>
#include <QTimer>

using namespace Core;
using namespace std::chrono_literals;

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("binome"));
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() != 3 || qEnvironmentVariableIsEmpty("BINOME_DATA"))
        return 64;
    Ctl::setBmcPasswordFile(arguments[2]);
    const auto profile = Ctl::loadProfileOrExitCode(arguments[1], "status");
    if (const int *exitCode = std::get_if<int>(&profile))
        return *exitCode;

    Session session(*std::get_if<ClusterProfile>(&profile));
    session.useBmcPasswords(Ctl::givenBmcPasswords());
    // A scene that reinstalls a node adds its new host key later.
    QTimer retry;
    retry.callOnTimeout([&session] {
        for (const Machine &machine : session.store().current()->machines) {
            if (machine.contact.state == ContactState::Refused)
                session.reconnect(machine.name);
        }
    });
    retry.start(10s);
    QTimer readiness;
    readiness.callOnTimeout([&] {
        if (!session.settled())
            return;
        readiness.stop();
        QTextStream(stdout) << "ready\n";
    });
    readiness.start(1s);
    onEndSignal(&QCoreApplication::quit);
    session.record();
    session.open();
    return QCoreApplication::exec();
}
