// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/setupsample.h"

namespace SetupSample
{
// A watcher whose watch.json was written by hand, and whose Teams target fails.
class WatchedMachines : public Machines
{
public:
    WatchedMachines() : Machines("cluster") { }

    static Core::ClusterProfile watchedProfile()
    {
        Core::ClusterProfile watched = profile();
        watched.watcher = QStringLiteral("monitor.example.org");
        return watched;
    }

    QFuture<Core::Expected<Core::CommandOutput>> answer(const Core::PlanQuery &query) override
    {
        if (query.on.text() != watchedProfile().watcher || query.on == unreachable)
            return Machines::answer(query);
        const QByteArray survey = "systemd 252\ninstalled 1\nenabled 1\npid " + pid
            + "\nconfiguration " + configuration.toBase64() + "\nstatus " + status.toBase64()
            + "\nprofile " + profileText().toBase64() + " a.json\nend 1\n";
        return QtFuture::makeReadyFuture(
            Core::Expected<Core::CommandOutput>(Core::CommandOutput{.exitCode = 0, .out = survey}));
    }

    QByteArray pid = "7";
    QByteArray configuration = R"({"clusters": [{"profile": "a.json"}], "metrics": {}, "targets": [
    {"type": "teams", "url": "https://example.org/hunter2", "timeoutSeconds": 9},
    {"type": "mail", "server": "mail", "from": "b@example.org", "to": ["ops@example.org"]}]})";
    QByteArray status = R"({"pid": 7, "unreachable": {"bare": []},
    "targets": {"mail": {"deliveredAt": "2026-10-22T02:14:00Z"},
                "teams": {"error": "HTTP 404", "waiting": 1}},
    "waiting": [{"id": "a", "at": "2026-10-22T02:14:00Z", "severity": "critical",
                 "title": "Node n2 lost", "targets": ["teams"]}],
    "delivered": [{"id": "a", "at": "2026-10-22T02:14:00Z", "severity": "critical",
                   "title": "Node n2 lost", "targets": ["mail"]}]})";
};
} // namespace SetupSample
