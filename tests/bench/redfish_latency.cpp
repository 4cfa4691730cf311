// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Time of one Redfish power query: on the session that Binôme keeps open, and by a new
// fence_redfish. Both query the same BMC of the training cluster in turns, so the machine's load is
// the same.
#include "core/bmc/directhttps.h"
#include "core/bmc/redfishclient.h"
#include "core/collect/bmcwatch.h"
#include "core/session/bmcaddress.h"
#include "tests/bench/asked.h"
#include "tests/bench/benchlab.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFile>

#include <algorithm>
#include <cstdio>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
bool queryOnSession(RedfishClient &client)
{
    const QFuture<Expected<PowerState>> power = client.power();
    while (!power.isFinished())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    return power.result() == PowerState::On;
}

bool queryByAgent(const FenceLogin &login)
{
    QProcess agent;
    agent.start(u"fence_redfish"_s, QStringList());
    agent.write("action=status\nssl_insecure=1\nip=" + login.address.host.toUtf8()
                + "\nipport=" + QByteArray::number(login.address.port)
                + "\nusername=" + login.address.user.toUtf8()
                + "\npassword=" + login.password.view().toByteArray() + '\n');
    agent.closeWriteChannel();
    return agent.waitForFinished() && agent.readAllStandardOutput().contains("Status: ON");
}

template <typename Query> bool timeQueries(QList<double> &milliseconds, int count, Query query)
{
    for (int i = 0; i < count; ++i) {
        QElapsedTimer timer;
        timer.start();
        if (!query())
            return false;
        milliseconds << double(timer.nsecsElapsed()) / 1e6;
    }
    return true;
}

double printMedian(const char *name, QList<double> times)
{
    std::sort(times.begin(), times.end());
    const double median = times.at(times.size() / 2);
    std::printf("%-28s %4d calls  median %9.3f ms  95%% %9.3f ms\n", name, int(times.size()),
                median, times.at((times.size() - 1) * 95 / 100));
    return median;
}
} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    const BenchLab lab;
    QFile conf(lab.folder() + u"/nodes/node1/etc/pve/cluster.conf"_s);
    if (!conf.open(QIODevice::ReadOnly))
        return 1;
    const FenceLogin login = fenceLogins(conf.readAll())[NodeName(u"node1"_s)];
    const BmcAddress address = toRedfishAddress(login.address);
    const auto anyCertificate = [](const QByteArray &) { return Expected<void>(); };
    RedfishClient client(std::make_unique<DirectHttps>(address, anyCertificate), address,
                         login.password);
    QList<double> own;
    QList<double> agent;
    bool answered = queryOnSession(client); // opens the session
    for (int round = 0; answered && round < 5; ++round)
        answered = timeQueries(own, 100, [&client] { return queryOnSession(client); })
            && timeQueries(agent, 1, [&login] { return queryByAgent(login); });
    if (!answered) {
        std::printf("a query failed; is fence_redfish installed?\n");
        return 1;
    }
    const double ownMedian = printMedian("open Redfish session", own);
    const double factor = printMedian("fence_redfish -o status", agent) / ownMedian;
    std::printf("%.0f times as fast%s\n", factor, targetText(">= 10 x", factor >= 10).constData());
    return 0;
}
