// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/fencepathwatch.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/fakecluster/faketransport.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace Testing::FencePaths
{
inline const QByteArray secret = "p$w'\"x";

inline Core::FenceLogin login(const QByteArray &password = secret)
{
    return {{QStringLiteral("10.1.0.2"), 6230, QStringLiteral("fence $(id)")},
            Core::Password(password),
            true,
            QStringLiteral("operator")};
}

inline QByteArray conf(const QByteArray &password = "one")
{
    return R"(<cluster name="c" config_version="1"><clusternodes>
<clusternode name="node1" nodeid="1"><fence><method name="1"><device name="a"/></method></fence></clusternode>
<clusternode name="node2" nodeid="2"><fence><method name="1"><device name="b"/></method></fence></clusternode>
</clusternodes><fencedevices>
<fencedevice name="a" agent="fence_ipmilan" ipaddr="10.1.0.1" login="u" passwd="one" lanplus="1"/>
<fencedevice name="b" agent="fence_ipmilan" ipaddr="10.1.0.2" login="u" passwd=")"
        + password + R"(" lanplus="1"/></fencedevices></cluster>)";
}

struct Answer {
    Core::NodeName queryingNode;
    Core::NodeName node;
    Core::Expected<Core::PowerState> power;
};

// Both nodes are local shells. A stub `ipmitool` prints the output that the test sets, and writes
// its arguments and input to a file.
struct Bench {
    Bench()
    {
        QFile script(folder.filePath(QStringLiteral("ipmitool")));
        if (script.open(QIODevice::WriteOnly))
            script.write("#!/bin/sh\nd=" + folder.path().toUtf8()
                         + "\necho \"$*\" >>$d/words\nfor f; do last=$f; [ \"$p\" = -f ] && "
                           "cat \"$f\" >>$d/input; p=$f; done\ncat $d/answer\n"
                           "[ ! -e $d/trouble ] || { cat $d/trouble >&2; exit 1; }\n");
        script.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        setIpmitoolOutput("Chassis Power is on\n");
        for (FakeTransport *one : {&first, &second}) {
            one->setPath(folder.path());
            one->open();
        }
        QObject::connect(&watch, &Core::FencePathWatch::answered, &watch,
                         [this](const Core::NodeName &queryingNode, const Core::NodeName &node,
                                const Core::Expected<Core::PowerState> &power) {
                             answers << Answer{queryingNode, node, power};
                         });
    }
    void setIpmitoolOutput(const QByteArray &text) { write("answer", text); }
    void write(const char *name, const QByteArray &text)
    {
        QFile file(folder.filePath(QString::fromLatin1(name)));
        if (file.open(QIODevice::WriteOnly))
            file.write(text);
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    QByteArray readStubFile(const char *name)
    {
        QFile file(folder.filePath(QString::fromLatin1(name)));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    // Advances the clock in small steps and lets pending probes finish.
    bool waitForResults(int count, std::chrono::seconds within)
    {
        using namespace std::chrono_literals;
        for (auto passed = 0s; passed < within && answers.size() < count; passed += 1s) {
            clock.advance(1s);
            watch.tick();
            if (!QTest::qWaitFor([this] { return !watch.isQueryInProgress(); }))
                return false;
            QCoreApplication::processEvents();
        }
        return answers.size() >= count;
    }
    QTemporaryDir folder;
    FakeClock clock;
    FakeTransport first;
    FakeTransport second;
    QList<Answer> answers;
    Core::FencePathWatch watch{
        [this](const Core::NodeName &node) {
            FakeTransport &way = node == Core::NodeName(QStringLiteral("node1")) ? first : second;
            return way.state() == Core::TransportState::Ready
                ? std::optional(Core::NodeShell{&way, false})
                : std::nullopt;
        },
        clock};
};
} // namespace Testing::FencePaths
